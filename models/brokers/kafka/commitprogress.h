// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"

#include <QJsonObject>

namespace dlo::kafka {

//! One consumer group in one partition, at one moment.
struct CommitSample
{
    std::optional<qint64> committed = std::nullopt;
    bool hasLeaderEpoch = false;
    bool isStopped = false;
    bool hasWaitingRecords = false; //!< only needed if CommitProgress::mayBeBusy()
};

//! The copies in one partition.
struct PartitionCopies
{
    qint64 last = 0; //!< the highest offset
    qint64 lastRemoved = -1; //!< the highest that the topic no longer has
    EpochMs sentAt = 0;
    std::optional<EpochMs> retryTimeMs = std::nullopt;
    EpochMs shownRetryTimeMs = 0;
};

/*! Decides whether one group has processed the copies in one partition. Pure, any thread.

    A commit shows only that the copies were fetched: librdkafka by default commits a record or a whole batch while it
    is being processed, and so does any consumer that hands records to other threads. So a grace period follows. After
    it, the result is observed if a further commit shows that the consumer has moved on, and otherwise estimated. */
class CommitProgress
{
public:
    static constexpr EpochMs commitIntervalMs = 5'000; //!< the clients' default auto.commit.interval.ms
    static constexpr EpochMs longestBatchMs = 300'000; //!< their default max.poll.interval.ms
    //! Together with the commit interval, it fits into a canary's default wait.
    static constexpr EpochMs defaultGraceMs = 50'000;

    CommitProgress() = default;
    //! \a before: the group before the copies were sent.
    explicit CommitProgress(const CommitSample &before);

    //! The result has no queue and no group.
    ConsumerProgress update(const CommitSample &sample, const PartitionCopies &copies, EpochMs now);
    //! Whether update() depends on CommitSample::hasWaitingRecords.
    [[nodiscard]] bool mayBeBusy(const CommitSample &sample, const PartitionCopies &copies, EpochMs now) const;
    //! Copies before this offset are known to have been fetched.
    [[nodiscard]] qint64 position() const { return m_committed.value_or(0); }

    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] static CommitProgress fromJson(const QJsonObject &json);

private:
    void noteBehind(const CommitSample &sample);
    void noteSkips(const CommitSample &sample, const PartitionCopies &copies);
    [[nodiscard]] EpochMs graceEnd(const PartitionCopies &copies, EpochMs now) const;

    std::optional<qint64> m_committed; //!< the latest, up to the first one past the copies
    bool m_hadLeaderEpoch = false;
    bool m_wasStopped = false; //!< while copies were waiting
    EpochMs m_behindAt = 0; //!< when it was last seen before the last copy
    std::optional<EpochMs> m_reachedAt; //!< when it was first seen past it
    bool m_mayHaveSkipped = false;
    bool m_lostCopies = false; //!< they were removed before it got there
    bool m_isUncertain = false; //!< it can pass only by an estimate
    bool m_hasPassed = false;
};

} // namespace dlo::kafka
