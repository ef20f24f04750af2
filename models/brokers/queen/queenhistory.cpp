// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenhistory.h"

#include "base/core/job.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenlagging.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"
#include "brokers/broker.h"
#include "brokers/messageidentity.h"
#include "brokers/queen/queenloghistory.h"

#include <QDateTime>
#include <QTimeZone>

#include <deque>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
struct HistoryPage
{
    std::vector<SourceEvent> events = {}; //!< the rank of the page's first row is 0
    qint64 rows = 0;
    qint64 bytes = 0;
    bool isCut = false; //!< for its size
    qint64 lastMinute = 0; //!< of the last row, since 1970
    qint64 rowsInLastMinute = 0;
};

namespace {

constexpr EpochMs historyMinuteMs = 60'000;

Result<HistoryPage> readHistoryPage(QByteArray body, Generation /*generation*/)
{
    HistoryPage page{.bytes = body.size()};
    auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    page.isCut = list->members.object("pagination").flag("hasMore") == true;
    for (const JsonValue &row : list->rows) {
        const qint64 rank = -page.rows++;
        JsonMembers members(row);
        const auto createdAt = members.time("createdAt");
        const qint64 minute = createdAt.value_or(0) / historyMinuteMs;
        page.rowsInLastMinute = std::exchange(page.lastMinute, minute) == minute ? page.rowsInLastMinute + 1 : 1;
        const JsonValue *payload = members.find("data");
        if (!payload || payload->isNull())
            continue;
        DeadLetter message{.transactionId = textIn(members, "transactionId"),
                           .address = {.queue = textIn(members, "queue"), .partition = textIn(members, "partition")},
                           .enqueuedAt = createdAt,
                           .payload = Slice::of(payload->raw().toByteArray()),
                           .protection = protectionOf(payload->raw(), members.flag("isEncrypted").value_or(false))};
        const bool isCopy = message.transactionId.startsWith("fix-"_L1) || message.transactionId.startsWith("dlq:"_L1);
        page.events.push_back({std::move(message), rank, textIn(members, "status") == "dead_letter"_L1, isCopy});
    }
    return page;
}

//! A partition or a whole queue. Its list begins with the newest message, so it is read until it reaches the originals.
struct HistoryList
{
    QString partition = {};
    QSet<size_t> missing = {}; //!< hashes of the originals' partitions and transaction IDs
    EpochMs oldest = std::numeric_limits<EpochMs>::max();
    qint64 offset = 0;
    qint64 limit = 200;
    qint64 rowsRead = 0;
    std::optional<qint64> lastMinute = std::nullopt; //!< the list leaves out what is newer

    static size_t idOf(const DeadLetter &message)
    {
        return qHashMulti(0, message.home().partition, message.transactionId);
    }

    [[nodiscard]] Query query(const QString &queue, EpochMs zoneOffset) const
    {
        constexpr auto usualLag = 10min; // between a message and its failure
        const QDateTime from = QDateTime::fromMSecsSinceEpoch(oldest - zoneOffset, QTimeZone::UTC) - usualLag;
        Query query{{"queue", queue},
                    {"limit", QString::number(limit)},
                    {"offset", QString::number(offset)},
                    {"from", from.toString(Qt::ISODateWithMs)}};
        if (!partition.isEmpty())
            query.push_back({"partition", partition});
        if (lastMinute) {
            const auto to = QDateTime::fromMSecsSinceEpoch(*lastMinute * historyMinuteMs - zoneOffset, QTimeZone::UTC);
            query.push_back({"to", to.toString(Qt::ISODateWithMs)});
        }
        return query;
    }

    //! False at the end of the list. Each request scans the whole time range, so pages grow as far as is safe.
    bool advance(const HistoryPage &page)
    {
        constexpr qint64 mostRowsOfVersion2 = 1000;
        constexpr qint64 mostRows = 10'000;
        constexpr qint64 pageBytes = 8 << 20;
        if (page.rows == 0 || (!page.isCut && page.rows < std::min(limit, mostRowsOfVersion2)))
            return false;
        offset += page.rows;
        rowsRead += page.rows;
        limit = std::clamp<qint64>(pageBytes * page.rows / page.bytes, 1, mostRows);
        return true;
    }

    //! Keeps the offset low by ending the list where \a page ended. False if the rest of that minute is out of reach.
    bool narrow(const HistoryPage &page)
    {
        if (!lastMinute || page.lastMinute < *lastMinute) {
            lastMinute = page.lastMinute;
            offset = page.rowsInLastMinute;
        }
        if (offset <= mostMessagesOffset)
            return true;
        --*lastMinute;
        offset = 0;
        return false;
    }
};

//! The broker scans a request's whole time range, which is cheap only for a partition.
std::deque<HistoryList> historyLists(const SourceHistory::Request &request)
{
    constexpr qsizetype mostPartitions = 64;
    HistoryList whole;
    QHash<QString, HistoryList> partitions;
    for (std::size_t at = 0; at < request.failedCount && !request.stop.stop_requested(); ++at) {
        const DeadLetter letter = request.failed(at);
        const auto addTo = [&letter](HistoryList &list) {
            list.missing.insert(HistoryList::idOf(letter));
            list.oldest = std::min({list.oldest, letter.enqueuedAt.value_or(letter.failedAt.value_or(0)),
                                    timeInId(letter.messageId).value_or(list.oldest)});
        };
        addTo(whole);
        if (const QString name = letter.home().partition; partitions.size() <= mostPartitions) {
            partitions[name].partition = name;
            addTo(partitions[name]);
        }
    }
    if (partitions.size() > mostPartitions || partitions.contains(QString()))
        return {whole};
    return {partitions.begin(), partitions.end()};
}

} // namespace

QCoro::Task<SourceHistory::Outcome> QueenHistory::read(Request request)
{
    constexpr std::size_t concurrency = 8;
    const QPointer link(m_link); // this object may be destroyed meanwhile
    Outcome outcome{.isComplete = link->generation() != Generation::Cpp015};
    if (!outcome.isComplete)
        co_return outcome;
    const bool limitsOffset = isAtLeast27(link->info());
    if (link->generation() == Generation::Raft) {
        if (const auto read = co_await readHistoryByOffset(link, m_broker, &request))
            co_return SourceHistory::Outcome(*read);
    }
    QSet<QString> unread; // an empty name stands for all partitions
    bool lacksRoute = false;
    auto waiting = co_await onWorker([&request] { return historyLists(request); });
    std::deque<std::pair<HistoryList, QCoro::Task<Result<HistoryPage>>>> pending;
    bool isReadable = true;
    while (true) {
        isReadable = isReadable && QueenLink::isOpen(link) && !request.stop.stop_requested();
        for (; isReadable && pending.size() < concurrency && !waiting.empty(); waiting.pop_front()) {
            const Query query = waiting.front().query(request.queue, link->zoneOffset());
            const HttpRequest get{.url = link->paths().route("/api/v1/messages", query),
                                  .timeout = 60s,
                                  .maxBody = qint64(32) * 1024 * 1024};
            pending.emplace_back(std::move(waiting.front()), link->get(std::nullopt, get, &readHistoryPage));
        }
        if (pending.empty())
            break;
        auto page = co_await pending.front().second;
        HistoryList list = std::move(pending.front().first);
        pending.pop_front();
        if (!page) {
            outcome.hasFailed |= isTransient(page.error());
            lacksRoute = page.error().kind == ErrorKind::RouteMissing;
            isReadable = isReadable && page.error().kind == ErrorKind::TooLarge && list.limit > 1;
            list.limit = std::max<qint64>(1, list.limit / 8);
            waiting.push_back(std::move(list));
            continue;
        }
        co_await onWorker([&] {
            std::erase_if(page->events, [&request](const SourceEvent &event) {
                return event.message.address.queue != request.queue;
            });
            for (SourceEvent &event : page->events) {
                event.rank -= list.rowsRead;
                list.missing.remove(HistoryList::idOf(event.message));
            }
            request.take(page->events);
        });
        request.progressed(page->rows);
        if (list.missing.isEmpty())
            continue;
        const bool hasMore = list.advance(*page);
        if (hasMore && limitsOffset && !list.narrow(*page))
            unread.insert(list.partition);
        outcome.isComplete = outcome.isComplete && hasMore;
        if (hasMore)
            waiting.push_back(std::move(list));
    }
    for (const HistoryList &list : waiting)
        unread.insert(list.partition);
    outcome.isComplete = outcome.isComplete && unread.isEmpty();
    outcome.hasGivenUp = !unread.isEmpty() && !lacksRoute;
    if (!unread.contains(QString()))
        outcome.unreadPartitions = unread;
    co_return outcome;
}

} // namespace dlo::queen
