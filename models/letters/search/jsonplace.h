// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/exactstring.h"
#include "json/jsonindex.h"
#include "change/jsonpath/query.h"
#include "change/jsonpath/select.h"
#include "change/pointerpath.h"
#include "change/work.h"

#include <algorithm>
#include <span>
#include <variant>
#include <vector>

namespace dlo {

//! Where in a JSON document: a JSON Pointer (RFC 6901) or a JSONPath (RFC 9535).
using JsonPlace = std::variant<pointerpath::Segments, jsonpath::Query>;

namespace jsonplace {

inline constexpr qint64 workForOne = 1'000'000; //!< steps for one letter of a list: about ten milliseconds

//! Names that a document must have somewhere, or the place is not in it.
[[nodiscard]] std::vector<QByteArray> namesOf(const JsonPlace &place);

//! Calls bool visit(JsonIndex::Token value), until it is true, for each value at the end of the way: a name may be
//! given twice. \a value: where the way begins.
template <typename Visit>
bool anyAt(const JsonIndex &document, JsonIndex::Token value, std::span<const QByteArray> way, const Visit &visit)
{
    if (way.empty())
        return visit(value);
    if (!document.isContainer(value))
        return false;
    bool found = false;
    if (document.isObject(value)) {
        document.forEach(value, [&](JsonIndex::Token name, JsonIndex::Token member) {
            found = exactstring::means(document.token(name), way.front())
                && anyAt(document, member, way.subspan(1), visit);
            return !found;
        });
        return found;
    }
    const auto wanted = pointerpath::index(way.front());
    size_t at = 0;
    document.forEach(value, [&](JsonIndex::Token, JsonIndex::Token element) {
        const bool here = wanted && at++ == *wanted;
        found = here && anyAt(document, element, way.subspan(1), visit);
        return wanted && !here;
    });
    return found;
}

//! The same for all values that \a place means, in the order of the document. Sets \a mayMissSome if a JSONPath could
//! not be fully evaluated.
template <typename Visit>
bool anyAt(const JsonIndex &document, const JsonPlace &place, const Visit &visit, bool *mayMissSome = nullptr)
{
    if (document.count() == 0)
        return false;
    if (const auto *way = std::get_if<pointerpath::Segments>(&place))
        return anyAt(document, 0, *way, visit);
    Work work(workForOne);
    const auto selected = jsonpath::select(document, std::get<jsonpath::Query>(place), work, mayMissSome);
    if (!selected && mayMissSome)
        *mayMissSome = true;
    return selected && std::ranges::any_of(*selected, visit);
}

} // namespace jsonplace

} // namespace dlo
