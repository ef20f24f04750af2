// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "decisions/causeshare.h"

#include "letters/expirywatch.h"
#include "diagnosis/cause.h"
#include "decisions/coverage.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

using ShareReason = CauseShare::Reason;

CauseShare coverageOf(const MessageKind &kind, const DecisionEvidence &evidence)
{
    CauseShare share;
    if (kind.isKnown())
        share.eventTypes += kind.eventType();
    if (const Decision *decision = decisionFor(kind, evidence.decisions)) {
        share.decision = *decision;
    } else if (evidence.decisions.empty() && evidence.note.status != CauseStatus::None && !evidence.note.isUntied) {
        share.decision = Decision();
        share.status = evidence.note.status;
    } else {
        for (const Decision &other : evidence.decisions)
            share.reason = std::max(share.reason, gapIn(other, kind));
    }
    return share;
}

void addKind(CauseShare &share, const KindCount &kind)
{
    const bool knowsTypes = kind.kind.isKnown() && !share.eventTypes.isEmpty();
    share.eventTypes = knowsTypes ? share.eventTypes + QStringList{kind.kind.eventType()} : QStringList();
    share.eventTypes.removeDuplicates();
    share.eventTypes.sort();
    share.count += kind.count;
    share.perDay += kind.perDay;
    share.last = std::max(share.last, kind.last);
    if (kind.firstExpiry && (!share.firstExpiry || kind.firstExpiry < share.firstExpiry))
        share.firstExpiry = kind.firstExpiry;
}

//! True if the last run has failed in this queue.
bool countRuns(CauseShare &share, const Decision &decision, const DecisionEvidence &evidence)
{
    bool hasFailed = false;
    for (const qint64 run : decision.runs) {
        const bool isKnown = evidence.verdicts && evidence.verdicts->contains(run);
        const auto state
            = isKnown ? evidence.verdicts->at(run).ofQueue(evidence.queue).state() : Verification::State::Waiting;
        hasFailed = state == Verification::State::FailedAgain;
        share.heldRuns += state == Verification::State::Held ? 1 : 0;
        share.judgedRuns += state == Verification::State::Held || hasFailed ? 1 : 0;
    }
    return hasFailed;
}

void judge(CauseShare &share, const Decision &decision, const DecisionEvidence &evidence)
{
    constexpr EpochMs quietTime = std::chrono::milliseconds(std::chrono::hours(1)).count();
    const bool hasFailed = countRuns(share, decision, evidence);
    const bool isWait = decision.kind == Decision::Kind::Wait;
    const bool isOccurring = share.last > evidence.now - quietTime;
    const bool waits = decision.until > evidence.now || (decision.awaitsRecovery && isOccurring)
        || (isWait && !decision.until && !decision.awaitsRecovery);
    const auto usual = decision.usualPerDay();
    if (hasFailed && !decision.awaitsRecovery) // whose tries are expected to fail
        share.reason = ShareReason::FailedAgain;
    else if (usual && share.perDay / CauseShare::surgeFactor >= std::max<qint64>(*usual, 1))
        share.reason = ShareReason::Surge;
    else if (waits && share.firstExpiry && *share.firstExpiry <= evidence.now + ExpiryWatch::soon)
        share.reason = ShareReason::Expiring;
    else if (share.status == CauseStatus::Resolved && evidence.hasComeBack)
        share.reason = ShareReason::CameBack;
    else if (isWait && !waits)
        share.reason = decision.until ? ShareReason::WaitIsOver : ShareReason::Recovered;
    else
        share.state = waits ? CauseShare::State::Waiting : CauseShare::State::Decided;
}

struct ListedCause
{
    QStringList otherNames;
    std::map<QString, KindTally> tallies;
    std::vector<std::pair<LetterEntry, QString>> letters; //!< with their kinds
};

} // namespace

QString CauseShare::id() const
{
    if (decision)
        return decision->summaryId() + storedName(status);
    const bool isOfType = reason == Reason::OtherType;
    return QString::number(int(reason)) + (isOfType ? eventTypes.value(0) : QString());
}

std::vector<CauseShare> sharesOf(const std::vector<KindCount> &kinds, const DecisionEvidence &evidence,
                                 std::vector<size_t> *shareOfKind)
{
    std::vector<CauseShare> shares;
    for (const KindCount &kind : kinds) {
        const CauseShare own = coverageOf(kind.kind, evidence);
        const auto isSame
            = [&own](const CauseShare &other) { return other.decision == own.decision && other.id() == own.id(); };
        const auto index = size_t(std::ranges::find_if(shares, isSame) - shares.begin());
        if (index == shares.size())
            shares.push_back(own);
        addKind(shares[index], kind);
        if (shareOfKind)
            shareOfKind->push_back(index);
    }
    for (CauseShare &share : shares) {
        if (share.decision)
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
    std::map<QString, ListedCause> causes;
    for (const LetterEntry &letter : letters) {
        if (!letter.handling().isOpen())
            continue;
        ListedCause &cause = causes[causeOf(letter, decoder)];
        if (cause.letters.empty())
            cause.otherNames = otherNamesOf(letter, decoder);
        const auto tally = cause.tallies.try_emplace(kindOf(letter, decoder, tests).text()).first;
        const auto failedAt = letter.failureTime() ? letter.failureTime() : letter.enqueuedAt();
        tally->second.add(failedAt.transform(toLocal), letter.expiresAt().transform(toLocal));
        cause.letters.emplace_back(letter, tally->first);
    }
    std::vector<SortedMessages> sorted;
    for (auto &[key, cause] : causes) {
        std::vector<KindCount> kinds;
        kinds.reserve(cause.tallies.size());
        for (auto &[kind, tally] : cause.tallies)
            kinds.push_back(tally.finish(MessageKind::fromText(kind)));
        const CauseNote note = noteOf(sources.notes.ofQueue(queue), key, cause.otherNames);
        const auto isLater = [&note](const KindCount &kind) { return kind.last > note.resolvedAt; };
        std::vector<size_t> shareOfKind;
        const size_t first = sorted.size();
        for (CauseShare &share : sharesOf(kinds,
                                          {queue, sources.decisions.value(queue).value(CauseKey::untyped(key)), note,
                                           std::ranges::any_of(kinds, isLater), &sources.verdicts, sources.now},
                                          &shareOfKind))
            sorted.push_back({key, std::move(share)});
        QHash<QString, size_t> rows;
        for (size_t at = 0; at < kinds.size(); ++at)
            rows.insert(kinds[at].kind.text(), first + shareOfKind[at]);
        for (const auto &[letter, kind] : cause.letters)
            sorted[rows.value(kind)].letters.push_back(letter);
    }
    return sorted;
}

} // namespace dlo
