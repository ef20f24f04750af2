// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/convert/numbertext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::numbertext {

namespace {

struct Decimal
{
    bool isNegative = false;
    QByteArray digits = {};
    qsizetype places = 0; //!< how many of the digits follow the point; negative for zeros that are left out

    void dropTrailingZeros()
    {
        for (; places > 0 && (digits.endsWith('0') || digits.isEmpty()); --places)
            digits.chop(1);
    }

    [[nodiscard]] QByteArray text() const
    {
        const qsizetype fraction = std::max<qsizetype>(places, 0);
        QByteArray all = digits + QByteArray(fraction - places, '0');
        all.erase(all.cbegin(), std::find_if(all.cbegin(), all.cend(), [](char digit) { return digit != '0'; }));
        const bool hasSign = isNegative && !all.isEmpty();
        all = all.rightJustified(fraction + 1, '0');
        if (fraction > 0)
            all.insert(all.size() - fraction, '.');
        return hasSign ? '-' + all : all;
    }
};

std::expected<Decimal, Refusal::Code> decimalOf(QByteArrayView number)
{
    static const QRegularExpression pattern(uR"(\A(-?)(\d+)(?:\.(\d+))?(?:[Ee]([+-]?\d\d?))?\z)"_s);
    const auto match = pattern.match(QString::fromLatin1(number));
    if (!match.hasMatch())
        return std::unexpected(Refusal::Code::NotConvertible);
    return Decimal{.isNegative = match.capturedLength(1) > 0,
                   .digits = match.capturedView(2).toLatin1() + match.capturedView(3).toLatin1(),
                   .places = match.capturedLength(3) - match.capturedView(4).toInt()};
}

} // namespace

Outcome scaled(QByteArrayView number, int exponent)
{
    return decimalOf(number).transform([exponent](Decimal &&value) {
        value.places -= exponent;
        if (exponent > 0)
            value.dropTrailingZeros();
        return value.text();
    });
}

Outcome rounded(QByteArrayView number, int places)
{
    return decimalOf(number).transform([&](Decimal &&value) {
        const qsizetype dropped = value.places - places;
        if (dropped <= 0)
            return number.toByteArray();
        value.digits = '0' + value.digits.rightJustified(dropped, '0');
        bool carries = value.digits.at(value.digits.size() - dropped) >= '5';
        value.digits.chop(dropped);
        for (auto digit = value.digits.rbegin(); carries; ++digit) {
            carries = *digit == '9';
            *digit = carries ? '0' : char(*digit + 1);
        }
        value.places = places;
        return value.text();
    });
}

Outcome integer(QByteArrayView number)
{
    return decimalOf(number).and_then([](Decimal &&value) -> Outcome {
        value.dropTrailingZeros();
        if (value.places > 0)
            return std::unexpected(Refusal::Code::NotConvertible);
        return value.text();
    });
}

Outcome withDecimalSign(const QString &text, QChar sign)
{
    constexpr auto form
        = uR"(\A-?(?:0|[1-9]\d*|[1-9]\d{0,2}([%2 '\x{a0}\x{202f}\x{2019}])\d{3}(?:\1\d{3})*)(?:[%1]\d+)?\z)";
    static const QRegularExpression withPoint(QStringView(form).arg(u'.', u','));
    static const QRegularExpression withComma(QStringView(form).arg(u',', u'.'));
    QString number = text.trimmed();
    const auto match = (sign == u',' ? withComma : withPoint).match(number);
    if (!match.hasMatch())
        return std::unexpected(Refusal::Code::NotConvertible);
    return number.remove(match.captured(1)).toLatin1().replace(',', '.');
}

} // namespace dlo::numbertext
