// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/requestthrottle.h"

#include "base/core/httpstatus.h"
#include "base/core/wakeup.h"

#include <algorithm>
#include <ranges>
#include <stop_token>

namespace dlo {

namespace {

constexpr std::chrono::seconds withdrawablePatience{5};
constexpr std::chrono::seconds hurriedPatience{3};

Error notSentError(const HttpRequest &request, RequestRate::Time hold)
{
    return {.kind = ErrorKind::RateLimited,
            .code = defaultErrorCode(ErrorKind::RateLimited, 0),
            .retryAfter = std::chrono::ceil<std::chrono::milliseconds>(std::max(hold, RequestRate::Time(0))),
            .component = request.component};
}

std::shared_ptr<void> sharedHandle(std::weak_ptr<void> &holders)
{
    auto handle = holders.expired() ? std::shared_ptr<void>(std::make_shared<bool>()) : holders.lock();
    holders = handle;
    return handle;
}

} // namespace

struct RequestThrottle::Ticket
{
    const HttpRequest *request = nullptr;
    RequestRate *rate = nullptr;
    quint64 number = 0;
    std::optional<Time> waitsSince = std::nullopt; //!< its patience counts from then
    std::optional<Error> obstacle = std::nullopt;
    bool isUrgent = false;
    Wakeup turn = {};

    [[nodiscard]] std::pair<bool, quint64> place() const { return {!isUrgent, number}; }
};

RequestThrottle::RequestThrottle()
{
    m_clock.start();
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.callOnTimeout([this] { dispatch(); });
}

QCoro::Task<Result<HttpResponse>> RequestThrottle::send(const HttpRequest *request, const Exchange *exchange)
{
    if (!m_isThrottled || m_patience == Time(0))
        co_return co_await (*exchange)();
    const auto self = shared_from_this();
    if (request->withdrawal.stop_possible() && !m_delegation.expired())
        co_return co_await sendAtOnce(request, exchange);
    Ticket ticket{.request = request, .rate = &m_rates[request->url.authority()], .number = ++m_latestNumber};
    ticket.isUrgent = m_isUrgent && m_isUrgent(*request);
    if (request->withdrawal.stop_possible())
        ticket.waitsSince = now();
    std::optional<HttpResponse> refusal;
    for (;;) {
        if (refusal || !m_waiting.empty() || ticket.rate->nextSlot() > now())
            co_await awaitTurn(&ticket);
        if (ticket.obstacle && refusal && ticket.obstacle->kind == ErrorKind::RateLimited)
            co_return *std::move(refusal);
        if (ticket.obstacle)
            co_return fail(*ticket.obstacle);
        const Time sentAt = now();
        ticket.rate->noteSent(sentAt);
        auto response = co_await (*exchange)();
        if (!response || m_isClosed || !noteResponse(*ticket.rate, sentAt, *response))
            co_return response;
        ticket.waitsSince = ticket.waitsSince.value_or(now());
        refusal = *std::move(response);
    }
}

QCoro::Task<Result<HttpResponse>> RequestThrottle::sendAtOnce(const HttpRequest *request, const Exchange *exchange)
{
    RequestRate &rate = m_rates[request->url.authority()];
    m_delegatedRate = &rate;
    const Time sentAt = now();
    const bool hasSlot = m_unusedSlots > 0;
    m_unusedSlots -= hasSlot ? 1 : 0;
    if (rate.heldUntil() > sentAt)
        co_return fail(notSentError(*request, rate.heldUntil() - sentAt));
    if (!hasSlot)
        rate.noteSent(sentAt);
    auto response = co_await (*exchange)();
    if (response && !m_isClosed && noteResponse(rate, sentAt, *response))
        m_lastWait = rate.heldUntil();
    co_return response;
}

bool RequestThrottle::noteResponse(RequestRate &rate, Time sentAt, const HttpResponse &response) const
{
    const bool isRefusal = response.status >= 400 && m_isThrottled(response);
    if (isRefusal)
        rate.noteRefused(sentAt, now(), response.retryAfter().value_or(std::chrono::milliseconds(0)));
    else
        rate.noteAccepted(sentAt, now());
    return isRefusal;
}

QCoro::Task<Result<void>> RequestThrottle::awaitSlot()
{
    const auto self = shared_from_this();
    const std::stop_source source;
    const HttpRequest request{.idempotent = false, .withdrawal = source.get_token()};
    Ticket ticket{.request = &request, .rate = m_delegatedRate, .number = ++m_latestNumber, .waitsSince = now()};
    co_await awaitTurn(&ticket);
    if (ticket.obstacle)
        co_return fail(*ticket.obstacle);
    ticket.rate->noteSent(now());
    ++m_unusedSlots;
    co_return {};
}

QCoro::Task<> RequestThrottle::awaitTurn(Ticket *ticket)
{
    const auto wake = [this] { m_timer.start(0); };
    const std::stop_callback onStop(ticket->request->stop, wake);
    const std::stop_callback onWithdrawal(ticket->request->withdrawal, wake);
    ticket->turn = {};
    m_waiting.emplace(ticket->place(), ticket);
    wake();
    co_await ticket->turn;
    m_lastWait = now();
}

std::optional<Error> RequestThrottle::obstacleOf(const Ticket &ticket, Time time) const
{
    const HttpRequest &request = *ticket.request;
    if (m_isClosed)
        return attributedTo(Component::Program, closedError());
    if (request.stop.stop_requested())
        return Error{.kind = ErrorKind::Cancelled, .code = QStringLiteral("cancelled"), .component = request.component};
    if (request.withdrawal.stop_requested())
        return withdrawnError();
    Time patience = m_patience;
    if (!m_hurry.expired())
        patience = std::min<Time>(patience, hurriedPatience);
    else if (request.withdrawal.stop_possible())
        patience = std::min<Time>(patience, withdrawablePatience);
    // Once the server has refused everything for that long, further requests do not wait as long again.
    const Time deadline = std::min(ticket.waitsSince.value_or(time) + patience,
                                   ticket.rate->refusedSince().value_or(time) + m_patience);
    const Time heldUntil = ticket.rate->heldUntil();
    if (heldUntil <= std::max(time, deadline) && (request.idempotent || ticket.number > m_hurriedNumber))
        return std::nullopt;
    return notSentError(request, heldUntil - time);
}

//! Resumes one request at a time, because its caller may add others or close the client.
void RequestThrottle::dispatch()
{
    const auto self = shared_from_this();
    while (!m_waiting.empty()) {
        const Time time = now();
        Time wakeAt = Time::max();
        Ticket *next = nullptr;
        for (Ticket *ticket : m_waiting | std::views::values) {
            ticket->obstacle = obstacleOf(*ticket, time);
            if (ticket->obstacle || ticket->rate->nextSlot() <= time) {
                next = ticket;
                break;
            }
            wakeAt = std::min(wakeAt, ticket->rate->nextSlot());
        }
        if (!next)
            return m_timer.start(std::chrono::ceil<std::chrono::milliseconds>((wakeAt - time) / m_speed));
        m_waiting.erase(next->place());
        next->turn.open();
    }
}

void RequestThrottle::close()
{
    m_isClosed = true;
    dispatch();
}

std::shared_ptr<void> RequestThrottle::hurry()
{
    m_hurriedNumber = m_latestNumber;
    m_timer.start(0);
    return sharedHandle(m_hurry);
}

std::shared_ptr<void> RequestThrottle::delegateWaiting()
{
    return sharedHandle(m_delegation);
}

bool RequestThrottle::isLimiting() const
{
    constexpr Time afterglow{2};
    return !m_waiting.empty() || (m_lastWait && now() < *m_lastWait + afterglow);
}

std::optional<double> RequestThrottle::perSecond() const
{
    std::optional<double> lowest;
    for (const RequestRate &each : m_rates | std::views::values) {
        if (const auto rate = each.perSecond(now()); rate && (!lowest || rate < lowest))
            lowest = rate;
    }
    return lowest;
}

} // namespace dlo
