// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/removalguard.h"

#include "brokers/findingtypes.h"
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

bool reachesAllGroups(const RedriveRequest &request)
{
    const QString queue = request.destination().queue;
    return queue == request.letter.address.queue || (!queue.isEmpty() && queue == request.letter.sourceQueue);
}

RemovalDecision guardRemoval(const RedriveRequest &request, const LetterLookup &lookup, const DueRemovals &due)
{
    using Kind = RemovalDecision::Kind;
    const auto refuse = [](VerdictCode code) { return RemovalDecision{.kind = Kind::Refuse, .code = code}; };
    const DeadLetter &letter = lookup.current ? *lookup.current : request.letter;
    const auto allows
        = [&request](const FindingType &type) { return request.overrides.allows(QLatin1StringView(type.code)); };
    // 0.1.0 wrote plans without headers, and with "null" for a body that the broker did not keep.
    // A recovered body comes with the original's headers, which the list does not have.
    const bool isRecovered = request.letter.bodyNotKept && request.letter.payload.isPresent();
    const bool isOutdated = (!isRecovered && letter.headers != request.letter.headers)
        || (letter.bodyNotKept && !request.letter.bodyNotKept);
    if (isOutdated && request.pushes())
        return refuse(VerdictCode::PlanOutdated);
    const auto isUnselected = [&due](const LetterLookup::Other &other) {
        return due.value(other.letter.key().toString(), !other.isSelected);
    };
    const auto isDue = [&](const DeadLetter &message) {
        return due.contains(message.key().toString())
            || std::ranges::any_of(lookup.others, [&](const LetterLookup::Other &each) {
                   return due.contains(each.letter.key().toString()) && isSameMessage(each.letter, message);
               });
    };
    QStringList groups;
    for (const LetterLookup::Other &other : lookup.others) {
        if (isUnselected(other) && isSameMessage(letter, other.letter))
            groups += other.letter.address.group;
    }
    if (!groups.isEmpty() && !allows(finding::sideEffects)
        && (!reachesAllGroups(request)
            || request.overrides.skipped.contains(QLatin1StringView(finding::sideEffects.code))))
        return {.kind = Kind::Refuse, .code = VerdictCode::SideEffects, .unselectedGroups = groups};
    // A replay by address could send an unreadable row in place of this one.
    if (!lookup.isComplete && (!allows(finding::sideEffectsUnchecked) || request.action == RedriveAction::Replay))
        return refuse(VerdictCode::SideEffectsUnknown);
    if (request.action != RedriveAction::Remove && isDue(letter))
        return {.kind = Kind::AlreadySent, .code = VerdictCode::SentWithOther};

    RemovalDecision decision{.unselectedGroups = groups, .mayBeMore = !lookup.isComplete};
    bool waits = false;
    for (const LetterLookup::Other &other : lookup.others) {
        decision.takenAlong.push_back({other.letter, isUnselected(other)});
        if (isSameMessage(letter, other.letter) || (request.action != RedriveAction::Replay && isDue(other.letter)))
            continue;
        // The broker's replay picks one of the messages by itself and deletes the rest.
        if (request.action == RedriveAction::Replay)
            return refuse(VerdictCode::SharedId);
        const bool messageSelected
            = other.isSelected || std::ranges::any_of(lookup.others, [&other](const LetterLookup::Other &each) {
                  return each.isSelected && isSameMessage(each.letter, other.letter);
              });
        if (!messageSelected && !allows(finding::otherMessages))
            return refuse(VerdictCode::SharedId);
        decision.takenAlong.back().isOtherMessage = !messageSelected;
        waits = waits || (messageSelected && request.action == RedriveAction::Republish);
    }
    return waits ? RemovalDecision{.kind = Kind::Defer, .code = VerdictCode::RemovalDeferred} : decision;
}

} // namespace dlo
