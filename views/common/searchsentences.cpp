// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/sentences.h"

#include "letters/search/searcherror.h"
#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

namespace dlo::sentences {

QString ofSearchError(const SearchError &error)
{
    using Code = SearchError::Code;
    switch (error.code) {
    case Code::TooLong:
        return Tr::tr("The filter is too long.");
    case Code::TooDeep:
        return Tr::tr("Brackets are nested too deeply.");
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
    case Code::BadExpression:
        break;
    }
    return Tr::tr("Invalid regular expression: %1.").arg(visible(error.reason));
}

} // namespace dlo::sentences
