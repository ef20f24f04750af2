// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpreview.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenunlisted.h"
#include "core/offload.h"
#include "core/errorcode.h"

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

QCoro::Task<Result<void>> QueenPreview::addPush(PushItem item, std::vector<Header> /*original*/)
{
    if (item.payload.startsWith('"') && co_await offload(item.payload, &mayBeQuotedByBroker))
        ++m_quotedPayloads;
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

QCoro::Task<std::vector<ActionNote>> QueenPreview::notes(Pace /*pace*/)
{
    Result<std::vector<ConsumerGroup>> groups;
    if (m_queuesRequested && m_broker)
        groups = co_await m_broker->groups();
    std::vector<ActionNote> notes;
    const auto warn = [&notes](const QString &code, const QString &text) {
        notes.push_back({ActionNote::Level::Warning, code, text});
    };
    for (const auto &[reader, sources] : m_readers.asKeyValueRange()) {
        if (m_destinations.contains(reader))
            warn(u"reading-queue"_s,
                 tr("“%1” reads from other queues and accepts no messages. Choose its source as the destination: %2. "
                    "All consumers of the source then receive the copy.")
                     .arg(reader, sourcesOf(reader).join(u", "_s)));
        for (const auto &[source, filter] : sources.asKeyValueRange()) {
            if (mayMiss(source, filter))
                warn(u"filter-may-not-match"_s,
                     tr("Queue “%1” receives only messages where %2. A copy that no longer matches will not reach it.")
                         .arg(reader, filter));
        }
    }
    for (const ConsumerGroup &group : groups.value_or(std::vector<ConsumerGroup>())) {
        if (mayMiss(group.queue, group.filter))
            warn(u"filter-may-not-match"_s,
                 tr("Consumer group “%1” receives only messages where %2. A copy that no longer matches will not reach "
                    "it.")
                     .arg(group.name, group.filter));
    }
    for (const QString &queue : std::as_const(m_destinations)) {
        if (!m_broker)
            break;
        if (!(co_await m_broker->mayDropFailures(queue)).value_or(false))
            continue;
        m_withoutDlq.insert(queue);
        warn(codeName(ErrorCode::NoDeadLetterQueue),
             tr("“%1” has its DLQ turned off. A message that fails again may be lost.").arg(queue));
    }
    if (m_lookupFailed || !groups)
        warn(u"routing-unchecked"_s,
             tr("Not checked: whether the destination reads from other queues or has filtered consumer groups."));
    if (m_quotedPayloads > 0)
        warn(u"payload-may-be-quoted"_s,
             tr("%Ln payload(s) may be JSON that the broker could not parse and listed as a string. Republishing sends "
                "the "
                "string; a replay keeps the original.",
                nullptr, m_quotedPayloads));
    co_return notes;
}

} // namespace dlo::queen
