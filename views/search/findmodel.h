// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "views/search/findlines.h"

#include <QAbstractTableModel>

namespace dlo {

//! The results of a search as a table. A worker arranges each snapshot, and the selection follows its rows.
class FindModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        NameColumn,
        StateColumn,
        MatchColumn,
        WhereColumn,
        WhenColumn,
        WhyColumn,
        ColumnCount
    };
    static constexpr int toneRole = Qt::UserRole; //!< the pill::Tone of the state

    using QAbstractTableModel::QAbstractTableModel;

    void clear();
    void setResults(std::shared_ptr<const FindResults> results); //!< takes effect with updated()
    void setOrderHeld(bool held); //!< while it is, new rows are added at the end
    void setExpanded(int line, bool expanded);
    using Tickets = std::function<QString(const FindHit &hit)>;
    void setTickets(Tickets tickets); //!< of the causes of open messages; call it again when they have changed

    [[nodiscard]] const std::shared_ptr<const FindLines> &lines() const { return m_lines; }
    [[nodiscard]] const FindResults &results() const { return *m_lines->results; }
    [[nodiscard]] bool isChild(int line) const; //!< one of the messages of an expanded row
    [[nodiscard]] bool canExpand(int line) const;
    [[nodiscard]] bool isExpanded(int line) const { return !isChild(line) && isChild(line + 1); }
    //! Tab-separated, for the clipboard. For a worker.
    [[nodiscard]] static QString toText(const FindLines &lines, FindLines::Ranges selection);

    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : m_rowCount; }
    int columnCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void updated();

private:
    void arrange();
    void apply(std::shared_ptr<const FindLines> lines);
    [[nodiscard]] bool hasLine(int line) const { return line >= 0 && line < std::ssize(m_lines->lines); }

    std::shared_ptr<const FindLines> m_lines = std::make_shared<FindLines>();
    std::shared_ptr<const FindResults> m_latest = m_lines->results;
    int m_rowCount = 0; //!< exceeds the lines only within apply()
    QSet<QString> m_expanded; //!< FindRow::id
    Tickets m_tickets;
    bool m_isOrderHeld = false;
    bool m_isOutdated = false; //!< something has changed since m_job started
    LatestJob<std::shared_ptr<const FindLines>> m_job;
};

} // namespace dlo
