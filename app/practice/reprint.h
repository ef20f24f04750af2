// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/jsondoc.h"
#include "practice/practiceoptions.h"

#include <QByteArray>

#include <optional>

/*! How Queen 1.x to 2.6 change a payload when they read it for anything but a pop. The rules are those observed on
    Queen 1.3.0 (tst_queenlive_differential.py). All functions are thread-safe. */
namespace dlo::practice {

/*! \a json after Queen has parsed and printed it: compact, keys sorted by bytes, the last of duplicate keys, and every
    number that is not a 64-bit integer converted to a nearby double, which is not always the nearest.

    Returns nothing if Queen cannot parse it: a number beyond the range of double, an unpaired surrogate, or more than
    127 levels. */
[[nodiscard]] std::optional<QByteArray> reprinted(const QByteArray &json);

//! As reprinted(), for a value that is read from a PostgreSQL jsonb column inside \a enclosingLevels levels.
[[nodiscard]] std::optional<QByteArray> reprintedFromJsonb(const QByteArray &json, int enclosingLevels = 0);

/*! \a json as PostgreSQL prints a jsonb value: shorter keys first, a space after each comma and colon, and exact
    numbers without an exponent. Returns nothing if PostgreSQL refuses it, as it does U+0000 and unpaired surrogates. */
[[nodiscard]] std::optional<QByteArray> jsonbText(const QByteArray &json);

/*! A payload as the C++ broker stores it (observed, section F): keys sorted by bytes, of duplicate keys the last, white
   space gone, decimals through a double, integers of 64 bits exact. Nothing when its database refuses the value (a
   U+0000 in a string, nesting too deep): such a push is "buffered" and never stored (section F2). */
[[nodiscard]] std::optional<QByteArray> normalised(JsonDoc::Value value);

/*! A stored payload as the routes that read messages show it. One that Queen cannot parse is null on 1.x, and a string
    of its text on 2.x. Queen 2.7 shows every other payload unchanged (phase2/reads.rs in Queen's source). */
[[nodiscard]] QByteArray displayedPayload(Profile profile, const QByteArray &json);

} // namespace dlo::practice
