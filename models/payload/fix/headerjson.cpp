// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/headerjson.h"

#include "payload/fix/savedmembers.h"
#include "payload/fields/exactstring.h"

#include <algorithm>

namespace dlo::headerjson {

namespace {

std::optional<Header> readHeaderAt(const JsonIndex &json, JsonIndex::Token value)
{
    if (json.isArray(value))
        return std::nullopt;
    if (json.isNull(value))
        return Header();
    if (!json.isObject(value)) {
        const QByteArrayView token = json.token(value);
        const QByteArray text = json.isString(value) ? exactstring::unescape(token) : token.toByteArray();
        return exactstring::hasLoneSurrogate(text) ? std::nullopt : std::optional(Header{.value = text});
    }
    using savedmembers::Need;
    savedmembers::Reader in(json, value);
    std::optional<QString> type;
    std::optional<QString> encoded;
    std::optional<QByteArray> plain;
    in.member("type", type, Need::Optional);
    in.member("valueBase64", encoded, Need::Optional);
    in.json("value", plain);
    if (in.finish() || plain.has_value() == encoded.has_value())
        return std::nullopt;
    std::optional<Header> header;
    if (plain) {
        header = plain->startsWith('{') ? std::nullopt : read(*plain);
    } else if (const auto bytes
               = QByteArray::fromBase64Encoding(encoded->toLatin1(), QByteArray::AbortOnBase64DecodingErrors)) {
        header = Header{.value = *bytes};
    }
    if (header)
        header->type = type.value_or(QString());
    return header;
}

} // namespace

std::optional<Header> read(const QByteArray &json)
{
    const auto index = JsonIndex::of(json);
    return index ? readHeaderAt(*index, 0) : std::nullopt;
}

QByteArray write(const Header &header)
{
    const bool isText = !header.value || header.value->isValidUtf8();
    QByteArray value
        = !header.value ? QByteArray("null") : exactstring::quoted(isText ? *header.value : header.value->toBase64());
    if (isText && header.type.isEmpty())
        return value;
    savedmembers::Writer out;
    out.member("type", header.type, savedmembers::Need::Optional);
    out.json(isText ? "value" : "valueBase64", value);
    return out.text();
}

std::optional<Rows> readRows(const QByteArray &json)
{
    const auto index = JsonIndex::of(json);
    if (!index || !index->isObject(0))
        return std::nullopt;
    Rows rows;
    bool isValid = true;
    index->forEach(0, [&](JsonIndex::Token nameToken, JsonIndex::Token values) {
        const QString name = exactstring::shown(exactstring::unescape(index->token(nameToken)));
        isValid = index->isArray(values) && !rows.contains(name);
        if (!isValid)
            return false;
        std::vector<Header> &named = rows[name];
        index->forEach(values, [&](JsonIndex::Token, JsonIndex::Token value) {
            const auto header = readHeaderAt(*index, value);
            if (header)
                named.push_back({name, header->type, header->value});
            isValid = header.has_value();
            return isValid;
        });
        return isValid;
    });
    return isValid ? std::optional(rows) : std::nullopt;
}

QByteArray writeRows(const Rows &rows)
{
    QByteArrayList members;
    for (const auto &[name, named] : rows.asKeyValueRange()) {
        QByteArrayList values;
        std::ranges::transform(named, std::back_inserter(values), write);
        members += exactstring::quoted(name.toUtf8()) + ":[" + values.join(',') + ']';
    }
    return '{' + members.join(',') + '}';
}

QString typeOfNew(const Header &header, QByteArrayView json, std::span<const HeaderType> types)
{
    const auto isProperty = [&header](const HeaderType &type) { return type.names.contains(header.name); };
    if (const auto property = std::ranges::find_if(types, isProperty); property != types.end())
        return property->name;
    const QByteArray value = header.value.value_or(QByteArray());
    const auto firstOf = [types](HeaderForm form) {
        const auto found = std::ranges::find_if(
            types, [form](const HeaderType &type) { return type.form == form && type.names.isEmpty(); });
        return found == types.end() ? std::nullopt : std::optional(found->name);
    };
    std::optional<QString> type;
    if (!value.isValidUtf8()) {
        type = firstOf(HeaderForm::Bytes);
    } else if (header.value && json == value && firstOf(HeaderForm::Text)) { // other brokers have numbers as text
        bool isInteger = false;
        value.toLongLong(&isInteger);
        const QString widest = isInteger ? QStringLiteral("int64") : QStringLiteral("double");
        if (value == "true" || value == "false")
            type = firstOf(HeaderForm::Boolean);
        else
            type = std::ranges::contains(types, widest, &HeaderType::name) ? widest : firstOf(HeaderForm::Number);
    }
    return type.value_or(types.empty() ? QString() : types.front().name);
}

} // namespace dlo::headerjson
