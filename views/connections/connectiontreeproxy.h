// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSortFilterProxyModel>

namespace dlo {

class TreeRowDepths;

//! An alert that is firing. \c group is empty if it concerns the whole queue.
struct TreeAlert
{
    QString connection = {};
    QString queue = {};
    QString group = {};
    QString text = {};

    bool operator==(const TreeAlert &) const = default;
};

//! Filters the connection tree and adds firing alerts. Gives screen readers the alerts, sparklines and arrows as text.
class ConnectionTreeProxy final : public QSortFilterProxyModel
{
    Q_OBJECT
public:
    //! "Alert firing: …", one line for each alert of the row; a queue also has those of its groups. Empty: none.
    static constexpr int AlertsRole = Qt::UserRole + 100;

    explicit ConnectionTreeProxy(TreeRowDepths &depths, QObject *parent = nullptr);

    void setAlerts(const QList<TreeAlert> &alerts) { m_alerts = alerts; } //!< the caller repaints the view

    //! The next filter keeps this row. Hiding the current one would make the view open another queue.
    void keepVisible(const QModelIndex &index) { m_kept = mapToSource(index.siblingAtColumn(0)); }

    [[nodiscard]] static bool isOtherQueues(const QModelIndex &index);

    QVariant data(const QModelIndex &index, int role) const override;

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override;

private:
    [[nodiscard]] QString alertsOf(const QModelIndex &index) const;

    TreeRowDepths &m_depths;
    QList<TreeAlert> m_alerts;
    QPersistentModelIndex m_kept;
};

} // namespace dlo
