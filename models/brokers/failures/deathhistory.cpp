// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/deathhistory.h"

#include "brokers/jsonread.h"
#include "base/json/jsoncheck.h"

#include <algorithm>
#include <limits>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

using DeathReason = DeadLettering::Reason;

// Any publisher can write the header.
constexpr qsizetype mostDeathItems = 100;
constexpr qsizetype longestDeathName = 255;

DeathReason deathReason(QStringView name)
{
    if (name == u"rejected")
        return DeathReason::Rejected;
    if (name == u"expired")
        return DeathReason::Expired;
    if (name == u"maxlen")
        return DeathReason::QueueFull;
    return name == u"delivery_limit" ? DeathReason::DeliveryLimit : DeathReason::Other;
}

//! Not translated: like any broker's error, it is stored, exported and matched by saved searches.
QString deathError(const DeadLettering &death)
{
    switch (death.reason) {
    case DeathReason::Rejected:
        return u"Rejected by a consumer"_s;
    case DeathReason::Expired:
        return u"Expired (TTL)"_s;
    case DeathReason::QueueFull:
        return u"Queue length limit exceeded"_s;
    case DeathReason::DeliveryLimit:
        return u"Delivery limit exceeded"_s;
    case DeathReason::Other:
        break;
    }
    return death.reasonName.isEmpty() ? u"Dead-lettered"_s : u"Dead-lettered: "_s + death.reasonName;
}

bool failedInConsumer(const DeadLettering &death)
{
    return death.reason == DeathReason::Rejected || death.reason == DeathReason::DeliveryLimit;
}

//! Plain, or tagged with its type like {"$timestamp":1}.
std::optional<qint64> deathNumber(const jsonread::JsonValue &value)
{
    const QByteArrayView raw = value.raw();
    bool isNumber = false;
    const qint64 number
        = (value.isObject() ? raw.chopped(1).sliced(raw.indexOf(':') + 1) : raw).trimmed().toLongLong(&isNumber);
    return isNumber && number > 0 ? std::optional(number) : std::nullopt;
}

DeadLettering readDeath(const jsonread::JsonValue &entry)
{
    constexpr qint64 year3000 = 32'503'680'000;
    jsonread::JsonMembers members(entry);
    DeadLettering death{.queue = members.text("queue").value_or(QString()),
                        .reasonName = members.text("reason").value_or(QString()).left(longestDeathName),
                        .count = deathNumber(members.value("count")),
                        .exchange = members.text("exchange")};
    death.reason = deathReason(death.reasonName);
    if (death.exchange)
        death.exchange->truncate(longestDeathName);
    if (const auto seconds = deathNumber(members.value("time")); seconds && *seconds < year3000)
        death.time = *seconds * 1000;
    for (const auto &key : members.value("routing-keys").elements()) {
        if (const auto text = key.toText(); text && death.routingKeys.size() < mostDeathItems)
            death.routingKeys.append(text->left(longestDeathName));
    }
    return death;
}

} // namespace

bool isDeadLetteringHeader(const QString &name)
{
    return name == deathHeader || name.startsWith(u"x-first-death-") || name.startsWith(u"x-last-death-")
        || name == u"x-delivery-count" || name == u"x-acquired-count";
}

std::vector<DeadLettering> deathHistory(const std::vector<Header> &headers)
{
    const auto header = std::ranges::find(headers, deathHeader, &Header::name);
    if (header == headers.end() || !header->value || jsoncheck::check(*header->value).fault != jsoncheck::Fault::None)
        return {};
    std::vector<DeadLettering> history;
    for (const auto &entry : jsonread::JsonValue(QByteArrayView(*header->value).trimmed()).elements()) {
        if (!entry.isObject() || std::ssize(history) == mostDeathItems)
            continue;
        if (DeadLettering death = readDeath(entry); !death.queue.isEmpty() && death.queue.size() <= longestDeathName)
            history.push_back(std::move(death));
    }
    return history;
}

const DeadLettering *failedIn(const std::vector<DeadLettering> &history)
{
    if (history.empty())
        return nullptr;
    const auto found = std::ranges::find_if(history, failedInConsumer);
    return found == history.end() ? &history.front() : &*found;
}

std::optional<OriginRoute> originalRoute(const DeadLetter &letter, const Failure &failure)
{
    const DeadLettering *death = letter.sourceQueue.isEmpty() ? failedIn(failure.history) : nullptr;
    for (const DeadLettering &each : failure.history) {
        if (each.queue == letter.sourceQueue)
            death = &each; // the earliest
    }
    std::optional<OriginRoute> route = failure.route;
    const bool isOlderFailure = letter.error != failure.error;
    if (death && death->exchange && !death->routingKeys.isEmpty() && (!route || isOlderFailure))
        route = OriginRoute{*death->exchange, death->routingKeys.constFirst()};

    const auto &headers = failure.wrapped && failure.wrapped->headers ? *failure.wrapped->headers : letter.headers;
    const auto exchange = std::ranges::find(headers, originalExchangeHeader, &Header::name);
    const auto key = std::ranges::find(headers, originalKeyHeader, &Header::name);
    // A consumer may pass these headers on to a message of its own, which has another route.
    if (exchange == headers.end() || key == headers.end() || (route && !route->exchange.isEmpty()))
        return route;
    return OriginRoute{QString::fromUtf8(exchange->value.value_or(QByteArray())),
                       QString::fromUtf8(key->value.value_or(QByteArray()))};
}

void addDeathHistory(Failure &failure, const std::vector<Header> &headers)
{
    failure.history = deathHistory(headers);
    const DeadLettering *death = failedIn(failure.history);
    if (!death)
        return;
    constexpr EpochMs clockSkew = 5000;
    if (failedInConsumer(*death) && failure.failedAt && death->time > *failure.failedAt + clockSkew && !failure.wrapped
        && !failure.lacksOriginal) {
        failure = Failure{.history = deathHistory(headers)};
        death = failedIn(failure.history);
    }
    // Next to a framework's own error, an expiry can only be that of its delay queue.
    const bool hasReason = !failure.error.isEmpty() || !failure.exceptionType.isEmpty();
    // A framework that moves the message itself names its origin, and x-death is then from an earlier failure.
    const bool wasMoved = !failure.sourceQueue.isEmpty() || failure.route || failure.wrapped || failure.lacksOriginal;
    if (hasReason && !failure.failedAt && !wasMoved && failure.history.size() == 1 && failedInConsumer(*death))
        failure.failedAt = death->time;
    if (failure.sourceQueue.isEmpty() && (!hasReason || failedInConsumer(*death)))
        failure.sourceQueue = death->queue;
    if (hasReason)
        return;
    failure.format = u"RabbitMQ x-death"_s;
    failure.error = deathError(*death);
    if (failure.origin.isEmpty())
        failure.origin = death->queue;
    if (!failure.failedAt)
        failure.failedAt = std::ranges::max(failure.history | std::views::transform(&DeadLettering::time));
    if (failure.attempts || death->reason != DeathReason::Rejected || !death->count)
        return;
    // Only a repeated rejection shows the broker's own retry loop. Any other expiry may hide the consumer's retries.
    const DeadLettering &latest = failure.history.front();
    if (std::ranges::contains(failure.history, DeathReason::Expired, &DeadLettering::reason)
        && (*death->count == 1 || latest.count == 1))
        return;
    const int returns = latest.reason == DeathReason::Expired ? 1 : 0; // since the last rejection
    failure.attempts = int(std::min<qint64>(*death->count, std::numeric_limits<int>::max() - returns)) + returns;
}

} // namespace dlo::failures
