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
#include "base/core/job.h"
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

//! It was first published to a retry or delay queue, so the broker has no record of its earlier route. That does not
//! matter if the consumer has received it with \a key.
bool isKeyUncertain(const std::vector<Header> &headers, const QString &key)
{
    const auto history = failures::deathHistory(headers);
    const Header *first = findHeader(headers, "x-first-death-queue"_L1);
    const DeadLettering *failed = failures::failedIn(history);
    const auto isFirstWait = [&](const DeadLettering &each) {
        return each.reason == DeadLettering::Reason::Expired && each.queue.toUtf8() == first->value
            && each.queue != failed->queue;
    };
    return failed && first && failed->routingKeys.value(0) != key && std::ranges::any_of(history, isFirstWait);
}

//! A consumer that moves its failures itself needs no dead-letter exchange, even if they have waited in a retry queue.
bool wasDeadLetteredByBroker(const PushItem &item, const std::vector<Header> &headers)
{
    return std::ranges::any_of(failures::deathHistory(headers), [&item](const DeadLettering &each) {
        return each.reason != DeadLettering::Reason::Expired || each.queue == item.origin.queue;
    });
}

//! The queue gets several keys or is bound with a pattern, so its consumer may act on the key. \a seen: those of the
//! messages, which are all there is to go by if the bindings cannot be read.
bool mayDependOnKey(const Target &target, const QSet<QString> &seen)
{
    if (!target.topology)
        return seen.size() > 1;
    QSet<QString> keys;
    for (const Binding &binding : target.topology->bindingsTo(target.queue.name)) {
        if (!binding.source.isEmpty() && binding.routingKey != target.queue.name)
            keys.insert(binding.routingKey);
    }
    return keys.size() > 1
        || std::ranges::any_of(keys, [](const QString &key) { return key.contains(u'*') || key.contains(u'#'); });
}

bool keepsKeyIfDenied(const PushItem &item, Target &target, const PublishRoute &route)
{
    const QString scope = permissionScope(route.exchange, route.routingKey);
    target.refusedExchanges.insert(scope);
    const auto fallback = planPush(item, target);
    target.refusedExchanges.remove(scope);
    return fallback && fallback->route.routingKey == route.routingKey;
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
QCoro::Task<Result<PlannedPush>> RabbitPreview::planWithPermission(const PreviewedPush *push, Sends *sends)
{
    constexpr qsizetype mostChecks = 20;
    Target *target = &sends->target;
    for (;;) {
        auto plan = planPush(push->item, *target);
        if (!plan)
            co_return plan;
        const QString &exchange = plan->route.exchange;
        const ExchangeFacts *facts = target->topology ? target->topology->exchange(exchange) : nullptr;
        const std::pair key(exchange, facts && facts->type != "topic"_L1 ? QString() : plan->route.routingKey);
        const QString scope = facts && facts->type != "topic"_L1 ? exchange : permissionScope(exchange, key.second);
        if (!m_mayWrite.contains(key) && !target->alarm && m_rabbit->hasAmqp() && m_mayWrite.size() >= mostChecks) {
            if (!keepsKeyIfDenied(push->item, *target, plan->route))
                sends->furtherKeys[exchange][key.second].push_back(push->row);
            co_return plan;
        }
        if (!m_mayWrite.contains(key)) {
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

//! Each check costs a connection, so keys are checked together, and a denied batch is halved only so often.
QCoro::Task<QStringList> RabbitPreview::findDeniedKeys(QString exchange, QStringList keys)
{
    constexpr qsizetype perCheck = 2000;
    int splitsLeft = 30;
    QList<QStringList> batches;
    for (qsizetype first = 0; first < keys.size(); first += perCheck)
        batches.append(keys.mid(first, perCheck));
    QStringList denied;
    while (!batches.isEmpty()) {
        const QStringList batch = batches.takeLast();
        if ((co_await m_rabbit->mayWrite(exchange, batch)).value_or(true))
            continue;
        if (batch.size() > 1 && splitsLeft-- > 0)
            batches << batch.first(batch.size() / 2) << batch.sliced(batch.size() / 2);
        else
            denied += batch;
    }
    co_return denied;
}

QCoro::Task<> RabbitPreview::checkFurtherKeys(const Sends *sends)
{
    for (const auto &[exchange, rowsByKey] : sends->furtherKeys.asKeyValueRange()) {
        const QStringList denied = co_await findDeniedKeys(exchange, rowsByKey.keys());
        Finding::Rows rows;
        for (const QString &key : denied)
            std::ranges::copy(rowsByKey.value(key), std::back_inserter(rows));
        if (!rows.empty())
            m_found.add(Finding::about(findings::routingKeyDenied, std::move(rows), {exchangeName(exchange)})
                            .harmsIf(!sends->isChosen)
                            .concerning(sends->target.queue.name));
    }
}

QCoro::Task<> RabbitPreview::checkExpiration(const Sends *sends)
{
    if (sends->expiring.empty())
        co_return;
    const QueueFacts &queue = sends->target.queue;
    const auto counts = co_await m_rabbit->counts(queue.name); // the statistics may be late
    const bool isUnread = (counts ? counts->consumers == 0 : queue.consumers == 0) && !queue.isPolled;
    m_found.add(Finding::about(findings::expires, sends->expiring)
                    .because(isUnread ? tr("“%1” has no consumer.").arg(queue.name) : QString())
                    .harmsIf(isUnread));
}

//! Most messages do not show their protocol, so a connected AMQP 1.0 client puts them in doubt.
QCoro::Task<> RabbitPreview::checkAmqp10()
{
    if (!m_ofUnknownProtocol.empty()) {
        const auto isInUse = co_await m_rabbit->observeAmqp10Clients();
        m_found.addIf(!isInUse, findings::amqp10Unchecked);
        if (isInUse == true)
            std::ranges::copy(m_ofUnknownProtocol, std::back_inserter(m_fromAmqp10));
    }
    m_found.addRows(findings::amqp10, m_fromAmqp10);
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
    const auto plan = co_await planWithPermission(&push, &sends);
    if (!plan)
        co_return fail(plan.error());
    if (sends.fill && sends.fitting == sends.messages
        && fitsInto(sends.target.queue, *sends.fill, item.payload.size())) {
        ++sends.fitting;
        ++sends.fill->messages;
        sends.fill->bytes += item.payload.size();
    }
    ++sends.messages;
    if (plan->repeatFailure != RepeatFailure::NoExchange || wasDeadLetteredByBroker(item, original))
        sends.repeatFailures[plan->repeatFailure].push_back(push.row);
    countRoute(sends, push, *plan);
    for (const auto &[trait, name] :
         {std::pair(Trait::MessageId, "message_id"_L1), std::pair(Trait::EnqueuedAt, "timestamp"_L1),
          std::pair(Trait::Producer, "app_id"_L1)}) {
        const Header *before = findProperty(original, name);
        const Header *after = findProperty(plan->copy.message.headers, name);
        noteDifference(trait, (before && after ? *before == *after : before == after) ? Fate::Kept : Fate::Changed,
                       FateReason::Edited);
    }
    if (plan->copy.movesUser)
        m_movedUsers.push_back(push.row);
    if (!item.isRestore && findProperty(item.headers, "expiration"_L1))
        sends.expiring.push_back(push.row);
    countMessage(push);
    if (!item.isRestore)
        co_await checkTimes(&push);
    co_return Result<void>();
}

QCoro::Task<Findings> RabbitPreview::finish(Pace pace)
{
    co_await checkAmqp10();
    describeMessages();
    for (const auto &[queue, sends] : m_sends) {
        if (sends.messages == 0)
            continue;
        describeRoom(sends);
        describeRepeatFailure(sends);
        describeRoute(sends);
        co_await checkFurtherKeys(&sends);
        co_await checkExpiration(&sends);
    }
    for (const auto &[queue, removals] : m_removals) {
        const auto facts = co_await m_rabbit->facts(queue);
        describePass(facts.value_or(QueueFacts{.name = queue}), removals, pace);
    }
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
    if (!route.exchange.isEmpty() && !isOriginal && !isChosen)
        m_found.add({findings::otherExchange, 0, {route.exchange, item.to.queue}});
    sends.isChosen = isChosen;
    if (!item.isRestore && !item.route.routingKey && isKeyUncertain(push.original, route.routingKey))
        sends.uncertainKeys.push_back(push.row);
    // On the default exchange, the key only names the queue.
    if (original.routingKey.isEmpty() || (!isChosen && original.exchange.isEmpty()))
        return;
    sends.originalKeys.insert(original.routingKey);
    if (original.routingKey != route.routingKey) {
        sends.rekeyed.push_back(push.row);
        sends.changedKey = {original.routingKey, route.routingKey};
    }
}

void RabbitPreview::countMessage(const PreviewedPush &push)
{
    const PushItem &item = push.item;
    const std::vector<Header> &original = push.original;
    if (item.isRestore)
        return;
    ++m_redriven;
    if (!findHeader(original, redriveIdHeader) && !findHeader(original, movedExchangeHeader)) // not our own copy
        (isFromAmqp10(original) ? m_fromAmqp10 : m_ofUnknownProtocol).push_back(push.row);
    if (const auto history = failures::deathHistory(original);
        !history.empty() && !findHeader(original, movedExchangeHeader)) {
        const EpochMs failedAt = history.front().time.value_or(0);
        m_contradictsTimestamps |= std::exchange(m_latestFailures[history.front().queue], failedAt) > failedAt;
    }
    m_renewed += findHeader(original, movedExchangeHeader) ? 1 : 0;
}

QCoro::Task<> RabbitPreview::checkTimes(const PreviewedPush *push)
{
    constexpr qsizetype quickToRead = qsizetype(16) * 1024;
    const PushItem *item = &push->item;
    const auto read = [](const QByteArray &payload) { return failures::firstSentAt(payload); };
    const auto statedAt = co_await onWorker(poolFor(item->payload.size(), quickToRead), read, item->payload);
    if (const auto sentAt = statedAt ? statedAt : publishTime(push->original))
        m_contradictsTimestamps |= std::exchange(m_latestPublished[item->to.queue], *sentAt) > *sentAt;
}

void RabbitPreview::describeMessages()
{
    m_found.addRows(findings::userIdMoved, m_movedUsers);
    const bool needsOrder
        = std::ranges::any_of(m_sends, [](const auto &each) { return each.second.target.queue.singleActiveConsumer; });
    const auto doubtOrder = [&](bool holds, const QString &why) {
        m_found.addIf(holds, Finding(finding::orderUnchecked).because(why).advisesIf(needsOrder));
    };
    doubtOrder(m_contradictsTimestamps, tr("The DLQ is not in the order of the messages' timestamps."));
    doubtOrder(m_renewed > 0 && m_renewed < m_redriven,
               tr("A renewal or restore moved %Ln message(s) to the end of the DLQ.", nullptr, m_renewed));
}

void RabbitPreview::describeRoom(const Sends &sends)
{
    const Target &target = sends.target;
    const QString &name = target.queue.name;
    m_found.addIf(bool(target.alarm), findings::resourceAlarm);
    m_found.addIf(!target.existenceChecked, {finding::destinationUnchecked, 0, {name}});
    if (sends.fill && sends.fitting < sends.messages)
        m_found.add({findings::destinationFull, sends.messages, {name, QLocale().toString(sends.fitting)}});
    else if (!target.queue.policyKnown)
        m_found.add({findings::roomUnchecked, 0, {name}});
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
    const bool mayMatter = mayDependOnKey(target, sends.originalKeys);
    if (!sends.uncertainKeys.empty())
        m_found.add(Finding::about(findings::routeInferred, sends.uncertainKeys)
                        .harmsIf(mayMatter)
                        .concerning(target.queue.name));
    if (!sends.rekeyed.empty())
        m_found.add(Finding::about(findings::routingKeyChanged, sends.rekeyed, sends.changedKey)
                        .harmsIf(mayMatter && !sends.isChosen)
                        .concerning(target.queue.name));
}

void RabbitPreview::describePass(const QueueFacts &queue, int removals, Pace pace)
{
    if (queue.type == QueueType::Stream || queue.messages() == removals) // then it has no other messages
        return;
    if (!queue.deliveryLimit)
        m_found.add({findings::deliveryLimitUnchecked, 0, {queue.name}});
    else if (queue.deliveryLimit != QueueFacts::unlimited)
        m_found.add({findings::costsDeliveries, 0, {queue.name, QLocale().toString(*queue.deliveryLimit)}});
    // A pass ends after half the consumer timeout, and at every pause.
    const std::chrono::duration<double> longest = queue.consumerTimeout.value_or(serverConsumerTimeout) / 2.0;
    const double seconds = pace.perSecond ? removals / *pace.perSecond : 0;
    const double timed = std::clamp(std::ceil(seconds / std::max(longest.count(), 1.0)), 1.0, double(removals));
    const int passes = int(timed) + (pace.hasCanary && removals > 1 ? 3 : 0); // it reads before and after
    if (passes > 1 && queue.deliveryLimit != QueueFacts::unlimited)
        m_found.add(Finding(findings::severalPasses, passes, {queue.name})
                        .advisesIf(queue.deliveryLimit && passes >= *queue.deliveryLimit));
}

} // namespace dlo::rabbitmq
