// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/queuechange.h"

#include "messages/diagnosis/cause/causekey.h"
#include "triage/notes/connectionnotes.h"

#include <algorithm>
#include <limits>

namespace dlo {

namespace {
constexpr EpochMs anyLaterTime = std::numeric_limits<EpochMs>::max(); //!< the broker's clock may be ahead

//! It has been quiet for an hour, and for much longer than between its latest failures.
bool hasCauseEnded(const std::vector<EpochMs> &arrivals, EpochMs now)
{
    constexpr size_t recentFailures = 20;
    EpochMs quietTime = EpochMs(60) * 60 * 1000;
    for (size_t i = std::max(arrivals.size(), recentFailures) - recentFailures + 1; i < arrivals.size(); ++i)
        quietTime = std::max(quietTime, 3 * (arrivals[i] - arrivals[i - 1]));
    return !arrivals.empty() && now - arrivals.back() > quietTime;
}

//! \a undatedGrowth: the part of the queue's growth that failure times do not account for.
bool isCauseNew(const CauseHistory &cause, const CauseChange &change, const ChangeEvidence &evidence,
                qint64 undatedGrowth)
{
    const bool wasAbsent = cause.discoveredAt > evidence.since;
    // Some frameworks record no failure time, or copy the time of the original message.
    if (change.began <= evidence.since || change.arrived < cause.count)
        return wasAbsent && undatedGrowth > 0 && undatedGrowth >= cause.count - change.arrived;
    const FailureHistory &history = *evidence.history;
    return history.isComplete || wasAbsent
        || (evidence.depthBefore && history.depthAt(evidence.since) >= *evidence.depthBefore);
}

//! When the last message of the cause left the DLQ, if the next one arrived in the period.
std::optional<EpochMs> clearedAt(const CauseHistory &cause, const ChangeEvidence &evidence)
{
    if (!evidence.history->isComplete || evidence.history->untimed > 0 || cause.departures.empty())
        return std::nullopt;
    const EpochMs last = cause.departures.back();
    const bool wasEmpty = cause.depthAt(last) == 0 && cause.depthAt(std::max(last, evidence.since)) == 0;
    return wasEmpty ? std::optional(last) : std::nullopt;
}

/*! Messages without a time have arrived in the period if the DLQ was empty, or one of its reads did not find them
    yet. That read may have been partial, so the \a rise of the depth and the departures must account for them. */
qint64 untimedArrivals(const FailureHistory &history, const ChangeEvidence &evidence, qint64 rise)
{
    EpochMs firstRead = evidence.emptyAt.value_or(anyLaterTime);
    for (const CauseHistory &cause : history.causes) {
        if (const auto read = std::ranges::lower_bound(cause.untimedFound, evidence.since);
            read != cause.untimedFound.end())
            firstRead = std::min(firstRead, *read);
    }
    qint64 later = 0;
    qint64 gone = 0;
    for (const CauseHistory &cause : history.causes) {
        later += std::ssize(cause.untimedFound) - timesUpTo(cause.untimedFound, firstRead);
        gone += std::ssize(cause.untimedGone) - timesUpTo(cause.untimedGone, firstRead);
    }
    return history.isComplete ? std::min(later, rise + gone) : 0;
}

CauseChange causeChange(const CauseHistory &cause, const ChangeEvidence &evidence, qint64 undatedGrowth)
{
    CauseChange change{.key = cause.key,
                       .text = cause.text,
                       .arrived = cause.arrivedBetween(evidence.since, anyLaterTime),
                       .began = cause.firstFailure,
                       .aliases = cause.aliases,
                       .sources = cause.sources,
                       .failureClass = cause.failureClass};
    if (!cause.arrivals.empty())
        change.began = std::min(cause.arrivals.front(), cause.firstFailure.value_or(anyLaterTime));
    change.hasEnded = evidence.history->isComplete && undatedGrowth == 0
        && hasCauseEnded(cause.arrivals, evidence.isHistoryCurrent ? evidence.now : evidence.history->readAt);

    change.note = evidence.notes.find(evidence.queue, cause.text, cause.aliases);

    std::optional<EpochMs> fixHeldAt;
    for (const auto &[name, at] : evidence.fixesHeldAt.asKeyValueRange()) {
        if (at > fixHeldAt && (name == CauseKey::versioned(cause.text) || cause.aliases.contains(name)))
            fixHeldAt = at;
    }

    // A fix counts only while the cause fails in this period.
    const std::optional<EpochMs> settledAt
        = change.arrived > 0 ? std::max(fixHeldAt, clearedAt(cause, evidence)) : std::nullopt;
    if (const auto next = std::ranges::upper_bound(cause.arrivals, settledAt.value_or(anyLaterTime));
        next != cause.arrivals.end()) {
        change.kind = CauseChange::Kind::CameBack;
        change.began = *next;
        change.fixHeldAt = fixHeldAt;
    } else if (isCauseNew(cause, change, evidence, undatedGrowth)) {
        change.kind = CauseChange::Kind::New;
    }
    change.shares = sharesOf(cause.kinds,
                             {evidence.queue, evidence.decisions, cause.text, cause.aliases, evidence.returned,
                              evidence.verdicts, evidence.now});
    if (change.isRoutine())
        change.kind = CauseChange::Kind::Known;
    return change;
}
} // namespace

qint64 CauseChange::count(CauseShare::State state) const
{
    qint64 sum = 0;
    for (const CauseShare &share : shares)
        sum += share.state == state ? share.count : 0;
    return sum;
}

qsizetype QueueChange::count(CauseChange::Kind kind) const
{
    return std::ranges::count(causes, kind, &CauseChange::kind);
}

bool QueueChange::hasOpenArrivals() const
{
    if (!causes.empty() && !isPartial && std::ranges::all_of(causes, &CauseChange::isRoutine))
        return false;
    return arrived > 0 && (depthChange > 0 || isPartial || std::ranges::any_of(causes, [](const CauseChange &cause) {
                               return cause.arrived > 0;
                           }));
}

QueueChange queueChange(const ChangeEvidence &evidence)
{
    QueueChange change{.since = evidence.since};
    if (evidence.depth && evidence.depthBefore)
        change.depthChange = *evidence.depth - *evidence.depthBefore;
    const FailureHistory *history = evidence.history.get();
    const qint64 dated = history ? history->arrivedAfter(evidence.since) : 0;
    const qint64 rise = evidence.depth && evidence.lowestDepth ? *evidence.depth - *evidence.lowestDepth : 0;
    // Without failure times, the depths give a lower bound of the same figure.
    const qint64 removed = history ? history->removedAfter(evidence.since) : 0;
    const qint64 undated = history ? untimedArrivals(*history, evidence, rise) : 0;
    const qint64 arrived = std::max({dated + undated, rise, change.depthChange ? *change.depthChange + removed : 0});
    const bool isKnown = change.depthChange || evidence.depth == 0
        || (history && history->isComplete && history->untimed == 0 && evidence.isHistoryCurrent);
    if (isKnown || arrived > 0)
        change.arrived = arrived;
    change.isPartial = !isKnown;
    if (!history || evidence.depth == 0)
        return change;

    qint64 read = 0;
    for (const CauseHistory &cause : history->causes)
        read += cause.count;
    const qint64 undatedGrowth = std::max<qint64>(undated, read - evidence.depthBefore.value_or(read) - dated);
    for (const CauseHistory &cause : history->causes) {
        if (cause.count > 0 && !cause.key.isEmpty())
            change.causes.push_back(causeChange(cause, evidence, undatedGrowth));
    }
    return change;
}

} // namespace dlo
