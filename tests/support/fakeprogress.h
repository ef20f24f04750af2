// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"
#include "brokers/progress/requiredgroups.h"
#include "support/fakebroker.h"

namespace dlo::test {

//! A FakeBroker's counts are exact, and its messages leave only by being consumed.
class FakeProgressReader final : public ProgressReader
{
public:
    explicit FakeProgressReader(FakeBroker &broker)
        : m_broker(&broker)
    { }

    [[nodiscard]] bool needsBaseline() const override { return m_broker && !m_broker->baselineAnswer.isEmpty(); }
    QCoro::Task<QJsonObject> baseline(DestinationCopies /*planned*/, EpochMs /*now*/) override
    {
        co_return m_broker ? m_broker->baselineAnswer : QJsonObject();
    }
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> /*routes*/) override
    {
        if (!m_broker)
            co_return fail(closedError());
        if (m_broker->info().capabilities.deadLetterQueues)
            co_return (co_await m_broker->queues()).transform([this](auto all) { m_listing.queues = std::move(all); });
        co_return (co_await m_broker->groups()).transform([this](auto all) { m_groups = std::move(all); });
    }
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override
    {
        if (!m_broker)
            co_return fail(closedError());
        if (m_broker->progressAnswer)
            co_return m_broker->progressAnswer(*copies, *history, now);
        co_return m_broker->info().capabilities.deadLetterQueues ? byDepth(*copies) : byLag(*copies);
    }
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies * /*planned*/) override
    {
        co_return m_broker ? m_broker->forecastAnswer : ProgressForecast();
    }
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override
    {
        if (const auto counted = co_await read({}); !counted)
            co_return fail(counted.error());
        const auto progress = m_broker->info().capabilities.deadLetterQueues ? byDepth(*copies) : byLag(*copies);
        co_return ConsumerBacklog{.status = progress.status == Status::Backlog ? Status::Passed : progress.status,
                                  .messages = progress.ahead.value_or(0)};
    }

private:
    using Status = ConsumerProgress::Status;

    [[nodiscard]] ConsumerProgress byDepth(const DestinationCopies &copies) const
    {
        const Queue queue = m_listing.queue(copies.queue);
        if (!queue.pending && !queue.deadLetters)
            return {.status = Status::NoCounts, .queue = queue.name};
        if (const qint64 depth = failurequeues::messagesIn(queue); depth > 0)
            return {.status = queue.consumers > 0 ? Status::Backlog : Status::NoConsumer,
                    .queue = queue.name,
                    .ahead = depth};
        return {};
    }
    [[nodiscard]] ConsumerProgress byLag(const DestinationCopies &copies) const
    {
        const auto groups = requiredGroups(copies, m_groups);
        if (!groups)
            return groups.error();
        ConsumerProgress slowest;
        for (const ConsumerGroup &group : *groups) {
            if (group.lag != 0)
                slowest.combine({Status::Backlog, copies.queue, group.name, group.lag});
        }
        return slowest;
    }

    QPointer<FakeBroker> m_broker;
    failurequeues::Listing m_listing;
    std::vector<ConsumerGroup> m_groups;
};

class VolatileFailureFinder final : public FailureFinder
{
public:
    using FailureFinder::FailureFinder;
    [[nodiscard]] bool isVolatile() const override { return true; }
};

} // namespace dlo::test
