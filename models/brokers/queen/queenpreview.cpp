// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpreview.h"

#include "brokers/queen/queenfilter.h"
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
    auto accepted = co_await addReplay(item.to.queue);
    if (accepted && !m_filters.empty() && (item.payload != push.unedited || item.headers != push.original)) {
        auto comparing = QtConcurrent::run(&filter::changedNames, push, m_filteredNames);
        const auto changed = co_await qCoro(comparing).takeResult();
        m_changedNames.insert(push.row, changed);
    }
    co_return accepted;
}

QCoro::Task<Result<void>> QueenPreview::addReplay(QString queue)
{
    if (m_hasRouting && m_broker && !std::exchange(m_queuesRequested, true))
        co_await readRouting();
    m_destinations.insert(queue);
    if (m_readers.contains(queue))
        co_return fail({.kind = ErrorKind::Rejected, .code = u"reading_queue"_s});
    co_return Result<void>();
}

void QueenPreview::addRoute(quint32 row, const Destination &from, const Destination &to)
{
    if (m_filters.empty())
        return;
    QSet<QString> changed = m_changedNames.take(row);
    changed.insert(u"transactionid"_s); // every copy has a new one
    if (to.partition != from.partition)
        changed.insert(u"partition"_s);
    const bool isNewThere = !sourcesOf(from.queue).contains(to.queue);
    for (Filter &each : m_filters) {
        if (each.sources.contains(to.queue) && (isNewThere || each.names.intersects(changed)))
            each.missed.push_back(row);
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
    }
    for (const auto &[reader, sources] : std::as_const(m_readers).asKeyValueRange()) {
        for (const auto &[source, condition] : sources.asKeyValueRange())
            addFilter(reader, source, condition);
    }
    for (const ConsumerGroup &group : groups.value_or(std::vector<ConsumerGroup>()))
        addFilter(group.name, group.queue, group.filter);
}

void QueenPreview::addFilter(const QString &owner, const QString &queue, const QString &condition)
{
    if (condition.isEmpty())
        return;
    m_filters.push_back({owner, condition, sourcesOf(queue), filter::namesIn(condition)});
    m_filteredNames += m_filters.back().names;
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

QCoro::Task<Findings> QueenPreview::finish(Pace /*pace*/)
{
    Findings found;
    for (const QString &queue : m_destinations) {
        if (m_readers.contains(queue)) // its messages are refused, so this only explains why
            found.add({findings::readingQueue, 0, {queue, sourcesOf(queue).join(u", "_s)}});
    }
    for (const Filter &each : m_filters)
        found.addRows(findings::filterMayNotMatch, each.missed, {each.owner, each.condition});
    found.addIf(m_lookupFailed, findings::routingUnchecked);
    found.addRows(findings::payloadMayBeQuoted, m_quotedPayloads);
    co_return found;
}

} // namespace dlo::queen
