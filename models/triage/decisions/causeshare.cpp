// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/causeshare.h"

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/list/expirywatch.h"
#include "messages/diagnosis/cause.h"
#include "triage/decisions/coverage.h"
#include "messages/search/lettersearch.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

using ShareReason = CauseShare::Reason;

//! Those of the cause, and then those that were made before it had this name.
Decisions decisionsOf(const MessageKind &kind, const DecisionEvidence &evidence)
{
    const QString own = CauseKey::untyped(evidence.cause);
    Decisions found = evidence.decisions.value(own);
    if (const QString earlier = kind.undiagnosedCause(); !earlier.isEmpty() && earlier != own)
        std::ranges::copy(evidence.decisions.value(earlier), std::back_inserter(found));
    std::ranges::copy(evidence.decisions.value(QString()), std::back_inserter(found)); // unreadable, and without a name
    for (const QString &name : evidence.otherNames + QStringList{evidence.cause}) {
        // Only a wait that was migrated from a status lacks a broker. It may be stored under a signature.
        if (const QString other = CauseKey::unversioned(name); other != own)
            std::ranges::copy_if(evidence.decisions.value(other), std::back_inserter(found), [](const Decision &each) {
                return each.broker.isEmpty() && each.unreadable.isEmpty();
            });
    }
    return found;
}

bool cannotBeRead(const Decision &decision)
{
    if (!decision.filter.contains(u"signature", Qt::CaseInsensitive)) // others are too many to parse here
        return !decision.unreadable.isEmpty();
    const auto search = LetterSearch::read(decision.filter, QDateTime::currentDateTimeUtc());
    return !search && search.error().code == SearchError::Code::SignatureTerm;
}

CauseShare coverageOf(const MessageKind &kind, const DecisionEvidence &evidence)
{
    CauseShare share;
    if (kind.isKnown())
        share.eventTypes += kind.eventType();
    const Decisions decisions = evidence.decisions.isEmpty() ? Decisions() : decisionsOf(kind, evidence);
    // It may have been meant for any of the messages.
    const auto unreadable = std::ranges::find_if(decisions, cannotBeRead);
    if (unreadable != decisions.end()) {
        share.decision = *unreadable;
        share.reason = ShareReason::Unreadable;
    } else if (const Decision *decision = decisionFor(kind, decisions)) {
        share.decision = *decision;
    } else if (const Decision *unreviewed = unreviewedFor(kind, decisions)) {
        share.decision = *unreviewed;
        share.reason = ShareReason::NotReviewed;
    } else {
        for (const Decision &other : decisions)
            share.reason = std::max(share.reason, gapIn(other, kind));
    }
    return share;
}

//! How many messages of \a kind have returned from the decision of \a share, by reason. The others have None.
std::map<ShareReason, qint64> countReturned(const CauseShare &share, const KindCount &kind,
                                            const DecisionEvidence &evidence)
{
    const UnhandledMessages &returned = evidence.returned;
    const auto &decision = share.decision;
    if (!decision || awaitsFirstReview(share) || decision->kind == Decision::Kind::Wait
        || decision->until > evidence.now || (returned.leftBehind.isEmpty() && returned.failedCopies.isEmpty()))
        return {{share.reason, kind.count}};
    std::map<ShareReason, qint64> counts;
    for (const quint64 message : kind.messages) {
        const ShareReason reason = returned.reasonFor(message);
        // The tries of a decision that awaits recovery are expected to fail, and a delete is meant for failures.
        const bool isExpected = decision->awaitsRecovery || decision->kind == Decision::Kind::Delete;
        if (reason == ShareReason::FailedAgain && isExpected)
            ++counts[returned.leftBehind.contains(message) ? ShareReason::LeftBehind : ShareReason::None];
        else
            ++counts[reason];
    }
    return counts;
}

void addKind(CauseShare &share, const KindCount &kind, qint64 count)
{
    const bool knowsTypes = kind.kind.isKnown() && !share.eventTypes.isEmpty();
    share.eventTypes = knowsTypes ? share.eventTypes + QStringList{kind.kind.eventType()} : QStringList();
    share.eventTypes.removeDuplicates();
    share.eventTypes.sort();
    share.count += count;
    share.perDay += std::min(kind.perDay, count);
    share.last = std::max(share.last, kind.last);
    if (kind.firstExpiry && (!share.firstExpiry || kind.firstExpiry < share.firstExpiry))
        share.firstExpiry = kind.firstExpiry;
}

void countRuns(CauseShare &share, const Decision &decision, const DecisionEvidence &evidence)
{
    for (const qint64 run : decision.runs) {
        const bool isKnown = evidence.verdicts && evidence.verdicts->contains(run);
        const auto state
            = isKnown ? evidence.verdicts->at(run).ofQueue(evidence.queue).state() : Verification::State::Waiting;
        share.heldRuns += state == Verification::State::Held ? 1 : 0;
        share.judgedRuns += state == Verification::State::Held || state == Verification::State::FailedAgain ? 1 : 0;
    }
}

void judge(CauseShare &share, const Decision &decision, const DecisionEvidence &evidence)
{
    countRuns(share, decision, evidence);
    const bool waits = share.waitsAt(evidence.now);
    const auto usual = decision.usualPerDay();
    if (usual && share.perDay / CauseShare::surgeFactor >= std::max<qint64>(*usual, 1))
        share.reason = ShareReason::Surge;
    else if (waits && share.firstExpiry && *share.firstExpiry <= evidence.now + ExpiryWatch::soon)
        share.reason = ShareReason::Expiring;
    else if (decision.kind == Decision::Kind::Wait && !waits)
        share.reason = decision.until ? ShareReason::WaitIsOver : ShareReason::Recovered;
    else
        share.state = waits ? CauseShare::State::Waiting : CauseShare::State::Decided;
}

struct ListedCause
{
    using Kind = std::pair<QString, ShareReason>; //!< MessageKind::text(), and why the message may have returned

    QStringList otherNames;
    std::map<Kind, KindTally> tallies;
    std::vector<std::pair<LetterEntry, Kind>> letters;
};

} // namespace

CauseShare::Reason UnhandledMessages::reasonFor(quint64 message) const
{
    if (failedCopies.contains(FailureRecord::keyHashIn(message)))
        return ShareReason::FailedAgain;
    return leftBehind.contains(message) ? ShareReason::LeftBehind : ShareReason::None;
}

bool CauseShare::waitsAt(EpochMs now) const
{
    // Without a failure for so long, a cause has recovered.
    constexpr EpochMs quietTime = std::chrono::milliseconds(std::chrono::hours(1)).count();
    if (!decision || !decision->unreadable.isEmpty())
        return false;
    if (decision->until > now || (decision->awaitsRecovery && last > now - quietTime))
        return true;
    return decision->kind == Decision::Kind::Wait && !decision->until && !decision->awaitsRecovery;
}

QString CauseShare::id() const
{
    const bool hasReturned
        = reason == Reason::Unreadable || reason == Reason::FailedAgain || reason == Reason::LeftBehind;
    if (decision)
        return decision->summaryId() + QString::number(hasReturned ? int(reason) : 0);
    const bool isOfType = reason == Reason::OtherType;
    return QString::number(int(reason)) + (isOfType ? eventTypes.value(0) : QString());
}

std::vector<CauseShare> sharesOf(const std::vector<KindCount> &kinds, const DecisionEvidence &evidence,
                                 std::vector<size_t> *shareOfKind)
{
    std::vector<CauseShare> shares;
    for (const KindCount &kind : kinds) {
        CauseShare own = coverageOf(kind.kind, evidence);
        size_t index = 0;
        for (const auto &[reason, count] : countReturned(own, kind, evidence)) {
            own.reason = reason;
            const auto isSame = [&own, id = own.id()](const CauseShare &other) {
                return other.decision == own.decision && other.id() == id;
            };
            index = size_t(std::ranges::find_if(shares, isSame) - shares.begin());
            if (index == shares.size())
                shares.push_back(own);
            addKind(shares[index], kind, count);
        }
        if (shareOfKind)
            shareOfKind->push_back(index);
    }
    for (CauseShare &share : shares) {
        if (share.decision && share.reason == ShareReason::None)
            judge(share, *share.decision, evidence);
    }
    return shares;
}

bool mayRememberDelete(const FailureCause &cause, const QString &eventType)
{
    return cause.kind != ErrorReading::Kind::Silent || !eventType.isEmpty();
}

std::vector<SortedMessages> sortMessages(const QString &queue, const std::vector<LetterEntry> &letters,
                                         const DecisionSources &sources)
{
    const MessageDecoder &decoder = sources.rules.decoder();
    const KindTests tests = testsOf({{queue, sources.decisions.value(queue)}}, sources.rules);
    const auto toLocal = [&decoder](EpochMs time) { return decoder.clock().toLocal(time); };
    const UnhandledMessages returned{sources.leftBehind.value(queue), sources.failedCopies};
    std::map<QString, ListedCause> causes;
    for (const LetterEntry &letter : letters) {
        if (!letter.handling().isOpen())
            continue;
        ListedCause &cause = causes[causeOf(letter, decoder)];
        if (cause.letters.empty())
            cause.otherNames = otherNamesOf(letter, decoder);
        const quint64 id = FailureRecord::idOf(letter);
        const auto tally
            = cause.tallies.try_emplace({kindOf(letter, decoder, tests).text(), returned.reasonFor(id)}).first;
        const auto failedAt = letter.failureTime() ? letter.failureTime() : letter.enqueuedAt();
        tally->second.add(failedAt.transform(toLocal), letter.expiresAt().transform(toLocal), id);
        cause.letters.emplace_back(letter, tally->first);
    }
    std::vector<SortedMessages> sorted;
    for (auto &[key, cause] : causes) {
        std::vector<KindCount> kinds;
        kinds.reserve(cause.tallies.size());
        for (auto &[kind, tally] : cause.tallies)
            kinds.push_back(tally.finish(MessageKind::fromText(kind.first)));
        std::vector<size_t> shareOfKind;
        const size_t first = sorted.size();
        for (CauseShare &share : sharesOf(
                 kinds, {queue, sources.decisions.value(queue), key, cause.otherNames, returned, nullptr, sources.now},
                 &shareOfKind))
            sorted.push_back({key, std::move(share)});
        std::map<ListedCause::Kind, size_t> rows;
        for (const auto &[kind, share] : std::views::zip(cause.tallies | std::views::keys, shareOfKind))
            rows.emplace(kind, first + share);
        for (const auto &[letter, kind] : cause.letters)
            sorted[rows.at(kind)].letters.push_back(letter);
    }
    return sorted;
}

} // namespace dlo
