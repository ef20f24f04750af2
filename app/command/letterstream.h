// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/dlqscan.h"
#include "redrive/verification/verifier.h"
#include "command/commandcontext.h"

#include <QCoroTask>

#include <memory>
#include <vector>

namespace dlo {

/*! Reads a list of dead letters page by page, each letter once, holding one page at a time and of the letters before it
   their keys. It applies the query's time range itself where the broker cannot. Main thread; lives until what it was
   asked has ended. */
class LetterStream
{
public:
    LetterStream(CommandContext &context, Broker &broker, const LetterQuery &query, ReadAhead ahead = ReadAhead::None);

    //! No other dead letter has its row ID, so a search for that ID can stop.
    [[nodiscard]] static bool hasUniqueRowId(const DeadLetter &letter)
    {
        return letter.address.group.isEmpty() || letter.rowId != letter.messageId; // which all groups share
    }

    //! Of every consumer group and time, to its end and without gaps.
    [[nodiscard]] bool hasReadWholeList() const { return isWholeList() && m_scan.outcome().isComplete(); }
    [[nodiscard]] Broker &broker() const { return m_broker; }
    //! With the queue's canonical name.
    [[nodiscard]] const LetterQuery &query() const { return m_query; }
    //! The next letters; none: the end was reached. Errors are the broker's, Malformed "endless-pages", and Rejected
    //! "live-queue" or "queue-role-unknown" unless LetterQuery::whateverItDoes.
    QCoro::Task<Result<std::vector<DeadLetter>>> next();
    //! It sees every letter that is read, also outside the time range.
    void setObserver(std::function<void(const DeadLetter &)> observer) { m_observer = std::move(observer); }
    [[nodiscard]] qint64 read() const { return m_scan.outcome().read; }
    //! Letters that --since or --until left out because their failure time is unknown.
    [[nodiscard]] qint64 undated() const { return m_undated; }
    //! Rows that the broker sent and that cannot be read.
    [[nodiscard]] qint64 unreadable() const { return m_scan.outcome().unreadable; }
    [[nodiscard]] const ReadReport &report() const { return m_scan.outcome().report; }
    [[nodiscard]] qint64 unseen() const { return m_scan.outcome().unseen; } //!< LetterPage::unseen, at the end

private:
    [[nodiscard]] bool isWholeList() const;
    QCoro::Task<> beginVerification();
    QCoro::Task<> concludeVerification();

    CommandOutput &m_out;
    Broker &m_broker;
    LetterQuery m_query;
    DlqScan m_scan;
    std::function<void(const DeadLetter &)> m_observer;
    qint64 m_undated = 0;
    bool m_mayRead = false;
    bool m_hasBegun = false;
    EpochMs m_beganAt = 0;
    QPointer<Journal> m_journal;
    std::unique_ptr<Verifier> m_verifier; //!< null without a journal
};

//! The first \a count dead letters of the command's queue.
QCoro::Task<Result<std::vector<DeadLetter>>> readSample(CommandContext *context, Broker *broker, std::size_t count);

} // namespace dlo
