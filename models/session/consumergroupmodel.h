// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"
#include "monitoring/depth/depthpoint.h"

#include <QAbstractTableModel>
#include <QPointer>

#include <map>
#include <optional>
#include <vector>

namespace dlo {

class DepthSeries;
class Session;

/*! The consumer groups of a connection, or of one of its queues. Rows are updated in place, so persistent indexes
   survive a refresh. An unknown value reads "Not reported" and sorts last in both directions; equal values sort by
   queue and group. Blocked groups come first, unless the rows are sorted by name. While the broker is offline, the rows
   keep their last values. GUI thread. */
class ConsumerGroupModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        Group,
        Queue,
        State,
        Members,
        Lag, //!< sorts by time, then by messages
        DeadLetters,
        Trend, //!< the change of DeadLetters over trendWindow
        ColumnCount
    };
    static constexpr std::chrono::minutes trendWindow{5};
    enum Role
    {
        QueueRole = Qt::UserRole,
        GroupRole,
        ReportedRole, //!< bool: the cell's value is known
        StaleRole, //!< bool: it is the last known value, and may have changed since
        FilterRole, //!< ConsumerGroup::filter
        ConflatesRole, //!< ConsumerGroup::conflates
    };

    using QAbstractTableModel::QAbstractTableModel;

    //! \a session null: no rows. \a queue empty: all queues.
    void setScope(Session *session, const QString &queue);
    //! While on, the groups are read again with every depth sample. Off at first, because that costs requests.
    void setPolling(bool on);
    void setOrderHeld(bool held); //!< while held, only sort() changes the order of the rows
    //! False where dead letters lie in DLQs: DeadLetters and Trend are then unknown, and the scope of a DLQ includes
    //! the groups of its sources.
    [[nodiscard]] bool countsDeadLetters() const;
    [[nodiscard]] int rowOf(const QString &queue, const QString &group) const; //!< -1: not here
    [[nodiscard]] const DepthSeries *history(int row) const; //!< null: none
    [[nodiscard]] std::vector<Blockage> blockages(int row) const; //!< longest first
    [[nodiscard]] EpochMs now() const; //!< by the session's clock

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

Q_SIGNALS:
    void updated(); //!< after every look at the session, even if no value changed

private:
    struct Row
    {
        ConsumerGroup group = {};
        std::optional<qint64> change = std::nullopt;
        bool hasHistory = false;
        bool staleCount = false;
        std::vector<Blockage> blockages = {};
    };
    using SortKey = std::optional<std::pair<qint64, qint64>>;

    void poll();
    void update();
    [[nodiscard]] std::map<DepthKey, Row> currentRows() const;
    void merge(std::map<DepthKey, Row> fresh);
    void arrange();
    [[nodiscard]] bool isBefore(const Row &one, const Row &other) const;
    [[nodiscard]] bool isStale(const Row &row, int column) const;
    [[nodiscard]] static SortKey sortKey(const Row &row, int column);
    [[nodiscard]] static QString text(const Row &row, int column);
    [[nodiscard]] static QString lagText(const ConsumerGroup &group);

    QPointer<Session> m_session;
    QString m_queue;
    std::vector<Row> m_rows;
    int m_sortColumn = DeadLetters;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    bool m_polling = false;
    bool m_isOrderHeld = false;
};

} // namespace dlo
