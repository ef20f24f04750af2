// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/conversionargument.h"

#include "payload/fields/exactstring.h"

namespace dlo::conversionargument {

namespace {

using Target = step::Convert::To;

constexpr QLatin1StringView onlyDecimals(",decimals"); //!< after the amount of Scale

bool takesAmount(Target to)
{
    return to == Target::Scale || to == Target::Round || to == Target::Cut;
}

QStringList typedValues(Target to, const QString &argument)
{
    QStringList strings;
    bool hasOnlyStrings = true;
    const auto collect = [&](QByteArrayView name, QByteArrayView value) {
        hasOnlyStrings = hasOnlyStrings && name.isEmpty() && value.startsWith('"');
        if (hasOnlyStrings)
            strings += exactstring::shown(exactstring::unescape(value));
    };
    if (jsontext::forEachChild(argument.toUtf8(), collect) && hasOnlyStrings && !strings.isEmpty())
        return strings;
    if (argument.isEmpty())
        return {};
    if (to == Target::Affix)
        return {argument.section(u',', 0, 0), argument.section(u',', 1)};
    if (to != Target::Allowed)
        return {argument};
    QStringList values = argument.split(u',', Qt::SkipEmptyParts);
    for (QString &value : values)
        value = value.trimmed();
    return values;
}

} // namespace

QString of(const step::Convert &convert)
{
    if (convert.to == Target::Number || convert.to == Target::Date)
        return convert.to == Target::Number ? convert.fromFormat : convert.zone;
    if (takesAmount(convert.to))
        return QString::number(convert.amount) + (convert.fromFormat == u"." ? QString(onlyDecimals) : QString());
    QString plain = convert.values.join(u',');
    const bool isLegible = plain == plain.trimmed() && std::ranges::all_of(plain, [](QChar c) { return c.isPrint(); });
    if (isLegible && typedValues(convert.to, plain) == convert.values)
        return plain;
    QByteArrayList quoted;
    for (const QString &value : convert.values)
        quoted += exactstring::quoted(value.toUtf8());
    return u'[' + QString::fromUtf8(quoted.join(',')) + u']';
}

std::expected<step::Convert, ChangeError> applied(step::Convert convert, const QString &argument)
{
    if (convert.to == Target::Scale && argument.endsWith(onlyDecimals) && convert.fromFormat.isEmpty()) {
        convert.fromFormat = u'.';
        return applied(convert, argument.chopped(onlyDecimals.size()));
    }
    bool isValid = true;
    if (convert.to == Target::Number && (argument == u"." || argument == u","))
        convert.fromFormat = argument;
    else if (convert.to == Target::Date)
        convert.zone = argument.trimmed();
    else if (takesAmount(convert.to))
        convert.amount = argument.toInt(&isValid);
    else if (std::ranges::contains(std::array{Target::Strip, Target::Allowed, Target::Split, Target::Affix},
                                   convert.to))
        convert.values = typedValues(convert.to, argument);
    else
        isValid = argument.isEmpty();
    if (isValid)
        return convert;
    return std::unexpected(ChangeError{.code = ChangeError::Code::BadParameter,
                                       .part = ChangeError::Part::With,
                                       .detail = takesAmount(convert.to) ? QStringLiteral("amount") : argument});
}

} // namespace dlo::conversionargument
