// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

#include <map>
#include <tuple>

// The rules that decide whether a partition is blocked. Pure: the time is an argument.
namespace dlo {

inline constexpr EpochMs blockedAfterMs = 300'000;
//! Kubernetes waits up to five minutes before it restarts a crashed worker.
inline constexpr EpochMs longestRestartMs = 360'000;

//! The periods in which a consumer held a partition without making progress.
class ConsumerAttempts
{
public:
    //! In order of time. A period that touches the previous one extends it.
    void add(EpochMs from, EpochMs to);
    //! A consumer holds the partition, or keeps restarting and is expected back.
    [[nodiscard]] bool areOngoing(EpochMs now) const;
    //! The start of the attempts, if they are ongoing and span five minutes.
    [[nodiscard]] std::optional<EpochMs> blockedSince(EpochMs now) const;

private:
    //! A single restart is a deployment, not a crash loop.
    [[nodiscard]] bool isLoop() const { return m_count > 2; }

    int m_count = 0;
    EpochMs m_firstStart = 0;
    EpochMs m_lastStart = 0;
    EpochMs m_end = 0;
    EpochMs m_longestPause = 0;
};

using GroupPartition = std::tuple<QString, QString, QString>; //!< queue, group and partition
[[nodiscard]] inline GroupPartition groupPartitionOf(const Blockage &blockage)
{
    return {blockage.queue, blockage.group, blockage.partition};
}

//! One reading of a partition in which a group has lag.
struct WaitingPartition
{
    enum class Doubt : std::uint8_t
    {
        None,
        NeedsRecheck, //!< another reading in a few seconds may decide
        NeedsWatching, //!< the broker has no evidence, so only five minutes of readings can decide
    };

    Blockage place = {}; //!< Blockage::since is not used
    //! Changes with any progress. Empty: it was not read this time, and the last verdict stays.
    std::optional<qint64> position = std::nullopt;
    bool isHeld = false; //!< a consumer has it, or has received its message again since the last reading
    //! Since when its message is due and has its turn. Empty: no message is known to wait.
    std::optional<EpochMs> readySince = std::nullopt;
    std::optional<EpochMs> blockedSince = std::nullopt; //!< according to the broker's own records
    Doubt doubt = Doubt::None;
};

struct BlockageReport
{
    std::vector<Blockage> blocked = {}; //!< longest first
    std::vector<Blockage> undecided = {}; //!< neither known to be blocked nor to be healthy
    bool needsRecheck = false; //!< see WaitingPartition::Doubt
};

//! Combines the broker's evidence with an uninterrupted series of readings.
class BlockageTracker
{
public:
    //! A partition that is not in \a partitions is forgotten.
    BlockageReport take(const std::vector<WaitingPartition> &partitions, EpochMs now);

private:
    struct Entry
    {
        EpochMs firstSeen = 0;
        std::optional<qint64> position = std::nullopt;
        std::optional<EpochMs> progressedAt = std::nullopt;
        std::optional<EpochMs> heldAt = std::nullopt; //!< the previous reading, if it was held then
        ConsumerAttempts attempts = {};
        std::optional<EpochMs> blockedSince = std::nullopt;
    };
    static void update(Entry &entry, const WaitingPartition &partition, EpochMs now);

    std::map<GroupPartition, Entry> m_entries;
};

} // namespace dlo
