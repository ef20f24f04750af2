// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitpreview.h"

#include "brokers/failures/failurerules.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/queueaccess.h"
#include "brokers/failures/deathhistory.h"
#include "brokers/failures/retrystate.h"
#include "core/offload.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {
using NoteLevel = ActionNote::Level;
constexpr int loopRedrives = 3;
constexpr std::chrono::minutes serverConsumerTimeout{30};

QString exchangeName(const QString &exchange)
{
    return exchange.isEmpty() ? u"amq.default"_s : exchange;
}
//! It was published to a retry or delay queue, so the broker has no record of its earlier route.
bool lostFirstRoute(const std::vector<Header> &headers)
{
    const auto history = failures::deathHistory(headers);
    const Header *first = findHeader(headers, "x-first-death-queue"_L1);
    const DeadLettering *failed = failures::failedIn(history);
    return failed && first && std::ranges::any_of(history, [&](const DeadLettering &each) {
               return each.reason == DeadLettering::Reason::Expired && each.queue.toUtf8() == first->value
                   && each.queue != failed->queue;
           });
}

} // namespace

RabbitPreview::RabbitPreview(std::shared_ptr<RabbitConnection> rabbit, std::shared_ptr<QueueAccesses> queues)
    : m_rabbit(std::move(rabbit))
    , m_targets(RabbitTargets::of(m_rabbit))
    , m_queues(std::move(queues))
{ }

QCoro::Task<Result<void>> RabbitPreview::lookUp(QString queue, qint64 bodyBytes)
{
    auto target = co_await m_targets->lookUp(m_rabbit, queue);
    if (!target)
        co_return fail(target.error());
    Sends sends{.target = *std::move(target)};
    if (m_rabbit->hasAmqp()) // planWithPermission() asks again
        sends.target.refusedExchanges.clear();
    if (hasLengthLimit(sends.target.queue)) {
        const auto fill = co_await m_targets->fill(m_rabbit, sends.target.queue, bodyBytes);
        if (fill)
            sends.fill = *fill;
        else if (overflowDoesHarm(sends.target.queue))
            co_return fail(fill.error());
    }
    m_sends[queue] = std::move(sends);
    co_return Result<void>();
}

QCoro::Task<Result<void>> RabbitPreview::checkAccess(QString queue)
{
    return m_queues->of(queue)->check();
}

//! Like the run, this falls back on the next route when the broker refuses one.
QCoro::Task<Result<PlannedPush>> RabbitPreview::planWithPermission(const PushItem *item, Target *target)
{
    constexpr qsizetype mostChecks = 20;
    for (;;) {
        auto plan = planPush(*item, *target);
        if (!plan)
            co_return plan;
        const QString &exchange = plan->route.exchange;
        const ExchangeFacts *facts = target->topology ? target->topology->exchange(exchange) : nullptr;
        const std::pair key(exchange, facts && facts->type != "topic"_L1 ? QString() : plan->route.routingKey);
        const QString scope = facts && facts->type != "topic"_L1 ? exchange : permissionScope(exchange, key.second);
        if (!m_mayWrite.contains(key) && !target->alarm && m_rabbit->hasAmqp() && m_mayWrite.size() >= mostChecks) {
            m_furtherKeys[exchange] += key.second;
            m_mayWrite.insert(key, true);
        } else if (!m_mayWrite.contains(key)) {
            std::optional<bool> mayWrite;
            if (!target->alarm)
                mayWrite = co_await m_rabbit->mayWrite(exchange, QStringList(key.second));
            if (mayWrite)
                m_targets->notePermission(scope, *mayWrite);
            else
                add(target->refusedExchanges.isEmpty() ? NoteLevel::Info : NoteLevel::Warning, "permission-unchecked",
                    tr("Not checked: write permission on “%1”.").arg(exchangeName(exchange)));
            m_mayWrite.insert(key, mayWrite.value_or(true));
        }
        if (m_mayWrite.value(key))
            co_return plan;
        target->refusedExchanges.insert(scope);
    }
}

//! Each check costs a connection, so these keys are checked together.
QCoro::Task<> RabbitPreview::checkFurtherKeys()
{
    constexpr qsizetype perCheck = 2000;
    for (const auto &[exchange, keys] : m_furtherKeys) {
        std::optional<bool> mayWrite = true;
        for (qsizetype first = 0; first < keys.size() && mayWrite == true; first += perCheck)
            mayWrite = co_await m_rabbit->mayWrite(exchange, keys.mid(first, perCheck));
        if (!mayWrite)
            add(NoteLevel::Warning, "permission-unchecked",
                tr("Not checked: write permission on “%1”.").arg(exchangeName(exchange)));
        else if (!*mayWrite)
            add(NoteLevel::Warning, "routing-key-denied",
                tr("This user may not write to “%1” with some of the routing keys. Those messages get another exchange "
                   "and key, or are refused.")
                    .arg(exchangeName(exchange)));
    }
}

QCoro::Task<Result<void>> RabbitPreview::addPush(PushItem item, std::vector<Header> original)
{
    if (!m_sends.contains(item.to.queue)) {
        if (const auto found = co_await lookUp(item.to.queue, item.payload.size()); !found)
            co_return found;
    }
    Sends &sends = m_sends[item.to.queue];
    const auto plan = co_await planWithPermission(&item, &sends.target);
    if (!plan)
        co_return fail(plan.error());
    if (sends.fill && sends.fitting == sends.messages
        && fitsInto(sends.target.queue, *sends.fill, item.payload.size())) {
        ++sends.fitting;
        ++sends.fill->messages;
        sends.fill->bytes += item.payload.size();
    }
    ++sends.messages;
    // Frameworks that republish their failures need no dead-letter exchange.
    if (plan->repeatFailure != RepeatFailure::NoExchange || findHeader(original, "x-death"_L1))
        ++sends.repeatFailures[plan->repeatFailure];
    countRoute(sends, item, *plan);
    if (!item.isRestore && !item.route.routingKey && lostFirstRoute(original))
        add(NoteLevel::Warning, "route-inferred",
            tr("A retry or delay queue may have replaced the routing key, so the original one is uncertain. If the "
               "consumer "
               "depends on it, enter it."));
    for (const auto &[trait, name] :
         {std::pair(Trait::MessageId, "message_id"_L1), std::pair(Trait::EnqueuedAt, "timestamp"_L1),
          std::pair(Trait::Producer, "app_id"_L1)}) {
        const Header *before = findProperty(original, name);
        const Header *after = findProperty(plan->copy.message.headers, name);
        noteDifference(trait, (before && after ? *before == *after : before == after) ? Fate::Kept : Fate::Changed,
                       FateReason::Edited);
    }
    for (const CopyChange change : plan->copy.changes)
        ++m_changes[change];
    countMessage(item, original);
    if (!item.isRestore)
        co_await checkTimes(&item, publishTime(original));
    co_return Result<void>();
}

QCoro::Task<std::vector<ActionNote>> RabbitPreview::notes(Pace pace)
{
    if (!m_sends.empty() && !m_hasAmqp10) {
        const auto found = co_await m_rabbit->hasAmqp10Clients();
        m_hasAmqp10 = found.value_or(false);
        if (!found)
            add(NoteLevel::Warning, "amqp-1-0-unchecked",
                tr("Not checked: whether AMQP 1.0 is in use. The copy of an AMQP 1.0 message loses fields."));
    }
    co_await checkFurtherKeys();
    describeMessages();
    for (const auto &[queue, sends] : m_sends) {
        if (sends.messages == 0)
            continue;
        describeRoom(sends);
        describeRepeatFailure(sends);
        describeRoute(sends);
    }
    for (const auto &[queue, removals] : m_removals) {
        const auto facts = co_await m_rabbit->facts(queue);
        describePass(facts.value_or(QueueFacts{.name = queue}), removals, pace);
    }
    // These two describe all messages. With mixed routes, the warnings describe the exceptions.
    if (const QStringList general{u"original-route"_s, u"default-exchange"_s}; std::ranges::all_of(
            general, [this](const QString &code) { return std::ranges::contains(m_notes, code, &ActionNote::code); }))
        std::erase_if(m_notes, [&general](const ActionNote &note) { return general.contains(note.code); });
    if (std::ranges::contains(m_notes, "route-inferred"_L1, &ActionNote::code))
        std::erase_if(m_notes, [](const ActionNote &note) { return note.code == "original-route"_L1; });
    std::ranges::stable_sort(m_notes, {}, &ActionNote::level);
    co_return std::vector(m_notes);
}

bool RabbitPreview::losesFailures(const QString &queue, bool needsPolicy) const
{
    const auto sends = m_sends.find(queue);
    const auto has = [&sends](RepeatFailure outcome) { return sends->second.repeatFailures.contains(outcome); };
    return sends != m_sends.end()
        && (has(RepeatFailure::Unroutable) || (needsPolicy && has(RepeatFailure::NoExchange)));
}

void RabbitPreview::countRoute(Sends &sends, const PushItem &item, const PlannedPush &plan)
{
    const PublishRoute &route = plan.route;
    sends.others.queues += plan.others.queues;
    sends.others.queues.removeDuplicates();
    sends.others.unknown = sends.others.unknown || plan.others.unknown;
    const OriginRoute original = plan.original.value_or(OriginRoute());
    const auto compare = [&](Trait trait, bool isSame) {
        if (plan.original)
            noteDifference(trait, isSame ? Fate::Kept : Fate::Changed, FateReason::OtherRoute);
        else
            noteDifference(trait, Fate::Unknown, FateReason::OriginUnknown);
    };
    compare(Trait::Exchange, original.exchange == route.exchange);
    compare(Trait::RoutingKey, original.routingKey == route.routingKey);

    const bool isChosen = item.route != RouteChoice();
    const bool isOriginal = plan.original == OriginRoute{route.exchange, route.routingKey};
    if (route.bcc && route.bcc != item.to.queue)
        add(NoteLevel::Info, "adds-bcc",
            tr("Adds the original routing key as BCC and x-dlo-routing-key, so that a message that fails again "
               "returns to the DLQ."));
    if (!route.exchange.isEmpty() && !isOriginal && !isChosen)
        add(NoteLevel::Warning, "other-exchange",
            tr("This user may not write to amq.default. Publishes through “%1”, with a key that routes only to “%2”.")
                .arg(route.exchange, item.to.queue));
    if (isOriginal && !route.exchange.isEmpty())
        add(NoteLevel::Info, "original-route", tr("Publishes with the original exchange and routing key."));
    else if (route.exchange.isEmpty() && route.routingKey == item.to.queue)
        add(NoteLevel::Info, "default-exchange",
            tr("Publishes through the default exchange: only the destination gets a copy, with its name as the routing "
               "key."));
    // The example is one whose key changes, if there is any.
    if (!isOriginal && (isChosen || !original.exchange.isEmpty())
        && (sends.rerouted++ == 0 || original.routingKey != route.routingKey))
        sends.example = {route, plan.original};
    sends.isChosen = isChosen;
}

void RabbitPreview::countMessage(const PushItem &item, const std::vector<Header> &original)
{
    m_large += item.payload.size() > defaultMaxBodyBytes ? 1 : 0;
    ++(item.isRestore ? m_restored : m_redriven);
    m_hasCeleryTasks = m_hasCeleryTasks || findHeader(item.headers, "task"_L1);
    m_hasAmqp10 = m_hasAmqp10 || isFromAmqp10(original);
    if (item.isRestore)
        return;
    if (const auto history = failures::deathHistory(original);
        !history.empty() && !findHeader(original, movedExchangeHeader)) {
        const EpochMs failedAt = history.front().time.value_or(0);
        if (std::exchange(m_latestFailures[history.front().queue], failedAt) > failedAt)
            add(NoteLevel::Warning, "order-unchecked",
                tr("The original order is unknown: the DLQ is not in the order of the messages' timestamps."));
    }
    m_renewed += findHeader(original, movedExchangeHeader) ? 1 : 0;
    m_looping += redriveCount(original) >= loopRedrives ? 1 : 0;
    const Header *deaths = findHeader(original, "x-death"_L1);
    if (deaths && deaths->value && deaths->value->contains("\"original-expiration\"")
        && !findProperty(item.headers, "expiration"_L1))
        ++m_lostTtl;
}

QCoro::Task<> RabbitPreview::checkTimes(const PushItem *item, std::optional<EpochMs> publishedAt)
{
    constexpr qsizetype quickToRead = qsizetype(16) * 1024;
    const auto read = [item](const QByteArray &payload) {
        const auto sentAt = failures::firstSentAt(payload);
        const bool isTask = sentAt || findHeader(item->headers, "expires"_L1);
        return std::pair(sentAt, isTask ? FailureRules().read(item->headers, payload).discardedAfter : std::nullopt);
    };
    const auto [statedAt, deadline] = co_await offload(item->payload, read, quickToRead);
    m_expiredTasks += deadline && *deadline <= QDateTime::currentMSecsSinceEpoch() ? 1 : 0;
    if (const auto sentAt = statedAt ? statedAt : publishedAt;
        sentAt && std::exchange(m_latestPublished[item->to.queue], *sentAt) > *sentAt)
        add(NoteLevel::Warning, "order-unchecked",
            tr("The original order is unknown: the DLQ is not in the order of the messages' timestamps."));
}

void RabbitPreview::add(ActionNote::Level level, const char *code, const QString &text)
{
    ActionNote note{level, QString::fromLatin1(code), text};
    if (!std::ranges::contains(m_notes, note))
        m_notes.push_back(std::move(note));
}

void RabbitPreview::describeMessages()
{
    if (m_looping > 0)
        add(NoteLevel::Confirm, "redrive-loop",
            tr("%Ln message(s) already failed after three or more redrives.", nullptr, m_looping));
    if (const int count = m_changes[CopyChange::UserMoved]; count > 0)
        add(NoteLevel::Warning, "user-id-moved",
            tr("Moves the user_id of %Ln message(s) to the header x-dlo-user-id, because RabbitMQ refuses another "
               "user's ID.",
               nullptr, count));
    if (const int count = m_changes[CopyChange::CcMoved]; count > 0)
        add(NoteLevel::Warning, "cc-moved",
            tr("Renames CC or BCC in %Ln message(s) to x-dlo-cc or x-dlo-bcc, so that no other queue gets a copy.",
               nullptr, count));
    if (const int count = m_changes[CopyChange::Expires]; count > 0)
        add(NoteLevel::Warning, "expires",
            tr("%Ln message(s) will expire if not consumed in time: the expiration property is set.", nullptr, count));
    if (m_hasAmqp10)
        add(NoteLevel::Warning, "amqp-1-0",
            tr("AMQP 1.0 is in use. The copy of a message that was published with it loses fields such as subject, to "
               "and group-sequence, and other fields change their type."));
    if (m_renewed > 0 && m_renewed < m_redriven)
        add(NoteLevel::Warning, "order-unchecked",
            tr("The original order is unknown: a renewal or restore moved %Ln message(s) to the end of the DLQ.",
               nullptr, m_renewed));
    if (m_expiredTasks > 0)
        add(NoteLevel::Warning, "task-expired",
            tr("Workers will discard %Ln task(s): the expires header or max_age option has run out.", nullptr,
               m_expiredTasks));
    if (m_large > 0)
        add(NoteLevel::Warning, "size-unchecked",
            tr("Not checked: whether the server accepts %Ln message(s) over its default limit of 16 MiB.", nullptr,
               m_large));
    if (m_redriven > 0)
        add(NoteLevel::Info, "adds-headers", tr("Sets the headers x-dlo-redrive-id and x-dlo-redrives."));
    if (m_restored > 0)
        add(NoteLevel::Info, "adds-headers",
            tr("Sets the header x-dlo-redrive-id, and keeps the exchange and routing key in x-dlo-* headers."));
    if (m_changes[CopyChange::DeathsRemoved] > 0)
        add(NoteLevel::Info, "removes-deaths", tr("Removes x-death and the broker's other dead-letter headers."));
    if (m_changes[CopyChange::OriginRemoved] > 0)
        add(NoteLevel::Info, "removes-origin", tr("Removes x-original-exchange and x-original-routingKey."));
    if (m_lostTtl > 0)
        add(NoteLevel::Info, "expiration-not-restored",
            tr("Does not restore the original expiration of %Ln message(s).", nullptr, m_lostTtl));
}

void RabbitPreview::describeRoom(const Sends &sends)
{
    const Target &target = sends.target;
    const QString &name = target.queue.name;
    if (target.alarm)
        add(NoteLevel::Warning, "resource-alarm",
            tr("The broker has a memory or disk alarm. Nothing can be published until it clears."));
    else if (!target.alarmChecked)
        add(NoteLevel::Warning, "alarm-unchecked", tr("Not checked: whether the broker has a memory or disk alarm."));
    if (!target.existenceChecked)
        add(NoteLevel::Warning, "destination-unchecked", tr("Not checked: whether “%1” exists.").arg(name));
    if (sends.fill && sends.fitting < sends.messages)
        add(NoteLevel::Warning, "destination-full",
            tr("“%1” has room for %2 of %Ln message(s). Publishing stops when it is full.", nullptr, sends.messages)
                .arg(name, QLocale().toString(sends.fitting)));
    else if (!target.queue.policyKnown)
        add(NoteLevel::Warning, "room-unchecked",
            tr("Not checked: whether “%1” has a length limit. A full queue may drop its oldest messages.").arg(name));
    else if (hasLengthLimit(target.queue))
        add(NoteLevel::Info, "length-limit",
            tr("“%1” has a length limit. Publishing stops if it becomes full.").arg(name));
}

void RabbitPreview::describeRepeatFailure(const Sends &sends)
{
    const QString &name = sends.target.queue.name;
    for (const auto &[outcome, count] : sends.repeatFailures) {
        switch (outcome) {
        case RepeatFailure::SamePath:
            break;
        case RepeatFailure::MoreQueues:
            add(NoteLevel::Warning, "second-death-differs",
                tr("A message that fails again in “%1” reaches more queues than the first time.").arg(name));
            break;
        case RepeatFailure::OtherPath:
            add(NoteLevel::Warning, "second-death-differs",
                tr("A message that fails again in “%1” takes another path than the first time, and may be lost.")
                    .arg(name));
            break;
        case RepeatFailure::Unroutable:
            add(NoteLevel::Warning, "second-death-lost",
                tr("%Ln message(s) will be lost after another failure in “%1”, which would be routed nowhere.", nullptr,
                   count)
                    .arg(name));
            break;
        case RepeatFailure::NoExchange:
            add(NoteLevel::Warning, "second-death-lost",
                tr("“%1” has no dead-letter exchange. A message that is rejected there is lost.").arg(name));
            break;
        case RepeatFailure::Unchecked:
            add(NoteLevel::Warning, "second-death-unchecked",
                tr("Not checked: whether a message that fails again in “%1” returns to a DLQ.").arg(name));
            break;
        }
    }
}

void RabbitPreview::describeRoute(const Sends &sends)
{
    if (!sends.others.queues.isEmpty())
        add(NoteLevel::Warning, "other-queues",
            tr("These queues also get a copy: %1.").arg(sends.others.queues.join(u", "_s)));
    if (sends.others.unknown)
        add(NoteLevel::Warning, "route-unchecked",
            tr("Not checked: which queues the chosen exchange and routing key reach."));
    if (sends.rerouted == 0)
        return;
    const PublishRoute &route = sends.example.route;
    const OriginRoute original = sends.example.original.value_or(OriginRoute());
    const bool keepsKey = original.routingKey == route.routingKey;
    QStringList text{
        tr("Publishes %Ln message(s) through “%1” with routing keys such as “%2”.", nullptr, sends.rerouted)
            .arg(exchangeName(route.exchange), route.routingKey)};
    if (!sends.isChosen) {
        const QString &queue = sends.target.queue.name;
        text << (!sends.target.topology
                     ? tr("The bindings of the original exchange “%1” could not be read.").arg(original.exchange)
                     : !sends.target.mayWrite(original.exchange, original.routingKey)
                     ? tr("This user may not write to the original exchange “%1”.").arg(original.exchange)
                     : tr("The original exchange “%1” may not deliver to “%2” alone.").arg(original.exchange, queue));
        if (!keepsKey)
            text.first() = tr("Replaces the routing key “%1” with “%2”.").arg(original.routingKey, route.routingKey);
        if (!keepsKey && route.exchange.isEmpty() && !m_hasCeleryTasks)
            text << tr("To keep the original key, name amq.default as the exchange: BCC then routes the copy.");
    }
    add(NoteLevel::Warning, keepsKey ? "exchange-changed" : "routing-key-changed", text.join(u' '));
    if (sends.example.original)
        add(NoteLevel::Info, "records-route",
            tr("Sets the headers x-dlo-original-exchange and x-dlo-original-routing-key."));
}

void RabbitPreview::describePass(const QueueFacts &queue, int removals, Pace pace)
{
    if (queue.type == QueueType::Stream)
        return;
    const bool isFree = queue.deliveryLimit == QueueFacts::unlimited;
    if (isFree)
        add(NoteLevel::Info, "holds-messages",
            tr("Other messages in “%1” are held meanwhile, then requeued and marked as redelivered.").arg(queue.name));
    else if (queue.deliveryLimit)
        add(NoteLevel::Warning, "costs-deliveries",
            tr("Each pass over “%1” can cost its other messages one delivery (limit: %2). A message on its last "
               "delivery is replaced by a copy.")
                .arg(queue.name, QLocale().toString(*queue.deliveryLimit)));
    else
        add(NoteLevel::Warning, "delivery-limit-unchecked",
            tr("Not checked: the delivery limit of “%1”. On a quorum queue, each pass can cost the other messages one "
               "delivery.")
                .arg(queue.name));
    // A pass ends after half the consumer timeout, and at every pause.
    const std::chrono::duration<double> longest = queue.consumerTimeout.value_or(serverConsumerTimeout) / 2.0;
    const double seconds = pace.perSecond ? removals / *pace.perSecond : 0;
    const double timed = std::clamp(std::ceil(seconds / std::max(longest.count(), 1.0)), 1.0, double(removals));
    const int passes = int(timed) + (pace.hasCanary && removals > 1 ? 3 : 0); // it reads before and after
    if (passes > 1)
        add(isFree ? NoteLevel::Info : NoteLevel::Warning, "several-passes",
            tr("The rate limit or canary makes this about %Ln pass(es) over “%1”. Each pause adds one.", nullptr,
               passes)
                .arg(queue.name));
}

} // namespace dlo::rabbitmq
