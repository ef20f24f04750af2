// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/advicetexts.h"

#include "base/core/displaytime.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::advicetexts {

namespace {

struct AdviceTexts
{
    Q_DECLARE_TR_FUNCTIONS(dlo::AdviceTexts)
};

QString kindOfValues(const FieldSummary &summary)
{
    using enum Violation::Format;
    using Type = Violation::Type;
    const QMap<Violation::Format, QString> formats{{DateTime, AdviceTexts::tr("ISO 8601 times")},
                                                   {LocalDateTime, AdviceTexts::tr("ISO 8601 times without a zone")},
                                                   {Date, AdviceTexts::tr("ISO 8601 dates")},
                                                   {Time, AdviceTexts::tr("times of day")},
                                                   {EpochSeconds, AdviceTexts::tr("Unix times in seconds")},
                                                   {EpochMilliseconds, AdviceTexts::tr("Unix times in milliseconds")},
                                                   {Uuid, AdviceTexts::tr("UUIDs")},
                                                   {Email, AdviceTexts::tr("email addresses")},
                                                   {Uri, AdviceTexts::tr("URLs")}};
    const QMap<Type, QString> types{
        {Type::Integer, AdviceTexts::tr("integers")}, {Type::Number, AdviceTexts::tr("numbers")},
        {Type::String, AdviceTexts::tr("strings")},   {Type::Boolean, AdviceTexts::tr("true or false")},
        {Type::Array, AdviceTexts::tr("arrays")},     {Type::Object, AdviceTexts::tr("objects")}};
    return formats.value(summary.format, types.value(summary.type, AdviceTexts::tr("no usual type")));
}

QString healthyLine(const FieldSummary &summary)
{
    constexpr qsizetype mostValues = 6;
    if (summary.count == 0)
        return AdviceTexts::tr("No healthy message has this field.");
    QStringList parts;
    int others = summary.count;
    for (const Completion &value : summary.values | std::views::take(mostValues)) {
        parts += u"%1 (%2)"_s.arg(visible(value.json), QLocale().toString(value.healthy));
        others -= value.healthy;
    }
    if (parts.isEmpty()) {
        const auto number = [](double each) { return QLocale().toString(each, 'g', 12); };
        const QString kind = summary.range
            ? AdviceTexts::tr("%1 between %2 and %3", "such as: integers between 1 and 90")
                  .arg(kindOfValues(summary), number(summary.range->first), number(summary.range->second))
            : kindOfValues(summary);
        parts += u"%1 (%2)"_s.arg(kind, QLocale().toString(summary.count));
    } else if (others > 0) {
        parts += AdviceTexts::tr("others (%1)").arg(QLocale().toString(others));
    }
    return AdviceTexts::tr("Healthy messages: %1").arg(parts.join(u", "_s));
}

} // namespace

QString evidence(const Completion &completion)
{
    QStringList parts;
    if (completion.isInError)
        parts += AdviceTexts::tr("named by the error");
    if (completion.isInSchema)
        parts += completion.isRequired ? AdviceTexts::tr("required by the schema") : AdviceTexts::tr("in the schema");
    if (completion.healthy > 0)
        parts += AdviceTexts::tr("%1 of %2 in healthy messages")
                     .arg(QLocale().toString(completion.healthy), QLocale().toString(completion.outOf));
    return sentences::dotted(parts);
}

QStringList about(const FieldAdvisor &advisor, const QString &field, const QByteArray &json)
{
    QStringList lines;
    if (const auto time = FieldAdvisor::timeIn(field, json)) {
        const QDateTime shown = DisplayTime::at(*time);
        lines += u"%1 %2 %3"_s.arg(QLocale().dayName(shown.date().dayOfWeek(), QLocale::ShortFormat),
                                   DisplayTime::dateTime(*time), DisplayTime::zoneName(shown));
    }
    if (const auto summary = advisor.summaryOf(field))
        lines += healthyLine(*summary);
    return lines;
}

} // namespace dlo::advicetexts
