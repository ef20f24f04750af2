// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/numerictime.h"

#include <QTimeZone>

#include <algorithm>
#include <array>

namespace dlo {

QDateTime readNumericTime(QStringView text, QStringView format)
{
    constexpr QStringView letters(u"yMdHms");
    std::array<std::optional<int>, letters.size()> fields;
    while (!format.isEmpty()) {
        const QChar sign = format.front();
        const qsizetype field = letters.indexOf(sign);
        if (field < 0) {
            const qsizetype end = sign == u'\'' ? format.indexOf(sign, 1) : 0;
            const QStringView literal = end > 0 ? format.sliced(1, end - 1) : format.first(1);
            format = format.sliced(end + 1);
            const bool isPlain = sign == u'\'' ? end > 1 && !format.startsWith(sign) : !sign.isLetter() || sign == u'T';
            if (!isPlain || !text.startsWith(literal))
                return {};
            text = text.sliced(literal.size());
            continue;
        }
        const qsizetype width = std::ranges::find_if(format, [sign](QChar c) { return c != sign; }) - format.begin();
        const qsizetype digits
            = std::ranges::find_if(text, [](QChar c) { return c < u'0' || c > u'9'; }) - text.begin();
        const qsizetype size = width == 1 ? digits : width;
        if (fields[size_t(field)] || digits < width || (sign == u'y' ? width != 4 : size > 2))
            return {};
        fields[size_t(field)] = text.first(size).toInt();
        text = text.sliced(size);
        format = format.sliced(width);
    }
    const auto number = [&fields](size_t field) { return fields[field].value_or(0); };
    const QTime clock(number(3), number(4), number(5));
    if (!text.isEmpty() || !clock.isValid() || number(0) < 1000)
        return {};
    return {QDate(number(0), number(1), number(2)), clock, QTimeZone::UTC};
}

} // namespace dlo
