// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/overviewtexts.h"

#include <QAbstractTableModel>

namespace dlo {

//! The rows of an Overview. The empty queues follow a row that folds them.
class OverviewModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        QueueColumn,
        ConnectionColumn,
        DepthColumn,
        ChangeColumn,
        ChartColumn,
        AttentionColumn,
        ColumnCount
    };
    using QAbstractTableModel::QAbstractTableModel;

    //! With \a keepOrder, the rows stay where they are and new ones are appended, unless one no longer exists.
    //! Returns whether the order was kept.
    bool setOverview(Overview overview, bool keepOrder);
    void toggleEmptyQueues() { m_showsEmpty = !m_showsEmpty; } //!< takes effect in setOverview()

    [[nodiscard]] const OverviewRow &at(int row) const { return m_rows[size_t(row)]; }
    [[nodiscard]] bool isFold(int row) const { return at(row).profileId.isEmpty(); }
    [[nodiscard]] const QList<AttentionItem> &attention(int row) const;

    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    int columnCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void replaceRows(std::vector<OverviewRow> rows);
    [[nodiscard]] QString text(const QModelIndex &index) const;

    std::vector<OverviewRow> m_rows;
    mutable std::map<int, QList<AttentionItem>> m_attention; //!< by row, filled on demand
    EpochMs m_now = 0;
    int m_emptyCount = 0;
    bool m_showsEmpty = false;
};

} // namespace dlo
