// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenloghistory.h"

#include "brokers/broker.h"
#include "brokers/dlqscan.h"
#include "brokers/queen/queenlog.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
class LogHistory
{
public:
    LogHistory(QPointer<QueenLink> link, QPointer<Broker> broker, const SourceHistory::Request &request)
        : m_link(std::move(link))
        , m_broker(std::move(broker))
        , m_request(request)
    { }

    QCoro::Task<std::optional<SourceHistory::Outcome>> read()
    {
        co_await onWorker([this] { collectOriginals(); });
        auto done = co_await readPeriods(m_periods);
        if (!done && !m_hasRead
            && (done.error().kind == ErrorKind::Forbidden || done.error().kind == ErrorKind::RouteMissing))
            co_return std::nullopt;
        if (done) // an original is older than its dead letter has suggested, or retention has removed it
            done = co_await readPeriods(earlierPeriods());
        if (!done)
            co_return SourceHistory::Outcome{
                .hasFailed = isTransient(done.error()), .hasGivenUp = true, .unreadPartitions = m_unread};
        co_return SourceHistory::Outcome{.isComplete = m_missing.isEmpty()};
    }

private:
    static size_t idOf(const DeadLetter &message)
    {
        return qHashMulti(0, message.home().partition, message.transactionId);
    }

    void collectOriginals()
    {
        for (std::size_t at = 0; at < m_request.failedCount && !m_request.stop.stop_requested(); ++at) {
            const DeadLetter letter = m_request.failed(at);
            const Destination home = letter.home();
            const QString partition = home.partition.isEmpty() ? QString(unnamedPartition) : home.partition;
            const QueenLog::Period own{.from = QueenLog::pushOf(letter).from};
            m_periods.insert(partition, {.from = std::min(own.from, m_periods.value(partition, own).from)});
            m_originals.insert(idOf(letter));
            m_missing.insert(idOf(letter),
                             home.queue == m_request.queue && !letter.sequence.isEmpty() ? partition : QString());
            m_groups[letter.address.queue].insert(letter.address.group);
        }
    }

    [[nodiscard]] QHash<QString, QueenLog::Period> earlierPeriods() const
    {
        QHash<QString, QueenLog::Period> periods;
        for (const QString &partition : m_missing) {
            if (!partition.isEmpty())
                periods.insert(partition, {.until = m_periods.value(partition).from});
        }
        return periods;
    }

    //! The log does not say which messages have failed. One that is missed here counts as processed, which is safe.
    QCoro::Task<> readFailures()
    {
        m_hasFailures = true;
        for (const auto queues = m_groups.keys(); const QString &queue : queues) {
            DlqScan scan(m_broker,
                         {.query = {.queue = queue}, .ahead = ReadAhead::Allowed, .isWanted = [stop = m_request.stop] {
                              return !stop.stop_requested();
                          }});
            co_await scan.forEach([this](const DeadLetter &row) {
                if (m_periods.contains(row.home().partition) && !m_originals.contains(idOf(row)))
                    m_failures.insert(qHashMulti(idOf(row), row.address.queue, row.address.group));
            });
        }
    }

    //! An event that one of the groups has processed can be undone by that group's copy.
    [[nodiscard]] bool hasFailedEverywhere(size_t id) const
    {
        for (const auto &[queue, groups] : m_groups.asKeyValueRange()) {
            const auto hasFailed
                = [&](const QString &group) { return m_failures.contains(qHashMulti(id, queue, group)); };
            if (!std::ranges::all_of(groups, hasFailed))
                return false;
        }
        return true;
    }

    void take(std::vector<DeadLetter> messages)
    {
        std::vector<SourceEvent> events;
        for (DeadLetter &message : messages) {
            const size_t id = idOf(message);
            m_missing.remove(id);
            // The offsets of a filtered group's dead letters are not those of the queue, so IDs find the originals.
            const qint64 rank = std::exchange(message.sequence, {}).toLongLong();
            const bool isCopy
                = message.transactionId.startsWith("fix-"_L1) || message.transactionId.startsWith("dlq:"_L1);
            events.push_back({std::move(message), rank, m_originals.contains(id) || hasFailedEverywhere(id), isCopy});
        }
        m_request.take(events);
    }

    QCoro::Task<Result<void>> readPeriods(QHash<QString, QueenLog::Period> periods)
    {
        for (QueenLog log(m_link, m_request.queue, periods); !log.atEnd();) {
            Result<std::vector<DeadLetter>> page = fail(closedError());
            if (!m_request.stop.stop_requested())
                page = co_await log.next();
            if (!page) {
                m_unread = log.unfinished();
                co_return fail(page.error());
            }
            m_hasRead = true;
            const auto isOriginal = [this](const DeadLetter &message) { return m_originals.contains(idOf(message)); };
            if (!m_hasFailures && !std::ranges::all_of(*page, isOriginal))
                co_await readFailures();
            const qint64 count = std::ssize(*page);
            co_await onWorker([&] { take(*std::move(page)); });
            m_request.progressed(count);
        }
        co_return {};
    }

    QPointer<QueenLink> m_link;
    QPointer<Broker> m_broker;
    const SourceHistory::Request &m_request;
    QHash<QString, QueenLog::Period> m_periods; //!< by partition
    QSet<size_t> m_originals;
    QHash<size_t, QString> m_missing; //!< the originals not seen yet, each with its partition if it must be there
    QHash<QString, QSet<QString>> m_groups; //!< that failed the originals, by queue
    QSet<size_t> m_failures; //!< of other messages, for each group
    QSet<QString> m_unread;
    bool m_hasFailures = false;
    bool m_hasRead = false;
};

QCoro::Task<std::optional<SourceHistory::Outcome>> readHistoryByOffset(QPointer<QueenLink> link,
                                                                       QPointer<Broker> broker,
                                                                       const SourceHistory::Request *request)
{
    LogHistory history(std::move(link), std::move(broker), *request);
    co_return co_await history.read();
}

} // namespace dlo::queen
