// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/logwitness.h"
#include "brokers/redrivesearch.h"

#include <QMultiHash>

#include <map>

namespace dlo::kafka {

//! The redriven copies in the parts of one topic that have been read. Records never change, so each is read once.
class CopyLog
{
public:
    //! \a era counts only for a topic without an ID.
    CopyLog(QString topicId, LogWitness::Era era)
        : m_topicId(std::move(topicId))
        , m_era(std::move(era))
    { }

    [[nodiscard]] const QString &topicId() const { return m_topicId; }
    [[nodiscard]] bool isOf(const QString &id) const { return id == m_topicId && !(id.isEmpty() && m_era.expired()); }
    [[nodiscard]] qsizetype size() const { return std::ssize(m_copies); }
    //! Some offsets that were read had no record.
    [[nodiscard]] bool hasHoles() const { return m_hasHoles; }
    //! The newest unread offsets of \a range, at most \a most. An empty range if there are none.
    [[nodiscard]] OffsetRange newestUnread(const OffsetRange &range, qint64 most) const;
    //! See RedriveSearch::candidates().
    [[nodiscard]] std::vector<RedriveSearch::Copy> candidates(const PushItem &item) const;

    void add(const Record &record); //!< ignores what is not a copy
    void noteRead(const std::vector<OffsetRange> &ranges, qint64 records);

private:
    QString m_topicId;
    LogWitness::Era m_era;
    QHash<int, std::map<qint64, qint64>> m_read; //!< by partition: begin and end
    std::vector<RedriveSearch::Copy> m_copies;
    QMultiHash<QString, size_t> m_index; //!< by dead letter and by original position
    bool m_hasHoles = false;
};

} // namespace dlo::kafka
