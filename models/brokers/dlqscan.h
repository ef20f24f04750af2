// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "brokers/letterreader.h"

#include <QDeadlineTimer>

#include <limits>

namespace dlo {

class Broker;

/*! One read of a DLQ, a page at a time. It returns each message of the query once, and records what it has missed.

        DlqScan scan(broker, {.query = {.queue = name}});
        while (const auto letters = co_await scan.next())
            count += letters->size();
        if (!scan.outcome().isComplete()) ...

    Held messages are released when the scan ends or is destroyed. It may outlive its broker. It does not check whether
    the queue is a DLQ, or whether the user accepts Capabilities::reading. GUI thread; one call at a time. */
class DlqScan
{
public:
    enum class Match : std::uint8_t
    {
        No,
        Yes,
        Untested, //!< the filter could not decode the message
    };
    //! Runs on workers, possibly twice for a message and after cancel(). It must own its data and have no side effects.
    using Filter = std::function<Match(const LetterEntry &)>;
    using Source = std::function<std::shared_ptr<LetterReader>(LetterQuery, ReadAhead)>;

    //! The page that reaches a limit is the last one.
    struct Budget
    {
        qint64 messages = std::numeric_limits<qint64>::max(); //!< including unreadable ones
        qint64 bytes = std::numeric_limits<qint64>::max(); //!< of the payloads and headers that are returned
        QDeadlineTimer deadline = QDeadlineTimer::Forever;
    };

    struct Request
    {
        LetterQuery query = {};
        ReadAhead ahead = ReadAhead::None;
        Filter filter = {}; //!< if set, only matches are returned and remembered
        Budget budget = {};
        std::function<bool()> isWanted = {}; //!< called before each page; false cancels the scan
        //! With a filter: is given every page whole, on a worker. Pages may overlap.
        std::function<void(const std::vector<LetterEntry> &)> observer = {};
    };

    enum class End : std::uint8_t
    {
        NotReached,
        LastPage,
        SizeLimit,
        TimeLimit,
        Cancelled, //!< by the caller, or by closing the connection
        EndlessPages,
        Failed,
    };

    struct Outcome
    {
        End end = End::NotReached;
        qint64 read = 0; //!< messages of the query, whether or not they match the filter
        qint64 bytes = 0; //!< see Budget::bytes
        qint64 untested = 0; //!< among \c read
        qint64 unreadable = 0; //!< LetterPage::unreadable
        qint64 unseen = 0; //!< LetterPage::unseen
        std::optional<qint64> total = std::nullopt; //!< LetterPage::total
        ReadReport report = {};
        std::optional<Error> error = std::nullopt; //!< set with TimeLimit, Cancelled, EndlessPages and Failed

        [[nodiscard]] bool reachedLastPage() const { return end == End::LastPage; }
        [[nodiscard]] bool hasGaps() const { return unreadable > 0 || unseen > 0 || untested > 0; }
        //! A matching message that was not returned is not in the queue.
        [[nodiscard]] bool isComplete() const { return reachedLastPage() && !hasGaps(); }
    };

    //! Makes no request. Without a \a broker, the scan is Cancelled.
    DlqScan(Broker *broker, Request request);
    //! The query must have the queue's canonical name.
    DlqScan(const Source &source, Request request);
    ~DlqScan();
    Q_DISABLE_COPY_MOVE(DlqScan)

    //! The new messages of the next page, which may be none. No value once the scan has ended.
    QCoro::Task<std::optional<std::vector<DeadLetter>>> next();
    //! The same, in blocks that hold nothing else. List positions also count the messages that do not match.
    QCoro::Task<std::optional<std::vector<LetterEntry>>> nextEntries();
    //! Calls \a visit on this thread for each remaining message. The scan must outlive the call.
    QCoro::Task<Outcome> forEach(std::function<void(const DeadLetter &)> visit);
    //! A waiting call resumes inside this one. Held messages are released after the request in flight.
    void cancel();

    [[nodiscard]] const Outcome &outcome() const; //!< updated with each page
    //! Only for a scan that has no filter and is read with next().
    [[nodiscard]] bool hasReturned(const LetterKey &key) const;

private:
    class Private;
    std::shared_ptr<Private> m_private;
};

} // namespace dlo
