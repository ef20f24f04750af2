// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <cstdint>

namespace dlo {

//! RFC 1952, RFC 1950 (which HTTP calls "deflate") and RFC 1951. The values are zlib's windowBits.
enum class ZlibForm : std::int8_t
{
    Gzip = 31,
    Zlib = 15,
    Raw = -15
};

struct Inflated
{
    enum class End : std::uint8_t
    {
        Whole,
        OverLimit, //!< bytes has one more than the limit
        Truncated,
        TrailingBytes,
        NeedsDictionary,
        OtherFormat,
        BadChecksum,
        Malformed
    };
    End end = End::Malformed;
    QByteArray bytes = {}; //!< also what came before a fault
    qsizetype used = 0; //!< bytes of the input
    int members = 1; //!< of gzip, which are read as one
};

//! Any thread.
[[nodiscard]] Inflated inflated(QByteArrayView packed, ZlibForm form, qsizetype limit);

} // namespace dlo
