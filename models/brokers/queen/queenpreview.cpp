// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpreview.h"

#include "brokers/queen/queenfindings.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenunlisted.h"
#include "base/core/job.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! 2.x lists a payload that it cannot parse as a string with that text (queen-http.md section 2).
bool mayBeQuotedByBroker(const QByteArray &payload)
{
    const auto answer = JsonAnswer::read(payload);
    return answer && exceedsParser(answer->root().toBytes().value_or(QByteArray()));
}

} // namespace

QueenPreview::QueenPreview(Broker *broker)
    : m_broker(broker)
    , m_hasRouting(isAtLeast27(broker->info()))
{ }

QCoro::Task<Result<void>> QueenPreview::addPush(PreviewedPush push)
{
    if (push.item.payload.startsWith('"')) {
        if (co_await onWorker(poolFor(push.item.payload.size()), &mayBeQuotedByBroker, push.item.payload))
            m_quotedPayloads.push_back(push.row);
    }
    co_return co_await addReplay(std::move(push));
}

QCoro::Task<Result<void>> QueenPreview::addReplay(PreviewedPush copy)
{
    constexpr qsizetype smallPayload = qsizetype(16) * 1024;
    if (m_hasRouting && m_broker && !std::exchange(m_queuesRequested, true))
        co_await readRouting();
    const PushItem &item = copy.item;
    m_destinations.insert(item.to.queue);
    if (m_readers.contains(item.to.queue))
        co_return fail({.kind = ErrorKind::Rejected, .code = u"reading_queue"_s});
    if (m_receivers.empty())
        co_return Result<void>();
    const auto testCopy = [this, &item](const QByteArray &) { return test(item); };
    const auto matches = co_await onWorker(poolFor(item.payload.size(), smallPayload), testCopy, item.payload);
    const bool isEdited = item.payload != copy.unedited || item.headers != copy.original;
    m_tested.insert(copy.row, {item.to.queue, isEdited, item.to.partition, matches});
    co_return Result<void>();
}

Match QueenPreview::reaches(const QString &queue, const PushItem &copy, const JsonValue *payload, int depth) const
{
    constexpr int longestChain = 8;
    if (queue == copy.to.queue)
        return Match::Yes;
    Match best = Match::No;
    const auto sources = depth < longestChain ? m_readers.value(queue) : QMap<QString, QString>();
    for (const auto &[source, condition] : sources.asKeyValueRange()) {
        if (const Match arrives = reaches(source, copy, payload, depth + 1); arrives != Match::No)
            best = std::max(best, std::min(arrives, m_filters.at(condition).test(source, copy, payload)));
    }
    return best;
}

std::vector<Match> QueenPreview::test(const PushItem &copy) const
{
    const auto parsed = JsonAnswer::read(copy.payload);
    const JsonValue root = parsed ? parsed->root() : JsonValue();
    const JsonValue *payload = parsed ? &root : nullptr;
    std::vector<Match> matches;
    matches.reserve(m_receivers.size());
    for (const Receiver &receiver : m_receivers) {
        const ConsumerGroup &group = receiver.group;
        const Match arrives = reaches(group.queue, copy, payload);
        matches.push_back(arrives == Match::No
                              ? arrives
                              : std::min(arrives, m_filters.at(group.filter).test(group.queue, copy, payload)));
    }
    return matches;
}

void QueenPreview::addRoute(quint32 row, const Address &from)
{
    const Tested copy = m_tested.take(row);
    const bool isNewThere = !upstreamOf(m_readers, from.queue).contains(copy.destination);
    const bool isLikeOriginal = !isNewThere && !copy.isEdited && copy.partition == from.partition;
    const bool mayReachNobody
        = isNewThere && !m_readWhole.contains(copy.destination) && !std::ranges::contains(copy.matches, Match::Yes);
    for (const auto &[receiver, match] : std::views::zip(m_receivers, copy.matches)) {
        if (!receiver.upstream.contains(copy.destination))
            continue;
        if (match != Match::No)
            receiver.reached[copy.destination].push_back(row);
        const bool hasFailedIt = receiver.group.queue == from.queue && receiver.group.name == from.group;
        if ((hasFailedIt || mayReachNobody) && (match == Match::No || (match == Match::Unknown && !isLikeOriginal)))
            receiver.missed.push_back(row);
    }
}

QCoro::Task<> QueenPreview::readRouting()
{
    const auto queues = co_await m_broker->queues();
    Result<std::vector<ConsumerGroup>> groups;
    if (m_broker)
        groups = co_await m_broker->groups();
    m_lookupFailed = !queues || !groups;
    for (const Queue &each : queues.value_or(std::vector<Queue>())) {
        if (!each.readsFrom.isEmpty())
            m_readers.insert(each.name, each.readsFrom);
        for (const QString &condition : each.readsFrom)
            m_filters.try_emplace(condition, condition);
    }
    for (const ConsumerGroup &group : groups.value_or(std::vector<ConsumerGroup>())) {
        m_filters.try_emplace(group.filter, group.filter);
        if (group.filter.isEmpty() && !m_readers.contains(group.queue))
            m_readWhole.insert(group.queue);
        else
            m_receivers.push_back({.group = group, .upstream = upstreamOf(m_readers, group.queue)});
    }
}

QString QueenPreview::conditionOf(const Receiver &receiver) const
{
    QStringList conditions{receiver.group.filter};
    for (const QString &queue : receiver.upstream)
        conditions += m_readers.value(queue).values();
    conditions.removeAll(QString());
    conditions.removeDuplicates();
    return conditions.join(u"; "_s);
}

QMap<ActionPreview::Reader, Finding::Rows> QueenPreview::filteredReceivers(const QString &queue) const
{
    QMap<Reader, Finding::Rows> receivers;
    for (const Receiver &each : m_receivers) {
        if (each.upstream.contains(queue))
            receivers.insert({each.group.queue, each.group.name}, each.reached.value(queue));
    }
    return receivers;
}

QCoro::Task<Findings> QueenPreview::finish(Pace /*pace*/)
{
    Findings found;
    for (const QString &queue : m_destinations) {
        if (!m_readers.contains(queue))
            continue;
        QStringList sources = upstreamOf(m_readers, queue);
        sources.removeIf([this](const QString &source) { return m_readers.contains(source); });
        found.add({findings::readingQueue, 0, {queue, sources.join(u", "_s)}}); // explains why they are refused
    }
    for (const Receiver &each : m_receivers) {
        const QString &owner = each.group.filter.isEmpty() ? each.group.queue : each.group.name;
        found.addRows(findings::filterMayNotMatch, each.missed, {owner, conditionOf(each)});
    }
    found.addIf(m_lookupFailed, findings::routingUnchecked);
    found.addRows(findings::payloadMayBeQuoted, m_quotedPayloads);
    co_return found;
}

} // namespace dlo::queen
