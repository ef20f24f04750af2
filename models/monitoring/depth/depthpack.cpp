// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthpack.h"

#include <bit>

namespace dlo::depthpack {

namespace {

// Flags before a sample or a point.
constexpr unsigned known = 1; // the depth; of a point: it is a single sample
constexpr unsigned moved = 2; // letters arrived or departed
constexpr unsigned sentBack = 4;
constexpr unsigned oldestTold = 8; // of a point: and it is not the same as before
constexpr unsigned sameOldest = 16;
constexpr unsigned gapBefore = 32;
constexpr unsigned noneBefore = 64;

class Writer
{
public:
    void byte(unsigned value) { m_bytes.append(char(value)); }
    //! Small numbers of either sign in one byte.
    void number(qint64 value) { bits((quint64(value) << 1) ^ quint64(value >> 63)); }
    //! The same for what is hardly ever negative: up to twice as large in as many bytes.
    void count(qint64 value) { bits(quint64(value)); }
    [[nodiscard]] QByteArray bytes() const { return m_bytes; }

private:
    void bits(quint64 value)
    {
        while (value >= 0x80) {
            byte(unsigned(value & 0x7f) | 0x80U);
            value >>= 7;
        }
        byte(unsigned(value));
    }
    QByteArray m_bytes;
};

class Reader
{
public:
    explicit Reader(const QByteArray &bytes)
        : m_at(bytes.cbegin())
        , m_end(bytes.cend())
    { }
    [[nodiscard]] bool atEnd() const { return m_at == m_end; }
    [[nodiscard]] bool isBroken() const { return m_broken; }
    unsigned byte()
    {
        if (atEnd()) {
            m_broken = true;
            return 0;
        }
        return std::uint8_t(*m_at++);
    }
    qint64 number()
    {
        const quint64 value = bits();
        return std::bit_cast<qint64>((value >> 1) ^ (0 - (value & 1)));
    }
    qint64 count() { return std::bit_cast<qint64>(bits()); }

private:
    quint64 bits()
    {
        quint64 value = 0;
        for (unsigned shift = 0; shift < 64; shift += 7) {
            const unsigned next = byte();
            value |= quint64(next & 0x7f) << shift;
            if ((next & 0x80) == 0)
                return value;
        }
        m_broken = true;
        return 0;
    }
    const char *m_at;
    const char *m_end;
    bool m_broken = false;
};

//! Differences and sums do not overflow, whatever the bytes are.
qint64 from(qint64 before, qint64 value)
{
    return std::bit_cast<qint64>(quint64(value) - quint64(before));
}

qint64 after(qint64 before, qint64 difference)
{
    return std::bit_cast<qint64>(quint64(before) + quint64(difference));
}

void writeMoves(Writer &out, qint64 arrived, qint64 departed, qint64 redriven)
{
    if (arrived != 0 || departed != 0) {
        out.count(arrived);
        out.count(departed);
    }
    if (redriven != 0)
        out.count(redriven);
}

unsigned flagsOfMoves(qint64 arrived, qint64 departed, qint64 redriven)
{
    return (arrived != 0 || departed != 0 ? moved : 0U) | (redriven != 0 ? sentBack : 0U);
}

template <typename Told>
void readMoves(Reader &in, unsigned flags, Told &told)
{
    if ((flags & moved) != 0) {
        told.arrived = in.count();
        told.departed = in.count();
    }
    if ((flags & sentBack) != 0)
        told.redriven = in.count();
}

void writePoint(Writer &out, const KeptPoint &kept, const KeptPoint &before)
{
    const DepthPoint &point = kept.point;
    const bool single
        = kept.samples == 1 && point.until == point.at && point.least == point.last && point.most == point.last;
    const bool isSame = point.oldest && point.oldest == before.point.oldest;
    unsigned flags = flagsOfMoves(point.arrived, point.departed, point.redriven);
    if (single)
        flags |= known;
    if (point.oldest)
        flags |= isSame ? sameOldest : oldestTold;
    if (kept.gap != 0)
        flags |= kept.gap == KeptPoint::noneBefore ? noneBefore : gapBefore;
    out.byte(flags);
    out.count(from(before.point.until, point.at));
    out.number(from(before.point.last, point.last));
    if (!single) {
        out.count(from(point.at, point.until));
        out.count(from(point.least, point.last));
        out.count(from(point.last, point.most));
        out.count(kept.samples);
    }
    writeMoves(out, point.arrived, point.departed, point.redriven);
    if (point.oldest && !isSame)
        out.number(from(*point.oldest, point.until));
    if (kept.gap != 0 && kept.gap != KeptPoint::noneBefore)
        out.count(kept.gap);
}

KeptPoint readPoint(Reader &in, const KeptPoint &before)
{
    KeptPoint kept;
    DepthPoint &point = kept.point;
    const unsigned flags = in.byte();
    point.at = after(before.point.until, in.count());
    point.last = after(before.point.last, in.number());
    point.until = point.at;
    point.least = point.last;
    point.most = point.last;
    if ((flags & known) == 0) {
        point.until = after(point.at, in.count());
        point.least = from(in.count(), point.last);
        point.most = after(point.last, in.count());
        kept.samples = in.count();
    }
    readMoves(in, flags, point);
    if ((flags & sameOldest) != 0)
        point.oldest = before.point.oldest;
    else if ((flags & oldestTold) != 0)
        point.oldest = from(in.number(), point.until);
    if ((flags & noneBefore) != 0)
        kept.gap = KeptPoint::noneBefore;
    else if ((flags & gapBefore) != 0)
        kept.gap = in.count();
    return kept;
}

} // namespace

QByteArray packReading(const std::vector<NumberedSample> &samples, EpochMs at)
{
    Writer out;
    qint64 before = 0;
    for (const auto &[series, sample] : samples) {
        out.count(from(before, series));
        before = series;
        out.byte((sample.depth ? known : 0U) | flagsOfMoves(sample.arrived, sample.departed, sample.redriven)
                 | (sample.oldest ? oldestTold : 0U));
        if (sample.depth)
            out.count(*sample.depth);
        writeMoves(out, sample.arrived, sample.departed, sample.redriven);
        if (sample.oldest)
            out.number(from(*sample.oldest, at));
    }
    return out.bytes();
}

std::optional<std::vector<NumberedSample>> unpackReading(const QByteArray &bytes, EpochMs at)
{
    std::vector<NumberedSample> samples;
    Reader in(bytes);
    qint64 before = 0;
    while (!in.atEnd()) {
        before = after(before, in.count());
        NumberedSample &next = samples.emplace_back(before);
        const unsigned flags = in.byte();
        if ((flags & known) != 0)
            next.sample.depth = in.count();
        readMoves(in, flags, next.sample);
        if ((flags & oldestTold) != 0)
            next.sample.oldest = from(in.number(), at);
    }
    return in.isBroken() ? std::nullopt : std::optional(std::move(samples));
}

QByteArray packPoints(const KeptPoints &points, EpochMs begin)
{
    Writer out;
    KeptPoint before{.point = {.at = begin, .until = begin}};
    for (const KeptPoint &point : points) {
        writePoint(out, point, before);
        before = point;
    }
    return out.bytes();
}

std::optional<KeptPoints> unpackPoints(const QByteArray &bytes, EpochMs begin)
{
    KeptPoints points;
    Reader in(bytes);
    KeptPoint before{.point = {.at = begin, .until = begin}};
    while (!in.atEnd()) {
        before = readPoint(in, before);
        points.push_back(before);
    }
    return in.isBroken() ? std::nullopt : std::optional(std::move(points));
}

} // namespace dlo::depthpack
