// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/searchsentences.h"

#include "messages/search/lettersearch.h"
#include "messages/search/valuelist.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"

#include <QLocale>

namespace dlo::sentences {

QString ofSearchError(const SearchError &error)
{
    using Code = SearchError::Code;
    switch (error.code) {
    case Code::TooLong:
        return Tr::tr("The filter is too long (limit: %L1 characters).").arg(LetterSearch::maxText);
    case Code::TooDeep:
        return Tr::tr("Brackets are nested too deeply (limit: %1 levels).").arg(LetterSearch::maxNesting);
    case Code::UnclosedQuote:
        return Tr::tr("Missing closing quote.");
    case Code::UnclosedBracket:
        return Tr::tr("Missing closing bracket. To search for a bracket, put it in quotes.");
    case Code::UnexpectedBracket:
        return Tr::tr("Unexpected closing bracket. To search for a bracket, put it in quotes.");
    case Code::MissingTerm:
        return Tr::tr("Missing search term. To search for \"and\", \"or\" or \"not\", put it in quotes.");
    case Code::MissingValue:
        return Tr::tr("Missing value.");
    case Code::BadNumber:
        return Tr::tr("Expected a number, such as 3, >=3 or 1..3.");
    case Code::BadSize:
        return Tr::tr("Expected a size, such as >1MB, <500 or 1kB..2kB.");
    case Code::BadTime:
        return Tr::tr("Expected a time, such as today, 2h, 2026-07-01 or 2026-07-01..2026-07-02T10:00.");
    case Code::BadPointer:
        return Tr::tr("Invalid JSON Pointer. Example: /customer/id");
    case Code::BadPath:
        return Tr::tr("Invalid JSONPath. Examples: $.customer.id, $.items[*].sku");
    case Code::BadDecimal:
        return Tr::tr("Write the number with a decimal point and without thousands separators.");
    case Code::BadComparison:
        return Tr::tr("Only sizes, retry counts, times and JSON values can be compared with < or >.");
    case Code::AmbiguousDate:
        return Tr::tr("Write the date as year-month-day, such as 2026-07-01.");
    case Code::UnknownZone:
        return Tr::tr("Write the time zone as an offset, such as +02:00.");
    case Code::UnknownField:
        return Tr::tr("Unknown field. A payload field starts with / or $.");
    case Code::SignatureTerm:
        return Tr::tr("\"signature:\" is not supported. Use \"cause:\", or put text in quotes to search for it.");
    case Code::TooManyValues:
        return Tr::tr("The list is too long (limit: %L1 values). Split it into shorter lists.")
            .arg(ValueList::maxValues);
    case Code::NoValues:
        return Tr::tr("The list has no values.");
    case Code::RoundedValue:
        return Tr::tr("A spreadsheet has rounded a long number to %1. Import the column as text, and copy it again.")
            .arg(visible(error.reason));
    case Code::UnknownColumn:
        return Tr::tr("No column is named like the field. Keep only one of these columns: %1.")
            .arg(visible(error.reason));
    case Code::BadList:
        return Tr::tr("Expected values with commas between them. Put a value that contains brackets in quotes.");
    case Code::BadExpression:
        break;
    }
    return Tr::tr("Invalid regular expression: %1.").arg(visible(error.reason));
}

QString ofSearchErrorAt(const SearchError &error)
{
    using Code = SearchError::Code;
    if (error.code == Code::TooManyValues || error.code == Code::NoValues || error.code == Code::RoundedValue
        || error.code == Code::UnknownColumn)
        return ofSearchError(error);
    return Tr::tr("Column %1: %2").arg(QString::number(error.offset + 1), ofSearchError(error));
}

QString ofValues(const QStringList &values, qsizetype count)
{
    constexpr qsizetype maxLength = 40;
    QString shown;
    qsizetype remaining = std::max(count, values.size());
    for (const QString &value : values.mid(0, 3)) {
        if (!shown.isEmpty() && shown.size() + value.size() > maxLength)
            break;
        if (!shown.isEmpty())
            shown += u", ";
        shown += visible(value.size() > maxLength ? value.first(maxLength) + u'…' : value);
        --remaining;
    }
    return remaining == 0 ? shown : Tr::tr("%1 and %2 more").arg(shown, QLocale().toString(remaining));
}

QString ofSearchReading(const LetterSearch &search)
{
    if (search.isObvious())
        return {};
    return Tr::tr("Read as: %1").arg(visible(search.spelledOut(Tr::tr("payload has field %1"))));
}

} // namespace dlo::sentences
