// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchtimes.h"

#include "base/core/typedvalue.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A point in time, and where what it names ends: of a day the next midnight.
struct Piece
{
    EpochMs from = 0;
    EpochMs before = 0;
    bool isAge = false; //!< of a duration: from is so long ago, before is now; Ahead the other way round
};

//! What a line says now, which does not change while it is read.
struct Sense
{
    const QDateTime &now;
    bool ahead;
};

std::optional<Piece> readPiece(QStringView text, const Sense &sense)
{
    const EpochMs now = sense.now.toMSecsSinceEpoch();
    if (sense.ahead) {
        if (const auto left = typedvalue::duration(text.startsWith("in "_L1) ? text.sliced(3) : text))
            return Piece{now, now + left->count(), true};
    } else if (const auto age = typedvalue::age(text)) {
        return Piece{now - age->count(), now, true};
    }
    const auto named = typedvalue::moment(text, sense.now);
    return named ? std::optional(Piece{named->from, named->before}) : std::nullopt;
}

std::optional<SearchStretch> readTimeRange(QStringView first, QStringView second, const Sense &sense)
{
    // In a search line, "2026-07-01.. 2h" is an open range and a word.
    if (first.endsWith(u' ') != second.startsWith(u' '))
        return std::nullopt;
    const auto from = readPiece(typedvalue::trimmed(first), sense);
    const auto before = readPiece(typedvalue::trimmed(second), sense);
    if ((first.isEmpty() && second.isEmpty()) || (!from && !first.isEmpty()) || (!before && !second.isEmpty()))
        return std::nullopt;
    SearchStretch stretch{.isFromRelative = from && from->isAge, .isBeforeRelative = before && before->isAge};
    if (from) // Ahead "1h..3h" begins in an hour
        stretch.from = from->isAge && sense.ahead ? from->before : from->from;
    if (before) // "3h..1h" ends an hour ago
        stretch.before = before->isAge && !sense.ahead ? before->from : before->before;
    return stretch;
}

} // namespace

SearchStretch SearchStretch::by(const BrokerClock &clock) const
{
    return {.from = from && isFromRelative ? clock.fromLocal(*from) : from,
            .before = before && isBeforeRelative ? clock.fromLocal(*before) : before};
}

std::optional<SearchStretch> readStretch(QStringView text, const QDateTime &now, TimeSense timeSense)
{
    text = typedvalue::trimmed(text);
    const Sense sense{now, timeSense == TimeSense::Ahead};
    if (const qsizetype dots = text.indexOf(".."_L1); dots >= 0)
        return readTimeRange(text.first(dots), text.sliced(dots + 2), sense);
    const bool after = text.startsWith(u'>');
    const bool before = text.startsWith(u'<');
    const bool with = (after || before) && text.sliced(1).startsWith(u'=');
    const auto piece = readPiece(text.sliced((after || before ? 1 : 0) + (with ? 1 : 0)), sense);
    if (!piece)
        return std::nullopt;
    if (piece->isAge && (after || before)) {
        const EpochMs edge = sense.ahead ? piece->before : piece->from;
        return after == sense.ahead ? SearchStretch{.from = edge, .isFromRelative = true}
                                    : SearchStretch{.before = edge, .isBeforeRelative = true};
    }
    if (after)
        return SearchStretch{.from = with ? piece->from : piece->before};
    if (before)
        return SearchStretch{.before = with ? piece->before : piece->from};
    if (piece->isAge && !sense.ahead) // a writer whose clock is ahead dates the newest messages in the future
        return SearchStretch{.from = piece->from, .isFromRelative = true};
    return SearchStretch{piece->from, piece->before, piece->isAge, piece->isAge};
}

typedvalue::TimeFault stretchFault(QStringView text, const QDateTime &now)
{
    static const QRegularExpression between(u"\\.\\.|\\A[<>]=?"_s);
    for (const QString &piece : text.toString().split(between, Qt::SkipEmptyParts)) {
        if (const auto named = typedvalue::moment(piece, now);
            !named && named.error() != typedvalue::TimeFault::NotATime)
            return named.error();
    }
    return typedvalue::TimeFault::NotATime;
}

} // namespace dlo
