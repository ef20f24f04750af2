// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/valuedamage.h"

#include "payload/fields/jsondecimal.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsontext.h"
#include "payload/document/textcharset.h"

#include <QHash>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>

namespace dlo::valuedamage {

namespace {

constexpr double firstLongInteger = 1e15;

//! As jq does, it takes the largest double for a number beyond it.
double nearestDouble(QByteArrayView number)
{
    constexpr double largest = std::numeric_limits<double>::max();
    return std::clamp(QString::fromLatin1(number).toDouble(), -largest, largest);
}

bool isBeyondAscii(QChar character)
{
    return character.unicode() >= 0x80;
}

bool isSubstitute(QChar character)
{
    return character == u'?' || character == QChar::ReplacementCharacter;
}

//! Each byte has become one character, and always the same.
bool isReadByBytes(const QByteArray &bytes, const QString &text)
{
    constexpr char16_t lastOfCodePages = 0x25FF; // the box drawing characters of DOS
    if (bytes.size() != text.size())
        return false;
    QHash<char, QChar> characters;
    for (qsizetype at = 0; at < bytes.size(); ++at) {
        const QChar read = text[at];
        const bool fits = uchar(bytes[at]) < 0x80
            ? read == QLatin1Char(bytes[at])
            : isSubstitute(read) || (isBeyondAscii(read) && read.unicode() <= lastOfCodePages);
        if (!fits || characters.value(bytes[at], read) != read)
            return false;
        characters.insert(bytes[at], read);
    }
    return true;
}

} // namespace

bool isRounded(QByteArrayView before, QByteArrayView after)
{
    if (!valueform::isNumber(before) || !valueform::isNumber(after) || std::is_eq(jsondecimal::compare(before, after)))
        return false;
    const double value = nearestDouble(before);
    QByteArrayList prints{QByteArray::number(value, 'g', QLocale::FloatingPointShortest),
                          QByteArray::number(value, 'g', 17)};
    // Perl and PowerShell keep 15 digits. In a fraction, that cannot be told from deliberate rounding.
    if (std::abs(value) >= firstLongInteger)
        prints += {QByteArray::number(value, 'f', 0), QByteArray::number(value, 'g', 15)};
    return std::ranges::any_of(
        prints, [after](const QByteArray &print) { return std::is_eq(jsondecimal::compare(print, after)); });
}

bool isMisread(const QString &before, const QString &after)
{
    const QByteArray bytes = before.toUtf8();
    if (before == after || std::ranges::none_of(after, isBeyondAscii))
        return false;
    return isReadByBytes(bytes, after) || isReadByBytes(QString::fromLatin1(bytes).toUtf8(), after)
        || isReadByBytes(charset::decode(bytes, TextCharset::Windows1252).text.toUtf8(), after);
}

bool hasLostCharacters(const QString &before, const QString &after)
{
    const QString kept = QString(after).removeIf(isSubstitute);
    qsizetype matched = 0;
    bool losesVisible = false; // invisible ones are removed on purpose
    for (const QChar character : before) {
        if (matched < kept.size() && kept[matched] == character)
            ++matched;
        else if (isBeyondAscii(character) && !isSubstitute(character))
            losesVisible |= character.isSurrogate() || (character.isPrint() && !character.isSpace());
        else if (!isSubstitute(character))
            return false;
    }
    if (matched < kept.size())
        return false;
    if (std::ranges::count_if(after, isSubstitute) > std::ranges::count_if(before, isSubstitute))
        return QString(before).removeIf(isSubstitute) != kept;
    return losesVisible && std::ranges::none_of(after, isBeyondAscii)
        && !valueform::isNumber(after.toLatin1()); // as of "€12"
}

QString signatureOf(const QString &value)
{
    QString ascii = QString(value).removeIf([](QChar each) { return isBeyondAscii(each) || isSubstitute(each); });
    if (!valueform::isNumber(ascii.toLatin1()))
        return ascii;
    const double number = nearestDouble(ascii.toLatin1());
    return QString::number(number == 0 ? 0.0 : number, 'g', 15);
}

} // namespace dlo::valuedamage
