// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/blockagewatch.h"
#include "session/session.h"

namespace dlo::test {

//! A probe that returns what the test has set, without waiting.
class FakeBlockages final : public BlockageProbe
{
public:
    Result<std::vector<WaitingPartition>> partitions;
    BlockingMessage blockingMessage = std::unexpected(NoBlockingMessage::NotListed);
    QMap<qint64, DeadLetter> laterMessages; //!< by their distance from the blocking message

    QCoro::Task<Result<BlockingMessage>> message(Blockage /*blockage*/, qint64 skip) override
    {
        if (skip == 0)
            co_return BlockingMessage(blockingMessage); // QCoro would move from the member.
        const auto later = laterMessages.lowerBound(skip);
        if (later == laterMessages.end())
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::EndOfPartition);
        co_return BlockingMessage(*later);
    }

private:
    QCoro::Task<Result<std::vector<WaitingPartition>>> read(EpochMs /*now*/, bool /*isFirst*/) override
    {
        co_return partitions;
    }
};

//! Makes a ready session report \a blockages, which must be five minutes old by the clock of its depth sampler.
inline std::shared_ptr<FakeBlockages> showBlockages(Session &session, const std::vector<Blockage> &blockages)
{
    auto probe = std::make_shared<FakeBlockages>();
    for (const Blockage &blockage : blockages)
        probe->partitions->push_back({.place = blockage,
                                      .position = 0,
                                      .isHeld = true,
                                      .readySince = blockage.since,
                                      .blockedSince = blockage.since});
    session.blockages().setProbe(probe);
    session.blockages().check();
    return probe;
}

} // namespace dlo::test
