// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitletter.h"

#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/failures/deathhistory.h"
#include "brokers/rabbitmq/rabbitcopy.h"
#include "brokers/failures/retrystate.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

QString rowText(const Header *row)
{
    return row && row->value ? QString::fromUtf8(*row->value) : QString();
}

qint64 rowNumber(const Header *row)
{
    return row && row->value ? row->value->toLongLong() : 0;
}

//! The latest failure, with the source queue that follows from the bindings.
Failure failureOf(const DeadLetter &letter, const LetterContext &context)
{
    const auto &rows = letter.headers;
    Failure failure = context.rules.read(rows, letter.payload.view(), context.queue);
    const DeadLettering *death = failures::failedIn(failure.history);
    QString &source = failure.sourceQueue;
    const auto routed = [&context](const QString &exchange, const QString &key) {
        return context.routedQueue ? context.routedQueue(exchange, key) : QString();
    };
    if (const auto &route = failure.route) {
        if (const Header *destination = findHeader(rows, destinationHeader); destination && route->exchange.isEmpty())
            source = rowText(destination);
        else if (const QString sole = routed(route->exchange, route->routingKey);
                 !sole.isEmpty() && (source.isEmpty() || (death && source == death->queue)))
            source = sole;
    } else if (!failure.possibleSources.isEmpty()) {
        for (const QString &name : std::as_const(failure.possibleSources))
            source = source.isEmpty() ? routed({}, name) : source;
    } else if (failure.format.isEmpty()) { // it was unroutable, and may have a binding by now
        source = routed(rowText(findEnvelope(rows, "exchange"_L1)), rowText(findEnvelope(rows, "routing_key"_L1)));
    }
    // The framework's headers are from an earlier failure if only the broker can have put the message here.
    if (death && !source.isEmpty() && !failure.wrapped && context.sources.contains(death->queue)
        && !context.sources.contains(source)) {
        failure = {};
        failures::addDeathHistory(failure, rows);
    }
    if (source == context.queue)
        source.clear();
    return failure;
}

} // namespace

std::optional<EpochMs> publishTime(const std::vector<Header> &rows)
{
    constexpr qint64 firstInMilliseconds = 100'000'000'000; // many publishers set milliseconds instead of seconds
    constexpr EpochMs year3000 = 32'503'680'000'000;
    for (const Header *row : {findHeader(rows, "timestamp_in_ms"_L1), findProperty(rows, "timestamp"_L1)}) {
        const qint64 number = std::max<qint64>(rowNumber(row), 0);
        if (const EpochMs time = number < firstInMilliseconds ? number * 1000 : number; time > 0 && time < year3000)
            return time;
    }
    return std::nullopt;
}

QString RowId::toString() const
{
    const QString start = QString::fromLatin1(fingerprint);
    if (streamOffset)
        return start + "-at-"_L1 + QString::number(*streamOffset);
    return start + u'-' + QString::number(number) + "-of-"_L1 + QString::number(count);
}

std::optional<RowId> RowId::parse(QStringView text)
{
    static const QRegularExpression form(
        uR"(\A([0-9a-f]{32})-(?:([1-9][0-9]{0,8})-of-([1-9][0-9]{0,8})|at-(0|[1-9][0-9]{0,17}))\z)"_s);
    const auto match = form.matchView(text);
    if (!match.hasMatch())
        return std::nullopt;
    RowId id{.fingerprint = match.capturedView(1).toLatin1()};
    if (match.hasCaptured(4)) {
        id.streamOffset = match.capturedView(4).toLongLong();
    } else {
        id.number = match.capturedView(2).toInt();
        id.count = match.capturedView(3).toInt();
    }
    return id.number <= id.count ? std::optional(id) : std::nullopt;
}

bool isInStream(const LetterKey &letter)
{
    return letter.rowId.contains("-at-"_L1);
}

DeadLetter toLetter(Delivery delivery, const RowId &id, const LetterContext &context)
{
    DeadLetter letter;
    letter.headers = std::move(delivery.message.headers);
    letter.payload = Slice::of(std::move(delivery.message.body));
    const auto &rows = letter.headers;
    letter.rowId = id.toString();
    letter.copyNumber = id.number;
    letter.copyCount = id.count;
    letter.address = {.queue = context.queue, .partition = QString()};
    letter.messageId = rowText(findProperty(rows, "message_id"_L1));
    letter.producer = rowText(findProperty(rows, "app_id"_L1));
    letter.traceId = rowText(findHeader(rows, "traceparent"_L1));
    letter.enqueuedAt = publishTime(rows).or_else([&letter] { return failures::firstSentAt(letter.payload.view()); });
    if (context.deliveryLimit && *context.deliveryLimit >= 0)
        letter.deliveriesLeft = std::max(*context.deliveryLimit - delivery.deliveryCount, 0);
    // failedAt stays empty: it is part of the key, and the failure time depends on the user's mapping.
    const Failure failure = failureOf(letter, context);
    FailureRules::fillIn(letter, failure);
    if (context.messageTtl && failure.failedAt)
        letter.expiresAt = *failure.failedAt + context.messageTtl->count();
    // A redriven message that failed again may have been wrapped, together with the headers that the redrive added.
    const bool isWrapped = failure.wrapped && failure.wrapped->headers && !findHeader(rows, redriveIdHeader);
    const auto &redriven = isWrapped ? *failure.wrapped->headers : rows;
    letter.transactionId = rowText(findHeader(redriven, redriveIdHeader));
    letter.redrives = redriveCount(redriven);
    letter.sourceQueue = failure.sourceQueue;
    return letter;
}

int redriveCount(const std::vector<Header> &headers)
{
    constexpr qint64 most = 1'000'000'000;
    return int(std::clamp<qint64>(rowNumber(findHeader(headers, redriveCountHeader)), 0, most));
}

} // namespace dlo::rabbitmq
