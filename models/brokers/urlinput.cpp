// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/urlinput.h"

#include "base/core/accessmanager.h"
#include "base/core/typedvalue.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

struct UrlTr
{
    Q_DECLARE_TR_FUNCTIONS(UrlTr)
};

} // namespace

QList<UrlScheme> UrlInput::webSchemes()
{
    return {{u"http"_s, 80, false}, {u"https"_s, 443, true}};
}

QUrl UrlInput::complete(const QString &typed, const QList<UrlScheme> &schemes)
{
    const QString text = typedvalue::unwrapped(typed);
    if (text.contains("://"_L1))
        return QUrl(text, QUrl::StrictMode);
    // In "https:/host" or "https//host" the scheme would become the host.
    static const QRegularExpression damagedScheme(u"\\A[A-Za-z]+(?::/|//)"_s);
    if (text.isEmpty() || text.contains(damagedScheme))
        return {};
    const QUrl bare(u"//"_s + text, QUrl::StrictMode);
    const auto plain = std::ranges::find(schemes, false, &UrlScheme::encrypted);
    const auto secure = std::ranges::find(schemes, true, &UrlScheme::encrypted);
    const bool encrypt = secure != schemes.end()
        && (plain == schemes.end() || !isLoopback(bare.host())
            || (bare.port() == secure->defaultPort && bare.port() != plain->defaultPort));
    return QUrl((encrypt                      ? secure->name
                     : plain == schemes.end() ? QString()
                                              : plain->name)
                    + "://"_L1 + text,
                QUrl::StrictMode);
}

UrlInput UrlInput::parse(const QString &typed, const QList<UrlScheme> &schemes)
{
    UrlInput result;
    if (typedvalue::unwrapped(typed).isEmpty())
        return result;
    QUrl url = complete(typed, schemes);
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
    const auto plain = std::ranges::find(schemes, false, &UrlScheme::encrypted);
    if (result.problem == Problem::None && !typed.contains("://"_L1) && plain != schemes.end()
        && plain->name != url.scheme())
        result.note = UrlTr::tr("TLS is assumed. For a server without TLS, use %1://.").arg(plain->name);
    return result;
}

QString UrlInput::problemText(const QList<UrlScheme> &schemes) const
{
    switch (problem) {
    case Problem::None:
    case Problem::Empty:
    case Problem::NotAnUrl:
        return {};
    case Problem::NoHost:
        return UrlTr::tr("The URL must include a host.");
    case Problem::HasQuery:
        return UrlTr::tr("The URL must not contain a query (“?”) or fragment (“#”).");
    case Problem::WrongScheme:
        break;
    }
    QString names;
    for (const UrlScheme &scheme : schemes) {
        const QString name = scheme.name + "://"_L1;
        names = names.isEmpty() ? name : UrlTr::tr("%1 or %2").arg(names, name);
    }
    const QString rule = UrlTr::tr("The URL must start with %1.").arg(names);
    return url.scheme().isEmpty() ? rule : UrlTr::tr("%1:// is not supported.").arg(url.scheme()) + u' ' + rule;
}

bool UrlInput::exposesCredential(CredentialKind kind, const QList<UrlScheme> &schemes) const
{
    const auto scheme = std::ranges::find(schemes, url.scheme(), &UrlScheme::name);
    // Of an access key only signatures travel.
    return needsSecret(kind) && kind != CredentialKind::AccessKey && scheme != schemes.end() && !scheme->encrypted
        && !isLoopback(url.host());
}

} // namespace dlo
