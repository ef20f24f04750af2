// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/queuepass.h"
#include "brokers/sourceresolver.h"

#include <QUuid>

#include <deque>
#include <map>

namespace dlo::rabbitmq {

/*! Applies LetterQuery::prefilter to each step of a pass, and keeps only the content of the matches. Their row IDs and
    positions are those of an unfiltered read. GUI thread, one call at a time; the caller keeps it alive. */
class PassFilter
{
public:
    PassFilter(std::shared_ptr<const LetterPredicate> predicate, QueueLookup lookUp);

    QCoro::Task<> add(std::vector<SeenMessage> step, LetterContext context);
    [[nodiscard]] bool isEmpty() const { return m_count == 0; }
    [[nodiscard]] qint64 keptBytes() const { return m_keptBytes; }
    //! For LetterPage::filteredOut; may be called during add(). Negative if nextPage() has found further matches.
    [[nodiscard]] qint64 takeRejected() { return std::exchange(m_rejected, 0); }
    //! The matches, once the pass has ended.
    QCoro::Task<LetterPage> nextPage();

private:
    struct Occurrence
    {
        quint32 position = 0;
        int number = 0; //!< RowId::number
        int deliveryCount = 0;
    };
    struct Message
    {
        std::shared_ptr<const Delivery> delivery = {};
        Occurrence at = {};
    };

    QCoro::Task<> test(std::vector<Message> messages);
    [[nodiscard]] Message admit(const SeenMessage &seen);
    [[nodiscard]] LetterPage pageOf(const std::vector<Message> &messages) const;

    std::shared_ptr<const LetterPredicate> m_predicate;
    LiveSources m_sources;
    LetterContext m_context;
    QHash<QUuid, Occurrence> m_latest; //!< by fingerprint
    std::map<quint32, Message> m_matches; //!< by position
    //! A later identical message has changed their row ID, which the predicate may test. They share m_twinContents.
    std::deque<Message> m_renumbered;
    QHash<QUuid, std::shared_ptr<const Delivery>> m_twinContents;
    qint64 m_twinBytes = 0;
    qint64 m_keptBytes = 0;
    qint64 m_rejected = 0;
    quint32 m_count = 0;
};

} // namespace dlo::rabbitmq
