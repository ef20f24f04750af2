// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/commitprogress.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

CommitProgress::CommitProgress(const CommitSample &before)
{
    noteBehind(before);
}

void CommitProgress::noteBehind(const CommitSample &sample)
{
    m_committed = sample.committed;
    m_hadLeaderEpoch = sample.hasLeaderEpoch;
    m_wasStopped = m_wasStopped || sample.isStopped;
    m_reachedAt.reset();
    m_mayHaveSkipped = m_hasPassed = false;
}

//! Looks for signs that the offset has moved, or will move, without the copies being read.
void CommitProgress::noteSkips(const CommitSample &sample, const PartitionCopies &copies)
{
    if (copies.lastRemoved >= position()) {
        // If both happened between two samples, a running group has most likely come first.
        m_lostCopies = m_lostCopies || m_wasStopped || copies.lastRemoved >= sample.committed.value_or(0);
        m_isUncertain = true;
    }
    if (sample.committed <= copies.last)
        return;
    // Kafka resets only the offsets of a stopped group.
    const bool wasReset = (m_wasStopped || sample.isStopped) && m_hadLeaderEpoch && !sample.hasLeaderEpoch;
    // Without an offset, a consumer starts at the end by default. A commit has the epoch of the last fetched record.
    const bool hasFetchedLast = sample.hasLeaderEpoch && sample.committed == copies.last + 1;
    m_mayHaveSkipped = wasReset || (m_wasStopped && !m_committed && !hasFetchedLast);
    m_isUncertain = m_isUncertain || m_wasStopped || sample.isStopped;
}

EpochMs CommitProgress::graceEnd(const PartitionCopies &copies, EpochMs now) const
{
    const EpochMs grace = copies.retryTimeMs.value_or(std::max(defaultGraceMs, copies.shownRetryTimeMs));
    const EpochMs reachedAt = m_reachedAt.value_or(now);
    // Kafka does not say when an offset was committed. A stopped group may have been started just before this check.
    const bool isLongAgo = !m_wasStopped && reachedAt - std::max(m_behindAt, copies.sentAt) > longestBatchMs + grace;
    return isLongAgo ? reachedAt : reachedAt + grace;
}

bool CommitProgress::mayBeBusy(const CommitSample &sample, const PartitionCopies &copies, EpochMs now) const
{
    const bool isAtFirstCommit = sample.committed > copies.last && (!m_reachedAt || sample.committed == m_committed);
    return isAtFirstCommit && !m_hasPassed && !sample.isStopped && !copies.retryTimeMs && now >= graceEnd(copies, now)
        && now < m_reachedAt.value_or(now) + longestBatchMs;
}

ConsumerProgress CommitProgress::update(const CommitSample &sample, const PartitionCopies &copies, EpochMs now)
{
    using enum ConsumerProgress::Status;
    if (!m_reachedAt)
        noteSkips(sample, copies);
    if (m_lostCopies)
        return {.status = NotConsumed};
    // An offset that has expired is no evidence against an earlier commit.
    if (sample.committed ? sample.committed <= copies.last : !m_reachedAt) {
        noteBehind(sample);
        m_behindAt = now;
        return {.status = sample.isStopped ? NoConsumer : Backlog, .ahead = copies.last + 1 - position()};
    }
    if (!m_reachedAt) {
        m_reachedAt = now;
        m_committed = sample.committed;
    }
    if (m_mayHaveSkipped)
        return {.status = NotConsumed};
    // A retry time may have been given for one check only, so the default does not withdraw its result.
    if (const EpochMs end = graceEnd(copies, now); now < end && (!m_hasPassed || copies.retryTimeMs)) {
        m_hasPassed = false;
        return {.status = InFlight, .ahead = 0, .until = end};
    }
    if (sample.hasWaitingRecords && mayBeBusy(sample, copies, now))
        return {.status = InFlight, .until = *m_reachedAt + longestBatchMs};
    m_hasPassed = true;
    return {.isEstimated = m_isUncertain || sample.committed <= m_committed};
}

QJsonObject CommitProgress::toJson() const
{
    const auto number = [](std::optional<qint64> value) { return value ? QJsonValue(*value) : QJsonValue(); };
    return {{u"committed"_s, number(m_committed)},
            {u"epoch"_s, m_hadLeaderEpoch},
            {u"stopped"_s, m_wasStopped},
            {u"behindAt"_s, m_behindAt},
            {u"reachedAt"_s, number(m_reachedAt)},
            {u"skipped"_s, m_mayHaveSkipped},
            {u"lost"_s, m_lostCopies},
            {u"uncertain"_s, m_isUncertain},
            {u"passed"_s, m_hasPassed}};
}

CommitProgress CommitProgress::fromJson(const QJsonObject &json)
{
    const auto number = [&json](QLatin1StringView key) {
        return json[key].isDouble() ? std::optional(json[key].toInteger()) : std::nullopt;
    };
    CommitProgress progress;
    progress.m_committed = number("committed"_L1);
    progress.m_hadLeaderEpoch = json["epoch"_L1].toBool();
    progress.m_wasStopped = json["stopped"_L1].toBool();
    progress.m_behindAt = json["behindAt"_L1].toInteger();
    progress.m_reachedAt = number("reachedAt"_L1);
    progress.m_mayHaveSkipped = json["skipped"_L1].toBool();
    progress.m_lostCopies = json["lost"_L1].toBool();
    progress.m_isUncertain = json["uncertain"_L1].toBool();
    progress.m_hasPassed = json["passed"_L1].toBool();
    return progress;
}

} // namespace dlo::kafka
