// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenfilingcheck.h"

#include <QDateTime>

namespace dlo::queen {

namespace {

// The other members of a ProgressHistory are named after consumer groups.
constexpr QLatin1StringView unfiledCounterMember("/unfiled");
constexpr QLatin1StringView consumedAtMember("/consumedAt");

} // namespace

QCoro::Task<QJsonObject> FilingCheck::baseline() const
{
    QJsonObject members;
    if (const auto counter = co_await m_evidence.readCounter())
        members.insert(unfiledCounterMember, counter->toJson());
    co_return members;
}

QCoro::Task<Result<ConsumerProgress>> FilingCheck::qualify(ConsumerProgress progress, const DestinationCopies *copies,
                                                           ProgressHistory *history, EpochMs now) const
{
    using enum ConsumerProgress::Status;
    if (progress.status != Passed)
        history->samples.remove(consumedAtMember);
    if (progress.status != Passed || !m_evidence.isNeeded())
        co_return progress;
    const EpochMs consumedAt = std::max(history->samples.value(consumedAtMember).toInteger(now), copies->lastSentAt);
    history->samples.insert(consumedAtMember, consumedAt);

    const auto before = UnfiledCounter::fromJson(history->baseline.value(unfiledCounterMember).toObject());
    const auto after = co_await m_evidence.readCounter();
    const auto counted = FilingEvidence::compare(before, after);
    if (counted && counted->atMost == 0)
        co_return progress;
    const ConsumerProgress mayBeLost{.status = MayBeLost, .queue = copies->queue};
    if (const EpochMs dueAt = m_evidence.statisticsDueAt(consumedAt); now < dueAt)
        co_return counted ? mayBeLost
                          : ConsumerProgress{.status = InFlight, .queue = copies->queue, .ahead = 0, .until = dueAt};

    const auto unfiled = co_await m_evidence.byStatistics(copies, consumedAt, copies->count, counted.has_value());
    if (!unfiled)
        co_return fail(unfiled.error());
    progress.isEstimated = progress.isEstimated || unfiled->isEstimated;
    co_return unfiled->atMost > 0 ? mayBeLost : progress;
}

QCoro::Task<Result<UnfiledFailures>> FilingCheck::ofRun(const DestinationCopies *copies)
{
    if (!m_evidence.isNeeded())
        co_return UnfiledFailures();
    Watch &watch = m_watches[copies->queue];
    if (copies->lastSentAt == 0) {
        watch = {.before = co_await m_evidence.readCounter()};
        co_return UnfiledFailures();
    }
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    if (now < watch.statisticsDueAt)
        co_return watch.hasEvidence ? UnfiledFailures() : UnfiledFailures{.knownAt = watch.statisticsDueAt};

    const auto after = co_await m_evidence.readCounter();
    if (const auto counted = FilingEvidence::compare(watch.before, after)) {
        watch.hasEvidence = true;
        co_return *counted;
    }
    watch.before = after; // there may be a new leader, whose counter serves the next steps
    const bool areDue = std::exchange(watch.statisticsDueAt, m_evidence.statisticsDueAt(now)) > 0;
    if (!areDue)
        co_return watch.hasEvidence ? UnfiledFailures() : UnfiledFailures{.knownAt = watch.statisticsDueAt};
    const qint64 delivered = watch.hasEvidence ? 0 : copies->count;
    const auto unfiled = co_await m_evidence.byStatistics(copies, now, delivered, false);
    watch.hasEvidence = watch.hasEvidence || unfiled;
    co_return unfiled;
}

} // namespace dlo::queen
