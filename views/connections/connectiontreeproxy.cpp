// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectiontreeproxy.h"

#include "session/queuetreemodel.h"
#include "views/connections/treerowdepths.h"

namespace dlo {

ConnectionTreeProxy::ConnectionTreeProxy(TreeRowDepths &depths, QObject *parent)
    : QSortFilterProxyModel(parent)
    , m_depths(depths)
{
    setRecursiveFilteringEnabled(true);
    setAutoAcceptChildRows(true);
    setFilterCaseSensitivity(Qt::CaseInsensitive);
}

QVariant ConnectionTreeProxy::data(const QModelIndex &index, int role) const
{
    // Asked for by screen readers only, of the row that they are at.
    if (role == Qt::AccessibleTextRole && index.isValid() && index.column() == QueueTreeModel::Growth) {
        if (const QString words = m_depths.words(index); !words.isEmpty())
            return words;
    }
    return QSortFilterProxyModel::data(index, role);
}

} // namespace dlo
