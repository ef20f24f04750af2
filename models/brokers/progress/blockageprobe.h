// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockagetracker.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QSet>

#include <expected>
#include <memory>

namespace dlo {

enum class NoBlockingMessage : std::uint8_t
{
    Passed, //!< the group has made progress since
    NotListed, //!< the broker does not show it without a delivery
    Ambiguous, //!< the partition grew too fast to count back to it
    EndOfPartition, //!< no message follows those that were skipped
};
//! The message is still in its live queue. It must never be redriven or deleted.
using BlockingMessage = std::expected<DeadLetter, NoBlockingMessage>;

/*! Finds the partitions in which a running consumer group has made no progress for five minutes. It joins no group,
    takes no lease and moves no offset. Made by std::make_shared; it may outlive its broker. GUI thread. */
class BlockageProbe : public std::enable_shared_from_this<BlockageProbe>
{
public:
    //! After a longer time without a successful check, the earlier ones no longer count.
    static constexpr EpochMs longestGapMs = 180'000;

    BlockageProbe() = default;
    Q_DISABLE_COPY_MOVE(BlockageProbe)
    virtual ~BlockageProbe() = default;

    void setQueues(QSet<QString> queues) { m_queues = std::move(queues); } //!< empty: all
    //! One call at a time.
    QCoro::Task<Result<BlockageReport>> check(EpochMs now);
    //! The first waiting message after \a skip others. On a log, \a skip counts offsets, which may have no record.
    virtual QCoro::Task<Result<BlockingMessage>> message(Blockage blockage, qint64 skip = 0) = 0;

protected:
    [[nodiscard]] bool covers(const QString &queue) const { return m_queues.isEmpty() || m_queues.contains(queue); }

private:
    //! \a isFirst: earlier readings must be forgotten.
    virtual QCoro::Task<Result<std::vector<WaitingPartition>>> read(EpochMs now, bool isFirst) = 0;

    QSet<QString> m_queues;
    BlockageTracker m_tracker;
    std::optional<EpochMs> m_checkedAt;
};

} // namespace dlo
