// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/inflate.h"

#include <QScopeGuard>

#define ZLIB_CONST // input is not written to
#include <zlib.h>

namespace dlo {

namespace {

Inflated::End faultOfZlib(int state, QByteArrayView message, const Inflated &soFar)
{
    using enum Inflated::End;
    if (state == Z_NEED_DICT || state == Z_BUF_ERROR)
        return state == Z_NEED_DICT ? NeedsDictionary : Truncated;
    if (message.endsWith("check"))
        return message.contains("header") && soFar.bytes.isEmpty() && soFar.members == 1 ? OtherFormat : BadChecksum;
    return soFar.bytes.isEmpty() && soFar.used <= 2 ? OtherFormat : Malformed;
}

} // namespace

Inflated inflated(QByteArrayView packed, ZlibForm form, qsizetype limit)
{
    constexpr qsizetype step = qsizetype(64) * 1024; // zlib's sizes have 32 bits
    Inflated result;
    z_stream stream{};
    int state = inflateInit2(&stream, int(form));
    const auto release = qScopeGuard([&stream] { inflateEnd(&stream); });
    QByteArray out(step, Qt::Uninitialized);
    while (state == Z_OK && result.bytes.size() <= limit) {
        const QByteArrayView piece = packed.mid(result.used, step);
        stream.next_in = reinterpret_cast<const Bytef *>(piece.data());
        stream.avail_in = uInt(piece.size());
        stream.next_out = reinterpret_cast<Bytef *>(out.data());
        stream.avail_out = uInt(step);
        state = inflate(&stream, Z_NO_FLUSH);
        result.used += piece.size() - stream.avail_in;
        if (result.bytes.isEmpty()) // most have only this piece, and append() would round their size up
            result.bytes.reserve(step - stream.avail_out);
        result.bytes.append(out.constData(), step - stream.avail_out);
        if (state == Z_STREAM_END && form == ZlibForm::Gzip && packed.sliced(result.used).startsWith("\x1f\x8b")) {
            ++result.members;
            state = inflateReset(&stream);
        }
    }
    if (result.bytes.size() > limit) {
        result.bytes.truncate(limit + 1);
        result.end = Inflated::End::OverLimit;
    } else if (state == Z_STREAM_END) {
        result.end = result.used < packed.size() ? Inflated::End::TrailingBytes : Inflated::End::Whole;
    } else {
        result.end = faultOfZlib(state, stream.msg, result);
    }
    return result;
}

} // namespace dlo
