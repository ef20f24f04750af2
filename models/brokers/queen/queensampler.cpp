// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queensampler.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"

#include <QDateTime>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

namespace {

constexpr int sampledRows = 100;
constexpr std::size_t enoughSamples = 20;

struct SampledPage
{
    std::vector<DeadLetter> completed = {};
    int waiting = 0;
};

Result<SampledPage> readSampledPage(QByteArray body, Generation /*generation*/)
{
    const auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    SampledPage page;
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        const QString status = textIn(members, "status");
        page.waiting += status == "pending"_L1 || status == "processing"_L1 ? 1 : 0;
        const JsonValue *payload = members.find("data");
        if (status != "completed"_L1 || !payload || payload->isNull())
            continue;
        const bool isDecrypted = members.flag("isEncrypted").value_or(false);
        page.completed.push_back(
            {.transactionId = textIn(members, "transactionId"),
             .address = {.queue = textIn(members, "queue"), .partitionId = textIn(members, "partitionId")},
             .enqueuedAt = members.time("createdAt"),
             .payload = Slice::of(payload->raw().toByteArray()),
             .protection = looksLikeEnvelope(payload->raw()) ? Protection::Envelope
                 : isDecrypted                               ? Protection::DecryptedByBroker
                                                             : Protection::Plain});
    }
    return page;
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
    for (const Query &query : queries) {
        const HttpRequest request{.url = m_link->paths().route("/api/v1/messages", query),
                                  .timeout = 10s,
                                  .maxBody = qint64(32) * 1024 * 1024};
        auto page = co_await m_link->get(std::nullopt, request, &readSampledPage);
        if (!page) // this object may be gone
            break;
        for (DeadLetter &message : page->completed) {
            if (message.address.queue == newest.address.queue
                && !std::ranges::contains(samples, message.key(), &DeadLetter::key))
                samples.push_back(std::move(message));
        }
        if (samples.size() >= enoughSamples || page->waiting >= sampledRows / 2)
            break;
    }
    co_return samples;
}

} // namespace dlo::queen
