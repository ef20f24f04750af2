// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/reviewedcauses.h"

#include "triage/decisions/conditions/conditionreview.h"
#include "triage/decisions/coverage.h"
#include "messages/diagnosis/cause.h"
#include "messages/groups/searchline.h"
#include "messages/search/lettersearch.h"
#include "redrive/preflight/plancheck.h"
#include "brokers/findingtypes.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using CausePlace = std::pair<QString, QString>; //!< the queue and Decision::cause

CausePlace placeOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return {letter.queue(), CauseKey::untyped(causeOf(letter, decoder))};
}

void widen(Decision &decision, const QString &eventType, const QString &group)
{
    for (const auto &[list, value] : {std::pair(&decision.eventTypes, eventType), std::pair(&decision.groups, group)}) {
        if (!list->contains(value))
            *list += value;
    }
}

Decision scopeOf(const CausePlace &place, const QString &filter, const ReviewedMessages &messages, const PlanHead &head)
{
    Decision decision{
        .cause = place.second, .filter = filter, .filterZone = filter.isEmpty() ? QByteArray() : messages.zone.id()};
    decision.setPlan(head, messages.defaultPace);
    return decision;
}

//! The filter of the list, if the messages were chosen from its result.
QString filterOf(const ReviewedMessages &messages, const MessageDecoder &decoder)
{
    auto search = LetterSearch::read(messages.filter, QDateTime::currentDateTime(messages.zone));
    if (!search || search->isEmpty())
        return {};
    search->setDecoder(decoder);
    for (size_t row = 0; row < messages.letters.size(); ++row) {
        if (!search->matches(messages.letters.entry(row)))
            return {};
    }
    QString line = messages.filter;
    if (!messages.letters.empty()) { // A decision is limited to its cause and event types anyway.
        const LetterEntry first = messages.letters.entry(0);
        for (const QString &cause : {causeOf(first, decoder), typedCauseOf(first, decoder)})
            line = searchline::without(line, searchline::ofCause(cause)).value_or(line);
    }
    return line.trimmed();
}

//! The one consumer group of the messages, if the list is limited to it or has others of the same causes.
QString groupOf(const ReviewedMessages &messages, const MessageDecoder &decoder)
{
    if (!messages.group.isEmpty() || !messages.listed)
        return messages.group;
    const QString group = messages.letters.anyKey().group;
    QSet<CausePlace> places;
    for (size_t row = 0; row < messages.letters.size(); ++row) {
        const LetterEntry letter = messages.letters.entry(row);
        if (letter.group() != group)
            return {};
        places.insert(placeOf(letter, decoder));
    }
    const auto isOfOtherGroup = [&](const LetterEntry &letter) {
        return letter.group() != group && places.contains(placeOf(letter, decoder));
    };
    return std::ranges::any_of(*messages.listed, isOfOtherGroup) ? group : QString();
}

//! The \a earlier decisions that \a cause takes the place of for a message of \a kind.
void addReplaced(ReviewedCause &cause, const MessageKind &kind, const Decisions &earlier)
{
    const Decision *covering = decisionFor(kind, earlier);
    for (const Decision &each : earlier) {
        const bool hasIt
            = &each == covering || (each.needsReview() && gapIn(each, kind) == CauseShare::Reason::NotReviewed);
        // A narrower decision takes precedence, and leaves the wider one for the other messages.
        if (hasIt && (cause.decision.filter.isEmpty() || cause.decision.filter == each.filter)
            && !std::ranges::contains(cause.replaces, each))
            cause.replaces.push_back(each);
    }
}

//! A cause while its messages are gone through.
struct CauseInReview
{
    ReviewedCause cause;
    ConditionReview conditions;
    KindTally tally = {};
};

//! Whether the new decisions would extend to a listed message that is not in the review.
bool coversOthers(const ReviewedMessages &messages, const ReviewedCauses &causes, const DecisionsByQueue &before,
                  const RepublishRules &rules)
{
    DecisionsByQueue decisions = before;
    QHash<CausePlace, const Decision *> added;
    for (const ReviewedCause &cause : causes) {
        addDecision(decisions[cause.queue][cause.decision.cause], cause.decision, cause.replaces);
        added.insert({cause.queue, cause.decision.cause}, &cause.decision);
    }
    QSet<LetterKey> reviewed;
    for (size_t row = 0; row < messages.letters.size(); ++row)
        reviewed.insert(messages.letters.key(row));
    const KindTests tests = testsOf(decisions, rules);
    const KindTests earlierTests = testsOf(before, rules);
    return std::ranges::any_of(*messages.listed, [&](const LetterEntry &letter) {
        const Decision *own = added.value(placeOf(letter, rules.decoder()));
        if (!own || !letter.handling().isOpen() || reviewed.contains(letter.key()))
            return false;
        const MessageKind kind = kindOf(letter, rules.decoder(), tests);
        const Decision *covering = decisionFor(kind, decisions[letter.queue()][own->cause]);
        if (!covering || !covering->doesTheSameAs(*own))
            return false;
        const Decisions earlier = before.value(letter.queue()).value(own->cause);
        const Decision *covered = decisionFor(kindOf(letter, rules.decoder(), earlierTests), earlier);
        return !covered || !covered->doesTheSameAs(*own);
    });
}

} // namespace

void ReviewedCause::addTo(DecisionsByCause &decisions, const PlanHead &head, qint64 run) const
{
    Decision made = decision;
    made.setPlan(head, defaultPace);
    made.until = head.startsAt;
    if (run != 0 && made.kind != Decision::Kind::Delete)
        made.runs += run;
    addDecision(decisions[decision.cause], std::move(made), replaces);
}

void ReviewedCause::endWaitIn(DecisionsByCause &decisions) const
{
    for (const Decision &earlier : replaces) {
        if (earlier.kind == Decision::Kind::Wait)
            removeDecision(decisions[earlier.cause], earlier);
    }
}

void addRun(const std::vector<CauseShare> &shares, qint64 run, DecisionsByCause &decisions)
{
    for (const CauseShare &share : shares) {
        if (!share.decision)
            continue;
        Decisions &ofCause = decisions[share.decision->cause];
        const auto stored = std::ranges::find_if(ofCause, std::bind_front(&Decision::doesTheSameAs, &*share.decision));
        if (stored == ofCause.end())
            continue;
        stored->runs.removeIf([run](qint64 earlier) { return earlier >= run; }); // they were in another journal
        if (stored->kind != Decision::Kind::Delete)
            stored->runs += run;
        stored->dailyCounts += share.perDay;
        for (QList<qint64> *history : {&stored->dailyCounts, &stored->runs})
            *history = history->last(std::min(history->size(), Decision::historyLength));
    }
}

ReviewedCauses withoutKeptWaits(ReviewedCauses causes, const PlanCheck &check)
{
    QSet<quint32> waiting;
    for (const Finding &harm : check.leftOut()) {
        for (const quint32 row : &harm.type() == &finding::waiting ? harm.rows() : Finding::Rows())
            waiting += check.plan().letters.entry(row).keyHash();
    }
    std::erase_if(causes, [&waiting](const ReviewedCause &cause) { return cause.messages.intersects(waiting); });
    return causes;
}

void remember(DecisionStore &store, const DecisionScope &scope, const ReviewedCauses &causes, const PlanHead &head,
              qint64 run)
{
    std::map<QString, ReviewedCauses> byQueue;
    for (ReviewedCause cause : causes) {
        cause.decision.decidedAt = QDateTime::currentMSecsSinceEpoch();
        byQueue[cause.queue].push_back(cause);
    }
    for (const auto &[queue, ofQueue] : byQueue) {
        store.changeDecisions(scope, queue, [ofQueue, head, run](DecisionsByCause &decisions) {
            for (const ReviewedCause &cause : ofQueue)
                cause.addTo(decisions, head, run);
        });
    }
}

std::optional<RememberObstacle> obstacleIn(const PlanHead &head)
{
    if (head.action == RedriveAction::Push || (head.action == RedriveAction::Republish && !head.removeOriginal))
        return RememberObstacle::KeepsOriginals;
    const ChangeSpecification &change = head.change.specification();
    if (!head.change.isNone() && (!change.editsContent() || change.has<step::Lookup>()))
        return RememberObstacle::IndividualValues;
    return std::nullopt;
}

std::expected<ReviewedCauses, RememberObstacle> reviewedCauses(const ReviewedMessages &messages, const PlanHead &head,
                                                               const DecisionsByQueue &decisions,
                                                               const RepublishRules &rules)
{
    constexpr size_t mostCauses = 100;
    if (const auto obstacle = obstacleIn(head))
        return std::unexpected(*obstacle);
    const MessageDecoder &decoder = rules.decoder();
    QString filter = filterOf(messages, decoder);
    if (const QString group = groupOf(messages, decoder); !group.isEmpty()) {
        const QString clause = searchline::nameIs(u"group"_s, group);
        filter = searchline::without(filter, clause) ? filter : searchline::narrowed(filter, {}, clause);
    }
    const KindTests tests = testsOf(decisions, rules);
    DecisionsByQueue stored = decisions;
    std::map<CausePlace, CauseInReview> found;
    for (size_t row = 0; row < messages.letters.size(); ++row) {
        const LetterEntry letter = messages.letters.entry(row);
        const FailureCause &failure = failureCauseOf(letter, decoder);
        const MessageKind kind = kindOf(letter, decoder, tests);
        if (head.action == RedriveAction::Remove && !mayRememberDelete(failure, kind.eventType()))
            return std::unexpected(RememberObstacle::Unidentified);
        const CausePlace place = placeOf(letter, decoder);
        const Decisions &earlier = stored[place.first][place.second];
        if (!found.contains(place)) {
            if (found.size() == mostCauses)
                return std::unexpected(RememberObstacle::TooManyCauses);
            const bool isEncrypted = letter.protection() != Protection::Plain || decoder.hasDecrypted();
            if (isEncrypted && mayQuotePayload(letter, failure.key, decoder))
                return std::unexpected(RememberObstacle::DecryptedCause);
            Decision decision = scopeOf(place, filter, messages, head);
            decision.isFilterPlain = !filter.isEmpty() && !isEncrypted;
            found.emplace(
                place,
                CauseInReview{{.queue = place.first, .decision = decision, .defaultPace = messages.defaultPace},
                              ConditionReview(decision, earlier, rules, messages.masks)});
        }
        auto &[cause, conditions, tally] = found.at(place);
        widen(cause.decision, kind.eventType(), letter.failedGroup());
        cause.messages += letter.keyHash();
        conditions.add(letter, kind);
        tally.add(letter.failureTime() ? letter.failureTime() : letter.enqueuedAt(), std::nullopt);
        addReplaced(cause, kind, earlier);
    }
    ReviewedCauses causes;
    for (auto &[cause, conditions, tally] : found | std::views::values) {
        cause.decision.eventTypes.sort();
        cause.decision.setConditions(conditions.finish(messages.removedConditions));
        cause.decision.dailyCounts += tally.finish({}).perDay;
        causes.push_back(std::move(cause));
    }
    if (messages.listed && coversOthers(messages, causes, decisions, rules))
        return std::unexpected(RememberObstacle::PartOfCause);
    return causes;
}

} // namespace dlo
