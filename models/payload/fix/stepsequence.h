// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "payload/fix/fieldedit.h"
#include "payload/fix/headerstep.h"
#include "payload/fix/jsonpatch.h"
#include "payload/fix/mergepatch.h"
#include "payload/fix/values/conversion.h"
#include "payload/fix/values/valuelookup.h"

namespace dlo {

//! The parsed steps of a Change, which work on decoded text or on headers. Immutable; any thread.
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

    [[nodiscard]] bool changesPayloads() const { return m_changesPayloads; }
    [[nodiscard]] bool changesHeaders() const { return m_changesHeaders; }
    [[nodiscard]] bool readsContext() const { return m_readsContext; } //!< apply() depends on more than the text

    [[nodiscard]] std::expected<Changed, Refusal> apply(const QByteArray &text, const SchemaContext &schemas) const;
    //! \a message: SchemaContext::message.
    [[nodiscard]] std::expected<void, Refusal> applyToHeaders(std::vector<Header> &headers,
                                                              std::span<const HeaderType> types,
                                                              const QString &message) const;

private:
    using Step = std::variant<step::Payload, step::Payloads, JsonDefect, JsonPatch, MergePatch, Replacement,
                              ValueLookup, Conversion, FieldEdit, HeaderStep>;
    class Runner;

    [[nodiscard]] static std::expected<Step, ChangeError> parse(FixStep &step);
    //! \a run gives nothing for a step that is not its business.
    [[nodiscard]] std::expected<void, Refusal> runSteps(const auto &run) const;
    void collectConstants(const FixStep &step, const JsonPatch *patch);

    std::vector<Step> m_steps;
    QSet<QByteArray> m_constants;
    bool m_changesPayloads = false;
    bool m_changesHeaders = false;
    bool m_readsContext = false;
};

} // namespace dlo
