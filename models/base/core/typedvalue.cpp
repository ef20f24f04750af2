// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/typedvalue.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::typedvalue {

namespace {

bool encloses(QChar first, QChar last)
{
    // Word processors and languages pair typographic quotes in every way.
    for (const QString &family : {u"\"“”„«»"_s, u"'‘’‚‹›`"_s}) {
        if (family.contains(first))
            return family.contains(last);
    }
    return first == u'<' && last == u'>';
}

//! The digits of "1,234,567", or of the same with one other separator. Empty: it is not grouped like that.
QString ungrouped(const QString &text)
{
    static const QRegularExpression form(u"\\A[1-9][0-9]{0,2}([,._'’ \u00A0\u202F])[0-9]{3}(?:\\1[0-9]{3})*\\z"_s);
    const auto found = form.match(text);
    return found.hasMatch() ? QString(text).remove(found.captured(1)) : QString();
}

bool isHexDigits(const QString &text)
{
    return std::ranges::all_of(text, [](QChar c) { return "0123456789abcdefABCDEF"_L1.contains(c); });
}

} // namespace

bool isInvisible(QChar c)
{
    return c.category() == QChar::Other_Format;
}

QStringView trimmed(QStringView text)
{
    const auto isBlank = [](QChar c) { return c.isSpace() || isInvisible(c); };
    while (!text.isEmpty() && isBlank(text.front()))
        text = text.sliced(1);
    while (!text.isEmpty() && isBlank(text.back()))
        text.chop(1);
    return text;
}

QString unquoted(QStringView text)
{
    text = trimmed(text);
    while (text.size() >= 2 && encloses(text.front(), text.back()))
        text = trimmed(text.sliced(1, text.size() - 2));
    return text.toString();
}

QString unwrapped(QStringView text)
{
    return unquoted(text).removeIf(isInvisible);
}

QString nameAmong(const QString &text, const QStringList &known)
{
    if (known.contains(text))
        return text;
    const QString wanted = unwrapped(text);
    QStringList alike = known;
    alike.removeIf([&wanted](const QString &name) { return unwrapped(name) != wanted; });
    alike.removeDuplicates();
    return alike.size() == 1 && !wanted.isEmpty() ? alike.first() : text;
}

std::optional<qint64> serial(QStringView text)
{
    // Not count(): "12,345" may be meant as two entries.
    const QString plain = unwrapped(text);
    bool isNumber = false;
    const qint64 value = QStringView(plain).sliced(plain.startsWith(u'#') ? 1 : 0).toLongLong(&isNumber);
    return isNumber && value >= 0 ? std::optional(value) : std::nullopt;
}

std::optional<qint64> count(QStringView text)
{
    const QString plain = unwrapped(text);
    const QString digits = ungrouped(plain);
    bool isNumber = false;
    const qint64 value = (digits.isEmpty() ? plain : digits).toLongLong(&isNumber);
    return isNumber && value >= 0 ? std::optional(value) : std::nullopt;
}

std::optional<double> number(QStringView text)
{
    QString plain = unwrapped(text).replace(u'−', u'-');
    bool isNumber = false;
    if (const double value = plain.toDouble(&isNumber); isNumber)
        return std::isfinite(value) ? std::optional(value) : std::nullopt;
    const double sign = plain.startsWith(u'-') ? -1 : 1;
    if (plain.startsWith(u'-') || plain.startsWith(u'+'))
        plain.remove(0, 1);
    if (const QString digits = ungrouped(plain); !digits.isEmpty())
        return plain.count(u',') == 1 ? std::nullopt : std::optional(sign * digits.toDouble());
    static const QRegularExpression form(u"\\A(?:([0-9]*)|(.+))([.,])([0-9]+)\\z"_s);
    const auto found = form.match(plain);
    const QString grouped = found.captured(2);
    const QString whole = grouped.isEmpty() ? u'0' + found.captured(1) : ungrouped(grouped);
    if (!found.hasMatch() || whole.isEmpty() || grouped.contains(found.captured(3)))
        return std::nullopt;
    const double value = QString(whole + u'.' + found.captured(4)).toDouble(&isNumber);
    return isNumber ? std::optional(sign * value) : std::nullopt;
}

std::optional<double> quantity(QStringView text)
{
    QString plain = unwrapped(text);
    const QString digits = ungrouped(plain);
    if (digits.isEmpty())
        return number(plain);
    const QString point = QLocale().decimalPoint();
    return plain.count(point) == 1 ? plain.replace(point, u"."_s).toDouble() : digits.toDouble();
}

std::optional<Size> size(QStringView text)
{
    static const QRegularExpression form(u"\\A([0-9.,][^a-z]*?)\\s*(?:([kmgt])(?:i?b)?|b|bytes?)?\\z"_s,
                                         QRegularExpression::UseUnicodePropertiesOption);
    const auto found = form.match(unwrapped(text).toLower());
    const QString amount = found.captured(1);
    if (amount.contains(u' ')) // in a search line, "size:>100 404" is a size and a word
        return std::nullopt;
    if (!found.hasCaptured(2))
        return count(amount).transform([](qint64 bytes) { return Size{bytes}; });
    const double unit = std::pow(1024.0, double("kmgt"_L1.indexOf(found.captured(2)) + 1));
    const auto value = number(amount);
    if (!value || *value * unit > 1e18)
        return std::nullopt;
    const qsizetype point = std::max(amount.lastIndexOf(u'.'), amount.lastIndexOf(u','));
    const bool isWhole = point < 0 || amount.count(amount.at(point)) > 1;
    const double step = isWhole ? unit : unit / std::pow(10.0, double(amount.size() - point - 1));
    return Size{std::llround(*value * unit), qint64(std::ceil(step))};
}

QString TokenFault::codePoint() const
{
    return u"U+"_s + QString::number(uint(character), 16).toUpper().rightJustified(4, u'0');
}

std::expected<Secret, TokenFault> token(QStringView text)
{
    static const QRegularExpression prefix(u"\\A(?:authorization\\s*:\\s*)?bearer(?:\\s+|\\z)"_s,
                                           QRegularExpression::CaseInsensitiveOption
                                               | QRegularExpression::UseUnicodePropertiesOption);
    const QString bare = unwrapped(unwrapped(text).remove(prefix));
    const auto bad = std::ranges::find_if(bare, [](QChar c) { return c < u' ' || c > u'~'; });
    if (bad == bare.end())
        return Secret(bare.toLatin1());
    const qsizetype at = bad - bare.begin();
    return std::unexpected(TokenFault{QStringView(bare).sliced(at).toUcs4().first(), at + 1});
}

Secret password(QByteArray bytes)
{
    while (bytes.endsWith('\n') || bytes.endsWith('\r'))
        bytes.chop(1);
    return Secret(std::move(bytes));
}

std::optional<Secret> key(QStringView text, qsizetype length)
{
    static const QRegularExpression decoration(u"\\b0[xX]|[\\s:,-]"_s);
    const QString plain = unwrapped(text).simplified();
    // Hex of the wrong length could pass as base64, and would be another key.
    if (const QString digits = QString(plain).remove(decoration); isHexDigits(digits))
        return digits.size() == 2 * length ? std::optional(Secret(digits.toLatin1())) : std::nullopt;
    const QByteArray base64 = QString(plain).remove(u' ').toLatin1().replace('-', '+').replace('_', '/');
    const auto bytes = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        return std::nullopt;
    if ((*bytes).size() == length)
        return Secret((*bytes).toHex());
    const QByteArray digits = (*bytes).trimmed(); // as in a Kubernetes secret
    const bool isKey = digits.size() == 2 * length && isHexDigits(QString::fromLatin1(digits));
    return isKey ? std::optional(Secret(digits)) : std::nullopt;
}

} // namespace dlo::typedvalue
