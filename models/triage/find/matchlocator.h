// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"
#include "triage/find/findquery.h"

namespace dlo {

class ValueIndex;
class ValueSet;
struct SearchNode;

//! The field that best explains why \a message matches \a filter. It is empty if no condition concerns a field.
[[nodiscard]] FieldMatch locateMatch(const SearchNode &filter, FieldReader &message);
/*! For "orderId=8812": the best field of that \a name that has the text of \a term as a whole word. In a message
   without such a field, a distinctive text may be in any field. */
[[nodiscard]] std::optional<FieldMatch> locateNamedMatch(const QString &name, const SearchNode &term,
                                                         FieldReader &message);
/*! locateMatch() for all \a values in one pass: each field that a value fills, or else its best near match. A short
    number is not near a longer one, or a hexadecimal ID, that has its digits. \a index is that of \a values. */
[[nodiscard]] std::vector<FieldMatch> locateValues(const ValueSet &values, const ValueIndex &index,
                                                   FieldReader &message);

} // namespace dlo
