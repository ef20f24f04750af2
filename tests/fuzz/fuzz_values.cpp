// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "payload/fix/change.h"

//! Separated by NUL: a payload, two fields, and a CSV file or date format.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    const QByteArray bytes = fuzz::view(data, size).toByteArray();
    const QByteArrayList parts = bytes.split('\0');
    if (parts.size() != 4 || !bytes.isValidUtf8())
        return 0;
    const auto text = [&parts](qsizetype i) { return QString::fromUtf8(parts[i]); };
    const auto check = [&payload = parts[0]](const ChangeSpecification &specification) {
        const auto change = Change::of(specification);
        if (!change)
            return;
        const auto changed = change->apply(payload);
        fuzz::require(!changed || !changed->decoders.empty() || jsontext::validate(changed->bytes));
        const auto saved = Change::fromJson(change->toJson());
        fuzz::require(saved && saved->apply(payload).value_or(Changed()).bytes == changed.value_or(Changed()).bytes);
    };
    check({.steps = {step::Lookup{text(1), {text(2)}, parts[3]}}});
    for (std::size_t to = 0; to < step::Convert::names.size(); ++to)
        check({.steps = {step::Convert{text(1), step::Convert::To(to), text(2), text(3)}}});
    return 0;
}
