// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/alertrecord.h"

#include <QAbstractTableModel>
#include <QFont>

#include <vector>

namespace dlo {

//! Alerts, newest first. GUI thread.
class AlertsModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        When,
        Connection,
        Queue,
        What,
        Rule,
        State,
        ColumnCount
    };

    explicit AlertsModel(QObject *parent = nullptr);

    void setAlerts(std::vector<AlertRecord> alerts);
    void changeId(qint64 id, qint64 other); //!< of the same alert
    [[nodiscard]] const AlertRecord &at(int row) const { return m_alerts[std::size_t(row)]; }
    [[nodiscard]] int rowOf(qint64 id) const; //!< -1: not here

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] static QString text(const AlertRecord &alert, int column);

    std::vector<AlertRecord> m_alerts;
};

} // namespace dlo
