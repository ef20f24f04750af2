// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitcopy.h"

#include "brokers/adaptererrors.h"
#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "base/json/jsonwrite.h"
#include "brokers/failures/deathhistory.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

using CopyRows = std::vector<Header>;

void eraseEntry(CopyRows &rows, QLatin1StringView name)
{
    std::erase_if(rows, [name](const Header &row) { return row.name == name && isTableEntry(row); });
}

void eraseProperty(CopyRows &rows, QLatin1StringView name)
{
    std::erase_if(rows, [name](const Header &row) { return row.name == name && row.type == headertype::property; });
}

void setEntry(CopyRows &rows, QLatin1StringView name, QLatin1StringView type, QByteArray value)
{
    eraseEntry(rows, name);
    rows.push_back({name, type, std::move(value)});
}

void renameEntry(CopyRows &rows, QLatin1StringView from, QLatin1StringView to)
{
    if (!findHeader(rows, from))
        return;
    eraseEntry(rows, to);
    for (Header &row : rows) {
        if (row.name == from && isTableEntry(row))
            row.name = to;
    }
}

//! What the broker would refuse, or route to other queues. Returns whether that included the user ID.
bool moveUnsendable(CopyRows &rows, const PublishingUser &user)
{
    renameEntry(rows, "CC"_L1, movedCcHeader);
    renameEntry(rows, "BCC"_L1, movedBccHeader);
    const Header *id = findProperty(rows, "user_id"_L1);
    if (!id || user.isImpersonator || (!user.name.isEmpty() && id->value == user.name.toUtf8()))
        return false;
    QByteArray name = id->value.value_or(QByteArray());
    eraseProperty(rows, "user_id"_L1);
    setEntry(rows, movedUserHeader, headertype::string, std::move(name));
    return true;
}

void keepEnvelope(CopyRows &rows, QLatin1StringView field, QLatin1StringView header)
{
    if (const Header *row = findEnvelope(rows, field); row && !findHeader(rows, header))
        setEntry(rows, header, headertype::string, row->value.value_or(QByteArray()));
}

void keepWholeEnvelope(CopyRows &rows)
{
    keepEnvelope(rows, "exchange"_L1, movedExchangeHeader);
    keepEnvelope(rows, "routing_key"_L1, movedRoutingKeyHeader);
}

void restoreEnvelope(CopyRows &rows, QLatin1StringView field, QLatin1StringView header)
{
    const Header *moved = findHeader(rows, header);
    if (!moved)
        return;
    const auto value = moved->value;
    eraseEntry(rows, header);
    for (Header &row : rows) {
        if (row.name == field && row.type == headertype::envelope)
            row.value = value;
    }
}

bool isDeathRecord(const Header &row)
{
    return row.name.startsWith("x-"_L1) && isTableEntry(row) && failures::isDeadLetteringHeader(row.name);
}

bool isOriginRecord(const Header &row)
{
    return row.name == "x-original-exchange"_L1 || row.name == "x-original-routingKey"_L1;
}

void recordRoute(CopyRows &rows, const QString &queue, const PublishRoute &route,
                 const std::optional<OriginRoute> &original)
{
    for (const auto name : {failures::originalExchangeHeader, failures::originalKeyHeader, destinationHeader})
        eraseEntry(rows, name);
    if (original && original != OriginRoute{route.exchange, route.routingKey}) {
        setEntry(rows, failures::originalExchangeHeader, headertype::string, original->exchange.toUtf8());
        setEntry(rows, failures::originalKeyHeader, headertype::string, original->routingKey.toUtf8());
    }
    if (!route.bcc)
        return;
    QByteArray key;
    jsonwrite::appendString(key, *route.bcc);
    setEntry(rows, "BCC"_L1, headertype::array, '[' + key + ']');
    // The broker removes BCC before delivery, and the next redrive needs it again.
    setEntry(rows, route.bcc == queue ? destinationHeader : movedRoutingKeyHeader, headertype::string,
             route.bcc->toUtf8());
}

//! The broker confirms a message with expiration 0 and then drops it, unless a consumer is waiting.
bool isValidExpiration(const QByteArray &text)
{
    constexpr qint64 tenYears = 315'360'000'000; // the broker's maximum
    const qint64 milliseconds = text.toLongLong();
    return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; }) && milliseconds > 0
        && milliseconds <= tenYears;
}

} // namespace

Result<MessageCopy> redriveCopy(const PushItem &item, const PublishingUser &user, const PublishRoute &route,
                                const std::optional<OriginRoute> &original)
{
    MessageCopy copy{.message = {item.payload, item.headers}};
    CopyRows &rows = copy.message.headers;
    copy.movesUser = moveUnsendable(rows, user);
    if (const Header *expiration = findProperty(rows, "expiration"_L1);
        expiration && !isValidExpiration(expiration->value.value_or(QByteArray())))
        return fail(adapter::rejected(senderror::invalidExpiration));
    if (item.isRestore) {
        keepWholeEnvelope(rows);
    } else {
        std::erase_if(rows, isDeathRecord);
        std::erase_if(rows, isOriginRecord);
        eraseEntry(rows, movedExchangeHeader);
        eraseEntry(rows, movedRoutingKeyHeader);
        setEntry(rows, redriveCountHeader, headertype::int64, QByteArray::number(redriveCount(rows) + qint64(1)));
    }
    if (item.transactionId.isEmpty())
        eraseEntry(rows, redriveIdHeader);
    else
        setEntry(rows, redriveIdHeader, headertype::string, item.transactionId.toUtf8());
    if (!item.isRestore || route.bcc)
        recordRoute(rows, item.to.queue, route, original);
    const auto frame = headerFrameSize(rows);
    if (!frame)
        return fail(frame.error());
    if (*frame > defaultFrameBytes)
        return fail(adapter::rejected(amqperror::headersTooLarge, u"%1 > %2"_s.arg(*frame).arg(defaultFrameBytes)));
    return copy;
}

AmqpMessage renewalCopy(AmqpMessage message, const PublishingUser &user)
{
    moveUnsendable(message.headers, user);
    keepWholeEnvelope(message.headers);
    return message;
}

bool wasMoved(const std::vector<Header> &headers)
{
    return std::ranges::any_of(headers, [](const Header &row) {
        return row.name == movedUserHeader || row.name == movedCcHeader || row.name == movedExchangeHeader
            || row.name == movedRoutingKeyHeader;
    });
}

std::vector<Header> identityRows(std::vector<Header> headers)
{
    restoreEnvelope(headers, "exchange"_L1, movedExchangeHeader);
    restoreEnvelope(headers, "routing_key"_L1, movedRoutingKeyHeader);
    // Where a message has both forms, a renewal overwrites the moved one.
    if (findHeader(headers, "CC"_L1))
        eraseEntry(headers, movedCcHeader);
    renameEntry(headers, movedCcHeader, "CC"_L1);
    if (const Header *moved = findHeader(headers, movedUserHeader)) {
        Header property{u"user_id"_s, headertype::property, moved->value};
        eraseEntry(headers, movedUserHeader);
        if (!findProperty(headers, "user_id"_L1))
            headers.push_back(std::move(property));
    }
    return headers;
}

std::optional<QString> firstRoutingKey(const std::vector<Header> &headers)
{
    const Header *row = findHeader(headers, "x-original-routingKey"_L1);
    if (!row)
        row = findHeader(headers, movedRoutingKeyHeader);
    if (!row)
        row = findEnvelope(headers, "routing_key"_L1);
    return row && row->value ? std::optional(QString::fromUtf8(*row->value)) : std::nullopt;
}

bool isFromAmqp10(const std::vector<Header> &headers)
{
    const Header *type = findProperty(headers, "type"_L1);
    return type && type->value == "amqp-1.0"_ba && !findHeader(headers, "x-amqp-1.0-properties"_L1);
}

} // namespace dlo::rabbitmq
