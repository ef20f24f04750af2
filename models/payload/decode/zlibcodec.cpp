// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/zlibcodec.h"

#include "payload/decode/bytereader.h"
#include "payload/decode/codec.h"

#include <zlib.h>

#include <array>

namespace dlo::codec {

namespace {

constexpr qsizetype zlibStep = 64 * qsizetype(1024);

Bytef *in(QByteArrayView bytes)
{
    // zlib takes a pointer to what it only reads.
    return reinterpret_cast<Bytef *>(const_cast<char *>(bytes.data()));
}

//! What the header of the first gzip member says.
struct GzipHeader
{
    quint32 time = 0;
    quint8 extraFlags = 0;
    quint8 system = 255;
    bool text = false;
    bool checked = false;
    std::optional<QByteArray> extra = {};
    std::optional<QByteArray> name = {};
    std::optional<QByteArray> comment = {};
};

std::optional<QByteArray> zeroTerminated(ByteReader &reader)
{
    QByteArray text;
    while (const auto byte = reader.byte()) {
        if (*byte == 0) {
            return text;
        }
        text += char(*byte);
    }
    return std::nullopt;
}

GzipHeader gzipHeader(QByteArrayView bytes)
{
    ByteReader reader(bytes);
    GzipHeader header;
    if (!reader.take(3)) {
        return header;
    }
    const auto flags = reader.byte().value_or(0);
    header.time = reader.little<quint32>().value_or(0);
    header.extraFlags = reader.byte().value_or(0);
    header.system = reader.byte().value_or(255);
    header.text = (flags & 1U) != 0;
    header.checked = (flags & 2U) != 0;
    if ((flags & 4U) != 0) {
        if (const auto extra = reader.take(reader.little<quint16>().value_or(0))) {
            header.extra = extra->toByteArray();
        }
    }
    if ((flags & 8U) != 0) {
        header.name = zeroTerminated(reader);
    }
    if ((flags & 16U) != 0) {
        header.comment = zeroTerminated(reader);
    }
    return header;
}

std::vector<DecodedFact> gzipFacts(const GzipHeader &header)
{
    std::vector<DecodedFact> facts;
    if (header.name) {
        facts.push_back({Fact::FileName, *header.name});
    }
    if (header.comment) {
        facts.push_back({Fact::Comment, *header.comment});
    }
    if (header.time != 0) {
        facts.push_back({Fact::ModifiedAt, QByteArray::number(header.time)});
    }
    return facts;
}

Code codeOfZlibFault(Inflated::End fault)
{
    switch (fault) {
    case Inflated::End::Truncated:
        return Code::Truncated;
    case Inflated::End::TrailingBytes:
        return Code::TrailingBytes;
    case Inflated::End::NeedsDictionary:
        return Code::NeedsDictionary;
    case Inflated::End::OtherFormat:
        return Code::NotThis;
    case Inflated::End::BadChecksum:
        return Code::BadChecksum;
    default:
        return Code::Malformed;
    }
}

int levelOf(QByteArrayView original, ZlibForm form)
{
    if (form == ZlibForm::Gzip && original.size() > 8) {
        return original[8] == 2 ? 9 : original[8] == 4 ? 1 : Z_DEFAULT_COMPRESSION;
    }
    if (form == ZlibForm::Zlib && original.size() > 1) {
        static constexpr std::array levels{1, 5, Z_DEFAULT_COMPRESSION, 9};
        return levels[quint8(original[1]) >> 6U];
    }
    return Z_DEFAULT_COMPRESSION;
}

int windowOf(QByteArrayView original, ZlibForm form)
{
    if (form == ZlibForm::Zlib && !original.isEmpty()) {
        return std::clamp((quint8(original[0]) >> 4U) + 8, 9, MAX_WBITS);
    }
    return int(form);
}

gz_header headerFor(GzipHeader &from)
{
    const auto zeroEnded
        = [](std::optional<QByteArray> &text) { return text ? reinterpret_cast<Bytef *>(text->data()) : nullptr; };
    gz_header header{};
    header.text = from.text ? 1 : 0;
    header.time = from.time;
    header.os = from.system;
    header.extra = zeroEnded(from.extra);
    header.extra_len = from.extra ? uInt(from.extra->size()) : 0;
    header.name = zeroEnded(from.name);
    header.comment = zeroEnded(from.comment);
    header.hcrc = from.checked ? 1 : 0;
    return header;
}

} // namespace

DecodeResult decodeZlib(QByteArrayView bytes, ZlibForm form, qsizetype limit)
{
    Inflated plain = inflated(bytes, form, limit);
    if (plain.end != Inflated::End::OverLimit && plain.end != Inflated::End::Whole) {
        return problem(codeOfZlibFault(plain.end), plain.used, std::move(plain.bytes));
    }
    Decoded decoded{.bytes = std::move(plain.bytes), .reversal = Reversal::SameContent};
    cutAt(decoded, limit);
    if (form == ZlibForm::Gzip) {
        decoded.facts = gzipFacts(gzipHeader(bytes));
    }
    if (plain.members > 1) {
        decoded.facts.push_back({Fact::Members, QByteArray::number(plain.members)});
    }
    return decoded;
}

EncodeResult encodeZlib(QByteArrayView bytes, ZlibForm form, QByteArrayView original)
{
    z_stream stream{};
    if (deflateInit2(&stream, levelOf(original, form), Z_DEFLATED, windowOf(original, form), 8, Z_DEFAULT_STRATEGY)
        != Z_OK) {
        return problem(Code::LimitReached, 0);
    }
    auto kept = gzipHeader(form == ZlibForm::Gzip ? original : QByteArrayView());
    auto header = headerFor(kept);
    if (form == ZlibForm::Gzip) {
        deflateSetHeader(&stream, &header);
    }
    QByteArray encoded;
    QByteArray out(zlibStep, Qt::Uninitialized);
    qsizetype at = 0;
    int state = Z_OK;
    while (state == Z_OK) {
        const auto piece = bytes.sliced(at, std::min(bytes.size() - at, zlibStep * 16));
        stream.next_in = in(piece);
        stream.avail_in = uInt(piece.size());
        stream.next_out = reinterpret_cast<Bytef *>(out.data());
        stream.avail_out = uInt(out.size());
        state = deflate(&stream, at + piece.size() == bytes.size() ? Z_FINISH : Z_NO_FLUSH);
        at += piece.size() - qsizetype(stream.avail_in);
        encoded.append(out.constData(), out.size() - qsizetype(stream.avail_out));
    }
    deflateEnd(&stream);
    return encoded;
}

} // namespace dlo::codec
