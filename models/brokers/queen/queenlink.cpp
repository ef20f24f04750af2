// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenlink.h"

#include "base/core/job.h"
#include "brokers/endpointoptions.h"
#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenlists.h"
#include "brokers/queen/queenoptions.h"
#include "base/core/requestthrottle.h"

#include <algorithm>
#include <stop_token>
#include <utility>

namespace dlo::queen {

HttpRequest changeRequest(const QByteArray &verb, const QUrl &url, QByteArray body)
{
    // Long enough for 64 MiB on a slow line. A broker whose database is down does not respond at all (observed, V).
    constexpr std::chrono::seconds timeout{60};
    constexpr qint64 longestResponse = qint64(1024) * 1024; // it is parsed on the GUI thread
    HttpRequest request{.verb = verb,
                        .url = url,
                        .body = std::move(body),
                        .timeout = timeout,
                        .maxBody = longestResponse,
                        .idempotent = false};
    if (!request.body.isEmpty())
        request.headers.emplace_back("Content-Type", "application/json");
    return request;
}

QueenLink::QueenLink(const BrokerEndpoint &endpoint)
    : m_auth(&m_http, endpoint)
    , m_paths(endpoint.url)
    , m_options(endpoint.options)
    , m_guard(std::make_shared<IdentityGuard>(
          m_options.value(accountOption), [this](const BrokerIdentity &expected) { return fetchIdentity(expected); }))
{
    m_http.throttle().enable(isThrottling);
    m_auth.hide(Secret(endpoint.url.password(QUrl::FullyDecoded).toUtf8()));
}

void QueenLink::setProbed(Generation generation, BrokerInfo info)
{
    m_generation = generation;
    info.limitations = std::move(m_info.limitations); // from the list that has identified the broker
    m_info = std::move(info);
}

void QueenLink::noteList(bool isPartial)
{
    if (isPartial == m_info.listGap().has_value())
        return;
    m_info.limitations.clear();
    if (isPartial)
        m_info.limitations.push_back(
            {.effect = {.kind = ErrorKind::Unavailable, .code = QStringLiteral("queues-missing")},
             .cause = partialListError(),
             .hidesQueues = true});
    Q_EMIT infoChanged();
}

HttpRequest QueenLink::readRequest(QByteArrayView path, QByteArray body) const
{
    return {.verb = "POST",
            .url = m_paths.route(path),
            .headers = HttpHeaders(1, {"Content-Type", "application/json"}),
            .body = std::move(body),
            .timeout = std::chrono::seconds(60)};
}

void QueenLink::close()
{
    m_http.close();
    m_auth.close();
}

void QueenLink::chooseDoor(Door door)
{
    const bool node = door == Door::NodeProxy;
    m_auth.setDoor(door, m_paths.route(node ? "/api/login" : "/auth/login"), m_paths.route("/auth/session-token"));
}

QCoro::Task<Result<BrokerIdentity>> QueenLink::fetchIdentity(BrokerIdentity expected)
{
    const QPointer<QueenLink> self(this);
    const auto hidden = m_auth.hidden();
    HttpRequest request{.url = m_paths.queueIds()};
    const std::stop_source withdrawal; // never used, because other requests share the result
    if (std::exchange(m_isGuardingWithdrawable, false)) // so it waits for a rate limit no longer than that one would
        request.withdrawal = withdrawal.get_token();
    auto response = accepted(co_await sendUnguarded(request), Intent::Read);
    if (!response)
        co_return fail(hidden->redacted(response.error()));
    QThreadPool *pool = poolFor(response->body.size());
    auto identity = co_await onWorker(pool, &readIdentity, std::move(response->body));
    if (isOpen(self))
        noteList(isPartial(*response));
    if (!isOpen(self))
        co_return fail(closedError());
    if (!identity || !isPartial(*response))
        co_return identity;
    // The queues that identify the broker may all be in the missing part, which proves nothing either way.
    if (identity->toString().isEmpty() || identity->compare(expected) == BrokerIdentity::Match::Different)
        co_return fail(partialListError());
    identity->members = expected.members + identity->members;
    identity->members.removeDuplicates();
    co_return identity;
}

QCoro::Task<Result<BrokerIdentity>> QueenLink::identify()
{
    const auto guard = m_guard;
    const auto found = co_await fetchIdentity(BrokerIdentity::fromString(m_options.value(accountOption)));
    if (found || refusalReason(found.error())) {
        BrokerIdentity identity = found.value_or(BrokerIdentity());
        co_return guard->accept(identity).transform([&identity] { return identity; });
    }
    if (isLinkError(found.error()) || found.error().kind == ErrorKind::Cancelled)
        co_return found;
    guard->noteUnreadable();
    co_return BrokerIdentity();
}

QCoro::Task<Result<HttpResponse>> QueenLink::send(HttpRequest request)
{
    const QPointer<QueenLink> self(this);
    const IdentityGuard::Request unguarded = [&]() -> QCoro::Task<Result<HttpResponse>> {
        if (!self)
            co_return fail(closedError());
        co_return co_await sendUnguarded(request);
    };
    m_isGuardingWithdrawable = request.withdrawal.stop_possible();
    auto sending = request.idempotent ? m_guard->read(unguarded) : m_guard->write(unguarded);
    if (self)
        m_isGuardingWithdrawable = false;
    auto response = co_await sending;
    if (!self && response) // an earlier waiter of the guard has destroyed the link
        co_return fail(closedError());
    co_return response;
}

QCoro::Task<Result<HttpResponse>> QueenLink::sendUnguarded(HttpRequest request)
{
    for (auto &header : scopeHeaders(m_options)) {
        if (!std::ranges::contains(request.headers, header.first, &HttpHeaders::value_type::first))
            request.headers.push_back(std::move(header));
    }
    return sendAuthenticated(std::move(request));
}

QCoro::Task<Result<HttpResponse>> QueenLink::sendAuthenticated(HttpRequest request)
{
    if (auto in = co_await m_auth.loginUnderWay(); !in) {
        in.error().mayHaveHappened = false; // nothing of this request was sent
        co_return fail(std::move(in).error());
    }
    if (m_patience)
        request.timeout = std::min(request.timeout, *m_patience);
    const auto session = m_auth.session();
    auto response = co_await m_auth.send(request);
    if (!response || response->status != 401 || !m_auth.logsIn())
        co_return response;
    // Somebody else may have logged in again meanwhile.
    if (m_auth.session() == session) {
        auto again = co_await m_auth.logIn();
        if (!again) {
            // The 401 proves that the request was not carried out, whatever became of the login.
            again.error().mayHaveHappened = false;
            co_return fail(std::move(again).error());
        }
    }
    co_return co_await m_auth.send(std::move(request));
}

QCoro::Task<Result<HttpResponse>> QueenLink::fetch(std::optional<Ability> ability, HttpRequest request)
{
    const auto hidden = m_auth.hidden();
    auto response = accepted(co_await send(std::move(request)), Intent::Read);
    if (ability && (response || response.error().kind != ErrorKind::Cancelled))
        learn(*ability, response ? nullptr : &response.error());
    if (response)
        co_return response;
    co_return fail(hidden->redacted(response.error()));
}

void QueenLink::learn(Ability ability, const Error *error)
{
    const auto reason = error ? refusalReason(*error) : Reason::None;
    if (!reason || *reason == m_info.capabilities.can(ability).reason)
        return;
    m_info.capabilities.set(ability, *reason);
    Q_EMIT infoChanged();
}

} // namespace dlo::queen
