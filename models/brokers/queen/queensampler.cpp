// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queensampler.h"

#include "brokers/queen/queencursors.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"

#include <QDateTime>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses these types if they are in the unnamed namespace.
//! Some consumer group has processed it, and another has not.
struct PartlyConsumed
{
    DeadLetter message = {};
    QString partition = {};
    qint64 newer = 0; //!< messages of its partition in the same list
};

struct SampledPage
{
    std::vector<DeadLetter> completed = {};
    std::vector<PartlyConsumed> partlyConsumed = {};
    int waiting = 0;
};

namespace {

constexpr int sampledRows = 100;
constexpr std::size_t enoughSamples = 20;

Result<SampledPage> readSampledPage(QByteArray body, Generation /*generation*/)
{
    const auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    SampledPage page;
    QHash<QString, qint64> listed; // by partition; the newest come first
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        const QString status = textIn(members, "status");
        page.waiting += status == "pending"_L1 || status == "processing"_L1 ? 1 : 0;
        const QString partition = textIn(members, "partition");
        const qint64 newer = listed[partition]++;
        const bool isPartly = status == "pending"_L1 && members.object("busStatus").count("consumedBy") > 0;
        const JsonValue *payload = members.find("data");
        if ((status != "completed"_L1 && !isPartly) || !payload || payload->isNull())
            continue;
        const bool isDecrypted = members.flag("isEncrypted").value_or(false);
        DeadLetter message{.transactionId = textIn(members, "transactionId"),
                           .address
                           = {.queue = textIn(members, "queue"), .partitionId = textIn(members, "partitionId")},
                           .enqueuedAt = members.time("createdAt"),
                           .payload = Slice::of(payload->raw().toByteArray()),
                           .protection = protectionOf(payload->raw(), isDecrypted)};
        if (isPartly)
            page.partlyConsumed.push_back({std::move(message), partition, newer});
        else
            page.completed.push_back(std::move(message));
    }
    return page;
}

HttpRequest sampleRequest(QueenLink &link, const Query &query)
{
    return {.url = link.paths().route("/api/v1/messages", query), .timeout = 10s, .maxBody = qint64(32) * 1024 * 1024};
}

/*! The messages that the group of \a failed has passed. \a rows are from a list of the newest messages in any state, so
    the group's lag tells which they are. Messages that arrived since the list only make that more cautious. */
QCoro::Task<std::vector<DeadLetter>> passedByGroup(QueenLink *link, DeadLetter failed, std::vector<PartlyConsumed> rows)
{
    std::vector<DeadLetter> passed;
    const auto url = link->paths().group(failed.address.group);
    if (!url || rows.empty())
        co_return passed;
    const HttpRequest request{.url = *url, .timeout = 10s};
    const auto parse = [queue = failed.address.queue](const QByteArray &body, Generation generation) {
        return readCursors(body, queue, generation);
    };
    const auto cursors = co_await link->get(std::nullopt, request, parse);
    for (PartlyConsumed &row : rows) {
        if (cursors && cursors->contains(row.partition) && row.newer >= cursors->value(row.partition).lag
            && row.message.address.queue == failed.address.queue)
            passed.emplace_back(std::move(row.message)).address.group = failed.address.group;
    }
    co_return passed;
}

//! From the cheapest to the widest. 1.x lists only its deduplication window, so old failures need recent messages.
std::vector<Query> sampleQueries(const DeadLetter &failed, EpochMs brokerNow, EpochMs zoneOffset)
{
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(brokerNow - zoneOffset, QTimeZone::UTC);
    const QDateTime then = now.addMSecs(failed.failedAt.value_or(brokerNow) - brokerNow);
    const auto iso = [](const QDateTime &time) { return time.toString(Qt::ISODateWithMs); };
    const Query::value_type completed("status", u"completed"_s);
    const Query::value_type since("from", iso(then - 1h));
    std::vector<Query> queries;
    if (failed.address.partition)
        queries.push_back({{"partition", *failed.address.partition}, completed, since, {"to", iso(then + 1h)}});
    queries.push_back({{"from", iso(now - 5min)}}); // in any state, which shows a backlog
    queries.push_back({completed, since});
    queries.push_back({since}); // nothing is completed while another group is idle
    for (Query &query : queries)
        query.insert(query.begin(), {{"queue", failed.address.queue}, {"limit", QString::number(sampledRows)}});
    return queries;
}

} // namespace

QCoro::Task<std::vector<DeadLetter>> QueenSampler::sample(std::vector<DeadLetter> failed)
{
    std::vector<DeadLetter> samples;
    if (m_link->generation() == Generation::Cpp015) // its list has no payloads
        co_return samples;
    const DeadLetter newest = std::ranges::max(failed, {}, &DeadLetter::failedAt);
    const std::vector<Query> queries = sampleQueries(newest, m_clock.now(), m_link->zoneOffset());
    std::vector<PartlyConsumed> partlyConsumed;
    for (const Query &query : queries) {
        if (&query == &queries.back() && (!samples.empty() || newest.address.group.isEmpty()))
            break;
        auto page = co_await m_link->get(std::nullopt, sampleRequest(*m_link, query), &readSampledPage);
        if (!page) // this object may be gone
            co_return samples;
        if (page->partlyConsumed.size() > partlyConsumed.size())
            partlyConsumed = std::move(page->partlyConsumed);

        for (DeadLetter &message : page->completed) {
            if (message.address.queue == newest.address.queue
                && !std::ranges::contains(samples, message.key(), &DeadLetter::key))
                samples.push_back(std::move(message));
        }
        if (samples.size() >= enoughSamples || page->waiting >= sampledRows / 2
            || partlyConsumed.size() >= enoughSamples)
            break;
    }
    if (samples.size() < enoughSamples) {
        std::erase_if(partlyConsumed, [&failed](const PartlyConsumed &row) {
            return std::ranges::contains(failed, row.message.transactionId, &DeadLetter::transactionId);
        });
        auto passed = co_await passedByGroup(m_link, newest, std::move(partlyConsumed));
        std::ranges::move(passed, std::back_inserter(samples));
    }
    co_return samples;
}

} // namespace dlo::queen
