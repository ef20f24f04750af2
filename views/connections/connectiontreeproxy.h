// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QSortFilterProxyModel>

#include <memory>

namespace dlo {

class ForecastCache;
class Workspace;

//! An alert that is firing. \c group is empty if it concerns the whole queue.
struct TreeAlert
{
    QString connection = {};
    QString queue = {};
    QString group = {};
    QString text = {};

    bool operator==(const TreeAlert &) const = default;
};

//! Filters the connection tree, and adds firing alerts, blocked groups and trends.
class ConnectionTreeProxy final : public QSortFilterProxyModel
{
    Q_OBJECT
public:
    //! "Alert firing: …", one line for each alert of the row; a queue also has those of its groups. Empty: none.
    static constexpr int AlertsRole = Qt::UserRole + 100;
    //! One line for each blocked partition at or below the row. Empty: none.
    static constexpr int BlockedRole = AlertsRole + 1;
    //! The forecast in words. Empty until it has been read from the depth history; see prefetchTrend().
    static constexpr int TrendRole = AlertsRole + 2;
    //! environmentLabel() of a connection.
    static constexpr int LabelRole = AlertsRole + 3;

    explicit ConnectionTreeProxy(Workspace &workspace, QObject *parent = nullptr);
    ~ConnectionTreeProxy() override;

    void setAlerts(const QList<TreeAlert> &alerts) { m_alerts = alerts; } //!< the caller repaints the view

    //! The next filter keeps this row. Hiding the current one would make the view open another queue.
    void keepVisible(const QModelIndex &index) { m_kept = mapToSource(index.siblingAtColumn(0)); }

    void prefetchTrend(const QModelIndex &index) const;

    [[nodiscard]] static bool isOtherQueues(const QModelIndex &index);

    QVariant data(const QModelIndex &index, int role) const override;

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override;

private:
    [[nodiscard]] QString alertsOf(const QModelIndex &index) const;
    [[nodiscard]] QString blockagesOf(const QModelIndex &index) const;
    [[nodiscard]] QString trendOf(const QModelIndex &index) const;

    Workspace &m_workspace;
    mutable std::unique_ptr<ForecastCache> m_forecasts; //!< created on first use, because it opens the depth history
    QList<TreeAlert> m_alerts;
    QPersistentModelIndex m_kept;
};

} // namespace dlo
