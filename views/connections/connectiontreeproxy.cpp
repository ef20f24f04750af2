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
    setFilterCaseSensitivity(Qt::CaseInsensitive);
}

bool ConnectionTreeProxy::isOtherQueues(const QModelIndex &index)
{
    return index.data(QueueTreeModel::KindRole).value<QueueTreeModel::Kind>() == QueueTreeModel::Kind::OtherQueues;
}

bool ConnectionTreeProxy::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const QModelIndex index = sourceModel()->index(row, 0, parent);
    for (QModelIndex at = index; at.isValid(); at = at.parent()) {
        if (!isOtherQueues(at) && QSortFilterProxyModel::filterAcceptsRow(at.row(), at.parent()))
            return true;
    }
    return m_kept == index;
}

QString ConnectionTreeProxy::alertsOf(const QModelIndex &index) const
{
    if (m_alerts.isEmpty() || isOtherQueues(index))
        return {};
    const QString connection = index.data(QueueTreeModel::ProfileIdRole).toString();
    const QString queue = index.data(QueueTreeModel::QueueRole).toString();
    const QString group = index.data(QueueTreeModel::GroupRole).toString();
    QStringList lines;
    for (const TreeAlert &alert : m_alerts) {
        if (alert.connection == connection && alert.queue == queue && (group.isEmpty() || alert.group == group))
            lines.append(tr("Alert firing: %1").arg(alert.text));
    }
    return lines.join(u'\n');
}

QVariant ConnectionTreeProxy::data(const QModelIndex &index, int role) const
{
    if (role == AlertsRole)
        return alertsOf(index);
    if (role == Qt::AccessibleTextRole && index.isValid() && index.column() == QueueTreeModel::Name) {
        QStringList notes{index.data(QueueTreeModel::MarkRole).toString(),
                          index.data(QueueTreeModel::NotesRole).toString(), alertsOf(index)};
        notes.removeAll(QString());
        if (!notes.isEmpty())
            return QString(index.data().toString() + u'\n' + notes.join(u'\n'));
    }
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::OfflineRole).toBool())
        return tr("Offline: last known value");
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::BacklogRole).isValid())
        return tr("Messages that were waiting for a consumer at the last refresh. They are not dead letters.");
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::StaleRole).toBool())
        return tr("Last known value");
    // Asked for by screen readers only, of the row that they are at.
    if (role == Qt::AccessibleTextRole && index.isValid() && index.column() == QueueTreeModel::Growth
        && !isOtherQueues(index)) {
        if (const QString words = m_depths.words(index); !words.isEmpty())
            return words;
    }
    return QSortFilterProxyModel::data(index, role);
}

} // namespace dlo
