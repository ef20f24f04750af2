// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/lease.h"

#include "base/core/errorcode.h"

#include <QPointer>

namespace dlo {

QCoro::Task<Result<Handling>> Lease::markOf(LetterKey /*letter*/)
{
    co_return Handling();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): overrides are coroutines
QCoro::Task<Result<RemoveReceipt>> Lease::settleAs(DeadLetter letter, Handling /*handling*/)
{
    return settle(std::move(letter));
}

namespace {

class DirectLease final : public Lease
{
public:
    DirectLease(const QObject *broker, Settler settle)
        : m_broker(broker)
        , m_settle(std::move(settle))
    { }

    QCoro::Task<Result<Reservation>> reserve([[maybe_unused]] DeadLetter letter) override
    {
        if (!m_broker)
            co_return fail({.kind = ErrorKind::Cancelled});
        co_return Reservation::Held;
    }

    void release([[maybe_unused]] const DeadLetter &letter) override { }

    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override
    {
        const auto self = shared_from_this();
        if (!m_broker)
            co_return fail({.kind = ErrorKind::Cancelled});
        co_return co_await m_settle(std::move(letter));
    }

private:
    QPointer<const QObject> m_broker;
    Settler m_settle;
};

} // namespace

Error leaseLostError()
{
    return {.kind = ErrorKind::Conflict, .code = ErrorCode::LeaseLost};
}

std::shared_ptr<Lease> makeDirectLease(const QObject *broker, Settler settle)
{
    return std::make_shared<DirectLease>(broker, std::move(settle));
}

} // namespace dlo
