// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/search/jsonplace.h"
#include "core/needle.h"
#include "letters/search/searchfield.h"
#include "letters/search/textpattern.h"

#include <QByteArrayList>

#include <optional>
#include <vector>

namespace dlo {

/*! A test of values in a JSON payload: at a JSON Pointer (RFC 6901) or at all that a JSONPath (RFC 9535) selects. It
   holds when one of these is there and fits; a payload that is no JSON and a missing member never fit, not even for
   "!=". Numbers are compared as decimals of any length. Immutable once made; any thread. */
class JsonTest
{
public:
    using Is = SearchSign; //!< None: the value is there
    using Place = JsonPlace;

    //! \a literals: scalar JSON tokens. Equal and NotEqual use all, the others the first. \a pattern: of Like.
    JsonTest(Place place, Is is, QByteArrayList literals, std::optional<TextPattern> pattern);

    [[nodiscard]] Is sign() const { return m_is; }

    [[nodiscard]] const Place &place() const { return m_place; }
    [[nodiscard]] bool mayHold(QByteArrayView payload) const; //!< without parsing it
    //! Sets \a isIncomparable if it had to order a string and a number, or could not evaluate the path.
    [[nodiscard]] bool holds(QByteArrayView payload, bool *isIncomparable = nullptr) const;
    [[nodiscard]] bool hasPlaceIn(QByteArrayView payload) const;

private:
    [[nodiscard]] bool fits(QByteArrayView token, bool *isIncomparable) const;

    Place m_place;
    Is m_is;
    QByteArrayList m_literals;
    std::optional<TextPattern> m_pattern;
    std::vector<Needle> m_needed; //!< a payload without escapes and without one of these cannot fit
};

} // namespace dlo
