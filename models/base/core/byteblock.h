// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>

#include <algorithm>
#include <bit>
#include <cstring>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

//! Tests sixteen bytes at once, for loops that run over every payload of a list. Pure functions; any thread.
namespace dlo::byteblock {

constexpr qsizetype size = 16;
//! Operators work on each byte, and a comparison gives Marks.
using Bytes = uchar __attribute__((vector_size(size)));
using Marks = decltype(Bytes() == Bytes());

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
#ifdef __SSE2__
    return quint32(_mm_movemask_epi8(std::bit_cast<__m128i>(marks)));
#else
    quint32 bits = 0;
    for (int i = 0; i < size; ++i)
        bits |= quint32(marks[i] & 1) << i;
    return bits;
#endif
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
        if (bitsOf(a | b | c | d) != 0
            && anyOf(next, wide(a, 0) | wide(b, size) | wide(c, 2 * size) | wide(d, 3 * size)))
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
