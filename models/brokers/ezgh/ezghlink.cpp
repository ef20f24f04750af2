// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghlink.h"

#include "base/core/typedvalue.h"
#include "base/core/errorcode.h"
#include "base/core/requestthrottle.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

//! Long enough for a large message on a slow line.
constexpr std::chrono::seconds changeTimeout{60};
constexpr std::chrono::seconds readTimeout{30};
//! Pages have at most 100 rows. A change is read on the GUI thread, and returns at most ten messages, escaped.
constexpr qint64 longestPage = qint64(256) * 1024 * 1024;
constexpr qint64 longestChangeAnswer = qint64(16) * 1024 * 1024;

Secret keyOf(const Credential &credential)
{
    if (credential.kind == CredentialKind::Token || credential.kind == CredentialKind::ApiKey)
        return credential.secret;
    if (credential.kind == CredentialKind::Ambient)
        return typedvalue::token(qEnvironmentVariable("EZGH_API_KEY")).value_or(Secret());
    return {};
}

} // namespace

EzghLink::EzghLink(const BrokerEndpoint &endpoint, EzghRoutes routes)
    : m_routes(std::move(routes))
    , m_paths(endpoint.url)
{
    m_http.throttle().enable(
        [](const HttpResponse &response) { return errorOf(response, Intent::Read).kind == ErrorKind::RateLimited; });
    BrokerEndpoint withKey = endpoint;
    withKey.credential.secret = keyOf(endpoint.credential);
    m_signIn = std::make_shared<HttpSignIn>(withKey);
    m_hasKey = !withKey.credential.secret.isEmpty() || m_signIn->credentialCommand();
    m_clock.now = [] {
        return std::chrono::duration_cast<std::chrono::milliseconds>(
            std::chrono::steady_clock::now().time_since_epoch());
    };
    m_clock.wait = [this](std::chrono::milliseconds duration) { return m_http.wait(duration); };
}

void EzghLink::close()
{
    const auto signIn = m_signIn; // a resumed caller may destroy this object
    m_http.close();
    signIn->close();
}

QCoro::Task<Result<HttpResponse>> EzghLink::send(Route route, Ids ids, Query query, QByteArray body, Intent intent,
                                                 QByteArray idempotencyKey)
{
    const auto url = m_paths.to(route, ids, query);
    if (!url)
        co_return fail(rejected(ErrorCode::CannotBeAddressed));
    const bool change = intent == Intent::Change;
    HttpRequest request{.verb = route.verb,
                        .url = *url,
                        .headers = {{"Accept", "application/json"}},
                        .body = std::move(body),
                        .timeout = change ? changeTimeout : readTimeout,
                        .maxBody = change ? longestChangeAnswer : longestPage,
                        .idempotent = !change};
    if (!request.body.isNull())
        request.headers.emplace_back("Content-Type", "application/json");
    if (!idempotencyKey.isEmpty())
        request.headers.emplace_back("Idempotency-Key", std::move(idempotencyKey));
    if (m_patience)
        request.timeout = std::min(request.timeout, *m_patience);
    auto response = accepted(co_await m_signIn->send(&m_http, std::move(request), HttpSignIn::Scheme::Bearer), intent);
    if (!response)
        co_return fail(m_signIn->hidden()->redacted(response.error()));
    co_return response;
}

} // namespace dlo::ezgh
