// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/managementmessages.h"

#include "brokers/jsonread.h"
#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqpfields.h"

#include <QLocale>

#include <cmath>
#include <deque>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq::management {

namespace {

//! Rebuilds AMQP properties from JSON, so that the rows and fingerprints come from the same code as over AMQP.
class JsonProperties
{
public:
    explicit JsonProperties(const jsonread::JsonValue &json);
    Q_DISABLE_COPY_MOVE(JsonProperties)
    [[nodiscard]] const amqp_basic_properties_t &get() const { return m_properties; }

private:
    amqp_table_t tableOf(const jsonread::JsonValue &json, int depth, bool inDeath);
    amqp_field_value_t fieldOf(const jsonread::JsonValue &json, int depth, bool inDeath);

    amqp_basic_properties_t m_properties = {};
    fields::Pool m_pool;
    std::deque<std::vector<amqp_table_entry_t>> m_tables;
    std::deque<std::vector<amqp_field_value_t>> m_arrays;
};

JsonProperties::JsonProperties(const jsonread::JsonValue &json)
{
    const jsonread::JsonMembers members(json);
    for (const PropertySlot &slot : propertySlots()) {
        const jsonread::JsonValue value = members.value(slot.name.toLatin1());
        const auto text = value.toText();
        const auto number = value.toInteger();
        if (slot.text && text)
            m_properties.*slot.text = m_pool.copy(text->toUtf8());
        else if (slot.octet && number)
            m_properties.*slot.octet = uint8_t(*number);
        else if (slot.time && number)
            m_properties.*slot.time = uint64_t(*number);
        else
            continue;
        m_properties._flags |= slot.flag;
    }
    if (const auto *headers = members.find("headers")) {
        m_properties._flags |= AMQP_BASIC_HEADERS_FLAG;
        m_properties.headers = tableOf(*headers, 0, false);
    }
}

amqp_table_t JsonProperties::tableOf(const jsonread::JsonValue &json, int depth, bool inDeath)
{
    auto &entries = m_tables.emplace_back();
    for (const auto &[name, value] : jsonread::JsonMembers(json).inOrder()) {
        amqp_field_value_t field = fieldOf(value, depth + 1, inDeath || (depth == 0 && name == "x-death"_L1));
        if (inDeath && name == "time"_L1 && field.kind == AMQP_FIELD_KIND_I64)
            field = {.kind = AMQP_FIELD_KIND_TIMESTAMP, .value = {.u64 = quint64(field.value.i64)}};
        entries.push_back({m_pool.copy(name.toUtf8()), field});
    }
    return {int(entries.size()), entries.data()};
}

amqp_field_value_t JsonProperties::fieldOf(const jsonread::JsonValue &json, int depth, bool inDeath)
{
    constexpr int deepest = 64;
    if (json.isObject() && depth < deepest)
        return {.kind = AMQP_FIELD_KIND_TABLE, .value = {.table = tableOf(json, depth, inDeath)}};
    if (json.isArray() && depth < deepest) {
        auto &values = m_arrays.emplace_back();
        for (const jsonread::JsonValue &element : json.elements())
            values.push_back(fieldOf(element, depth + 1, inDeath));
        return {.kind = AMQP_FIELD_KIND_ARRAY, .value = {.array = {int(values.size()), values.data()}}};
    }
    if (json.isNull())
        return {.kind = AMQP_FIELD_KIND_VOID, .value = {}};
    if (const auto flag = json.toBool())
        return {.kind = AMQP_FIELD_KIND_BOOLEAN, .value = {.boolean = *flag ? 1 : 0}};
    if (const auto integer = json.toInteger())
        return {.kind = AMQP_FIELD_KIND_I64, .value = {.i64 = *integer}};
    bool isNumber = false;
    if (const double number = json.raw().toDouble(&isNumber); isNumber)
        return {.kind = AMQP_FIELD_KIND_F64, .value = {.f64 = number}};
    return {.kind = AMQP_FIELD_KIND_UTF8,
            .value = {.bytes = m_pool.copy(json.toBytes().value_or(json.raw().toByteArray()))}};
}

std::optional<PrintedDelivery> deliveryOfJson(const jsonread::JsonValue &json, bool mayBeText)
{
    jsonread::JsonMembers message(json);
    const auto *payload = message.find("payload");
    const auto *properties = message.find("properties");
    auto body = payload ? payload->toBytes() : std::nullopt;
    if (!body || !properties)
        return std::nullopt;
    if (const auto encoding = message.text("payload_encoding"); encoding == "base64"_L1) {
        auto decoded = QByteArray::fromBase64Encoding(body->replace('\n', QByteArrayView()),
                                                      QByteArray::AbortOnBase64DecodingErrors);
        if (!decoded)
            return std::nullopt;
        body = *std::move(decoded);
    } else if (!mayBeText || encoding != "string"_L1 || !body->isValidUtf8()) {
        return std::nullopt;
    }
    const QByteArray exchange = message.text("exchange").value_or(QString()).toUtf8();
    const QByteArray key = message.text("routing_key").value_or(QString()).toUtf8();
    const DeliveryInfo info{
        .redelivered = message.flag("redelivered").value_or(false), .exchange = exchange, .routingKey = key};
    return PrintedDelivery{decodeDelivery(info, JsonProperties(*properties).get(), *std::move(body)),
                           message.integer("payload_bytes")};
}

} // namespace

Result<std::vector<Delivery>> parseDeliveries(const QByteArray &body)
{
    const auto json = jsonread::JsonAnswer::read(body);
    if (!json)
        return fail(json.error());
    if (!json->root().isArray())
        return fail(jsonread::wrongMember(u"payload"_s));
    std::vector<Delivery> deliveries;
    for (const jsonread::JsonValue &element : json->root().elements()) {
        auto read = deliveryOfJson(element, false);
        if (!read || read->payloadBytes != read->delivery.message.body.size())
            return fail(jsonread::wrongMember(u"payload"_s));
        deliveries.push_back(std::move(read->delivery));
    }
    return deliveries;
}

std::optional<PrintedDelivery> parsePrinted(QByteArrayView json)
{
    return deliveryOfJson(jsonread::JsonValue(json), true);
}

} // namespace dlo::rabbitmq::management
