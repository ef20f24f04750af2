// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/removalguard.h"

#include "brokers/messageidentity.h"

#include <algorithm>

namespace dlo {

Verdict RemovalDecision::applyTo(Verdict verdict) const
{
    if (kind != Kind::Proceed)
        verdict.code = code;
    if (kind == Kind::Refuse)
        verdict.outcome = Outcome::Refused;
    if (kind == Kind::AlreadySent)
        verdict.outcome = Outcome::Duplicate;
    verdict.takesOthers = kind == Kind::Proceed;
    verdict.otherGroupsMayBeMore = mayBeMore;
    for (const TakenAlong &other : takenAlong) {
        verdict.otherGroups.append(other.letter.address.group);
        if (other.isSideEffect)
            verdict.alsoRemoved.append(other.letter.address.group);
    }
    verdict.otherGroups.sort();
    return verdict;
}

void RemovalGuard::noteDeferred(const DeadLetter &letter)
{
    if (const auto address = addressOf(letter.key()))
        m_deferred[*address].append(letter);
}

bool RemovalGuard::wasSent(const DeadLetter &letter) const
{
    const auto deferred = m_deferred.value(addressOf(letter.key()).value_or(LetterKey()));
    return std::ranges::any_of(deferred, [&letter](const DeadLetter &sent) {
        return sent.key() == letter.key() || isSameMessage(sent, letter);
    });
}

RemovalDecision RemovalGuard::decide(const RedriveRequest &request, const LetterLookup &lookup) const
{
    using Kind = RemovalDecision::Kind;
    const auto refuse = [](VerdictCode code) { return RemovalDecision{.kind = Kind::Refuse, .code = code}; };
    const DeadLetter &letter = lookup.current ? *lookup.current : request.letter;
    const bool forced = request.sideEffects == SideEffectPolicy::Force;
    // 0.1.0 wrote plans without headers, and with "null" for a body that the broker did not keep.
    // A recovered body comes with the original's headers, which the list does not have.
    const bool isRecovered = request.letter.bodyNotKept && request.letter.payload.isPresent();
    const bool isOutdated = (!isRecovered && letter.headers != request.letter.headers)
        || (letter.bodyNotKept && !request.letter.bodyNotKept);
    if (isOutdated && request.pushes())
        return refuse(VerdictCode::PlanOutdated);
    const auto isUnselected = [](const LetterLookup::Other &other) { return !other.isSelected; };
    if (request.sideEffects == SideEffectPolicy::Skip && std::ranges::any_of(lookup.others, isUnselected))
        return refuse(VerdictCode::SideEffects);
    // A replay by address could send an unreadable row in place of this one.
    if (!lookup.isComplete && (!forced || request.action == RedriveAction::Replay))
        return refuse(VerdictCode::SideEffectsUnknown);
    if (wasSent(letter))
        return {.kind = Kind::AlreadySent, .code = VerdictCode::SentWithOther};

    RemovalDecision decision{.mayBeMore = !lookup.isComplete};
    bool waits = false;
    for (const LetterLookup::Other &other : lookup.others) {
        decision.takenAlong.push_back({other.letter, !other.isSelected});
        if (isSameMessage(letter, other.letter) || wasSent(other.letter))
            continue;
        // The broker's replay picks one of the messages by itself and deletes the rest.
        if (request.action == RedriveAction::Replay)
            return refuse(VerdictCode::SharedId);
        const bool messageSelected
            = other.isSelected || std::ranges::any_of(lookup.others, [&other](const LetterLookup::Other &each) {
                  return each.isSelected && isSameMessage(each.letter, other.letter);
              });
        if (!messageSelected && !forced)
            return refuse(VerdictCode::SharedId);
        decision.takenAlong.back().isOtherMessage = !messageSelected;
        waits = waits || (messageSelected && request.action == RedriveAction::Republish);
    }
    return waits ? RemovalDecision{.kind = Kind::Defer, .code = VerdictCode::RemovalDeferred} : decision;
}

} // namespace dlo
