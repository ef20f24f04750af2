// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghlink.h"

#include "core/typedvalue.h"
#include "core/errorcode.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

//! Long enough for a large message on a slow line.
constexpr std::chrono::seconds changeTimeout{60};
constexpr std::chrono::seconds readTimeout{30};
//! Pages have at most 100 rows. What says how a change went is short, and read on the thread that paints.
constexpr qint64 longestPage = qint64(256) * 1024 * 1024;
constexpr qint64 longestChangeAnswer = qint64(1024) * 1024;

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
    const auto key = keyOf(endpoint.credential);
    if (!key.isEmpty()) {
        m_bearer = Secret("Bearer " + key.reveal().toByteArray());
        m_hidden.addCredential(key);
    }
    m_clock.now = [] {
        return std::chrono::duration_cast<std::chrono::milliseconds>(
            std::chrono::steady_clock::now().time_since_epoch());
    };
    m_clock.wait = [this](std::chrono::milliseconds duration) { return m_http.wait(duration); };
}

QCoro::Task<Result<HttpResponse>> EzghLink::send(Route route, Ids ids, Query query, QByteArray body, Intent intent)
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
    if (!m_bearer.isEmpty())
        request.secretHeaders.emplace_back("Authorization", m_bearer);
    if (m_patience)
        request.timeout = std::min(request.timeout, *m_patience);
    auto response = accepted(co_await m_http.send(std::move(request)), intent);
    if (!response)
        co_return fail(m_hidden.redacted(response.error()));
    co_return response;
}

} // namespace dlo::ezgh
