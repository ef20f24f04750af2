// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenhistory.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QTimeZone>
#include <QtConcurrentRun>

#include <deque>
#include <ranges>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

namespace {

using HistoryPage = Result<std::vector<SourceEvent>>;

HistoryPage readHistoryPage(QByteArray body, Generation /*generation*/)
{
    const auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    std::vector<SourceEvent> events;
    for (const JsonValue &row : list->rows | std::views::reverse) {
        JsonMembers members(row);
        const JsonValue *payload = members.find("data");
        if (!payload || payload->isNull())
            continue;
        DeadLetter message{.transactionId = textIn(members, "transactionId"),
                           .address = {.queue = textIn(members, "queue"), .partition = textIn(members, "partition")},
                           .enqueuedAt = members.time("createdAt"),
                           .payload = Slice::of(payload->raw().toByteArray())};
        if (looksLikeEnvelope(payload->raw()))
            message.protection = Protection::Envelope;
        else if (members.flag("isEncrypted").value_or(false))
            message.protection = Protection::DecryptedByBroker;
        const bool isCopy = message.transactionId.startsWith("fix-"_L1) || message.transactionId.startsWith("dlq:"_L1);
        events.push_back({std::move(message), textIn(members, "status") == "dead_letter"_L1, isCopy});
    }
    return events;
}

//! The broker scans a request's whole time range, which is cheap only for a partition.
std::vector<Query> historyQueries(const QString &queue, const std::vector<DeadLetter> &failed, EpochMs zoneOffset)
{
    constexpr qsizetype mostPartitions = 64;
    constexpr qsizetype mostRows = 2000;
    constexpr qsizetype fewestRows = 200;
    constexpr auto usualLag = 10min; // between a message and its failure
    QSet<QString> partitions;
    EpochMs oldest = std::numeric_limits<EpochMs>::max();
    for (const DeadLetter &letter : failed) {
        if (partitions.size() <= mostPartitions)
            partitions.insert(letter.home().partition);
        oldest = std::min(oldest, letter.enqueuedAt.value_or(letter.failedAt.value_or(0)));
    }
    if (partitions.size() > mostPartitions || partitions.contains(QString()))
        partitions = {QString()};
    const QDateTime from = QDateTime::fromMSecsSinceEpoch(oldest - zoneOffset, QTimeZone::UTC) - usualLag;
    const qsizetype rows = std::max(fewestRows, mostRows / partitions.size());
    std::vector<Query> queries;
    for (const QString &partition : std::as_const(partitions)) {
        Query &query = queries.emplace_back(
            Query{{"queue", queue}, {"limit", QString::number(rows)}, {"from", from.toString(Qt::ISODateWithMs)}});
        if (!partition.isEmpty())
            query.push_back({"partition", partition});
    }
    return queries;
}

//! A list begins with the newest message, so it is complete if it reaches back to the originals.
bool hasAllOriginals(const std::vector<SourceEvent> &events, const std::vector<DeadLetter> &failed)
{
    QSet<QString> listed;
    for (const SourceEvent &event : events)
        listed.insert(event.message.transactionId);
    return std::ranges::all_of(failed, [&](const DeadLetter &letter) { return listed.contains(letter.transactionId); });
}

} // namespace

QCoro::Task<SourceEvents> QueenHistory::read(QString queue, Failed failed)
{
    constexpr std::size_t concurrency = 8;
    const QPointer link(m_link); // this object may be destroyed meanwhile
    SourceEvents found;
    if (link->generation() == Generation::Cpp015)
        co_return found;
    auto planning = QtConcurrent::run(
        [queue, failed, zoneOffset = link->zoneOffset()] { return historyQueries(queue, *failed, zoneOffset); });
    auto queries = co_await qCoro(planning).takeResult();
    const QDeadlineTimer limit(3s);
    std::deque<QCoro::Task<HistoryPage>> pending;
    while (true) {
        for (; pending.size() < concurrency && !queries.empty() && QueenLink::isOpen(link) && !limit.hasExpired();
             queries.pop_back()) {
            const HttpRequest request{.url = link->paths().route("/api/v1/messages", queries.back()),
                                      .timeout = 10s,
                                      .maxBody = qint64(32) * 1024 * 1024};
            pending.push_back(link->get(std::nullopt, request, &readHistoryPage));
        }
        if (pending.empty())
            break;
        if (auto page = co_await pending.front())
            std::ranges::move(*page, std::back_inserter(found.events));
        else
            queries.clear();
        pending.pop_front();
    }
    std::erase_if(found.events, [&queue](const SourceEvent &event) { return event.message.address.queue != queue; });
    auto checking = QtConcurrent::run([&] { return hasAllOriginals(found.events, *failed); });
    found.isComplete = co_await qCoro(checking).takeResult();
    co_return found;
}

} // namespace dlo::queen
