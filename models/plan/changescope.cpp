// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/changescope.h"

#include "content/decodedmessage.h"
#include "diagnosis/cause.h"
#include "payload/decode/registrycodec.h"
#include "content/chain/decoderchain.h"

namespace dlo {

bool fixMayMatch(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    const DeadLetter unwrapped = rules.decoder().unwrapped(letter);
    const auto payload = RedrivePlan::ownPayload(unwrapped);
    if (!payload)
        return true;
    // A schema problem stays in the plan, so that the dry run names it.
    const auto changed = fix.apply(*payload, rules.changeContextOf(unwrapped));
    return changed ? !changed->unchanged || fix.isNone() : changed.error().concernsSchema();
}

FixScope scopeOfFix(const Change &fix, const QString &cause, std::vector<DeadLetter> candidates,
                    const RepublishRules &rules, const std::stop_token &stop)
{
    FixScope scope;
    for (DeadLetter &letter : candidates) {
        if (stop.stop_requested() || !hasCause(letter, cause, rules.decoder()))
            continue;
        ++scope.ofCause;
        if (fixMayMatch(fix, letter, rules))
            scope.letters.push_back(std::move(letter));
    }
    return scope;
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
