// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/recordenvelope.h"

#include "base/json/jsonindex.h"
#include "base/json/jsonmend.h"
#include "payload/decode/jsoninstring.h"

#include <QHash>

namespace dlo {

namespace {

using RecordMembers = QHash<char, JsonIndex::Token>;

//! Empty unless \a object has "k" and "v", and each of its names is one of \a allowed.
RecordMembers recordMembers(const JsonIndex &index, JsonIndex::Token object, QByteArrayView allowed)
{
    RecordMembers members;
    bool isValid = index.isObject(object);
    if (isValid) {
        index.forEach(object, [&](JsonIndex::Token name, JsonIndex::Token value) {
            const QByteArrayView quoted = index.token(name);
            isValid = quoted.size() == 3 && allowed.contains(quoted[1]) && !members.contains(quoted[1]);
            members.insert(quoted[1], value);
            return isValid;
        });
    }
    return isValid && members.contains('k') && members.contains('v') ? members : RecordMembers();
}

//! False unless \a token is null or padded Base64.
bool readRecordBytes(QByteArrayView token, std::optional<QByteArray> &bytes)
{
    const auto text = codec::decodeJsonString(token, JsonIndex::maxText);
    if (!text || text->bytes.size() % 4 != 0)
        return token == "null";
    auto decoded = QByteArray::fromBase64Encoding(text->bytes, QByteArray::AbortOnBase64DecodingErrors);
    bytes = *decoded;
    return bool(decoded);
}

bool readRecordHeaders(const JsonIndex &index, JsonIndex::Token array, RecordEnvelope &record)
{
    bool isValid = index.isArray(array);
    if (isValid) {
        index.forEach(array, [&](JsonIndex::Token, JsonIndex::Token header) {
            const RecordMembers members = recordMembers(index, header, "kv");
            const auto name = codec::decodeJsonString(index.token(members.value('k')), JsonIndex::maxText);
            std::optional<QByteArray> value;
            isValid = name && readRecordBytes(index.token(members.value('v')), value);
            if (isValid)
                record.headers.emplace_back(name->bytes, value.value_or(QByteArray()));
            return isValid;
        });
    }
    return isValid;
}

} // namespace

std::optional<RecordEnvelope> RecordEnvelope::of(QByteArrayView payload)
{
    const QByteArrayView start = payload.startsWith('{') ? payload.sliced(1).trimmed() : QByteArrayView();
    if (start.size() < 3 || start[2] != '"' || !names.contains(start[1]) || payload.size() > JsonIndex::maxText)
        return std::nullopt;
    const auto index = JsonIndex::ofView(payload);
    const RecordMembers members = index ? recordMembers(*index, 0, names) : RecordMembers();
    if (members.isEmpty())
        return std::nullopt;
    RecordEnvelope record{.valueToken = index->token(members['v'])};
    const bool isValid = readRecordBytes(index->token(members['k']), record.key)
        && readRecordBytes(record.valueToken, record.value)
        && (!members.contains('h') || readRecordHeaders(*index, members['h'], record))
        && (!members.contains('t') || index->kind(members['t']) == JsonTokenKind::Number);
    // Any word of four letters is Base64, so an ordinary key-value pair can have this form.
    const QByteArray value = record.value.value_or(QByteArray()).trimmed();
    const bool isDistinct = members.size() > 2
        || ((value.startsWith('{') || value.startsWith('[')) && jsontext::validate(value))
        || jsonmend::inspect(value).verdict == jsonmend::Inspection::Verdict::Mendable;
    return isValid && isDistinct ? std::optional(std::move(record)) : std::nullopt;
}

} // namespace dlo
