// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/passrules.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/passerrors.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

constexpr qint64 defaultDeliveryLimit = 20; //!< from 4.0

//! The lower of argument and policy. A negative one sets no limit.
std::optional<qint64> configuredLimit(const QueueFacts &facts)
{
    const auto &argument = facts.deliveryLimitArgument;
    const auto &policy = facts.deliveryLimitPolicy;
    return argument >= 0 && policy >= 0 ? std::min(argument, policy) : std::max(argument, policy);
}

//! From 4.3 on, a message arrives with the count of its source queue, so an untouched one may be over the limit.
bool countsFromZero(const QVersionNumber &version)
{
    return !version.isNull() && version < QVersionNumber(4, 3);
}

//! Statistics from the middle of a read show no returned messages, because all of them were held.
bool hasReturnedCount(const QueueFacts &facts, const QVersionNumber &version)
{
    return countsFromZero(version) && facts.returned && facts.unacknowledged.value_or(0) == 0
        && facts.unacknowledgedBytes.value_or(0) == 0;
}

bool isKnownSafe(const QueueFacts &facts, int limit, const QVersionNumber &version)
{
    constexpr int outOfReach = 10'000;
    constexpr int coversStaleStatistics = 5;
    const bool isUntouched = hasReturnedCount(facts, version) && facts.returned == 0;
    return limit >= outOfReach || (isUntouched && limit >= coversStaleStatistics);
}

QLatin1StringView riskCodeOf(Renewal renewal)
{
    switch (renewal) {
    case Renewal::ReadOnly:
        return passerror::readOnly;
    case Renewal::NoJournal:
        return passerror::noJournal;
    case Renewal::Alarm:
        return passerror::alarm;
    case Renewal::HttpOnly:
        return passerror::httpOnly;
    case Renewal::Lossy:
        return passerror::amqp10;
    case Renewal::Possible:
    case Renewal::Failed:
        break;
    }
    return passerror::renewalFailed;
}

} // namespace

std::optional<qint64> effectiveDeliveryLimit(const QueueFacts &facts, const QVersionNumber &version)
{
    if (facts.deliveryLimit || facts.type != QueueType::Quorum || !facts.policyKnown || version.isNull())
        return facts.deliveryLimit;
    const qint64 byDefault = version.majorVersion() < 4 ? QueueFacts::unlimited : defaultDeliveryLimit;
    return std::max(configuredLimit(facts).value_or(byDefault), QueueFacts::unlimited);
}

std::optional<int> assumedLimit(const QueueFacts &facts)
{
    const qint64 configured = configuredLimit(facts).value_or(QueueFacts::unlimited);
    const qint64 limit = facts.deliveryLimit.value_or(configured < 0 ? defaultDeliveryLimit
                                                                     : std::min(configured, defaultDeliveryLimit));
    if (facts.type == QueueType::Classic || facts.type == QueueType::Stream || limit < 0)
        return std::nullopt;
    return int(std::min<qint64>(limit, std::numeric_limits<int>::max()));
}

int deliveriesOf(const Delivery &delivery)
{
    return delivery.redelivered ? std::min(delivery.deliveryCount, std::numeric_limits<int>::max() - 1) + 1 : 1;
}

bool showsSourceCount(const Delivery &delivery, qint64 position, const QueueFacts &facts, const QVersionNumber &version)
{
    // Returned messages are delivered first. The statistics lag, so the count must also be impossible in this queue.
    const auto limit = assumedLimit(facts);
    return limit && delivery.deliveryCount > *limit && hasReturnedCount(facts, version) && position >= facts.returned;
}

Danger dangerOf(const Delivery &delivery, std::optional<int> limit)
{
    if (!limit)
        return Danger::None;
    const int count = delivery.redelivered ? delivery.deliveryCount : 0;
    if (count >= *limit)
        return Danger::Last;
    // A fresh copy must lie outside the margin, or it would be renewed without end.
    return count >= *limit - std::min(2, *limit / 2) ? Danger::Near : Danger::None;
}

std::optional<Error> lossRisk(const QueueFacts &facts, const QVersionNumber &version, Renewal renewal)
{
    const auto limit = assumedLimit(facts);
    if (facts.type == QueueType::Unknown || (limit && !facts.deliveryLimit))
        return Error{.kind = ErrorKind::Rejected, .code = passerror::unknownLimit};
    if (!limit || renewal == Renewal::Possible || isKnownSafe(facts, *limit, version))
        return std::nullopt;
    return Error{.kind = ErrorKind::Rejected, .code = riskCodeOf(renewal), .serverText = raiseLimitCommand(facts)};
}

Error budgetRefusal(const QueueFacts &facts, Renewal renewal, int deliveriesLeft)
{
    return {.kind = ErrorKind::Rejected,
            .code = riskCodeOf(renewal),
            .serverText = raiseLimitCommand(facts),
            .deliveriesLeft = deliveriesLeft};
}

DeliveryBudget::Evidence::State deliveredMessages(const QueueFacts &facts, const QVersionNumber &version)
{
    using State = DeliveryBudget::Evidence::State;
    if (!hasReturnedCount(facts, version))
        return State::Unknown;
    return facts.returned == 0 ? State::Gone : State::Present;
}

QString raiseLimitCommand(const QueueFacts &facts)
{
    if (facts.deliveryLimitArgument.value_or(-1) >= 0)
        return {};
    const auto quoted = [](QString word) -> QString { return u'\'' + word.replace(u'\'', "'\\''"_L1) + u'\''; };
    return u"rabbitmqctl set_policy -p VHOST --apply-to quorum_queues %1 %2 '{\"delivery-limit\":1000000}'"_s.arg(
        quoted("limit-"_L1 + facts.name), quoted(u'^' + QRegularExpression::escape(facts.name) + u'$'));
}

qint64 memoryOf(const Delivery &delivery)
{
    constexpr qint64 perHeader = 192;
    qint64 bytes = qint64(sizeof(Delivery)) + delivery.message.body.size();
    for (const Header &header : delivery.message.headers)
        bytes += perHeader + (header.value ? header.value->size() : 0);
    return bytes;
}

int firstStepSize(const QueueFacts &facts)
{
    constexpr int forSmallMessages = 64;
    constexpr qint64 smallBytes = qint64(64) * 1024;
    const qint64 measured = facts.readyMeasured.value_or(facts.ready.value_or(0));
    const bool areSmall = measured > 0 && facts.readyBytes > 0 && facts.readyBytes <= measured * smallBytes;
    return areSmall && !assumedLimit(facts) ? forSmallMessages : 1;
}

int nextStepSize(int size, const std::vector<Delivery> &step, std::optional<int> limit, qint64 taken)
{
    constexpr qint64 stepBytes = qint64(32) * 1024 * 1024;
    qint64 largest = 1;
    Danger worst = Danger::None;
    int mostDeliveries = 0;
    for (const Delivery &delivery : step) {
        largest = std::max(largest, memoryOf(delivery));
        worst = std::max(worst, dangerOf(delivery, limit));
        mostDeliveries = std::max(mostDeliveries, delivery.deliveryCount);
    }
    const qint64 growth = !limit || mostDeliveries < *limit / 4 ? 16 : 4;
    // A crash destroys the unsaved last deliveries of one step. But each step takes one of the 2,047 channels.
    const qint64 cautious = std::max<qint64>(worst == Danger::Last ? 16 : 100, taken / 128);
    const qint64 next = std::min({size * growth, stepBytes / largest, worst == Danger::None ? maxTakeCount : cautious});
    return int(std::clamp<qint64>(next, 1, maxTakeCount));
}

} // namespace dlo::rabbitmq
