// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awscredentials.h"

#include <QPointer>
#include <QTimeZone>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! Renewed when they end within this time, so that no request is under way when they do.
constexpr EpochMs renewBefore = EpochMs(5) * 60 * 1000;
//! Some sources return the same keys until they expire. Asking for every request would start a process each time.
constexpr EpochMs renewalInterval = EpochMs(30) * 1000;
constexpr std::chrono::seconds stsTimeout{20};
constexpr qint64 longestCredentials = qint64(64) * 1024;

} // namespace

AwsCredentials::AwsCredentials(HttpClient *http, std::shared_ptr<AwsClock> clock, Credential credential,
                               QString profile, AwsEnvironment environment)
    : m_http(http)
    , m_clock(std::move(clock))
    , m_credential(std::move(credential))
    , m_profile(std::move(profile))
    , m_environment(std::move(environment))
    , m_process(m_environment)
{
    m_hidden->addCredential(m_credential.secret);
    if (m_credential.kind == CredentialKind::Ambient) {
        m_hidden->addCredential(keysOf(m_environment).secretKey);
        m_hidden->addCredential(keysOf(m_environment).sessionToken);
    }
}

QByteArray AwsCredentials::region(const QString &given) const
{
    for (const auto &region :
         {given, m_environment.variable(u"AWS_REGION"_s), m_environment.variable(u"AWS_DEFAULT_REGION"_s)}) {
        if (!region.trimmed().isEmpty())
            return region.trimmed().toLatin1();
    }
    if (m_credential.kind != CredentialKind::Ambient)
        return {};
    return settings().region().toLatin1();
}

void AwsCredentials::setRole(AwsRole role, QByteArray region)
{
    m_role = std::move(role);
    m_roleRegion = std::move(region);
}

bool AwsCredentials::isFresh() const
{
    if (!m_keys || !m_keys->expiresAt)
        return m_keys.has_value();
    const EpochMs now = m_clock->now();
    const EpochMs left = *m_keys->expiresAt - now;
    return left > renewBefore || (left > 0 && now < m_renewedAt + renewalInterval);
}

bool AwsCredentials::renew(const AwsKeys &refused)
{
    if (m_credential.kind != CredentialKind::Ambient)
        return false;
    // Somebody else may have got new ones meanwhile.
    if (m_keys && m_keys->keys.secretKey.reveal() == refused.secretKey.reveal())
        m_keys.reset();
    return true;
}

QCoro::Task<Result<AwsKeys>> AwsCredentials::keys()
{
    const auto self = shared_from_this();
    if (isAnonymous())
        co_return AwsKeys();
    if (isFresh())
        co_return AwsKeys(m_keys->keys); // a copy: co_return moves from what it is given
    const auto waiter = m_waiters.emplace_back(std::make_shared<Waiter>());
    if (m_waiters.size() == 1)
        run(); // goes on by itself: this caller waits like those who come later
    co_await waiter->done;
    if (!waiter->result)
        co_return fail(attributedTo(Component::AwsSignIn, waiter->result.error()));
    co_return AwsKeys(waiter->result->keys);
}

QUrl AwsCredentials::stsUrl(const QByteArray &region) const
{
    return settings().endpoint(AwsService::Sts, QString::fromLatin1(region));
}

HttpRequest AwsCredentials::stsRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                       const QByteArray &region) const
{
    HttpRequest request = queryRequest(url, body, keys, SigV4(region, "sts"));
    request.timeout = stsTimeout;
    request.maxBody = longestCredentials;
    request.secretAnswer = true;
    request.component = Component::AwsSignIn;
    return request;
}

HttpRequest AwsCredentials::queryRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                         SigV4 signer) const
{
    const auto date = SigV4::amzDate(QDateTime::fromMSecsSinceEpoch(m_clock->now(), QTimeZone::UTC));
    HttpRequest request{.verb = "POST",
                        .url = url,
                        .headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"X-Amz-Date", date}},
                        .body = body};
    if (url.path().isEmpty())
        request.url.setPath(u"/"_s);
    SignedParts parts{
        .path = request.url.path(QUrl::FullyEncoded).toLatin1(), .headers = request.headers, .body = body};
    parts.headers.emplace_back("host", SigV4::hostOf(url));
    if (!keys.sessionToken.isEmpty()) {
        parts.headers.emplace_back("x-amz-security-token", keys.sessionToken.reveal().toByteArray());
        request.secretHeaders.emplace_back("X-Amz-Security-Token", keys.sessionToken);
    }
    request.secretHeaders.emplace_back("Authorization", Secret(signer.authorization(parts, keys, date)));
    return request;
}

QCoro::Task<> AwsCredentials::run()
{
    const auto self = shared_from_this();
    auto fetched = co_await fetch();
    m_renewedAt = m_clock->now();
    if (fetched) {
        m_keys = *fetched;
        m_hidden->addSession(fetched->keys.secretKey);
        m_hidden->addSession(fetched->keys.sessionToken);
    } else if (m_keys && (!m_keys->expiresAt || *m_keys->expiresAt > m_clock->now())
               && fetched.error().kind != ErrorKind::Cancelled) {
        fetched = *m_keys; // those that are there are good for a little while yet
    }
    for (const auto &waiter : std::exchange(m_waiters, {})) {
        waiter->result = fetched;
        waiter->done.open();
    }
}

Result<AwsSource> AwsCredentials::source(const AwsSettings &settings) const
{
    if (m_credential.kind == CredentialKind::Ambient)
        return settings.source();
    if (m_credential.kind != CredentialKind::AccessKey)
        return fail(signInError(u"credential-kind"_s));
    AwsSource entered{.keys = {.accessKeyId = m_credential.user.toUtf8(), .secretKey = m_credential.secret}};
    if (entered.keys.isEmpty())
        return fail(signInError(u"no-credentials"_s));
    return entered;
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::fetch()
{
    const AwsSettings current = settings();
    const auto from = source(current);
    if (!from)
        co_return fail(from.error());
    auto got = co_await firstKeys(*from, current.profile());
    if (!from->needsCli()) { // the CLI has assumed the roles itself
        QByteArray stsRegion = from->region.isEmpty() ? current.region().toLatin1() : from->region;
        if (stsRegion.isEmpty())
            stsRegion = "us-east-1";
        for (const auto &role : from->roles) {
            if (got)
                got = co_await assume(role, got->keys, stsRegion);
        }
    }
    // A role may not assume itself unless its trust policy says so.
    if (got && !m_role.arn.isEmpty() && (from->roles.empty() || from->roles.back().arn != m_role.arn))
        got = co_await assume(m_role, got->keys, m_roleRegion);
    if (got)
        m_sourceName = from->name();
    co_return got;
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::assume(AwsRole role, AwsKeys keys, QByteArray region)
{
    if (!m_http)
        co_return fail(closedError());
    m_hidden->addSession(keys.sessionToken);
    auto response = co_await m_http->send(stsRequest(stsUrl(region), tokens::writeAssumeRole(role), keys, region));
    if (!response)
        response.error().mayHaveHappened = false; // no queue was touched
    co_return response.and_then(tokens::readAssumeRole);
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::firstKeys(AwsSource source, QString profile)
{
    if (source.method != AwsMethod::Process && !source.needsCli())
        co_return ExpiringKeys{.keys = source.keys};
    auto printed = co_await m_process.keys(source, profile, !m_profile.isEmpty());
    if (printed && printed->expiresAt && *printed->expiresAt <= m_clock->now())
        co_return fail(signInError(u"credential-process-expired"_s, source.setting()));
    co_return printed;
}

} // namespace dlo::sqs
