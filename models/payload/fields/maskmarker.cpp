// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/maskmarker.h"

#include "payload/decode/decoderstack.h"
#include "base/core/messagememo.h"
#include "base/core/needle.h"
#include "base/json/jsonindex.h"

#include <algorithm>
#include <array>

namespace dlo::maskmarker {

namespace {

qsizetype markersIn(QByteArrayView content)
{
    // Inside a Base64 field, the marker has one spelling for each position in a group of three bytes.
    static const auto spellings = [] {
        std::vector<std::pair<QByteArray, Needle>> all;
        for (const QByteArray &each :
             {bytes.toByteArray(), bytes.toByteArray().toBase64(), bytes.sliced(1, 9).toByteArray().toBase64(),
              bytes.sliced(2, 9).toByteArray().toBase64()})
            all.emplace_back(each, Needle(each, Needle::Case::Exact));
        return all;
    }();
    qsizetype count = 0;
    for (const auto &[spelling, needle] : spellings)
        count += needle.isIn(content) ? content.count(spelling) : 0;
    return count;
}

//! The most markers in any decoding. Tries every decoder that hides ASCII text: decoder::suggest() may omit one.
qsizetype markersInAnyLayer(const QByteArray &content, std::size_t depth, QByteArrayList &seen)
{
    using enum DecoderId;
    static constexpr std::array opaque{Base64, Base64Url, UrlEncoding, Gzip,         Zlib,       Deflate,
                                       Zstd,   Lz4,       Snappy,      JsonInString, WrappedBody};
    qsizetype most = markersIn(content);
    const bool isJsonContainer = (content.startsWith('{') || content.startsWith('[')) && JsonIndex::of(content);
    if (depth == DecoderStack::maxLayers)
        return most;
    seen += content;
    for (const DecoderId id : opaque) {
        if (isJsonContainer != (id == WrappedBody) || (id == UrlEncoding && !content.contains('%')))
            continue;
        if (const auto decoded = decoder::decode(id, content); decoded && !seen.contains(decoded->bytes))
            most = std::max(most, markersInAnyLayer(decoded->bytes, depth + 1, seen));
    }
    return most;
}

qsizetype markersInPayload(const QByteArray &payload)
{
    const auto count = [](const QByteArray &content) {
        QByteArrayList seen;
        return markersInAnyLayer(content, 0, seen);
    };
    return MessageMemo::keep(payload, 0, count, MessageMemo::holdsLittle);
}

qsizetype markersInHeaders(std::span<const Header> headers)
{
    qsizetype count = 0;
    for (const Header &header : headers)
        count += header.name.count(text) + (header.value ? markersIn(*header.value) : 0);
    return count;
}

} // namespace

QByteArray numbered(qsizetype number)
{
    return number > 1 ? QByteArray(bytes.toByteArray() + '#' + QByteArray::number(number)) : bytes.toByteArray();
}

bool isMarker(const QString &value)
{
    return value.startsWith(text) && value == QLatin1StringView(numbered(value.mid(text.size() + 1).toLongLong()));
}

bool isIn(const DeadLetter &letter)
{
    return isIntroduced({}, letter.payload.bytes(), letter.headers)
        || letter.address.partition.value_or(QString()).contains(text) || letter.traceId.contains(text);
}

bool isIntroduced(const DeadLetter &original, const QByteArray &payload, std::span<const Header> headers)
{
    if (markersInHeaders(headers) > markersInHeaders(original.headers))
        return true;
    if (payload == original.payload.view())
        return false;
    const qsizetype count = markersInPayload(payload);
    return count > 0 && count > markersInPayload(original.payload.bytes());
}

} // namespace dlo::maskmarker
