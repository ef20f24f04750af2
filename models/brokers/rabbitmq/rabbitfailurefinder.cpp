// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitfailurefinder.h"

#include "brokers/rabbitmq/progresssample.h"
#include "brokers/rabbitmq/rabbitcopy.h"
#include "brokers/rabbitmq/rabbitheaders.h"

#include <QDateTime>

namespace dlo::rabbitmq {

RabbitFailureFinder::RabbitFailureFinder(Broker &broker, std::shared_ptr<RabbitConnection> rabbit,
                                         std::shared_ptr<QueueAccesses> queues)
    : FailureFinder(broker)
    , m_rabbit(std::move(rabbit))
    , m_api(m_rabbit->hasManagement() ? m_rabbit->management : nullptr)
    , m_queues(std::move(queues))
{ }

QCoro::Task<Result<FailureFinder::Level>> RabbitFailureFinder::levelOf(QString dlq)
{
    const auto counts = co_await m_rabbit->counts(dlq);
    if (counts)
        co_return Level{.messages = counts->ready + m_queues->of(dlq)->heldCount()};
    if (counts.error().kind != ErrorKind::Forbidden || !m_api)
        co_return fail(counts.error());
    co_return (co_await m_api->currentDepth(dlq)).transform([](const QueueFacts &facts) {
        return Level{.messages = facts.messages().value_or(0), .lagMs = reportLagMs};
    });
}

QCoro::Task<FailureFinder::Restart> RabbitFailureFinder::restartSince(const DestinationCopies *copies)
{
    if (!copies->hasTransient)
        co_return Restart::NothingLost;
    const auto start = co_await startedAt();
    if (!start)
        co_return Restart::Unknown;
    co_return *start > copies->firstSentAt ? Restart::MayHaveLostCopies : Restart::NothingLost;
}

QCoro::Task<std::optional<EpochMs>> RabbitFailureFinder::startedAt()
{
    if (!m_api)
        co_return std::nullopt;
    // Asking without the tag would put a refusal into the server's log.
    if (!(co_await m_api->whoami()).value_or(UserFacts()).mayMonitor())
        co_return std::nullopt;
    const auto uptime = (co_await m_api->uptime()).value_or(std::nullopt);
    // The uptime is as old as the statistics, so this is the latest time at which the node can have started. An earlier
    // one would hide a restart that closely follows a redrive.
    co_return uptime.transform([](qint64 age) { return QDateTime::currentMSecsSinceEpoch() - age; });
}

bool RabbitFailureFinder::isPersistent(const DeadLetter &letter) const
{
    const Header *mode = findProperty(letter.headers, QLatin1StringView("delivery_mode"));
    return mode && mode->value == "2";
}

bool RabbitFailureFinder::keepsItsPlace(const DeadLetter &letter) const
{
    const Header *priority = findProperty(letter.headers, QLatin1StringView("priority"));
    return (!priority || priority->value == "0") && !wasMoved(letter.headers);
}

} // namespace dlo::rabbitmq
