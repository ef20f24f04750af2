// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "triage/repair/editreadings.h"
#include "triage/repair/suggestion.h"

//! The original payload, a NUL, and the edited payload.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    const auto parts = fuzz::view(data, size).toByteArray().split('\0');
    const PayloadEdit edit{.original = parts.value(0), .edited = parts.value(1)};
    // The edit also serves as a healthy message, and as a schema.
    for (const Expectations &expected : {Expectations::of(Expectations::Source::File, QByteArrayList(10, edit.edited)),
                                         Expectations::of(Expectations::Source::Schema, {}, edit.edited)}) {
        const auto suggestion = suggestFix(edit.original, diagnose({}, {}, edit.original, expected), {}, expected);
        fuzz::require(!suggestion || !suggestion->readings.empty());
    }
    const auto fixes = readEdit(edit);
    if (!fixes) {
        // Without decoders this reason would mean that the diff is wrong.
        fuzz::require(fixes.error().reason != NoFix::NotReproducible);
        return 0;
    }
    const Change &fix = fixes->front();
    const auto saved = Change::fromJson(fix.toJson());
    fuzz::require(saved && *saved == fix);
    const auto changed = fix.apply(edit.original);
    fuzz::require(changed && !changed->unchanged && jsontext::validate(changed->bytes));
    return 0;
}
