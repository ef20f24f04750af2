// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/snappycodec.h"

#include "payload/decode/bytereader.h"
#include "payload/decode/codec.h"

#include <snappy-sinksource.h>
#include <snappy.h>

#include <array>

namespace dlo::codec {

namespace {

constexpr QByteArrayView streamIdentifier("\xff\x06\x00\x00sNaPpY", 10);
constexpr qsizetype mostInChunk = 65536;

//! What became of one block: everything, as much as the limit allows, or a fault.
struct Block
{
    std::optional<Code> fault = {};
    bool full = false;
};

//! The first \a size bytes that \a elements unpack to, or fewer: libsnappy stops at a fault, and before the element
//! that passes the size in a block's header.
QByteArray unpackedStart(QByteArrayView elements, quint64 size)
{
    QByteArray packed;
    for (quint64 rest = size; packed.isEmpty() || rest > 0; rest >>= 7U) {
        packed += char((rest & 0x7fU) | (rest > 0x7fU ? 0x80U : 0U));
    }
    packed += elements;
    QByteArray plain(qsizetype(size), Qt::Uninitialized);
    snappy::ByteArraySource source(packed.constData(), std::size_t(packed.size()));
    snappy::UncheckedByteArraySink sink(plain.data());
    snappy::UncompressAsMuchAsPossible(&source, &sink);
    plain.truncate(sink.CurrentDestination() - plain.constData());
    return plain;
}

Block block(QByteArrayView bytes, QByteArray &out, qsizetype limit)
{
    constexpr quint64 mostGrowth = 22; // three bytes copy up to 64
    ByteReader reader(bytes);
    const auto size = reader.varint();
    if (!size || *size > 0xffffffffU) {
        return {.fault = size || !reader.endsInVarint() ? Code::NotThis : Code::Truncated};
    }
    const qsizetype room = limit - out.size();
    out += unpackedStart(bytes.last(reader.left()),
                         std::min({*size, quint64(room) + mostInChunk, quint64(reader.left()) * mostGrowth}));
    const bool isValid = snappy::IsValidCompressedBuffer(bytes.data(), std::size_t(bytes.size()));
    if (out.size() > limit || (isValid && *size > quint64(room))) {
        out.truncate(limit);
        return {.full = true};
    }
    return isValid ? Block{} : Block{.fault = Code::Malformed};
}

DecodeResult decodeRaw(QByteArrayView bytes, qsizetype limit)
{
    Decoded decoded{.reversal = Reversal::SameContent};
    const auto done = block(bytes, decoded.bytes, limit);
    if (done.fault) {
        return problem(*done.fault, 0, std::move(decoded.bytes));
    }
    if (done.full) {
        decoded.cutAtLimit = true;
        decoded.reversal = Reversal::None;
    }
    return decoded;
}

//! framing_format.txt, section 3: CRC-32C, rotated and offset so that a checksum of data with checksums stays good.
quint32 maskedChecksum(QByteArrayView bytes)
{
    static constexpr auto table = [] {
        std::array<quint32, 256> values{};
        for (quint32 i = 0; i < 256; ++i) {
            quint32 value = i;
            for (int bit = 0; bit < 8; ++bit) {
                value = (value & 1U) != 0 ? value >> 1U ^ 0x82f63b78U : value >> 1U;
            }
            values[i] = value;
        }
        return values;
    }();
    quint32 crc = 0xffffffffU;
    for (const char c : bytes) {
        crc = table[(crc ^ quint8(c)) & 0xffU] ^ crc >> 8U;
    }
    crc = ~crc;
    return (crc >> 15U | crc << 17U) + 0xa282ead8U;
}

//! The data of one chunk of compressed (0) or plain (1) data, its checksum looked at.
Block chunk(quint8 type, QByteArrayView data, QByteArray &out, qsizetype limit)
{
    ByteReader reader(data);
    const auto checksum = reader.little<quint32>();
    if (!checksum) {
        return {.fault = Code::Malformed};
    }
    const auto begin = out.size();
    Block done;
    if (type == 0) {
        done = block(data.last(reader.left()), out, limit);
    } else {
        const auto plain = *reader.take(quint64(reader.left()));
        done.full = plain.size() > limit - out.size();
        out += plain.first(std::min(plain.size(), limit - out.size()));
    }
    if (!done.fault && !done.full && maskedChecksum(QByteArrayView(out).sliced(begin)) != *checksum) {
        done.fault = Code::BadChecksum;
    }
    return done;
}

DecodeResult decodeFramed(QByteArrayView bytes, qsizetype limit)
{
    ByteReader reader(bytes);
    Decoded decoded{.reversal = Reversal::SameContent, .facts = {{Fact::FramedStream}}};
    while (!reader.atEnd()) {
        const auto at = reader.offset();
        const auto head = reader.little<quint32>();
        if (!head) {
            return problem(Code::Truncated, bytes.size(), std::move(decoded.bytes));
        }
        const auto type = quint8(*head);
        const quint32 size = *head >> 8U;
        const auto data = reader.take(std::min<quint64>(size, quint64(reader.left())));
        const bool cut = quint64(data->size()) < size;
        if (type >= 2 && type < 0x80) {
            return problem(Code::Malformed, at, std::move(decoded.bytes));
        }
        if (type < 2) {
            const auto done = chunk(type, *data, decoded.bytes, limit);
            if (done.full) {
                decoded.cutAtLimit = true;
                decoded.reversal = Reversal::None;
                return decoded;
            }
            if (done.fault && !cut) {
                return problem(*done.fault, at, std::move(decoded.bytes));
            }
        }
        if (cut) {
            return problem(Code::Truncated, bytes.size(), std::move(decoded.bytes));
        }
    }
    return decoded;
}

void appendChunk(QByteArray &out, quint8 type, QByteArrayView data, QByteArrayView plain)
{
    const std::array head{quint32_le(quint32(data.size() + 4) << 8U | type), quint32_le(maskedChecksum(plain))};
    out.append(reinterpret_cast<const char *>(head.data()), sizeof head);
    out += data;
}

QByteArray compressed(QByteArrayView bytes)
{
    QByteArray out(qsizetype(snappy::MaxCompressedLength(std::size_t(bytes.size()))), Qt::Uninitialized);
    std::size_t size = 0;
    snappy::RawCompress(bytes.data(), std::size_t(bytes.size()), out.data(), &size);
    out.truncate(qsizetype(size));
    return out;
}

} // namespace

DecodeResult decodeSnappy(QByteArrayView bytes, qsizetype limit)
{
    return bytes.startsWith(streamIdentifier) ? decodeFramed(bytes, limit) : decodeRaw(bytes, limit);
}

EncodeResult encodeSnappy(QByteArrayView bytes, QByteArrayView original)
{
    if (quint64(bytes.size()) > 0xffffffffU) {
        return problem(Code::LimitReached, 0);
    }
    if (!original.startsWith(streamIdentifier)) {
        return compressed(bytes);
    }
    auto out = streamIdentifier.toByteArray();
    for (qsizetype at = 0; at < bytes.size(); at += mostInChunk) {
        const auto plain = bytes.sliced(at, std::min(mostInChunk, bytes.size() - at));
        const auto packed = compressed(plain);
        const bool smaller = packed.size() < plain.size();
        appendChunk(out, smaller ? 0 : 1, smaller ? QByteArrayView(packed) : plain, plain);
    }
    return out;
}

} // namespace dlo::codec
