// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/oauthtokens.h"

#include "brokers/jsonread.h"
#include "brokers/kafka/rderrors.h"
#include "brokers/signin/secretcommand.h"
#include "base/core/accessmanager.h"
#include "base/core/requestthrottle.h"

#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::kafka {

namespace {

constexpr auto mskTokenLifetime = 900s;

Error oidcRefusal(const HttpResponse &response, const QString &reason)
{
    const ErrorKind kind = response.status >= 500 ? ErrorKind::Unavailable
        : response.status == 429                  ? ErrorKind::RateLimited
                                                  : ErrorKind::Auth;
    Error error = transportError(kind, errors::tokenFailed, u"HTTP %1 %2"_s.arg(response.status).arg(reason).trimmed());
    error.httpStatus = response.status;
    error.component = Component::IdentityProvider;
    return error;
}

} // namespace

Secret mskToken(const sqs::AwsKeys &keys, const QByteArray &region, EpochMs now)
{
    const QByteArray host = "kafka." + region + ".amazonaws.com";
    const QByteArray date = sqs::SigV4::amzDate(QDateTime::fromMSecsSinceEpoch(now, QTimeZone::UTC));
    const QByteArray scope = keys.accessKeyId + '/' + date.first(8) + '/' + region + "/kafka-cluster/aws4_request";
    QByteArray query = "Action=kafka-cluster%3AConnect&X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential="
        + scope.toPercentEncoding() + "&X-Amz-Date=" + date
        + "&X-Amz-Expires=" + QByteArray::number(qint64(mskTokenLifetime.count())) + "&X-Amz-SignedHeaders=host";
    if (!keys.sessionToken.isEmpty())
        query += "&X-Amz-Security-Token=" + keys.sessionToken.reveal().toByteArray().toPercentEncoding();
    // A presigned URL has the same signature as the Authorization header, which ends with it.
    const QByteArray header
        = sqs::SigV4(region, "kafka-cluster")
              .authorization({.verb = "GET", .query = query, .headers = {{"host", host}}}, keys, date);
    const QByteArray url = "https://" + host + "/?" + query
        + "&X-Amz-Signature=" + header.sliced(header.lastIndexOf('=') + 1) + "&User-Agent=dead-letter-office";
    return Secret(url.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

QString mskRegion(const QString &address)
{
    const QStringList labels = sqs::awsSubdomain(address.section(u':', 0, 0)).split(u'.');
    const bool isMsk = labels.size() >= 2 && labels.at(labels.size() - 2).startsWith(u"kafka");
    return isMsk ? labels.last() : QString();
}

bool isAwsRegion(const QString &name)
{
    return sqs::isRegionName(name);
}

OAuthTokens::OAuthTokens(KafkaSettings settings, std::shared_ptr<HiddenSecrets> hidden, sqs::AwsClock::Source clock)
    : m_settings(std::move(settings))
    , m_hidden(std::move(hidden))
    , m_clock(std::make_shared<sqs::AwsClock>(std::move(clock)))
{
    m_http.throttle().enable();
}

void OAuthTokens::close()
{
    const auto self = shared_from_this();
    m_http.close();
    if (m_settings.secretCommand)
        m_settings.secretCommand->close();
    if (m_aws)
        m_aws->close();
}

QCoro::Task<Result<OAuthToken>> OAuthTokens::token()
{
    const auto self = shared_from_this();
    if (m_token && m_clock->now() < m_token->renewAt)
        co_return OAuthToken(*m_token);
    const bool isFirst = !m_renewal;
    if (isFirst)
        m_renewal = std::make_shared<Renewal>();
    const auto renewal = m_renewal;
    Wakeup done;
    renewal->waiting.push_back(&done);
    if (isFirst)
        renew();
    co_await done;
    co_return Result<OAuthToken>(renewal->result);
}

void OAuthTokens::forget(const Secret &refused)
{
    m_token.reset();
    if (m_settings.secretCommand)
        m_settings.secretCommand->reject(refused);
}

//! The command prints the token or the password itself, or the OIDC client secret.
QCoro::Task<Result<OAuthToken>> OAuthTokens::requestWithCommand()
{
    Result<OAuthToken> issued;
    for (int tries = 0; tries < 2; ++tries) {
        const auto printed = co_await m_settings.secretCommand->get();
        if (!printed)
            co_return fail(printed.error());
        if (m_settings.sasl != SaslMode::Oidc) {
            issued = lasting(printed->secret, 24h);
            issued->renewAt = std::min(issued->renewAt, printed->renewAt);
            break;
        }
        if (std::exchange(m_settings.credential.secret, printed->secret).reveal() != printed->secret.reveal())
            m_hidden->addCredential(printed->secret);
        else if (tries > 0)
            break;
        issued = co_await request();
        if (issued || issued.error().kind != ErrorKind::Auth)
            break;
        m_settings.secretCommand->reject(printed->secret);
    }
    co_return issued;
}

QCoro::Task<> OAuthTokens::renew()
{
    const auto self = shared_from_this();
    const auto renewal = m_renewal;
    auto requesting = m_settings.secretCommand ? requestWithCommand() : request();
    renewal->result = co_await std::move(requesting);
    if (renewal->result) {
        m_token = *renewal->result;
        m_hidden->addSession(m_token->value);
    } else if (m_token && m_clock->now() < m_token->expiresAt && !m_http.isClosed()) {
        renewal->result = *m_token;
    }
    m_renewal.reset();
    // In the order of the calls, which is the order of the records that they produce.
    for (Wakeup *waiting : renewal->waiting)
        waiting->open();
}

QCoro::Task<Result<OAuthToken>> OAuthTokens::request()
{
    if (m_settings.sasl == SaslMode::Token)
        co_return lasting(m_settings.credential.secret, 24h); // the broker knows when it really expires
    if (!m_isHttpReady) {
        if (const auto ready = m_http.setTls(m_settings.tokenTls); !ready)
            co_return fail(ready.error());
        m_isHttpReady = true;
    }
    if (m_settings.sasl == SaslMode::MskIam)
        co_return co_await presign();
    co_return co_await requestOidc();
}

QCoro::Task<Result<OAuthToken>> OAuthTokens::requestOidc()
{
    const QUrl &url = m_settings.tokenUrl;
    if (url.scheme() != u"https" && (url.scheme() != u"http" || !isLoopback(url.host())))
        co_return fail(transportError(ErrorKind::Rejected, errors::badSettings, u"the token URL must use https"_s));
    // Not form-encoded first, as in Kafka's own clients, whose settings users bring along.
    const Secret login(m_settings.credential.user.toUtf8() + ':' + m_settings.credential.secret.reveal().toByteArray());
    HttpRequest post{.verb = "POST", .url = url, .body = "grant_type=client_credentials"};
    post.headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"Accept", "application/json"}};
    post.secretHeaders = {{"Authorization", Secret("Basic " + login.reveal().toByteArray().toBase64())}};
    if (!m_settings.scope.isEmpty())
        post.body += "&scope=" + QUrl::toPercentEncoding(m_settings.scope);
    if (!m_settings.audience.isEmpty())
        post.body += "&audience=" + QUrl::toPercentEncoding(m_settings.audience);
    post.timeout = m_settings.timeout;
    post.maxBody = qint64(1024) * 1024;
    post.secretAnswer = true;
    m_hidden->addSession(login);

    const auto response = co_await m_http.send(std::move(post));
    if (!response) {
        const Error &error = response.error();
        if (error.kind == ErrorKind::Cancelled)
            co_return fail(closedError());
        const QString reason = error.serverText.isEmpty() ? error.code.text() : error.serverText;
        co_return fail(
            attributedTo(Component::IdentityProvider, transportError(error.kind, errors::tokenFailed, reason)));
    }
    const auto json = jsonread::JsonAnswer::read(response->body);
    if (!json || !json->root().isObject())
        co_return fail(oidcRefusal(*response, u"(not a JSON object)"_s));
    jsonread::JsonMembers members(json->root());
    const QString value = members.text("access_token").value_or(QString());
    if (response->status != 200 || value.isEmpty()) {
        const QString reason = members.text("error").value_or(u"(no access_token)"_s) + u' '
            + members.text("error_description").value_or(QString());
        co_return fail(oidcRefusal(*response, reason));
    }
    // Some providers send the number as a string.
    qint64 seconds
        = members.integer("expires_in").value_or(members.text("expires_in").value_or(QString()).toLongLong());
    seconds = seconds > 0 ? std::min<qint64>(seconds, 86400) : 300;
    co_return lasting(Secret(value.toUtf8()), std::chrono::seconds(seconds));
}

QCoro::Task<Result<OAuthToken>> OAuthTokens::presign()
{
    if (!m_aws)
        m_aws = std::make_shared<sqs::AwsCredentials>(&m_http, m_clock, m_settings.credential, m_settings.awsProfile,
                                                      sqs::AwsEnvironment::ofThisProcess());
    const QByteArray region = m_aws->region(m_settings.awsRegion.isEmpty() ? mskRegion(m_settings.bootstrap.value(0))
                                                                           : m_settings.awsRegion);
    if (!sqs::isRegionName(QString::fromLatin1(region)))
        co_return fail(transportError(ErrorKind::Rejected, errors::noRegion));
    const MskRole &role = m_settings.awsRole;
    m_aws->setRole({.arn = role.arn, .sessionName = role.sessionName, .externalId = role.externalId},
                   m_settings.stsRegion.isEmpty() ? region : m_settings.stsRegion.toLatin1());
    const auto keys = co_await m_aws->keys();
    if (!keys)
        co_return fail(keys.error());
    // Temporary keys may expire before the URL does, so sign again long before that.
    OAuthToken signedUrl = lasting(mskToken(*keys, region, m_clock->now()), mskTokenLifetime);
    signedUrl.renewAt = m_clock->now() + 60'000;
    co_return signedUrl;
}

OAuthToken OAuthTokens::lasting(Secret value, std::chrono::milliseconds lifetime) const
{
    const EpochMs now = m_clock->now();
    return {.value = std::move(value), .renewAt = now + lifetime.count() * 3 / 4, .expiresAt = now + lifetime.count()};
}

} // namespace dlo::kafka
