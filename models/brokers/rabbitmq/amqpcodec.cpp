// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpcodec.h"

#include "brokers/rabbitmq/amqpfields.h"
#include "brokers/rabbitmq/rabbitcopy.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/sha256.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <array>
#include <charconv>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

using BasicProperties = amqp_basic_properties_t;

constexpr QByteArrayView emptyTableValue("{}");

std::optional<QByteArray> propertyText(const BasicProperties &properties, const PropertySlot &slot)
{
    if ((properties._flags & slot.flag) == 0)
        return std::nullopt;
    if (slot.text)
        return fields::viewOf(properties.*slot.text).toByteArray();
    if (slot.octet)
        return QByteArray::number(properties.*slot.octet);
    if (slot.time)
        return QByteArray::number(properties.*slot.time);
    return properties.headers.num_entries == 0 ? std::optional(emptyTableValue.toByteArray()) : std::nullopt;
}

void appendPropertyRows(std::vector<Header> &rows, const BasicProperties &properties)
{
    static const QString type = headertype::property;
    for (const PropertySlot &slot : propertySlots()) {
        if (auto text = propertyText(properties, slot))
            rows.push_back({.name = slot.name, .type = type, .value = std::move(text)});
    }
}

template <typename Unsigned>
bool readUnsigned(Unsigned &to, QByteArrayView text)
{
    const auto [end, error] = std::from_chars(text.begin(), text.end(), to);
    return error == std::errc() && end == text.end();
}

//! Returns a code of HeaderProblem, or nothing.
QString setPropertyRow(BasicProperties &properties, const Header &row, fields::Pool &pool)
{
    const auto slot = std::ranges::find(propertySlots(), row.name, &PropertySlot::name);
    if (slot == propertySlots().end())
        return codeName(ErrorCode::HeaderNameNotOfType);
    if ((properties._flags & slot->flag) != 0)
        return codeName(ErrorCode::HeaderNameRepeated);
    if (!row.value)
        return codeName(ErrorCode::HeaderValueNull);
    properties._flags |= slot->flag;
    bool fits = *row.value == emptyTableValue;
    if (slot->text) {
        fits = row.value->size() <= fields::longestShortString;
        properties.*slot->text = pool.copy(*row.value);
    } else if (slot->octet) {
        fits = readUnsigned(properties.*slot->octet, *row.value);
    } else if (slot->time) {
        fits = readUnsigned(properties.*slot->time, *row.value);
    }
    return fits ? QString() : codeName(ErrorCode::HeaderValueNotOfType);
}

QString appendTableRow(amqp_table_t &table, const Header &row, fields::Pool &pool)
{
    if (!fields::isType(row.type))
        return codeName(ErrorCode::HeaderTypeUnknown);
    const auto key = fields::keyOf(row);
    if (!key)
        return row.name.isValidUtf16() ? codeName(ErrorCode::HeaderNameTooLong)
                                       : codeName(ErrorCode::HeaderNameInvalid);
    const auto value = fields::encodeValue(row, pool);
    if (!value)
        return codeName(ErrorCode::HeaderValueNotOfType);
    table.entries[table.num_entries++] = {.key = pool.copy(*key), .value = *value};
    return {};
}

constexpr QByteArrayView deliveryCountKey("x-delivery-count");
constexpr QByteArrayView streamOffsetKey("x-stream-offset");

bool describesDelivery(const amqp_table_entry_t *entry)
{
    const QByteArrayView key = fields::viewOf(entry->key);
    return key == deliveryCountKey || key == streamOffsetKey || key == "x-acquired-count";
}

std::optional<qint64> counterValue(const amqp_table_entry_t &entry)
{
    bool isNumber = false;
    const qint64 number = fields::decode(entry).value.value_or(QByteArray()).toLongLong(&isNumber);
    return isNumber && number >= 0 ? std::optional(number) : std::nullopt;
}

//! Stored row ids contain the result, so what is hashed must never change.
QByteArray hashMessage(const DeliveryInfo &info, const BasicProperties &properties, QByteArrayView body)
{
    constexpr qsizetype digits = 32;
    QByteArray head;
    head.reserve(1024);
    fields::appendCanonical(head, info.exchange);
    fields::appendCanonical(head, info.routingKey);
    for (const PropertySlot &slot : propertySlots()) {
        // A delivery counter turns an absent table into a present one, so an empty table counts as absent.
        const auto text = slot.flag == AMQP_BASIC_HEADERS_FLAG ? std::nullopt : propertyText(properties, slot);
        head += text ? '+' : '-';
        if (text)
            fields::appendCanonical(head, *text);
    }
    for (const auto *entry : fields::sortedEntries(headerTableOf(properties))) {
        if (!describesDelivery(entry))
            fields::appendCanonical(head, *entry);
    }
    head += '}';
    Sha256 hash;
    hash.add(head);
    hash.add(body);
    return hash.hex().first(digits);
}

QByteArrayView envelopeValue(const std::vector<Header> &rows, QLatin1StringView name)
{
    const Header *row = findEnvelope(rows, name);
    return row && row->value ? QByteArrayView(*row->value) : QByteArrayView();
}

} // namespace

const std::array<PropertySlot, 14> &propertySlots()
{
    using P = BasicProperties;
    static const std::array<PropertySlot, 14> all{{
        {.name = u"content_type"_s, .flag = AMQP_BASIC_CONTENT_TYPE_FLAG, .text = &P::content_type},
        {.name = u"content_encoding"_s, .flag = AMQP_BASIC_CONTENT_ENCODING_FLAG, .text = &P::content_encoding},
        {.name = u"delivery_mode"_s, .flag = AMQP_BASIC_DELIVERY_MODE_FLAG, .octet = &P::delivery_mode},
        {.name = u"priority"_s, .flag = AMQP_BASIC_PRIORITY_FLAG, .octet = &P::priority},
        {.name = u"correlation_id"_s, .flag = AMQP_BASIC_CORRELATION_ID_FLAG, .text = &P::correlation_id},
        {.name = u"reply_to"_s, .flag = AMQP_BASIC_REPLY_TO_FLAG, .text = &P::reply_to},
        {.name = u"expiration"_s, .flag = AMQP_BASIC_EXPIRATION_FLAG, .text = &P::expiration},
        {.name = u"message_id"_s, .flag = AMQP_BASIC_MESSAGE_ID_FLAG, .text = &P::message_id},
        {.name = u"timestamp"_s, .flag = AMQP_BASIC_TIMESTAMP_FLAG, .time = &P::timestamp},
        {.name = u"type"_s, .flag = AMQP_BASIC_TYPE_FLAG, .text = &P::type},
        {.name = u"user_id"_s, .flag = AMQP_BASIC_USER_ID_FLAG, .text = &P::user_id},
        {.name = u"app_id"_s, .flag = AMQP_BASIC_APP_ID_FLAG, .text = &P::app_id},
        {.name = u"cluster_id"_s, .flag = AMQP_BASIC_CLUSTER_ID_FLAG, .text = &P::cluster_id},
        {.name = u"headers"_s, .flag = AMQP_BASIC_HEADERS_FLAG},
    }};
    return all;
}

amqp_table_t headerTableOf(const amqp_basic_properties_t &properties)
{
    return (properties._flags & AMQP_BASIC_HEADERS_FLAG) != 0 ? properties.headers : amqp_empty_table;
}

QByteArrayView redriveIdOf(const amqp_basic_properties_t &properties)
{
    return fields::textIn(headerTableOf(properties), QByteArrayView(redriveIdHeader));
}

std::vector<Header> decodeProperties(const amqp_basic_properties_t &properties)
{
    std::vector<Header> rows;
    appendPropertyRows(rows, properties);
    std::ranges::transform(fields::entriesOf(headerTableOf(properties)), std::back_inserter(rows), fields::decode);
    return rows;
}

Delivery decodeDelivery(const DeliveryInfo &info, const amqp_basic_properties_t &properties, QByteArray body)
{
    static const QString envelope = headertype::envelope;
    constexpr size_t usualOtherRows = 8;
    Delivery delivery{.tag = info.tag, .message = {.body = std::move(body)}, .redelivered = info.redelivered};
    const auto entries = fields::sortedEntries(headerTableOf(properties));
    auto &rows = delivery.message.headers;
    rows.reserve(entries.size() + usualOtherRows);
    rows.push_back({.name = u"exchange"_s, .type = envelope, .value = info.exchange.toByteArray()});
    rows.push_back({.name = u"routing_key"_s, .type = envelope, .value = info.routingKey.toByteArray()});
    BasicProperties withoutTable = properties; // once it has a counter, an empty table looks like an absent one
    withoutTable._flags &= ~amqp_flags_t(AMQP_BASIC_HEADERS_FLAG);
    appendPropertyRows(rows, withoutTable);
    for (const auto *entry : entries) {
        if (!describesDelivery(entry)) {
            rows.push_back(fields::decode(*entry));
        } else if (fields::viewOf(entry->key) == streamOffsetKey) {
            delivery.streamOffset = counterValue(*entry);
        } else if (fields::viewOf(entry->key) == deliveryCountKey && info.redelivered) {
            // On a first delivery, the header can only be the publisher's own.
            delivery.deliveryCount
                = int(std::min<qint64>(counterValue(*entry).value_or(0), std::numeric_limits<int>::max()));
        }
    }
    if (wasMoved(rows))
        delivery.fingerprint = fingerprintOf(delivery.message);
    if (delivery.fingerprint.isEmpty())
        delivery.fingerprint = hashMessage(info, properties, delivery.message.body);
    return delivery;
}

struct EncodedProperties::Storage
{
    fields::Pool pool;
    BasicProperties properties = {};
};

const amqp_basic_properties_t *EncodedProperties::get() const
{
    return m_storage ? &m_storage->properties : nullptr;
}

qsizetype EncodedProperties::frameSize() const
{
    qsizetype size = 7 + 12 + 2 + 1; // frame header; class, weight and body size; property flags; frame end
    if (!m_storage)
        return size;
    const BasicProperties &properties = m_storage->properties;
    for (const PropertySlot &slot : propertySlots()) {
        if ((properties._flags & slot.flag) == 0)
            continue;
        if (slot.text)
            size += 1 + qsizetype((properties.*slot.text).len);
        else if (slot.octet)
            size += 1;
        else
            size += slot.time ? 8 : fields::encodedSize(properties.headers);
    }
    return size;
}

Result<EncodedProperties> encodeProperties(const std::vector<Header> &headers)
{
    auto storage = std::make_shared<EncodedProperties::Storage>();
    BasicProperties &properties = storage->properties;
    properties.headers.entries = storage->pool.array<amqp_table_entry_t>(headers.size());
    for (const Header &row : headers) {
        if (row.type == headertype::envelope)
            continue;
        const QString problem = row.type == headertype::property
            ? setPropertyRow(properties, row, storage->pool)
            : appendTableRow(properties.headers, row, storage->pool);
        if (!problem.isEmpty()) {
            return fail(
                {.kind = ErrorKind::Rejected, .code = problem, .serverText = row.name.left(Error::maxServerText)});
        }
    }
    if (properties.headers.num_entries > 0)
        properties._flags |= AMQP_BASIC_HEADERS_FLAG;
    EncodedProperties encoded;
    encoded.m_storage = std::move(storage);
    return encoded;
}

Result<qsizetype> headerFrameSize(const std::vector<Header> &headers)
{
    return encodeProperties(headers).transform(&EncodedProperties::frameSize);
}

QByteArray fingerprintOf(const AmqpMessage &message)
{
    const auto rows = identityRows(message.headers);
    const auto encoded = encodeProperties(rows);
    if (!encoded)
        return {};
    return hashMessage(
        {.exchange = envelopeValue(rows, "exchange"_L1), .routingKey = envelopeValue(rows, "routing_key"_L1)},
        *encoded->get(), message.body);
}

QStringList propertyNames()
{
    QStringList names;
    for (const PropertySlot &slot : propertySlots())
        names.append(slot.name);
    return names;
}

} // namespace dlo::rabbitmq
