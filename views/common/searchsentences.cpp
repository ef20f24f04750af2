// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/searchsentences.h"

#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

namespace dlo::sentences {

QString ofSearchError(const SearchError &error)
{
    using Code = SearchError::Code;
    switch (error.code) {
    case Code::TooLong:
        return Tr::tr("This line is too long to search with.");
    case Code::TooDeep:
        return Tr::tr("There are too many brackets in each other.");
    case Code::UnclosedQuote:
        return Tr::tr("The quote is not closed.");
    case Code::UnclosedBracket:
        return Tr::tr("The bracket is not closed. To look for a bracket, put it in quotes.");
    case Code::UnexpectedBracket:
        return Tr::tr("There is no bracket to be closed. To look for a bracket, put it in quotes.");
    case Code::MissingTerm:
        return Tr::tr(
            "Something to look for is missing here. To look for \"and\", \"or\" or \"not\", put it in quotes.");
    case Code::MissingValue:
        return Tr::tr("A value is missing here.");
    case Code::BadNumber:
        return Tr::tr("A number is needed, for example 3, >=3 or 1..3.");
    case Code::BadSize:
        return Tr::tr("A size is needed, for example >1MB, <500 or 1kB..2kB.");
    case Code::BadTime:
        return Tr::tr("A time is needed, for example today, 2h, 2026-07-01 or 2026-07-01..2026-07-02T10:00.");
    case Code::BadPointer:
        return Tr::tr("This is no JSON Pointer. One is for example /customer/id.");
    case Code::BadPath:
        return Tr::tr("This is no JSONPath. One is for example $.customer.id or $.items[*].sku.");
    case Code::BadExpression:
        break;
    }
    return Tr::tr("This is no regular expression: %1.").arg(visible(error.reason));
}

} // namespace dlo::sentences
