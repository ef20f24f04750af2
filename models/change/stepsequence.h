// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/change.h"
#include "change/fieldedit.h"
#include "change/jsonpatch.h"
#include "change/mergepatch.h"
#include "change/values/conversion.h"
#include "change/values/valuelookup.h"

namespace dlo {

//! The parsed steps of a Change, which work on decoded text. Immutable; any thread.
class StepSequence
{
public:
    //! Reduces \a steps to what is saved: the columns of a CSV file that are used, and values without white space.
    [[nodiscard]] static std::expected<StepSequence, ChangeError> of(FixSteps &steps);

    [[nodiscard]] std::optional<ChangeError> discardsPayloads() const;
    [[nodiscard]] const JsonPatch *patchAt(size_t step) const { return std::get_if<JsonPatch>(&m_steps[step]); }
    [[nodiscard]] const QSet<QByteArray> &constants() const { return m_constants; }
    //! For Refusal::step and ChangeError::step.
    [[nodiscard]] int numberOf(size_t step) const { return m_steps.size() > 1 ? int(step) : -1; }

    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &text, const SchemaContext &schemas) const;

private:
    using Step = std::variant<step::Payload, step::Payloads, JsonDefect, JsonPatch, MergePatch, Replacement,
                              ValueLookup, Conversion, FieldEdit>;
    class Runner;

    [[nodiscard]] static std::expected<Step, ChangeError> parse(FixStep &step);
    void collectConstants(const FixStep &step, const JsonPatch *patch);

    std::vector<Step> m_steps;
    QSet<QByteArray> m_constants;
};

} // namespace dlo
