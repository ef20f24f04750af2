// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpreview.h"

#include "brokers/queen/queenfindings.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenunlisted.h"
#include "core/offload.h"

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
    const PushItem &item = push.item;
    if (item.payload.startsWith('"') && co_await offload(item.payload, &mayBeQuotedByBroker))
        m_quotedPayloads.push_back(push.row);
    co_return co_await addReplay(item.to.queue);
}

QCoro::Task<Result<void>> QueenPreview::addReplay(QString queue)
{
    if (m_hasRouting && m_broker && !std::exchange(m_queuesRequested, true)) {
        auto queues = co_await m_broker->queues();
        m_lookupFailed = !queues;
        for (const Queue &each : std::move(queues).value_or(std::vector<Queue>())) {
            if (!each.readsFrom.isEmpty())
                m_readers.insert(each.name, each.readsFrom);
        }
    }
    m_destinations.insert(queue);
    if (m_readers.contains(queue))
        co_return fail({.kind = ErrorKind::Rejected, .code = u"reading_queue"_s});
    co_return Result<void>();
}

QStringList QueenPreview::sourcesOf(const QString &reader) const
{
    QStringList queues{reader};
    for (qsizetype at = 0; at < queues.size(); ++at) {
        queues += m_readers.value(queues.at(at)).keys();
        queues.removeDuplicates();
    }
    queues.removeIf([this](const QString &queue) { return m_readers.contains(queue); });
    return queues;
}

bool QueenPreview::mayMiss(const QString &queue, const QString &filter) const
{
    return !filter.isEmpty() && std::ranges::any_of(sourcesOf(queue), [&](const QString &source) {
        // Every copy has a new transaction ID.
        return m_edited.contains(source) || (m_destinations.contains(source) && filter.contains(u"transactionId"));
    });
}

QCoro::Task<Findings> QueenPreview::finish(Pace /*pace*/)
{
    Result<std::vector<ConsumerGroup>> groups;
    if (m_queuesRequested && m_broker)
        groups = co_await m_broker->groups();
    Findings found;
    for (const auto &[reader, sources] : m_readers.asKeyValueRange()) {
        if (m_destinations.contains(reader))
            found.add({findings::readingQueue, 0, {reader, sourcesOf(reader).join(u", "_s)}});
        for (const auto &[source, filter] : sources.asKeyValueRange())
            found.addIf(mayMiss(source, filter), {findings::filterMayNotMatch, 0, {reader, filter}});
    }
    for (const ConsumerGroup &group : groups.value_or(std::vector<ConsumerGroup>()))
        found.addIf(mayMiss(group.queue, group.filter), {findings::filterMayNotMatch, 0, {group.name, group.filter}});
    found.addIf(m_lookupFailed || !groups, findings::routingUnchecked);
    found.addRows(findings::payloadMayBeQuoted, m_quotedPayloads);
    co_return found;
}

} // namespace dlo::queen
