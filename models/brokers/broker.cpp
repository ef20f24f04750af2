// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/broker.h"

namespace dlo {

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<std::optional<std::chrono::seconds>> Broker::dedupWindow([[maybe_unused]] QString queue)
{
    co_return std::nullopt;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<PurgeReceipt>> Broker::purge([[maybe_unused]] QString queue,
                                                [[maybe_unused]] std::optional<QString> group)
{
    co_return fail({.kind = ErrorKind::RouteMissing, .code = QStringLiteral("not-in-this-version")});
}

namespace {

std::unexpected<Error> noSuchCall()
{
    return fail({.kind = ErrorKind::RouteMissing, .code = QStringLiteral("not-in-this-version")});
}

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<MoveTask>> Broker::startMove([[maybe_unused]] MoveRequest request)
{
    co_return noSuchCall();
}

QCoro::Task<Result<MoveTask>> Broker::move([[maybe_unused]] MoveTask task)
{
    co_return noSuchCall();
}

QCoro::Task<Result<std::vector<MoveTask>>> Broker::moves([[maybe_unused]] QString queue)
{
    co_return noSuchCall();
}

QCoro::Task<Result<MoveTask>> Broker::cancelMove([[maybe_unused]] MoveTask task)
{
    co_return noSuchCall();
}

QCoro::Task<Result<void>> Broker::setPolicy([[maybe_unused]] QString queue,
                                            [[maybe_unused]] std::optional<RedrivePolicy> policy)
{
    co_return noSuchCall();
}

QCoro::Task<Result<void>> Broker::accepts([[maybe_unused]] Destination to, [[maybe_unused]] qsizetype bytes)
{
    co_return Result<void>();
}

QCoro::Task<Result<QueueRole>> Broker::role([[maybe_unused]] QString queue)
{
    co_return info().capabilities.deadLetterQueues ? QueueRole::Unknown : QueueRole::DeadLetter;
}

QCoro::Task<Result<bool>> Broker::reserve([[maybe_unused]] DeadLetter letter)
{
    co_return true;
}

// NOLINTEND(performance-unnecessary-value-param)

Result<QString> Broker::canonicalName(const QString &queue) const
{
    return queue;
}

void Broker::release([[maybe_unused]] const DeadLetter &letter) { }

Broker::Normaliser Broker::normaliser() const
{
    return {};
}

QCoro::Task<> Broker::giveBack()
{
    co_return;
}

} // namespace dlo
