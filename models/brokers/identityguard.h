// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "base/core/httpmessage.h"

#include <QCoroTask>
#include <QDeadlineTimer>

#include <functional>
#include <memory>
#include <vector>

namespace dlo {

/*! Keeps the HTTP requests of a client from reaching another broker than the one that it has connected to.

    Any request may open a new connection, so the identity is read again whenever the route may have changed: after a
    link error, and after a pause in the traffic. A write waits for that. A read runs beside it, and its response is
    dropped if it came from another broker. GUI thread; made by std::make_shared. */
class IdentityGuard : public std::enable_shared_from_this<IdentityGuard>
{
public:
    using Reader = std::function<QCoro::Task<Result<BrokerIdentity>>(const BrokerIdentity &expected)>;
    using Request = std::function<QCoro::Task<Result<HttpResponse>>()>;

    //! Less than it takes to replace a tunnel.
    static constexpr std::chrono::milliseconds longestPause{500};

    //! \a bound: accountOption.
    IdentityGuard(const QString &bound, Reader reader);

    /*! Takes what a probe has read. Fails if it is another broker than the bound one, or that of an earlier probe.
        An empty identity means that the user may not read it, and turns the checks off. */
    [[nodiscard]] Result<void> accept(const BrokerIdentity &found);
    //! The probe could not read the identity for a reason that may pass. No write is sent until it can.
    void noteUnreadable();
    [[nodiscard]] const BrokerIdentity &expected() const { return m_expected; }

    QCoro::Task<Result<HttpResponse>> read(Request request);
    QCoro::Task<Result<HttpResponse>> write(Request request);

private:
    struct Waiter;

    QCoro::Task<Result<void>> confirm();
    QCoro::Task<> readIdentity();
    QCoro::Task<Result<HttpResponse>> track(Request request);

    BrokerIdentity m_expected;
    Reader m_reader;
    std::vector<std::shared_ptr<Waiter>> m_waiters; //!< for the read in progress
    QDeadlineTimer m_pause;
    int m_inFlight = 0;
    bool m_isActive = false;
    bool m_isConfirmed = false;
};

} // namespace dlo
