// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchnumbers.h"

#include "base/core/typedvalue.h"

#include <QString>

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::optional<qint64> readNumber(QStringView text, bool units)
{
    if (units)
        return typedvalue::size(text).transform([](const typedvalue::Size &size) { return size.bytes; });
    text = typedvalue::trimmed(text);
    bool fine = false;
    const qint64 number = text.toLongLong(&fine);
    return fine && text.front().isDigit() && number < std::numeric_limits<qint64>::max() ? std::optional(number)
                                                                                         : std::nullopt;
}

std::optional<SearchNumbers> readRange(QStringView first, QStringView second, bool units)
{
    SearchNumbers numbers{readNumber(first, units), readNumber(second, units)};
    const bool fine = (numbers.least || first.isEmpty()) && (numbers.most || second.isEmpty());
    return fine && (numbers.least || numbers.most) ? std::optional(numbers) : std::nullopt;
}

} // namespace

std::optional<SearchNumbers> readNumbers(QStringView text, bool units)
{
    if (const qsizetype dots = text.indexOf(".."_L1); dots >= 0)
        return readRange(text.first(dots), text.sliced(dots + 2), units);
    const QChar sign = text.isEmpty() ? QChar() : text.front();
    const bool compares = sign == u'<' || sign == u'>' || sign == u'=';
    const bool with = compares && sign != u'=' && text.sliced(1).startsWith(u'=');
    const QStringView written = text.sliced((compares ? 1 : 0) + (with ? 1 : 0));
    const auto number = readNumber(written, units);
    if (!number)
        return std::nullopt;
    if (sign == u'>')
        return SearchNumbers{.least = *number + (with ? 0 : 1)};
    if (sign == u'<')
        return SearchNumbers{.most = *number - (with ? 0 : 1)};
    const qint64 rounding = units ? typedvalue::size(written).value_or(typedvalue::Size()).precision / 2 : 0;
    return SearchNumbers{*number - rounding, *number + rounding};
}

} // namespace dlo
