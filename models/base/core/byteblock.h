// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>
#include <QtEndian>

#include <algorithm>
#include <bit>
#include <cstring>

//! Tests sixteen bytes at once, for loops that run over every payload of a list. Pure functions; any thread.
namespace dlo::byteblock {

constexpr qsizetype size = 16;
//! Operators work on each byte, and a comparison gives Marks.
using Bytes = uchar __attribute__((vector_size(size)));
using Marks = decltype(Bytes() == Bytes());
using Halves = quint64 __attribute__((vector_size(size)));

[[nodiscard]] inline Bytes at(const char *first)
{
    Bytes bytes;
    std::memcpy(&bytes, first, size);
    return bytes;
}

//! The start of \a text, filled up with \a filler if that is short.
[[nodiscard]] inline Bytes startOf(QByteArrayView text, uchar filler)
{
    if (text.size() >= size)
        return at(text.data());
    Bytes bytes = Bytes() + filler;
    std::ranges::copy(text, reinterpret_cast<char *>(&bytes));
    return bytes;
}

//! A bit for each byte, the lowest for the first.
[[nodiscard]] inline quint32 bitsOf(Marks marks)
{
    const auto gather = [](quint64 half) { // the product has the lowest bit of each byte in its highest byte
        return quint32((qFromLittleEndian(half) & 0x0101'0101'0101'0101U) * 0x0102'0408'1020'4080U >> 56U);
    };
    const auto halves = std::bit_cast<Halves>(marks);
    return gather(halves[0]) | gather(halves[1]) << 8U;
}

[[nodiscard]] inline bool isAny(Marks marks)
{
    const auto halves = std::bit_cast<Halves>(marks);
    return (halves[0] | halves[1]) != 0;
}

/*! Whether \a accepts is true for one of the places from 0 to before \a count. It is asked in ascending order, and may
    be spared the places that are not marked by \a marks, which gets the first of sixteen. */
template <typename Mark, typename Accept>
[[nodiscard]] bool anyPlace(qsizetype count, const Mark &marks, const Accept &accepts)
{
    const auto anyOf = [&accepts](qsizetype first, quint64 bits) {
        while (bits != 0 && !accepts(first + std::countr_zero(bits)))
            bits &= bits - 1;
        return bits != 0;
    };
    if (count < size)
        return count > 0 && anyOf(0, (1U << count) - 1);
    const auto wide = [](Marks part, qsizetype offset) { return quint64(bitsOf(part)) << offset; };
    qsizetype next = 0;
    for (; next + 4 * size <= count; next += 4 * size) {
        const Marks a = marks(next);
        const Marks b = marks(next + size);
        const Marks c = marks(next + 2 * size);
        const Marks d = marks(next + 3 * size);
        if (isAny(a | b | c | d) && anyOf(next, wide(a, 0) | wide(b, size) | wide(c, 2 * size) | wide(d, 3 * size)))
            return true;
    }
    for (; next < count; next += size) {
        const qsizetype first = std::min(next, count - size); // the last block overlaps
        if (anyOf(next, bitsOf(marks(first)) >> (next - first)))
            return true;
    }
    return false;
}

} // namespace dlo::byteblock
