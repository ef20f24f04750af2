// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSortFilterProxyModel>

namespace dlo {

class TreeRowDepths;

//! What is found in the connection tree. Tells screen readers in words what the growth column shows as a line and an
//! arrow.
class ConnectionTreeProxy final : public QSortFilterProxyModel
{
    Q_OBJECT
public:
    explicit ConnectionTreeProxy(TreeRowDepths &depths, QObject *parent = nullptr);

    QVariant data(const QModelIndex &index, int role) const override;

private:
    TreeRowDepths &m_depths;
};

} // namespace dlo
