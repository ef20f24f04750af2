// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/identityguard.h"

#include "brokers/endpointoptions.h"
#include "base/core/wakeup.h"

namespace dlo {

struct IdentityGuard::Waiter
{
    Result<void> result = {};
    Wakeup done = {};
};

IdentityGuard::IdentityGuard(const QString &bound, Reader reader)
    : m_expected(BrokerIdentity::fromString(bound))
    , m_reader(std::move(reader))
{ }

Result<void> IdentityGuard::accept(const BrokerIdentity &found)
{
    m_isActive = true;
    m_isConfirmed = found.isEmpty() || !found.contradicts(m_expected.toString())
        || found.compare(m_expected) == BrokerIdentity::Match::Same;
    if (!m_isConfirmed)
        return fail(otherClusterError(m_expected, found));
    m_isActive = !found.toString().isEmpty();
    if (m_isActive)
        m_expected = found;
    m_pause.setRemainingTime(longestPause);
    return {};
}

void IdentityGuard::noteUnreadable()
{
    m_isActive = !m_expected.isEmpty();
    m_isConfirmed = false;
}

QCoro::Task<Result<HttpResponse>> IdentityGuard::read(Request request)
{
    const auto self = shared_from_this();
    auto confirming = confirm();
    auto response = co_await track(std::move(request));
    if (!response)
        co_return response;
    if (const auto confirmed = co_await confirming; !confirmed) {
        const Error &error = confirmed.error();
        if (isIdentityError(error) || isLinkError(error) || error.kind == ErrorKind::Cancelled)
            co_return fail(error);
    }
    co_return response;
}

QCoro::Task<Result<HttpResponse>> IdentityGuard::write(Request request)
{
    const auto self = shared_from_this();
    if (const auto confirmed = co_await confirm(); !confirmed)
        co_return fail(confirmed.error());
    co_return co_await track(std::move(request));
}

QCoro::Task<Result<void>> IdentityGuard::confirm()
{
    m_isConfirmed = m_isConfirmed && (m_inFlight > 0 || !m_pause.hasExpired());
    if (!m_isActive || m_isConfirmed)
        co_return {};
    const auto waiter = m_waiters.emplace_back(std::make_shared<Waiter>());
    if (m_waiters.size() == 1)
        readIdentity();
    co_await waiter->done;
    co_return std::as_const(waiter->result);
}

QCoro::Task<> IdentityGuard::readIdentity()
{
    const auto self = shared_from_this();
    const auto found = co_await m_reader(m_expected);
    // The broker that was there before did identify itself.
    const Result<void> result = found.and_then([this](const BrokerIdentity &identity) {
        return identity.isEmpty() ? Result<void>(fail(otherClusterError(m_expected, identity))) : accept(identity);
    });
    for (const auto &waiter : std::exchange(m_waiters, {})) {
        waiter->result = result;
        waiter->done.open();
    }
}

QCoro::Task<Result<HttpResponse>> IdentityGuard::track(Request request)
{
    ++m_inFlight;
    auto response = co_await request();
    --m_inFlight;
    m_pause.setRemainingTime(longestPause);
    if (!response && (isLinkError(response.error()) || response.error().kind == ErrorKind::Tls))
        m_isConfirmed = false;
    co_return response;
}

} // namespace dlo
