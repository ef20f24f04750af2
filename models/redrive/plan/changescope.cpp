// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/changescope.h"

#include "payload/fields/decodedmessage.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/remainingfault.h"
#include "payload/decode/registrycodec.h"
#include "payload/chain/decoderchain.h"
#include "redrive/plan/messagechange.h"

namespace dlo {

namespace {

//! \a isStillInvalid is asked about the changed payload, or about nothing if the fix cannot convert a value.
FixEffect tryFix(const Change &fix, const DeadLetter &letter, const RepublishRules &rules, const auto &isStillInvalid)
{
    const DeadLetter unwrapped = rules.decoder().unwrapped(letter);
    const auto payload = RedrivePlan::ownPayload(unwrapped);
    if (!payload || fix.isNone())
        return FixEffect::Repaired;
    const auto changed = applyChange(fix, unwrapped, rules);
    if (!changed && changed.error().code == Refusal::Code::NotConvertible && !fix.specification().has<step::Lookup>()
        && isStillInvalid(nullptr))
        return FixEffect::StillInvalid;
    if (!changed) // A schema problem stays in the plan, so that the dry run names it.
        return changed.error().concernsSchema() ? FixEffect::Repaired : FixEffect::None;
    if (changed->unchanged) // other headers may select another consumer or class, whose rules are not known
        return changed->headers ? FixEffect::Repaired : FixEffect::None;
    return isStillInvalid(&changed->bytes) ? FixEffect::StillInvalid : FixEffect::Repaired;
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
        const auto document = JsonIndex::of(readPayload(message, rules.decoder()).value_or(ReadablePayload()).text);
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

} // namespace

bool fixMayMatch(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    return tryFix(fix, letter, rules, [](const QByteArray *) { return false; }) != FixEffect::None;
}

FixEffect effectOfFix(const Change &fix, const LetterEntry &letter, const RepublishRules &rules)
{
    const MessageDecoder &decoder = rules.decoder();
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const Diagnosis diagnosis
        = cause.kind == ErrorReading::Kind::Validation && !fix.isNone() ? diagnose(letter, decoder) : Diagnosis();
    if (diagnosis.verdict == Diagnosis::Verdict::LooksValid)
        return effectOnValid(fix, letter.letter(), diagnosis.checkedFields, rules);
    return tryFix(fix, letter.letter(), rules, [&](const QByteArray *changed) {
        return diagnosis.verdict == Diagnosis::Verdict::Blamed
            && (changed ? remainingFault(letter, *changed, decoder).has_value()
                        : cause.failureClass == FailureClass::BadData);
    });
}

bool rewritesUneditedFields(const RedrivePlan &plan, const RepublishRules &rules, const std::stop_token &stop)
{
    for (std::size_t row = 0; row < plan.letters.size() && !stop.stop_requested(); ++row) {
        const DeadLetter letter = plan.letters[row];
        if (const auto context = rules.decoder().contextOf(letter);
            !context.source && !(context.chain && context.chain->settings().has(DecoderId::LocalSchema)))
            continue;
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
