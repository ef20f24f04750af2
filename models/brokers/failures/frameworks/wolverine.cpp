// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/frameworks.h"

#include <QtEndian>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

//! As .NET's BinaryWriter writes it: the size in groups of seven bits, lowest first, then the bytes.
std::optional<QByteArrayView> takeDotNetString(QByteArrayView &bytes)
{
    qint64 size = 0;
    for (int shift = 0;; shift += 7) {
        if (bytes.isEmpty() || shift > 28)
            return std::nullopt;
        const auto byte = quint8(bytes.front());
        bytes = bytes.sliced(1);
        size |= qint64(byte & 0x7f) << shift;
        if (byte < 0x80)
            break;
    }
    if (size > bytes.size())
        return std::nullopt;
    const QByteArrayView text = bytes.first(size);
    bytes = bytes.sliced(size);
    return text;
}

//! From the Base64 of its binary envelope, as far as that is intact.
std::vector<Header> wolverineHeaders(QByteArrayView body)
{
    constexpr qsizetype sendTimeSize = 8;
    constexpr qsizetype countSize = 4;
    constexpr qint32 mostHeaders = 1000;
    const QByteArray envelope = QByteArray::fromBase64(body.toByteArray());
    if (envelope.size() < sendTimeSize + countSize)
        return {};
    const auto count = std::min(qFromLittleEndian<qint32>(envelope.constData() + sendTimeSize), mostHeaders);
    QByteArrayView rest = QByteArrayView(envelope).sliced(sendTimeSize + countSize);
    std::vector<Header> headers;
    for (qint32 i = 0; i < count; ++i) {
        const auto name = takeDotNetString(rest);
        const auto value = name ? takeDotNetString(rest) : std::nullopt;
        if (!name || !value)
            break;
        headers.push_back({.name = QString::fromUtf8(*name), .value = value->toByteArray()});
    }
    return headers;
}

} // namespace

Format wolverine()
{
    return {.name = u"Wolverine"_s,
            .required = {inHeader("exception-type"), inHeader("failed-at")},
            .error = {inHeader("exception-message")},
            .type = {inHeader("exception-type")},
            .stackTrace = {inHeader("exception-stack")},
            .time = {inHeader("failed-at")},
            .attempts = {inHeader("attempts")},
            .origin = {inHeader("original-destination")},
            .sourceQueue = {inHeader("original-destination", Source::Decode::LastSegment)},
            .partition = {inHeader("original-partition")},
            .offset = {inHeader("original-offset")},
            .strip = {u"exception-type"_s, u"exception-message"_s, u"exception-stack"_s, u"failed-at"_s, u"attempts"_s,
                      u"original-partition"_s, u"original-offset"_s},
            .packings = {{.header = u"wolverine-protocol-version"_s, .unpack = wolverineHeaders}}};
}

} // namespace dlo::failures
