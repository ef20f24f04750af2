// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"
#include "base/core/requestrate.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QTimer>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace dlo {

/*! Turns throttling into a wait. A throttled request was not carried out, so it is sent again, ahead of the requests
    that came after it. RequestRate then paces all requests to that server. The wait is not part of a request's timeout.

    A wait that would outlast the patience ends at once, with the server's refusal, or with RateLimited "rate-limited"
    for a request that was never sent. A request that can be withdrawn waits at most five seconds: its caller has
    checked things that go stale, and can queue it again.

    GUI thread; made by std::make_shared. */
class RequestThrottle : public std::enable_shared_from_this<RequestThrottle>
{
public:
    //! Whether a response says that nothing was done, and that waiting helps.
    using Test = std::function<bool(const HttpResponse &)>;
    using UrgencyTest = std::function<bool(const HttpRequest &)>;
    using Exchange = std::function<QCoro::Task<Result<HttpResponse>>()>;
    //! Outlasts a limit that is counted per minute.
    static constexpr std::chrono::seconds usualPatience{65};

    RequestThrottle();

    [[nodiscard]] static bool isTooManyRequests(const HttpResponse &response) { return response.status == 429; }
    //! Until this is called, no request waits or is repeated.
    void enable(Test isThrottled = isTooManyRequests) { m_isThrottled = std::move(isThrottled); }
    //! These go ahead of the other waiting requests, of which the first may be refused again and again.
    void setUrgent(UrgencyTest isUrgent) { m_isUrgent = std::move(isUrgent); }
    //! For tests. With 0, no request waits or is repeated.
    void setPatience(std::chrono::milliseconds patience) { m_patience = patience; }
    //! For tests: its time passes \a factor times as fast. Not while a request waits.
    void setSpeed(double factor) { m_speed = factor; }

    //! Calls \a exchange, which sends \a request, as often as needed. Both must outlive the call.
    QCoro::Task<Result<HttpResponse>> send(const HttpRequest *request, const Exchange *exchange);
    //! Resumes every waiting call at once, with Cancelled.
    void close();

    //! For a stop: the changes that have begun wait no longer, and are not repeated. While the result lives, other
    //! requests wait only briefly.
    [[nodiscard]] std::shared_ptr<void> hurry();

    /*! For a caller that must know whether its request has left. While the result lives, a request that can be
       withdrawn is sent at once or refused at once, and is not repeated. The caller keeps the pace with awaitSlot(). */
    [[nodiscard]] std::shared_ptr<void> delegateWaiting();
    //! Whether the server that got the last such request limits the rate.
    [[nodiscard]] bool needsSlot() const { return m_delegatedRate && m_delegatedRate->perSecond(now()); }
    //! Waits in place of the next such request, and no longer than it would have. Only if needsSlot().
    QCoro::Task<Result<void>> awaitSlot();

    //! A request is waiting, or has just waited.
    [[nodiscard]] bool isLimiting() const;
    //! Of the slowest server. Nothing: unlimited.
    [[nodiscard]] std::optional<double> perSecond() const;

private:
    using Time = RequestRate::Time;
    struct Ticket;

    [[nodiscard]] Time now() const { return Time(m_clock.durationElapsed()) * m_speed; }
    QCoro::Task<> awaitTurn(Ticket *ticket);
    QCoro::Task<Result<HttpResponse>> sendAtOnce(const HttpRequest *request, const Exchange *exchange);
    //! True if \a response is a refusal.
    bool noteResponse(RequestRate &rate, Time sentAt, const HttpResponse &response) const;
    //! Why \a ticket waits no longer, although it is not its turn.
    [[nodiscard]] std::optional<Error> obstacleOf(const Ticket &ticket, Time time) const;
    void dispatch();

    Test m_isThrottled;
    UrgencyTest m_isUrgent;
    Time m_patience = usualPatience;
    double m_speed = 1;
    std::map<QString, RequestRate> m_rates; //!< by host and port
    std::map<std::pair<bool, quint64>, Ticket *> m_waiting; //!< by Ticket::place()
    quint64 m_latestNumber = 0;
    quint64 m_hurriedNumber = 0; //!< the latest one at the last hurry()
    std::weak_ptr<void> m_hurry;
    std::weak_ptr<void> m_delegation;
    RequestRate *m_delegatedRate = nullptr;
    int m_unusedSlots = 0; //!< from awaitSlot()
    std::optional<Time> m_lastWait;
    QElapsedTimer m_clock;
    QTimer m_timer;
    bool m_isClosed = false;
};

} // namespace dlo
