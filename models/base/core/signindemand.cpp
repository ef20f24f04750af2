// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/signindemand.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Error signInRequired(int status, const QUrl &page)
{
    return {.kind = ErrorKind::Auth,
            .httpStatus = status,
            .code = ErrorCode::SignInRequired,
            .serverText = page.toDisplayString(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment)
                              .left(Error::maxServerText)};
}

//! The same resource, perhaps under another scheme, host or prefix.
bool isSameResource(const QUrl &asked, const QUrl &target)
{
    return asked.adjusted(QUrl::StripTrailingSlash).fileName() == target.adjusted(QUrl::StripTrailingSlash).fileName();
}

std::optional<QUrl> diversionOf(const HttpRequest &request, const HttpResponse &response)
{
    const QByteArray location = response.header("location").trimmed();
    // 303 is how a login form reports success.
    if (response.status / 100 != 3 || location.isEmpty() || (response.status == 303 && !request.secretBody.isEmpty()))
        return std::nullopt;
    const QUrl target = request.url.resolved(QUrl::fromEncoded(location));
    return isSameResource(request.url, target) ? std::nullopt : std::optional(target);
}

QStringList addressWords(const QUrl &url)
{
    static const QRegularExpression separator(u"[./?&=]"_s);
    return url.toString().split(separator);
}

//! Only words that the broker's own address lacks count.
bool namesSignIn(const QUrl &asked, const QUrl &target)
{
    static const QRegularExpression word(
        u"(sign|log)[-_]?(in|on)|auth|\\b(sso|idp)\\b|saml|oidc|openid|^(client_id|redirect_ur[il]|rd)$"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList words = addressWords(target);
    words.removeIf([own = addressWords(asked)](const QString &each) { return own.contains(each); });
    return !words.filter(word).isEmpty();
}

} // namespace

std::optional<Error> signInRedirect(const HttpRequest &request, const HttpResponse &response)
{
    const auto target = diversionOf(request, response);
    if (!target || !namesSignIn(request.url, *target))
        return std::nullopt;
    return signInRequired(response.status, *target);
}

std::optional<Error> signInDemand(const HttpRequest &request, const HttpResponse &response)
{
    if (const auto target = diversionOf(request, response)) {
        Error error = signInRequired(response.status, *target);
        error.mayHaveHappened = !request.idempotent && !namesSignIn(request.url, *target);
        return error;
    }
    if (!response.header("content-type").toLower().contains("html") || !request.secretBody.isEmpty())
        return std::nullopt;
    static const QRegularExpression title(u"<title>[^<]{0,200}\\b(sign|log)[- ]?in\\b"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    const bool isSignInPage = response.status == 403 && QString::fromUtf8(response.body.left(16'384)).contains(title);
    if (isSignInPage || !isSameResource(request.url, response.finalUrl))
        return signInRequired(response.status, response.finalUrl);
    return std::nullopt;
}

} // namespace dlo
