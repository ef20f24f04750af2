// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awscredentials.h"

#include <QFile>
#include <QPointer>
#include <QTimeZone>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! Renewed when they end within this time, so that no request is under way when they do.
constexpr EpochMs renewBefore = EpochMs(5) * 60 * 1000;
constexpr std::chrono::seconds stsTimeout{20};
constexpr qint64 longestCredentials = qint64(64) * 1024;

Error authError(const QString &code, const QString &words = {})
{
    return {.kind = ErrorKind::Auth, .code = code, .serverText = words};
}

QUrl awsUrl(const QString &service, const QByteArray &region)
{
    const QString suffix = region.startsWith("cn-") ? u".amazonaws.com.cn"_s : u".amazonaws.com"_s;
    return QUrl(u"https://"_s + service + u'.' + QString::fromLatin1(region) + suffix + u'/');
}

Result<HttpResponse> harmless(Result<HttpResponse> response)
{
    if (!response)
        response.error().mayHaveHappened = false;
    return response;
}

} // namespace

AwsCredentials::AwsCredentials(HttpClient *http, std::shared_ptr<AwsClock> clock, Credential credential,
                               QString profile, AwsEnvironment environment)
    : m_http(http)
    , m_clock(std::move(clock))
    , m_credential(std::move(credential))
    , m_profile(std::move(profile))
    , m_environment(std::move(environment))
{
    m_hidden->addCredential(m_credential.secret);
    if (m_credential.kind == CredentialKind::Ambient) {
        m_hidden->addCredential(keysOf(m_environment).secretKey);
        m_hidden->addCredential(keysOf(m_environment).sessionToken);
    }
}

QString AwsCredentials::profile() const
{
    if (!m_profile.isEmpty())
        return m_profile;
    const auto older = m_environment.variable(u"AWS_DEFAULT_PROFILE"_s);
    return older.isEmpty() ? m_environment.variable(u"AWS_PROFILE"_s) : older;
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
    const auto profiles = AwsProfiles::read(m_environment);
    return profiles ? profiles->value(profile().isEmpty() ? u"default"_s : profile(), u"region"_s) : QByteArray();
}

bool AwsCredentials::isFresh() const
{
    return m_keys && (!m_keys->expiresAt || *m_keys->expiresAt - renewBefore > m_clock->now());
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
    const auto running = std::exchange(m_renewal, m_renewal ? m_renewal : std::make_shared<Renewal>());
    const auto renewal = m_renewal;
    const auto ended = std::make_shared<Wakeup>();
    renewal->waiting.push_back(ended);
    if (!running) {
        // Goes on by itself: this caller waits like those who come later.
        const auto runs = run(self, renewal);
        Q_UNUSED(runs);
    }
    co_await *ended;
    if (!renewal->result)
        co_return fail(renewal->result.error());
    co_return AwsKeys(renewal->result->keys);
}

QUrl AwsCredentials::stsUrl(const QByteArray &region) const
{
    const auto own = m_environment.endpointOf(u"STS"_s);
    return own.isValid() && !own.isEmpty() ? own : awsUrl(u"sts"_s, region);
}

HttpRequest AwsCredentials::stsRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                       const QByteArray &region) const
{
    const auto date = SigV4::amzDate(QDateTime::fromMSecsSinceEpoch(m_clock->now(), QTimeZone::UTC));
    HttpRequest request{.verb = "POST",
                        .url = url,
                        .headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"X-Amz-Date", date}},
                        .body = body,
                        .timeout = stsTimeout,
                        .maxBody = longestCredentials,
                        .secretAnswer = true};
    SignedParts parts{.path = url.path(QUrl::FullyEncoded).toLatin1(), .headers = request.headers, .body = body};
    parts.headers.emplace_back("host", SigV4::hostOf(url));
    if (!keys.sessionToken.isEmpty()) {
        parts.headers.emplace_back("x-amz-security-token", keys.sessionToken.reveal().toByteArray());
        request.secretHeaders.emplace_back("X-Amz-Security-Token", keys.sessionToken);
    }
    request.secretHeaders.emplace_back("Authorization", Secret(SigV4(region, "sts").authorization(parts, keys, date)));
    return request;
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<> AwsCredentials::run(std::shared_ptr<AwsCredentials> self, std::shared_ptr<Renewal> renewal)
{
    auto fetched = co_await fetch(self);
    if (fetched) {
        self->m_keys = *fetched;
        self->m_hidden->addSession(fetched->keys.secretKey);
        self->m_hidden->addSession(fetched->keys.sessionToken);
    } else if (self->m_keys && (!self->m_keys->expiresAt || *self->m_keys->expiresAt > self->m_clock->now())
               && fetched.error().kind != ErrorKind::Cancelled) {
        fetched = *self->m_keys; // those that are there are good for a little while yet
    }
    renewal->result = std::move(fetched);
    self->m_renewal.reset();
    for (const auto &waiter : std::exchange(renewal->waiting, {}))
        waiter->open();
}

Result<AwsSource> AwsCredentials::source() const
{
    if (m_credential.kind == CredentialKind::AccessKey) {
        AwsSource source{.keys = {.accessKeyId = m_credential.user.toUtf8(), .secretKey = m_credential.secret}};
        return source.keys.isEmpty() ? Result<AwsSource>(fail(authError(u"no-credentials"_s))) : source;
    }
    if (m_credential.kind != CredentialKind::Ambient)
        return fail(authError(u"credential-kind"_s));
    const auto name = profile();
    if (m_profile.isEmpty()) {
        if (const auto keys = keysOf(m_environment); !keys.isEmpty())
            return AwsSource{.keys = keys};
        // Falling back to a profile would sign as somebody else.
        if (!m_environment.variable(u"AWS_ACCESS_KEY_ID"_s).isEmpty())
            return fail(authError(u"environment-incomplete"_s));
    }
    const auto profiles = AwsProfiles::read(m_environment);
    if (!profiles)
        return fail(profiles.error());
    if (name.isEmpty() && !profiles->has(u"default"_s))
        return fail(authError(u"no-credentials"_s));
    return profiles->source(name.isEmpty() ? u"default"_s : name, m_environment);
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::fetch(std::shared_ptr<AwsCredentials> self)
{
    const auto source = self->source();
    if (!source)
        co_return fail(source.error());
    ExpiringKeys keys{.keys = source->keys};
    if (source->sso) {
        auto sso = co_await ssoKeys(self, *source->sso);
        if (!sso)
            co_return sso;
        keys = *sso;
    }
    for (const auto &role : source->roles) {
        const auto region = source->region.isEmpty() ? self->region({}) : source->region;
        auto assumed = co_await roleKeys(self, role, keys.keys, region.isEmpty() ? QByteArray("us-east-1") : region);
        if (!assumed)
            co_return assumed;
        keys = *assumed;
    }
    co_return keys;
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::ssoKeys(std::shared_ptr<AwsCredentials> self, AwsSso sso)
{
    QFile file(self->m_environment.ssoCachePath(sso.cacheName));
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.read(longestCredentials) : QByteArray();
    const auto token = tokens::readSsoToken(text, self->m_clock->now());
    if (!token)
        co_return fail(token.error());
    self->m_hidden->addSession(token->token);
    const auto own = self->m_environment.endpointOf(u"SSO"_s);
    const auto portal = own.isValid() && !own.isEmpty() ? own : awsUrl(u"portal.sso"_s, sso.region);
    if (!self->m_http)
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"closed"_s});
    const auto response
        = harmless(co_await self->m_http->send(tokens::roleCredentialsRequest(portal, sso, token->token)));
    if (!response)
        co_return fail(response.error());
    co_return tokens::readRoleCredentials(*response);
}

QCoro::Task<Result<ExpiringKeys>> AwsCredentials::roleKeys(std::shared_ptr<AwsCredentials> self, AwsRole role,
                                                           AwsKeys with, QByteArray region)
{
    auto request = self->stsRequest(self->stsUrl(region), tokens::writeAssumeRole(role), with, region);
    if (!self->m_http)
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"closed"_s});
    const auto response = harmless(co_await self->m_http->send(std::move(request)));
    if (!response)
        co_return fail(response.error());
    co_return tokens::readAssumeRole(*response);
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::sqs
