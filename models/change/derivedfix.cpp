// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/derivedfix.h"

#include "content/decodedmessage.h"
#include "change/guardeddiff.h"
#include "content/jsonequal.h"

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
    switch (jsonequal::compare(*result, 0, wanted, 0, work)) {
    case jsonequal::Answer::Equal: // the edit also reordered members, or respelled their names
        return std::nullopt;
    case jsonequal::Answer::Ambiguous:
        return NoFix::DuplicateName;
    case jsonequal::Answer::TooExpensive:
        return NoFix::TooLarge;
    case jsonequal::Answer::Different:
        break;
    }
    return NoFix::NotReproducible;
}

} // namespace

std::expected<Change, NoFix> deriveFix(const PayloadEdit &edit)
{
    if (edit.original == edit.edited) {
        return std::unexpected(NoFix::Unchanged);
    }
    if (!edit.queueLayers.empty() && edit.queueLayers.size() <= edit.decoders.size()) {
        DecoderStack before(edit.original);
        DecoderStack after(edit.edited);
        for (const auto &[id, options] : edit.queueLayers) {
            if (!before.push(id, options) || !after.push(id, options))
                return std::unexpected(NoFix::NotDecodable);
        }
        return deriveFix({.original = before.bytes(),
                          .edited = after.bytes(),
                          .decoders = {edit.decoders.begin() + std::ssize(edit.queueLayers), edit.decoders.end()},
                          .decrypted = edit.decrypted || before.plainText()});
    }
    const auto original = DecodedMessage::through(edit.original, edit.decoders);
    const auto edited = DecodedMessage::through(edit.edited, edit.decoders);
    if (!original || !edited) {
        return std::unexpected(noFixOf((original ? edited : original).error().code));
    }
    if (!original->hasSchemasOf(*edited)) {
        return std::unexpected(NoFix::NotReproducible);
    }
    const auto before = JsonIndex::of(original->text());
    if (!before) {
        return std::unexpected(NoFix::OriginalNotJson);
    }
    const auto after = JsonIndex::of(edited->text());
    if (!after) {
        return std::unexpected(NoFix::EditedNotJson);
    }
    if (jsonequal::tokensAreSame(*before, 0, *after, 0)) {
        return std::unexpected(NoFix::FormattingOnly);
    }
    if (!before->isContainer(0) || before->kind(0) != after->kind(0)) {
        return std::unexpected(NoFix::WholeValue);
    }
    const auto patch = guardedDiff(*before, *after);
    if (!patch) {
        return std::unexpected(patch.error());
    }
    auto fix = Change::of({.kind = ChangeSpecification::Kind::JsonPatch,
                           .text = *patch,
                           .decoders = edit.decoders,
                           .decrypted = edit.decrypted});
    if (!fix) { // the patch is well formed, so only its size or the decoders can be at fault
        const bool oneWay = fix.error().code == ChangeError::Code::BadDecoders;
        return std::unexpected(oneWay ? NoFix::NotReversible : NoFix::TooLarge);
    }
    if (const auto fault = faultOfFix(*fix, edit, *after)) {
        return std::unexpected(*fault);
    }
    return std::move(*fix);
}

} // namespace dlo
