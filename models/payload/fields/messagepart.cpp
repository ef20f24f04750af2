// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/messagepart.h"

#include "payload/fields/exactstring.h"

namespace dlo {

namespace {

//! Quick. Spares words, IDs and times the search for an encoding.
bool mayHoldDocument(QByteArrayView token)
{
    constexpr qsizetype shortestEncoded = 14;
    const auto has = [token](char first, char last) {
        return std::ranges::any_of(token, [=](char c) { return c >= first && c <= last; });
    };
    return token.contains('{') || token.contains('[') || token.contains('%')
        || (token.size() >= shortestEncoded && !token.contains(' ') && has('a', 'z') && has('A', 'Z'));
}

//! \a room: bytes that may still be decoded.
MessagePart readPart(const QByteArray &bytes, std::size_t depth, qsizetype &room)
{
    MessagePart part{.stack = DecoderStack(bytes)};
    // Base64 of CBOR or MessagePack is not detected, but the editor opens it on request.
    if (!detection::pushOnto(part.stack, detection::Depth::FirstJson)
        && (part.stack.push(DecoderId::Base64) || part.stack.push(DecoderId::Base64Url)))
        detection::pushOnto(part.stack, detection::Depth::FirstJson);
    while (part.stack.has(DecoderId::Jwt)) // its fields come out under other names
        part.stack.pop();
    room -= part.stack.bytes().size();
    constexpr QByteArrayView byteOrderMark("\xef\xbb\xbf");
    const QByteArray &text = part.stack.bytes();
    auto json = startsLikeJson(text)
        ? JsonIndex::of(text.mid(text.startsWith(byteOrderMark) ? byteOrderMark.size() : 0))
        : std::unexpected(JsonError());
    if (!json)
        return part;
    part.json = *std::move(json);
    for (JsonIndex::Token token = 0; token < part.json->count() && part.isComplete; ++token) {
        if (!part.json->isString(token) || part.json->isName(token) || !mayHoldDocument(part.json->token(token)))
            continue;
        part.isComplete = room > 0 && depth < DecoderStack::maxLayers;
        MessagePart inner = part.isComplete ? readPart(exactstring::unescape(part.json->token(token)), depth + 1, room)
                                            : MessagePart();
        inner.place = token;
        if (inner.json)
            part.nested.push_back(std::move(inner));
    }
    return part;
}

} // namespace

MessagePart MessagePart::of(const QByteArray &bytes)
{
    qsizetype room = DecoderStack::maxTotal;
    return readPart(bytes, 0, room);
}

const MessagePart *MessagePart::at(JsonIndex::Token string) const
{
    const auto found = std::ranges::lower_bound(nested, string, {}, &MessagePart::place);
    return found != nested.end() && found->place == string ? &*found : nullptr;
}

QByteArray MessagePart::encode(const QByteArray &text) const
{
    const QByteArray byteOrderMark = json ? stack.bytes().chopped(json->text().size()) : QByteArray();
    const auto composed = stack.composed(byteOrderMark + text);
    return composed ? composed->bytes : text;
}

} // namespace dlo
