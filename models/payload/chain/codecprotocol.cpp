// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/codecprotocol.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpath.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::optional<QByteArray> base64Member(const JsonIndex &json, std::optional<JsonIndex::Token> value)
{
    if (!value || !json.isString(*value))
        return std::nullopt;
    auto bytes = QByteArray::fromBase64Encoding(exactstring::unescape(json.token(*value)),
                                                QByteArray::AbortOnBase64DecodingErrors);
    return bytes ? std::optional(std::move(bytes.decoded)) : std::nullopt;
}

} // namespace

QByteArray CodecRequest::toLine(qint64 id) const
{
    const auto base64 = [](QByteArrayView bytes) -> QByteArray {
        return '"' + QByteArray::fromRawData(bytes.data(), bytes.size()).toBase64() + '"';
    };
    QByteArrayList members;
    for (const auto &[name, value] : headers.asKeyValueRange())
        members += exactstring::quoted(name.toUtf8()) + ':' + base64(value);
    const QByteArray operation
        = original ? QByteArray(R"("encode","original":)" + base64(*original)) : R"("decode")"_ba;
    return R"({"id":)" + QByteArray::number(id) + R"(,"op":)" + operation + R"(,"payload":)" + base64(payload)
        + R"(,"headers":{)" + members.join(',') + "}}\n";
}

std::optional<CodecAnswer> CodecAnswer::ofLine(QByteArrayView line, qint64 id)
{
    constexpr qsizetype longestError = 300;
    const auto json = JsonIndex::ofView(line);
    if (!json)
        return std::nullopt;
    const auto member = [&json](const QByteArray &name) {
        const auto value = pointerpath::find(*json, {&name, 1});
        return value && !json->isNull(*value) ? value : std::nullopt;
    };
    if (const auto stated = member("id"_ba); !stated || json->token(*stated) != QByteArray::number(id))
        return std::nullopt;
    if (const auto error = member("error"_ba)) {
        const QByteArray text
            = json->isString(*error) ? exactstring::unescape(json->token(*error)) : json->value(*error).toByteArray();
        return CodecAnswer{.error = QString::fromUtf8(text.left(longestError))};
    }
    const auto payload = base64Member(*json, member("payload"_ba));
    const auto headers = member("headers"_ba);
    if (!payload || (headers && !json->isObject(*headers)))
        return std::nullopt;
    CodecAnswer answer{.payload = *payload};
    bool isValid = true;
    if (headers) {
        json->forEach(*headers, [&](JsonIndex::Token name, JsonIndex::Token value) {
            const auto bytes = base64Member(*json, value);
            answer.headers.insert(QString::fromUtf8(exactstring::unescape(json->token(name))),
                                  bytes.value_or(QByteArray()));
            isValid = bytes.has_value();
            return isValid;
        });
    }
    return isValid ? std::optional(std::move(answer)) : std::nullopt;
}

} // namespace dlo
