// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/editreadings.h"

#include "payload/fix/stepvalues.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/jsondecimal.h"
#include "payload/fields/jsonequal.h"
#include "payload/fields/jsonsplice.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/valueform.h"
#include "triage/repair/editdifference.h"
#include "triage/repair/generalisation.h"
#include "triage/repair/guardeddiff.h"

namespace dlo {

namespace {

NoFix noFixOf(Refusal::Code code)
{
    switch (code) {
    case Refusal::Code::Ambiguous:
        return NoFix::DuplicateName;
    case Refusal::Code::NotDecodable:
        return NoFix::NotDecodable;
    case Refusal::Code::NotEncodable:
        return NoFix::NotReversible;
    case Refusal::Code::PayloadTooLarge:
    case Refusal::Code::ResultTooLarge:
    case Refusal::Code::TooDeep:
    case Refusal::Code::TooExpensive:
        return NoFix::TooLarge;
    default:
        return NoFix::NotReproducible;
    }
}

//! Nothing when \a fix turns the original into \a wanted, the decoded edit.
std::optional<NoFix> faultOfFix(const Change &fix, const PayloadEdit &edit, const JsonIndex &wanted)
{
    const auto changed = fix.apply(edit.original);
    if (!changed) {
        return noFixOf(changed.error().code);
    }
    const auto decoded = DecodedMessage::through(changed->bytes, edit.decoders);
    if (!decoded) {
        return noFixOf(decoded.error().code);
    }
    const auto result = JsonIndex::of(decoded->text());
    if (!result) {
        return NoFix::NotReproducible;
    }
    if (jsonequal::tokensAreSame(*result, 0, wanted, 0)) {
        return std::nullopt;
    }
    Work work;
    // The edit may also have reordered members, or respelled their names.
    const auto equal = jsonequal::compare(*result, 0, wanted, 0, work);
    if (!equal) {
        return noFixOf(equal.error());
    }
    return *equal ? std::nullopt : std::optional(NoFix::NotReproducible);
}

//! \a edit without the layers that Change::apply() finds itself.
std::expected<PayloadEdit, NoFix> behindQueueLayers(const PayloadEdit &edit)
{
    if (edit.queueLayers.empty() || edit.queueLayers.size() > edit.decoders.size())
        return edit;
    DecoderStack before(edit.original);
    DecoderStack after(edit.edited);
    for (const auto &[id, options] : edit.queueLayers) {
        if (!before.push(id, options) || !after.push(id, options))
            return std::unexpected(NoFix::NotDecodable);
    }
    return PayloadEdit{.original = before.bytes(),
                       .edited = after.bytes(),
                       .decoders = {edit.decoders.begin() + std::ssize(edit.queueLayers), edit.decoders.end()},
                       .decrypted = edit.decrypted || before.plainText()};
}

struct DecodedEdit
{
    PayloadEdit edit = {};
    FixSteps mending = {};
    JsonIndex before = {}; //!< after the mending
    JsonIndex after = {};

    [[nodiscard]] std::expected<Change, ChangeError> changeOf(const FixSteps &steps) const
    {
        return Change::of({.steps = combined({mending}, {steps}).front(),
                           .decoders = edit.decoders,
                           .decrypted = edit.decrypted && containPayloadValues(steps)});
    }
};

std::expected<DecodedEdit, NoFix> decodeEdit(PayloadEdit edit)
{
    if (edit.original == edit.edited)
        return std::unexpected(NoFix::Unchanged);
    // The edit may have removed the quotes around the payload.
    while (!edit.decoders.empty() && edit.decoders.back() == DecoderId::JsonInString
           && !DecodedMessage::through(edit.edited, edit.decoders))
        edit.decoders.pop_back();
    const auto original = DecodedMessage::through(edit.original, edit.decoders);
    const auto edited = DecodedMessage::through(edit.edited, edit.decoders);
    if (!original || !edited)
        return std::unexpected(noFixOf((original ? edited : original).error().code));
    if (!original->hasSchemasOf(*edited))
        return std::unexpected(NoFix::NotReproducible);
    FixSteps mending;
    for (const JsonDefect defect : jsonmend::inspect(original->text()).defects)
        mending.emplace_back(step::Mend{defect});
    auto before = JsonIndex::of(resultOf(mending, original->text()).value_or(QByteArray()));
    if (!before)
        return std::unexpected(NoFix::OriginalNotJson);
    auto after = JsonIndex::of(edited->text());
    if (!after)
        return std::unexpected(NoFix::EditedNotJson);
    if (mending.empty() && jsonequal::tokensAreSame(*before, 0, *after, 0))
        return std::unexpected(NoFix::FormattingOnly);
    return DecodedEdit{std::move(edit), std::move(mending), *std::move(before), *std::move(after)};
}

//! JSON tools print 10.50 as 10.5. That is no edit, unless the field is at fault or nothing else differs.
void restoreReprintedNumbers(DecodedEdit &decoded, const std::vector<PayloadFault> &faults)
{
    constexpr size_t mostDifferences = 10'000;
    const auto differences
        = differencesBetween(decoded.before, decoded.after, mostDifferences).value_or(std::vector<EditDifference>());
    const auto isNumber = [](const QByteArray &json) { return valueform::isNumeric(valueform::typeOf(json)); };
    Splices originals;
    for (const EditDifference &each : differences) {
        if (each.kind != EditDifference::Kind::Changed || !isNumber(each.before) || !isNumber(each.after)
            || std::is_neq(jsondecimal::compare(each.before, each.after))
            || std::ranges::contains(faults, pointerpattern::of(decoded.before, each.pointer), &PayloadFault::field))
            continue;
        for (const JsonIndex::Token token : pointerpattern::values(decoded.after, each.pointer))
            originals[token] = each.before;
    }
    if (!originals.empty() && (originals.size() < differences.size() || !decoded.mending.empty()))
        decoded.after = JsonIndex::of(spliced(decoded.after, originals)).value_or(decoded.after);
}

std::expected<Change, NoFix> guardedFix(const DecodedEdit &decoded)
{
    if (!decoded.before.isContainer(0) || decoded.before.kind(0) != decoded.after.kind(0))
        return std::unexpected(NoFix::WholeValue);
    const auto patch = guardedDiff(decoded.before, decoded.after);
    if (!patch)
        return std::unexpected(patch.error());
    auto fix = decoded.changeOf({step::Patch{*patch}});
    if (!fix) // the patch is well formed, so only its size or the decoders can be at fault
        return std::unexpected(fix.error().code == ChangeError::Code::BadDecoders ? NoFix::NotReversible
                                                                                  : NoFix::TooLarge);
    if (const auto fault = faultOfFix(*fix, decoded.edit, decoded.after))
        return std::unexpected(*fault);
    return *std::move(fix);
}

//! A fix may also repair array elements that the edit left out. It then brings both payloads to the same result.
bool standsFor(const Change &fix, const DecodedEdit &decoded)
{
    const auto fault = faultOfFix(fix, decoded.edit, decoded.after);
    if (fault != NoFix::NotReproducible)
        return !fault;
    const auto completed
        = JsonIndex::of(resultOf(fix.specification().steps, decoded.after.text()).value_or(QByteArray()));
    return completed && !faultOfFix(fix, decoded.edit, *completed);
}

} // namespace

std::expected<std::vector<Change>, EditRejection> readEdit(const PayloadEdit &edit,
                                                           const std::vector<PayloadFault> &faults,
                                                           const Expectations &expected)
{
    auto decoded = behindQueueLayers(edit).and_then(decodeEdit);
    if (!decoded)
        return std::unexpected(EditRejection{decoded.error()});
    restoreReprintedNumbers(*decoded, faults);
    const Generalisation general
        = generalise(decoded->before, decoded->after, faults, expected.profileFor(decoded->after));
    if (!general.individualFields.isEmpty())
        return std::unexpected(EditRejection{NoFix::IndividualValue, general.individualFields});
    std::vector<Change> fixes;
    for (const FixSteps &steps : general.readings) {
        // The later readings are only used if the user chooses them, or if the first fails on other messages.
        if (const auto fix = decoded->changeOf(steps);
            fix && !fix->isNone() && (!fixes.empty() || standsFor(*fix, *decoded)))
            fixes.push_back(*fix);
    }
    if (!fixes.empty())
        return fixes;
    const auto guarded = guardedFix(*decoded);
    if (!guarded)
        return std::unexpected(EditRejection{guarded.error()});
    return std::vector{*guarded};
}

} // namespace dlo
