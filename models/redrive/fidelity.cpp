// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/fidelity.h"

#include "brokers/headerrules.h"
#include "payload/fields/headerchanges.h"
#include "redrive/preflight/preflightreport.h"

#include <algorithm>
#include <array>
#include <utility>
#include <set>

namespace dlo {

namespace {

using Rule = CopyRules::Rule;

bool wasListedEncrypted(Protection protection)
{
    return protection == Protection::DecryptedHere || protection == Protection::Envelope;
}

Rule payloadRule(const FidelityQuestion &question, Rule rule)
{
    if (question.action == RedriveAction::Replay)
        return rule;
    // That the broker makes something else of it is worse than that somebody wanted it to be something else.
    if (rule.why == FateReason::BrokerRewrites && question.storedOtherwise)
        rule = *question.storedOtherwise ? Rule{Fate::Changed, rule.why} : Rule{Fate::Kept, FateReason::BytesKept};
    if (rule.why == FateReason::BrokerReprints && (question.unwraps || question.editsPayload))
        return {Fate::Changed, rule.why};
    if (question.unwraps && rule.fate == Fate::Kept)
        return {Fate::Changed, FateReason::Unwrapped};
    return question.editsPayload && rule.fate == Fate::Kept ? Rule{Fate::Changed, FateReason::Edited} : rule;
}

//! Nothing: the letter has none, and none are put in.
std::optional<Rule> headersRule(const DeadLetter &letter, const FidelityQuestion &question, const HeaderRules &rules,
                                Rule rule)
{
    const auto &sent = question.headers ? *question.headers : letter.headers;
    const bool addsOwn = rule.why == FateReason::RedriveHeaders;
    if (letter.headers.empty() && sent.empty() && !addsOwn)
        return std::nullopt;
    if (question.action == RedriveAction::Replay)
        return rule;
    if (!rules.carried)
        return Rule{Fate::Lost, FateReason::NotCarried};
    if (question.headers && *question.headers != letter.headers)
        return Rule{Fate::Changed, FateReason::Edited};
    if (addsOwn)
        return rule;
    if (question.stripsHeaders)
        return Rule{Fate::Changed, FateReason::FailureHeaders};
    const bool leavesOut = headerrules::toSend(rules, sent).size() < sent.size();
    return leavesOut ? Rule{Fate::Changed, FateReason::ReservedNames} : Rule{Fate::Kept, FateReason::BytesKept};
}

//! Of a trait that the letter may have or not: a loss is one only when it has.
Rule toldRule(const QString &own, Rule rule)
{
    return own.isEmpty() && rule.fate == Fate::Lost ? Rule{Fate::Unknown, FateReason::NotTold} : rule;
}

int badness(Fate fate)
{
    constexpr std::array order{Fate::Kept, Fate::Unknown, Fate::New, Fate::Changed, Fate::Lost};
    return int(std::ranges::find(order, fate) - order.begin());
}

} // namespace

FidelityQuestion FidelityQuestion::with(const PreflightReport *report) const
{
    FidelityQuestion question = *this;
    if (!report)
        return question;
    question.unwraps = report->republished.unwrapped > 0;
    question.stripsHeaders = !report->republished.strippedHeaders.isEmpty();
    question.observed = report->differences;
    if (std::ranges::any_of(report->changedPaths.keys(), isHeaderPlace))
        question.observed[Trait::Headers] = {Fate::Changed, FateReason::Edited};
    if (report->republished.resetsPayloads && !editsPayload)
        question.observed[Trait::Payload] = {Fate::Changed, FateReason::RetryCountReset};
    if (!report->republished.keptRetryState.isEmpty())
        question.observed[Trait::Attempts] = {Fate::Kept, FateReason::RetryCountKept};
    return question;
}

CopyRules::Rule payloadRuleOf(const DeadLetter &letter, RedriveAction action, const Capabilities &can)
{
    if (action == RedriveAction::Replay)
        return can.replayed.of(Trait::Payload);
    const Rule rule = can.pushed.of(Trait::Payload);
    // The broker has not printed a payload that was imported from elsewhere, or that it could not decrypt.
    const bool isImported = action == RedriveAction::Push && letter.address.group.isEmpty();
    const bool isExact = isImported || wasListedEncrypted(letter.protection);
    return rule.why == FateReason::BrokerReprints && isExact ? Rule{Fate::Kept, FateReason::BytesKept} : rule;
}

Fidelity fidelityOf(const DeadLetter &letter, const FidelityQuestion &question, const Capabilities &capabilities)
{
    Fidelity fidelity;
    if (question.action == RedriveAction::Remove)
        return fidelity;
    const auto &rules = question.action == RedriveAction::Replay ? capabilities.replayed : capabilities.pushed;
    for (std::size_t i = 0; i < std::size_t(Trait::TraitCount); ++i) {
        const auto trait = Trait(i);
        std::optional<Rule> rule = rules.of(trait);
        if (const auto observed = question.observed.find(trait); observed != question.observed.end())
            rule = observed->second;
        else if (trait >= Trait::Exchange || rule->why == FateReason::RedriveId) // the broker has no such field
            continue;
        else if (trait == Trait::Payload)
            rule = payloadRule(question, payloadRuleOf(letter, question.action, capabilities));
        else if (trait == Trait::Headers)
            rule = headersRule(letter, question, capabilities.headers, *rule);
        else if (trait == Trait::TraceId && rule->fate == Fate::Kept && letter.traceId.isEmpty()
                 && question.action != RedriveAction::Replay)
            rule.reset();
        else if (trait == Trait::TraceId)
            rule = toldRule(letter.traceId, *rule);
        else if (trait == Trait::Producer)
            rule = toldRule(letter.producer, *rule);
        if (rule)
            fidelity.push_back({trait, rule->fate, rule->why});
    }
    return fidelity;
}

Fidelity fidelityOfMany(const std::vector<DeadLetter> &letters, const FidelityQuestion &question,
                        const Capabilities &capabilities)
{
    std::array<std::optional<Difference>, std::size_t(Trait::TraitCount)> worst;
    for (const auto &letter : letters) {
        for (const auto &difference : fidelityOf(letter, question, capabilities)) {
            auto &known = worst[std::size_t(difference.what)];
            if (!known || badness(difference.fate) > badness(known->fate))
                known = difference;
        }
    }
    Fidelity fidelity;
    for (const auto &difference : worst) {
        if (difference)
            fidelity.push_back(*difference);
    }
    return fidelity;
}

std::vector<DeadLetter> unlikeInFidelity(const PlannedLetters &letters, const HeaderRules &rules)
{
    std::vector<DeadLetter> unlike;
    std::set<std::array<bool, 6>> seen; // all that fidelityOf() asks of a letter
    const auto kindOf = [&rules]<typename Stored>(const Stored &of) -> std::array<bool, 6> {
        const auto leavesOut
            = [&rules](const auto &all) { return headerrules::toSend(rules, all).size() < all.size(); };
        if constexpr (std::is_same_v<Stored, LetterEntry>) {
            const auto headers = of.headers();
            return {of.traceId().isEmpty(), !of.block().hasProducer(of.at()),   headers.empty(), leavesOut(headers),
                    of.group().isEmpty(),   wasListedEncrypted(of.protection())};
        } else {
            return {of.traceId.isEmpty(),  of.producer.isEmpty(),      of.headers.empty(),
                    leavesOut(of.headers), of.address.group.isEmpty(), wasListedEncrypted(of.protection)};
        }
    };
    for (size_t row = 0; row < letters.size(); ++row) {
        if (seen.insert(letters.visit(row, kindOf)).second)
            unlike.push_back(letters[row]);
    }
    return unlike;
}

} // namespace dlo
