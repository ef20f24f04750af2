// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/messageheaders.h"

namespace dlo::practice {

namespace {

constexpr qsizetype maxHeaderName = 64;
constexpr qsizetype maxHeaders = 64;
constexpr qsizetype maxHeaderBytes = qsizetype(8) * 1024;

bool isHeaderName(const QByteArray &name)
{
    const auto allowed
        = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-'; };
    return !name.isEmpty() && name.size() <= maxHeaderName && std::ranges::all_of(name, allowed);
}

} // namespace

std::expected<MessageHeaders, QByteArray> parseHeaders(JsonDoc::Value value)
{
    MessageHeaders headers;
    if (!value.isValid() || value.is(JsonDoc::Kind::Null))
        return headers;
    if (!value.isObject())
        return std::unexpected("headers must be an object of strings");
    for (const auto &[name, text] : value.members()) {
        if (!text.isString())
            return std::unexpected("headers must be an object of strings");
        if (!isHeaderName(name))
            return std::unexpected("invalid header name");
        if (name.startsWith("queen-"))
            return std::unexpected("header names that start with queen- are reserved");
        headers[name] = text.text();
    }
    qsizetype bytes = 0;
    for (const auto &[name, text] : headers)
        bytes += name.size() + text.size();
    if (std::ssize(headers) > maxHeaders)
        return std::unexpected("more headers than QUEEN_MAX_HEADERS");
    if (bytes > maxHeaderBytes)
        return std::unexpected("headers larger than QUEEN_MAX_HEADER_BYTES");
    return headers;
}

void addHeaders(ObjectWriter &out, const MessageHeaders &headers)
{
    if (headers.empty())
        return;
    QByteArray json = "{";
    for (const auto &[name, text] : headers)
        json += quoted(name) + ':' + quoted(text) + ',';
    json.back() = '}';
    out.raw("headers", json);
}

} // namespace dlo::practice
