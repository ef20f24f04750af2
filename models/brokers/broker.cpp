// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/broker.h"

#include "brokers/progress/failurefinder.h"

namespace dlo {

Error missingAbilityError()
{
    return {.kind = ErrorKind::RouteMissing, .code = QStringLiteral("not-in-this-version")};
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> Broker::groups()
{
    if (isClosed())
        co_return fail(closedError());
    co_return std::vector<ConsumerGroup>();
}

QCoro::Task<Result<DeadLetter>> Broker::details(DeadLetter letter)
{
    if (isClosed())
        co_return fail(closedError());
    co_return letter;
}

QCoro::Task<Result<std::vector<PartitionLag>>> Broker::partitionLags(QString /*queue*/, QString /*group*/)
{
    co_return fail({.kind = ErrorKind::RouteMissing});
}

QCoro::Task<Result<std::vector<DeadLetter>>> Broker::storedWithId(DeadLetter /*letter*/)
{
    co_return fail({.kind = ErrorKind::RouteMissing});
}

QCoro::Task<Result<QStringList>> Broker::sourcesOf(QString /*queue*/, std::vector<DeadLetter> letters)
{
    co_return QStringList(std::ssize(letters));
}

std::shared_ptr<FailureFinder> Broker::failureFinder()
{
    return std::make_shared<FailureFinder>(*this);
}

QCoro::Task<Result<bool>> Broker::mayDropFailures([[maybe_unused]] QString queue)
{
    co_return false;
}

QCoro::Task<std::optional<std::chrono::seconds>> Broker::dedupWindow([[maybe_unused]] QString queue)
{
    co_return std::nullopt;
}

QCoro::Task<Result<void>> Broker::accepts([[maybe_unused]] Destination to, [[maybe_unused]] qsizetype bytes)
{
    co_return Result<void>();
}

QCoro::Task<Result<QueueRole>> Broker::role([[maybe_unused]] QString queue)
{
    co_return info().capabilities.deadLetterQueues ? QueueRole::Unknown : QueueRole::DeadLetter;
}

QCoro::Task<Result<std::vector<Queue>>> Broker::queuesNamed(QStringList names)
{
    for (QString &name : names)
        name = canonicalName(name).value_or(name);
    auto all = co_await queues();
    if (all)
        std::erase_if(*all, [&names](const Queue &queue) { return !names.contains(queue.name); });
    co_return all;
}

Result<QString> Broker::canonicalName(const QString &queue) const
{
    return queue;
}

QString Broker::replayTransactionId([[maybe_unused]] const LetterKey &letter) const
{
    return {};
}

Identity Broker::identityOf([[maybe_unused]] const LetterKey &key) const
{
    return info().capabilities.identity;
}

std::optional<Broker::Twins> Broker::twinsOf([[maybe_unused]] const LetterKey &key) const
{
    return std::nullopt;
}

Broker::Normaliser Broker::normaliser() const
{
    return {};
}

QCoro::Task<Unreleased> Broker::giveBack()
{
    co_return Unreleased();
}

} // namespace dlo
