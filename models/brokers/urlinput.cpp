// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/urlinput.h"

#include "core/accessmanager.h"

#include <algorithm>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

QUrl withScheme(const QString &text, const QList<UrlScheme> &schemes)
{
    if (text.contains("://"_L1))
        return QUrl(text, QUrl::StrictMode);
    const bool remote = !isLoopback(QUrl(u"//"_s + text, QUrl::StrictMode).host());
    const auto scheme = std::ranges::find(schemes, remote, &UrlScheme::encrypted);
    return QUrl((scheme == schemes.end() ? schemes.value(0) : *scheme).name + "://"_L1 + text, QUrl::StrictMode);
}

} // namespace

UrlInput UrlInput::parse(const QString &typed, const QList<UrlScheme> &schemes)
{
    UrlInput result;
    const QString text = typed.trimmed();
    if (text.isEmpty())
        return result;
    QUrl url = withScheme(text, schemes);
    if (!url.isValid()) {
        result.problem = Problem::NotAnUrl;
        return result;
    }
    result.user = url.userName(QUrl::FullyDecoded);
    if (const QString password = url.password(QUrl::FullyDecoded); !password.isEmpty())
        result.password = Secret(password.toUtf8());
    url.setUserInfo({});
    if (!std::ranges::contains(schemes, url.scheme(), &UrlScheme::name))
        result.problem = Problem::WrongScheme;
    else if (url.host().isEmpty())
        result.problem = Problem::NoHost;
    else if (url.hasQuery() || url.hasFragment())
        result.problem = Problem::HasQuery;
    else
        result.problem = Problem::None;
    while (url.path(QUrl::FullyEncoded).endsWith(u'/')) // "%2F" is part of a name
        url.setPath(url.path(QUrl::FullyEncoded).chopped(1), QUrl::TolerantMode);
    result.url = url;
    return result;
}

bool UrlInput::exposesCredential(CredentialKind kind, const QList<UrlScheme> &schemes) const
{
    const auto scheme = std::ranges::find(schemes, url.scheme(), &UrlScheme::name);
    // Of an access key only signatures travel.
    return needsSecret(kind) && kind != CredentialKind::AccessKey && scheme != schemes.end() && !scheme->encrypted
        && !isLoopback(url.host());
}

} // namespace dlo
