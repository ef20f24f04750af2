// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"
#include "base/core/needle.h"
#include "messages/search/searchfield.h"
#include "messages/search/textpattern.h"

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

    //! \a literals: scalar JSON tokens. Equal and NotEqual use all, the others the first. \a pattern: of Like.
    JsonTest(FieldPath place, Is is, QByteArrayList literals, std::optional<TextPattern> pattern);

    [[nodiscard]] Is sign() const { return m_is; }

    [[nodiscard]] const FieldPath &place() const { return m_place; }
    //! Sets \a isIncomparable if it had to order a string and a number, or could not evaluate the path.
    [[nodiscard]] bool holds(FieldReader &message, bool *isIncomparable) const;
    //! Compares one scalar. \a isIncomparable may be null.
    [[nodiscard]] bool fits(QByteArrayView token, bool *isIncomparable) const;

private:
    FieldPath m_place;
    Is m_is;
    QByteArrayList m_literals;
    std::optional<TextPattern> m_pattern;
    std::optional<Needle> m_needed; //!< a payload without escapes cannot fit without it
};

} // namespace dlo
