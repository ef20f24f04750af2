// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/frameworks.h"

#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

constexpr int deepestTable = 32;

//! Older versions write milliseconds, newer ones a .NET TimeSpan such as "1.02:03:04.5000000".
QByteArray expirationMilliseconds(const QByteArray &text)
{
    static const QRegularExpression span(uR"(^(?:(\d{1,8})\.)?(\d\d):(\d\d):(\d\d)(?:\.(\d{1,7}))?$)"_s);
    const auto match = span.match(QString::fromLatin1(text));
    if (!match.hasMatch())
        return text;
    const auto part = [&match](int number) { return match.captured(number).toLongLong(); };
    const qint64 seconds = ((part(1) * 24 + part(2)) * 60 + part(3)) * 60 + part(4);
    return QByteArray::number(seconds * 1000 + match.captured(5).leftJustified(3, u'0', true).toInt());
}

void appendWrappedProperties(std::vector<Header> &rows, jsonread::JsonMembers &properties)
{
    static constexpr std::array<std::pair<QByteArrayView, QLatin1StringView>, 13> names{{
        {"ContentType", "content_type"_L1},
        {"ContentEncoding", "content_encoding"_L1},
        {"DeliveryMode", "delivery_mode"_L1},
        {"Priority", "priority"_L1},
        {"CorrelationId", "correlation_id"_L1},
        {"ReplyTo", "reply_to"_L1},
        {"Expiration", "expiration"_L1},
        {"MessageId", "message_id"_L1},
        {"Timestamp", "timestamp"_L1},
        {"Type", "type"_L1},
        {"UserId", "user_id"_L1},
        {"AppId", "app_id"_L1},
        {"ClusterId", "cluster_id"_L1},
    }};
    for (const auto &[member, name] : names) {
        const auto *value = properties.find(member);
        if (!value || value->isNull())
            continue;
        // Versions without the "Present" flags write 0 for a number that is not set.
        if (!properties.flag(QByteArray(member.toByteArray() + "Present")).value_or(value->raw() != "0"))
            continue;
        const QByteArray text = value->toBytes().value_or(value->raw().toByteArray());
        rows.push_back({.name = name,
                        .type = u"property"_s,
                        .value = member == "Expiration" ? expirationMilliseconds(text) : text});
    }
}

//! In a header row, a key that starts with '$' would be read as a type tag.
QByteArray withEscapedKeys(const jsonread::JsonValue &value, int levels)
{
    if (levels == 0 || (!value.isObject() && !value.isArray()))
        return value.raw().toByteArray();
    QByteArrayList parts;
    if (value.isArray()) {
        for (const auto &element : value.elements())
            parts.append(withEscapedKeys(element, levels - 1));
        return '[' + parts.join(',') + ']';
    }
    for (const auto &[name, member] : jsonread::JsonMembers(value).inOrder()) {
        QByteArray key;
        jsonwrite::appendString(key, name.startsWith(u'$') ? QString(u'$' + name) : name);
        parts.append(key + ':' + withEscapedKeys(member, levels - 1));
    }
    return '{' + parts.join(',') + '}';
}

//! Before version 8, the wrapper does not record the types, so they follow from the JSON.
Header wrappedHeader(const QString &name, const jsonread::JsonValue &value)
{
    if (value.isNull())
        return {.name = name, .type = u"void"_s};
    if (value.isString())
        return {.name = name, .type = u"string"_s, .value = value.toBytes()};
    if (value.isObject() || value.isArray())
        return {.name = name,
                .type = value.isArray() ? u"array"_s : u"table"_s,
                .value = withEscapedKeys(value, deepestTable)};
    const QString number = value.toInteger() ? u"int64"_s : u"double"_s;
    return {.name = name, .type = value.toBool() ? u"bool"_s : number, .value = value.raw().toByteArray()};
}

//! Version 8 writes each header value as {"Type": number, "Value": value}.
bool isTypedValue(const jsonread::JsonValue &value)
{
    jsonread::JsonMembers members(value);
    return members.integer("Type") && members.inOrder().size() == (members.has("Value") ? 2U : 1U);
}

std::optional<Header> typedHeader(const QString &name, const jsonread::JsonValue &typed, int levels);

//! As a header row writes a value inside a table or array.
QByteArray nestedJson(const Header &row)
{
    const QByteArray value = row.value.value_or("null"_ba);
    const bool isText = row.type == "string"_L1 && value.isValidUtf8();
    QByteArray json;
    if (isText)
        jsonwrite::appendString(json, QString::fromUtf8(value));
    else if (row.type == "string"_L1 || row.type == "bytes"_L1)
        json = '"' + value.toBase64() + '"';
    else
        json = row.type == "decimal"_L1 ? QByteArray('"' + value + '"') : value;
    static const QStringList untagged{u"void"_s, u"bool"_s, u"int64"_s, u"array"_s, u"table"_s};
    return isText || untagged.contains(row.type) ? json : QByteArray("{\"$" + row.type.toLatin1() + "\":" + json + '}');
}

std::optional<QByteArray> typedContainer(const jsonread::JsonValue &value, int levels)
{
    auto children = jsonread::JsonMembers(value).inOrder();
    for (const auto &element : value.elements())
        children.emplace_back(QString(), element);
    QByteArrayList parts;
    for (const auto &[name, child] : children) {
        const auto row = typedHeader(name, child, levels - 1);
        if (!row)
            return std::nullopt;
        QByteArray key;
        jsonwrite::appendString(key, name.startsWith(u'$') ? QString(u'$' + name) : name);
        parts.append(value.isArray() ? nestedJson(*row) : QByteArray(key + ':' + nestedJson(*row)));
    }
    return value.isArray() ? parts.join(',').prepend('[').append(']') : parts.join(',').prepend('{').append('}');
}

std::optional<Header> typedHeader(const QString &name, const jsonread::JsonValue &typed, int levels)
{
    // By EasyNetQ's number, from 1. Its client hands it every AMQP string as bytes, which is 14.
    static constexpr std::array types{"void",   "bool",   "uint8", "int8",   "int16",   "int32",
                                      "uint32", "int64",  "float", "double", "decimal", "timestamp",
                                      "string", "string", "array", "table",  "bytes"};
    constexpr qint64 text = 13;
    jsonread::JsonMembers members(typed);
    const qint64 number = members.integer("Type").value_or(0);
    if (levels == 0 || !isTypedValue(typed) || number < 1 || number > std::ssize(types))
        return std::nullopt;
    Header row{.name = name, .type = QString::fromLatin1(types.at(size_t(number - 1)))};
    const jsonread::JsonValue value = members.value("Value");
    if (row.type == "void"_L1)
        return row;
    if (value.isArray() ? row.type == "array"_L1 : value.isObject() && row.type == "table"_L1) {
        row.value = typedContainer(value, levels);
    } else if (number == text) {
        row.value = value.toBytes();
    } else if (number < text) {
        row.value = value.raw().toByteArray();
    } else if (const auto bytes = QByteArray::fromBase64Encoding(value.toBytes().value_or("?"_ba),
                                                                 QByteArray::AbortOnBase64DecodingErrors)) {
        row.value = *bytes;
    }
    return row.value ? std::optional(row) : std::nullopt;
}

//! The envelope, properties and headers of the message inside an error, as the rows of an AMQP message.
std::optional<std::vector<Header>> easyNetQHeaders(const jsonread::JsonValue &wrapper)
{
    jsonread::JsonMembers error(wrapper);
    std::vector<Header> rows{
        {.name = u"exchange"_s, .type = u"envelope"_s, .value = error.text("Exchange").value_or(u""_s).toUtf8()},
        {.name = u"routing_key"_s, .type = u"envelope"_s, .value = error.text("RoutingKey").value_or(u""_s).toUtf8()}};
    auto properties = error.object("BasicProperties");
    appendWrappedProperties(rows, properties);
    auto headers = properties.object("Headers").inOrder();
    std::erase_if(headers, [](const auto &each) { return each.first == u"$type"; }); // added by the JSON serializer
    const bool isTyped = std::ranges::all_of(headers, [](const auto &each) { return isTypedValue(each.second); });
    for (const auto &[name, value] : headers) {
        const auto row = isTyped ? typedHeader(name, value, deepestTable) : wrappedHeader(name, value);
        if (!row)
            return std::nullopt;
        rows.push_back(*row);
    }
    return rows;
}

} // namespace

Format easyNetQ()
{
    return {.name = u"EasyNetQ"_s,
            .marker = "\"BasicProperties\"",
            .required = {inBody("/BasicProperties"), inBody("/Exception"), inBody("/DateTime")},
            .error = {inBody("/Exception", Source::Decode::DumpMessage)},
            .type = {inBody("/Exception", Source::Decode::DumpType)},
            .stackTrace = {inBody("/Exception")},
            .time = {inBody("/DateTime")},
            .origin = {inBody("/Queue")},
            .sourceQueue = {inBody("/Queue")},
            .exchange = {inBody("/Exchange")},
            .routingKey = {inBody("/RoutingKey")},
            .wrapping = Wrapping{.pointer = u"/Message"_s,
                                 .encoding = WrappedMessage::Encoding::String,
                                 .redrive = WrappedMessage::Redrive::Original,
                                 .unpackHeaders = easyNetQHeaders}};
}

} // namespace dlo::failures
