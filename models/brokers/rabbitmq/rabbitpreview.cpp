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
#include "brokers/findingtypes.h"
#include "brokers/rabbitmq/rabbitfindings.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {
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

//! The queue is bound with several keys or with a pattern, so its consumer may act on the key.
bool mayDependOnKey(const Target &target)
{
    if (!target.topology)
        return true;
    QSet<QString> keys;
    for (const Binding &binding : target.topology->bindingsTo(target.queue.name)) {
        if (!binding.source.isEmpty() && binding.routingKey != target.queue.name)
            keys.insert(binding.routingKey);
    }
    return keys.size() > 1
        || std::ranges::any_of(keys, [](const QString &key) { return key.contains(u'*') || key.contains(u'#'); });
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
        if (mayWrite == false)
            m_found.add({findings::routingKeyDenied, 0, {exchangeName(exchange)}});
    }
}

QCoro::Task<Result<void>> RabbitPreview::addPush(PreviewedPush push)
{
    const PushItem &item = push.item;
    const std::vector<Header> &original = push.original;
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
        sends.repeatFailures[plan->repeatFailure].push_back(push.row);
    countRoute(sends, push, *plan);
    if (!item.isRestore && !item.route.routingKey && lostFirstRoute(original))
        sends.uncertainKeys.push_back(push.row);
    for (const auto &[trait, name] :
         {std::pair(Trait::MessageId, "message_id"_L1), std::pair(Trait::EnqueuedAt, "timestamp"_L1),
          std::pair(Trait::Producer, "app_id"_L1)}) {
        const Header *before = findProperty(original, name);
        const Header *after = findProperty(plan->copy.message.headers, name);
        noteDifference(trait, (before && after ? *before == *after : before == after) ? Fate::Kept : Fate::Changed,
                       FateReason::Edited);
    }
    for (const CopyChange change : plan->copy.changes)
        m_changes[change].push_back(push.row);
    countMessage(push);
    if (!item.isRestore)
        co_await checkTimes(&push);
    co_return Result<void>();
}

QCoro::Task<Findings> RabbitPreview::finish(Pace pace)
{
    if (!m_sends.empty() && !m_hasAmqp10) {
        const auto found = co_await m_rabbit->observeAmqp10Clients();
        m_hasAmqp10 = found.value_or(false);
        m_found.addIf(!found, findings::amqp10Unchecked);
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
    // These two describe all messages. With mixed routes, the other findings describe the exceptions.
    const bool isMixed = m_found.contains(findings::originalRoute) && m_found.contains(findings::defaultExchange);
    if (isMixed)
        m_found.remove(findings::defaultExchange);
    if (isMixed || m_found.contains(findings::routeInferred))
        m_found.remove(findings::originalRoute);
    co_return std::as_const(m_found);
}

bool RabbitPreview::losesFailures(const QString &queue, bool needsPolicy) const
{
    const auto sends = m_sends.find(queue);
    const auto has = [&sends](RepeatFailure outcome) { return sends->second.repeatFailures.contains(outcome); };
    return sends != m_sends.end()
        && (has(RepeatFailure::Unroutable) || (needsPolicy && has(RepeatFailure::NoExchange)));
}

void RabbitPreview::countRoute(Sends &sends, const PreviewedPush &push, const PlannedPush &plan)
{
    const PushItem &item = push.item;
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
    m_found.addIf(route.bcc && route.bcc != item.to.queue, findings::addsBcc);
    if (!route.exchange.isEmpty() && !isOriginal && !isChosen)
        m_found.add({findings::otherExchange, 0, {route.exchange, item.to.queue}});
    m_found.addIf(isOriginal && !route.exchange.isEmpty(), findings::originalRoute);
    m_found.addIf(route.exchange.isEmpty() && route.routingKey == item.to.queue, findings::defaultExchange);
    sends.isChosen = isChosen;
    if (isOriginal || (!isChosen && original.exchange.isEmpty()))
        return;
    const bool losesKey = original.routingKey != route.routingKey;
    if (losesKey)
        sends.rekeyed.push_back(push.row);
    // The example is one whose key changes, if there is any.
    if (sends.rerouted++ == 0 || losesKey)
        sends.example = {route, plan.original};
}

void RabbitPreview::countMessage(const PreviewedPush &push)
{
    const PushItem &item = push.item;
    const std::vector<Header> &original = push.original;
    m_large += item.payload.size() > defaultMaxBodyBytes ? 1 : 0;
    m_redriven += item.isRestore ? 0 : 1;
    m_hasAmqp10 = m_hasAmqp10 || isFromAmqp10(original);
    if (item.isRestore)
        return;
    if (const auto history = failures::deathHistory(original);
        !history.empty() && !findHeader(original, movedExchangeHeader)) {
        const EpochMs failedAt = history.front().time.value_or(0);
        m_contradictsTimestamps |= std::exchange(m_latestFailures[history.front().queue], failedAt) > failedAt;
    }
    m_renewed += findHeader(original, movedExchangeHeader) ? 1 : 0;
    const Header *deaths = findHeader(original, "x-death"_L1);
    if (deaths && deaths->value && deaths->value->contains("\"original-expiration\"")
        && !findProperty(item.headers, "expiration"_L1))
        ++m_lostTtl;
}

QCoro::Task<> RabbitPreview::checkTimes(const PreviewedPush *push)
{
    constexpr qsizetype quickToRead = qsizetype(16) * 1024;
    const PushItem *item = &push->item;
    const auto read = [item](const QByteArray &payload) {
        const auto sentAt = failures::firstSentAt(payload);
        const bool isTask = sentAt || findHeader(item->headers, "expires"_L1) || payload.contains("\"retryUntil\"");
        return std::pair(sentAt, isTask ? FailureRules().read(item->headers, payload).discardedAfter : std::nullopt);
    };
    const auto [statedAt, deadline] = co_await offload(item->payload, read, quickToRead);
    if (deadline && *deadline <= m_rabbit->clock().now())
        m_expiredTasks.push_back(push->row);
    if (const auto sentAt = statedAt ? statedAt : publishTime(push->original))
        m_contradictsTimestamps |= std::exchange(m_latestPublished[item->to.queue], *sentAt) > *sentAt;
}

void RabbitPreview::describeMessages()
{
    m_found.addRows(findings::userIdMoved, m_changes[CopyChange::UserMoved]);
    m_found.addRows(findings::ccMoved, m_changes[CopyChange::CcMoved]);
    m_found.addRows(findings::expires, m_changes[CopyChange::Expires]);
    m_found.addRows(findings::taskExpired, m_expiredTasks);
    m_found.addIf(m_hasAmqp10, findings::amqp10);
    const bool needsOrder
        = std::ranges::any_of(m_sends, [](const auto &each) { return each.second.target.queue.singleActiveConsumer; });
    const auto doubtOrder = [&](bool holds, const QString &why) {
        m_found.addIf(holds, Finding(finding::orderUnchecked).because(why).advisesIf(needsOrder));
    };
    doubtOrder(m_contradictsTimestamps, tr("The DLQ is not in the order of the messages' timestamps."));
    doubtOrder(m_renewed > 0 && m_renewed < m_redriven,
               tr("A renewal or restore moved %Ln message(s) to the end of the DLQ.", nullptr, m_renewed));
    m_found.addCount(findings::sizeUnchecked, m_large);
    m_found.addCount(findings::removesDeaths, std::ssize(m_changes[CopyChange::DeathsRemoved]));
    m_found.addCount(findings::removesOrigin, std::ssize(m_changes[CopyChange::OriginRemoved]));
    m_found.addCount(findings::expirationNotRestored, m_lostTtl);
}

void RabbitPreview::describeRoom(const Sends &sends)
{
    const Target &target = sends.target;
    const QString &name = target.queue.name;
    m_found.addIf(bool(target.alarm), findings::resourceAlarm);
    m_found.addIf(!target.alarm && !target.alarmChecked, findings::alarmUnchecked);
    m_found.addIf(!target.existenceChecked, {finding::destinationUnchecked, 0, {name}});
    if (sends.fill && sends.fitting < sends.messages)
        m_found.add({findings::destinationFull, sends.messages, {name, QLocale().toString(sends.fitting)}});
    else if (!target.queue.policyKnown)
        m_found.add({findings::roomUnchecked, 0, {name}});
    else if (hasLengthLimit(target.queue))
        m_found.add({findings::lengthLimit, 0, {name}});
}

void RabbitPreview::describeRepeatFailure(const Sends &sends)
{
    const QString &name = sends.target.queue.name;
    for (const auto &[outcome, rows] : sends.repeatFailures) {
        const auto add = [&](const FindingType &type, const QString &why) {
            m_found.add(Finding::about(type, rows, {name}).because(why));
        };
        switch (outcome) {
        case RepeatFailure::SamePath:
            break;
        case RepeatFailure::MoreQueues:
            add(findings::secondDeathDiffers, tr("They reach more queues."));
            break;
        case RepeatFailure::OtherPath:
            add(findings::secondDeathDiffers, tr("They may be lost."));
            break;
        case RepeatFailure::Unroutable:
            add(findings::secondDeathLost, tr("They would be routed nowhere."));
            break;
        case RepeatFailure::NoExchange:
            add(findings::secondDeathLost, tr("It has no dead-letter exchange."));
            break;
        case RepeatFailure::Unchecked:
            add(findings::secondDeathUnchecked, {});
            break;
        }
    }
}

void RabbitPreview::describeRoute(const Sends &sends)
{
    const Target &target = sends.target;
    if (!sends.others.queues.isEmpty())
        m_found.add({findings::otherQueues, sends.messages, {sends.others.queues.join(u", "_s)}});
    m_found.addIf(sends.others.unknown, findings::routeUnchecked);
    if (!sends.uncertainKeys.empty())
        m_found.add(Finding::about(findings::routeInferred, sends.uncertainKeys).harmsIf(mayDependOnKey(target)));
    if (sends.rerouted == 0)
        return;
    const PublishRoute &route = sends.example.route;
    const OriginRoute original = sends.example.original.value_or(OriginRoute());
    const QString why = sends.isChosen ? QString()
        : !target.topology ? tr("The bindings of the original exchange “%1” could not be read.").arg(original.exchange)
        : !target.mayWrite(original.exchange, original.routingKey)
        ? tr("This user may not write to the original exchange “%1”.").arg(original.exchange)
        : tr("The original exchange “%1” may not deliver to “%2” alone.").arg(original.exchange, target.queue.name);
    if (sends.rekeyed.empty())
        m_found.add(Finding(findings::exchangeChanged, sends.rerouted, {exchangeName(route.exchange), route.routingKey})
                        .because(why));
    else
        m_found.add(Finding::about(findings::routingKeyChanged, sends.rekeyed, {original.routingKey, route.routingKey})
                        .because(why)
                        .harmsIf(!sends.isChosen && !original.routingKey.isEmpty() && mayDependOnKey(target)));
    m_found.addIf(sends.example.original.has_value(), findings::recordsRoute);
}

void RabbitPreview::describePass(const QueueFacts &queue, int removals, Pace pace)
{
    if (queue.type == QueueType::Stream || queue.messages() == removals) // then it has no other messages
        return;
    const bool isFree = queue.deliveryLimit == QueueFacts::unlimited;
    if (isFree)
        m_found.add({findings::holdsMessages, 0, {queue.name}});
    else if (queue.deliveryLimit)
        m_found.add({findings::costsDeliveries, 0, {queue.name, QLocale().toString(*queue.deliveryLimit)}});
    else
        m_found.add({findings::deliveryLimitUnchecked, 0, {queue.name}});
    // A pass ends after half the consumer timeout, and at every pause.
    const std::chrono::duration<double> longest = queue.consumerTimeout.value_or(serverConsumerTimeout) / 2.0;
    const double seconds = pace.perSecond ? removals / *pace.perSecond : 0;
    const double timed = std::clamp(std::ceil(seconds / std::max(longest.count(), 1.0)), 1.0, double(removals));
    const int passes = int(timed) + (pace.hasCanary && removals > 1 ? 3 : 0); // it reads before and after
    if (passes > 1)
        m_found.add(Finding(findings::severalPasses, passes, {queue.name})
                        .advisesIf(!isFree && queue.deliveryLimit && passes >= *queue.deliveryLimit));
}

} // namespace dlo::rabbitmq
