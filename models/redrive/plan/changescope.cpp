// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/changescope.h"

#include "base/core/messagememo.h"
#include "redrive/foreachmessage.h"
#include "payload/decode/recordenvelope.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/remainingfault.h"
#include "payload/decode/registrycodec.h"
#include "payload/chain/decoderchain.h"
#include "redrive/plan/messagechange.h"

namespace dlo {

namespace {

//! \a fix without its decoders, if they end in a compression that takes longer than the rest of a trial. Otherwise
//! none.
Change forUncompressedText(const Change &fix)
{
    using enum DecoderId;
    const ChangeSpecification &specification = fix.specification();
    const std::vector<DecoderId> &decoders = specification.decoders;
    if (decoders.empty() || !std::ranges::contains(std::array{Gzip, Zlib, Deflate, Zstd}, decoders.back())
        || fix.changesHeaders() || specification.needsQueueDecoders)
        return {};
    return fix.withoutDecoders();
}

//! The JSON behind the decoders of \a fix, if any change of it is certain to be encoded again.
std::optional<QByteArray> uncompressedText(const Change &fix, const DeadLetter &message, const SchemaContext &context)
{
    if (DecodedMessage::isConfigured(message.payload.view(), context) || message.protection == Protection::Envelope)
        return std::nullopt;
    const auto decoded = DecodedMessage::of(message.payload.bytes());
    if (!decoded || decoded->decoders() != fix.specification().decoders || !startsLikeJson(decoded->text())
        || decoded->text().size() > Change::maxPayload / 64 || RecordEnvelope::of(decoded->text()))
        return std::nullopt;
    const auto isExact = [](const DecoderStack::Layer &layer) { return layer.decoded.reversal == Reversal::Exact; };
    const auto &layers = decoded->inner().layers();
    return std::all_of(layers.begin(), layers.end() - 1, isExact) ? std::optional(decoded->text()) : std::nullopt;
}

struct Blame
{
    const LetterEntry &letter;
    const Diagnosis &diagnosis;
};

/*! \a blame is set if the payload is known to be bad data. \a textFix is none or
    forUncompressedText(), which spares compressing a result that is not sent. */
FixEffect tryFix(const Change &fix, const Change &textFix, const DeadLetter &letter, const RepublishRules &rules,
                 const std::optional<Blame> &blame)
{
    DeadLetter message = rules.decoder().unwrapped(letter);
    if (!RedrivePlan::ownPayload(message) || fix.isNone())
        return FixEffect::Repaired;
    const auto text
        = textFix.isNone() ? std::nullopt : uncompressedText(fix, message, rules.decoder().contextOf(message));
    const auto changed = text ? textFix.apply(*text, rules.changeContextOf(message)) : applyChange(fix, message, rules);
    if (!changed && changed.error().code == Refusal::Code::NotConvertible && !fix.specification().has<step::Lookup>()
        && blame)
        return FixEffect::StillInvalid;
    if (!changed) // A schema problem stays in the plan, so that the dry run names it.
        return changed.error().concernsSchema() ? FixEffect::Repaired : FixEffect::None;
    if (changed->unchanged) // other headers may select another consumer or class, whose rules are not known
        return changed->headers ? FixEffect::Repaired : FixEffect::None;
    if (!blame)
        return FixEffect::Repaired;
    message.payload = Slice::of(changed->bytes);
    const QByteArray after = text ? changed->bytes : readableText(message, rules.decoder());
    return remainingFaultInText(blame->letter, after, rules.decoder(), &blame->diagnosis) ? FixEffect::StillInvalid
                                                                                          : FixEffect::Repaired;
}

FixEffect effectOnValid(const Change &fix, const DeadLetter &letter, const QStringList &checkedFields,
                        const RepublishRules &rules)
{
    DeadLetter message = rules.decoder().unwrapped(letter);
    const auto changed = applyChange(fix, message, rules);
    if (!changed || (changed->unchanged && !changed->headers))
        return changed ? FixEffect::Unneeded : FixEffect::Spared;
    const auto checkedValues = [&] {
        QByteArrayList values;
        const auto document = JsonIndex::of(readableText(message, rules.decoder()));
        for (const QString &pointer : document ? checkedFields : QStringList()) {
            for (const JsonIndex::Token value : pointerpattern::values(*document, pointer))
                values += document->value(value).toByteArray();
        }
        return values;
    };
    const QByteArrayList before = checkedValues();
    message.payload = Slice::of(changed->bytes);
    return checkedValues() == before ? FixEffect::Repaired : FixEffect::Spared; // a fix may be about something else
}

FixEffect effectOn(const LetterEntry &letter, const Change &fix, const Change &textFix, const RepublishRules &rules)
{
    const MessageMemo memo;
    const FailureCause &cause = failureCauseOf(letter, rules.decoder());
    const bool isValidation = cause.kind == ErrorReading::Kind::Validation;
    const bool isBadData = cause.failureClass == FailureClass::BadData;
    const Diagnosis diagnosis
        = (isValidation || isBadData) && !fix.isNone() ? diagnose(letter, rules.decoder()) : Diagnosis();
    const auto verdict = isValidation ? diagnosis.verdict : Diagnosis::Verdict::Blamed;
    if (verdict == Diagnosis::Verdict::LooksValid)
        return effectOnValid(fix, letter.letter(), diagnosis.checkedFields, rules);
    const bool isBlamed = isBadData && verdict == Diagnosis::Verdict::Blamed;
    return tryFix(fix, textFix, letter.letter(), rules,
                  isBlamed ? std::optional(Blame{letter, diagnosis}) : std::nullopt);
}

} // namespace

bool fixMayMatch(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    return tryFix(fix, Change(), letter, rules, std::nullopt) != FixEffect::None;
}

FixEffect effectOfFix(const Change &fix, const LetterEntry &letter, const RepublishRules &rules)
{
    return effectOn(letter, fix, Change(), rules);
}

std::vector<std::optional<FixEffect>> effectsOfFix(const Change &fix, size_t count,
                                                   const std::function<LetterEntry(size_t)> &entryAt,
                                                   const RepublishRules &rules, const PlannedLetters *plan)
{
    const Change textFix = forUncompressedText(fix);
    std::vector<std::optional<FixEffect>> effects(count);
    forEachMessage(count, [&](size_t at) {
        const MessageMemo memo(plan ? plan->memoOf(at) : MessageMemo::Place()); // entryAt may derive the cause
        if (const LetterEntry entry = entryAt(at))
            effects[at] = effectOn(entry, fix, textFix, rules);
    });
    return effects;
}

bool rewritesUneditedFields(const RedrivePlan &plan, const RepublishRules &rules, const std::stop_token &stop)
{
    for (std::size_t row = 0; row < plan.letters.size() && !stop.stop_requested(); ++row) {
        const DeadLetter letter = plan.letters[row];
        if (const auto context = rules.decoder().contextOf(letter);
            !context.source && !(context.chain && context.chain->settings().has(DecoderId::LocalSchema)))
            continue;
        const MessageMemo memo(plan.letters.memoOf(row));
        const auto request = plan.requestFor(letter, rules);
        if (!request)
            continue;
        const OutgoingMessage message = rules.messageOf(*request);
        const SchemaContext schemas = rules.decoder().contextOf(rules.decoder().unwrapped(request->letter));
        if (message.payload == message.unedited || !DecodedMessage::isConfigured(message.unedited, schemas))
            continue;
        if (const auto decoded = DecodedMessage::configured(message.unedited, schemas); decoded && decoded->rewrites())
            return true;
    }
    return false;
}

DecoderUse DecoderUse::of(const PlannedLetters &letters, const RepublishRules &rules)
{
    DecoderUse use{.hasQueueDecoders = !letters.empty()};
    for (const DeadLetter &letter : letters) {
        const auto chain = letter.protection == Protection::Envelope ? nullptr : rules.decoder().chainOf(letter);
        use.mayDecrypt = use.mayDecrypt || (chain && chain->mayDecrypt());
        use.hasQueueDecoders = use.hasQueueDecoders && chain && !chain->isAutomatic();
    }
    for (std::size_t row = 0; row < std::min(letters.size(), SpellingSurvey::sampleSize); ++row)
        rules.decoder().learnSpelling(letters[row]);
    if (!letters.empty())
        use.spelling = rules.decoder().contextOf(letters[0]).spelling;
    return use;
}

} // namespace dlo
