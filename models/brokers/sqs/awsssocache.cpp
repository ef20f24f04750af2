// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsssocache.h"

#include "brokers/jsonread.h"
#include "brokers/sqs/awssource.h"
#include "core/userfile.h"
#include "json/jsonwrite.h"
#include "core/savefile.h"

#include <QFile>
#include <QTimeZone>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qint64 longestSsoEntry = qint64(64) * 1024;
constexpr EpochMs ssoRefreshWindow = EpochMs(15) * 60 * 1000;
constexpr std::array ssoRefreshKeys{"clientId"_L1, "clientSecret"_L1, "refreshToken"_L1};

using SsoMembers = QMap<QString, QByteArray>;

SsoMembers parseSsoMembers(const QByteArray &json)
{
    SsoMembers members;
    if (const auto parsed = jsonread::JsonAnswer::read(json)) {
        for (const auto &[name, value] : jsonread::JsonMembers(parsed->root()).inOrder())
            members.insert(name, value.raw().toByteArray());
    }
    return members;
}

QByteArray writeSsoMembers(const SsoMembers &members)
{
    QByteArray json = "{";
    for (const auto &[name, value] : members.asKeyValueRange()) {
        if (json.size() > 1)
            json += ',';
        jsonwrite::appendString(json, name);
        json += ':' + value;
    }
    return json + '}';
}

//! Empty unless the member is a string.
QByteArray ssoText(const SsoMembers &members, QLatin1StringView key)
{
    const QByteArray json = members.value(key);
    return jsonread::JsonValue(json).toBytes().value_or(QByteArray());
}

SsoMembers readSsoEntry(const QString &path)
{
    const auto file = userfile::open(path);
    return file ? parseSsoMembers((*file)->read(longestSsoEntry)) : SsoMembers();
}

} // namespace

AwsSsoCache::AwsSsoCache(QString path)
    : m_path(std::move(path))
    , m_entry(readSsoEntry(m_path))
{ }

std::optional<EpochMs> AwsSsoCache::time(QLatin1StringView key) const
{
    // Early versions of the AWS CLI wrote the zone as "UTC".
    return jsonread::parseTime(ssoText(m_entry, key).replace("UTC", "Z"));
}

Secret AwsSsoCache::token(EpochMs now) const
{
    const auto expiry = time("expiresAt"_L1);
    return expiry && *expiry <= now ? Secret() : Secret(ssoText(m_entry, "accessToken"_L1));
}

bool AwsSsoCache::wantsRefresh(EpochMs now) const
{
    const auto expiry = time("expiresAt"_L1);
    return expiry && *expiry - now < ssoRefreshWindow && time("registrationExpiresAt"_L1).value_or(now) > now
        && std::ranges::all_of(ssoRefreshKeys,
                               [this](QLatin1StringView key) { return !ssoText(m_entry, key).isEmpty(); });
}

HttpRequest AwsSsoCache::refreshRequest(const QUrl &oidc) const
{
    SsoMembers body{{u"grantType"_s, R"("refresh_token")"}};
    for (const auto key : ssoRefreshKeys)
        body.insert(key, m_entry.value(key));
    QUrl url = oidc.adjusted(QUrl::StripTrailingSlash);
    url.setPath((url.path() == u'/' ? QString() : url.path()) + "/token"_L1);
    return {.verb = "POST",
            .url = url,
            .headers = {{"Content-Type", "application/json"}},
            .secretBody = Secret(writeSsoMembers(body)),
            .maxBody = longestSsoEntry,
            .idempotent = false,
            .secretAnswer = true};
}

Result<void> AwsSsoCache::acceptRefresh(const HttpResponse &response, EpochMs now)
{
    if (response.status >= 500 || response.status == 429) {
        return fail({.kind = response.status == 429 ? ErrorKind::RateLimited : ErrorKind::Unavailable,
                     .httpStatus = response.status,
                     .code = u"sso-refresh"_s,
                     .retryAfter = response.retryAfter()});
    }
    const SsoMembers answer = parseSsoMembers(response.body);
    const int seconds = answer.value("expiresIn"_L1).toInt();
    if (response.status != 200 || ssoText(answer, "accessToken"_L1).isEmpty() || seconds <= 0)
        return fail(signInError(u"sso-login-needed"_s));
    // A sign-in, sign-out or refresh by another tool since the file was read must not be undone.
    const bool unchanged = readSsoEntry(m_path) == m_entry;
    const auto expiry = QDateTime::fromMSecsSinceEpoch(now, QTimeZone::UTC).addSecs(seconds);
    m_entry.insert("expiresAt"_L1, '"' + expiry.toString(Qt::ISODate).toLatin1() + '"');
    for (const auto key : {"accessToken"_L1, "refreshToken"_L1}) {
        if (!ssoText(answer, key).isEmpty())
            m_entry.insert(key, answer.value(key));
    }
    if (unchanged)
        save();
    return {};
}

void AwsSsoCache::save() const
{
    SaveFile file(m_path);
    if (file.open(QIODevice::WriteOnly) && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner)) {
        file.write(writeSsoMembers(m_entry));
        file.commit();
    }
}

} // namespace dlo::sqs
