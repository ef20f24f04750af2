// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenauth.h"

#include "base/json/jsonwrite.h"
#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenjson.h"

#include <QNetworkCookie>

#include <QRegularExpression>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! The cookie \a name or, because the proxy's can be renamed, the first that has the form of a JWT.
QNetworkCookie sessionCookie(const HttpResponse &response, QByteArrayView name)
{
    QList<QNetworkCookie> cookies;
    for (const auto &[field, value] : response.headers) {
        if (field.compare("set-cookie", Qt::CaseInsensitive) == 0)
            cookies += QNetworkCookie::parseCookies(value);
    }
    auto found = std::ranges::find(cookies, name.toByteArray(), &QNetworkCookie::name);
    if (found == cookies.end())
        found = std::ranges::find_if(cookies,
                                     [](const QNetworkCookie &cookie) { return cookie.value().startsWith("eyJ"); });
    return found == cookies.end() ? QNetworkCookie() : *found;
}

//! The token in the answer of /auth/session-token; the name of the member is not established.
QByteArray tokenIn(const HttpResponse &response)
{
    const auto answer = response.status == 200 ? JsonAnswer::read(response.body) : fail(Error{});
    if (!answer)
        return {};
    JsonMembers members(answer->root());
    static constexpr std::array<const char *, 5> names{"token", "access_token", "accessToken", "sessionToken", "jwt"};
    for (const auto *name : names) {
        if (const auto token = members.text(name); token && !token->isEmpty())
            return token->toLatin1();
    }
    return {};
}

Error authError(const QString &code, const HttpResponse &response)
{
    return {.kind = ErrorKind::Auth,
            .httpStatus = response.status,
            .code = code,
            .serverText = readComplaint(response.body).words()};
}

} // namespace

bool asksForBasic(const HttpResponse &response)
{
    static const QRegularExpression scheme(u"(^|,)\\s*basic\\b"_s, QRegularExpression::CaseInsensitiveOption);
    return response.status == 401 && std::ranges::any_of(response.headers, [](const auto &field) {
               return field.first.compare("www-authenticate", Qt::CaseInsensitive) == 0
                   && QString::fromLatin1(field.second).contains(scheme);
           });
}

QueenAuth::QueenAuth(HttpClient *http, const BrokerEndpoint &endpoint)
    : m_http(http)
    , m_credential(endpoint.credential)
    , m_signIn(std::make_shared<HttpSignIn>(endpoint))
{ }

QueenAuth::~QueenAuth()
{
    if (m_waking)
        m_waking->abandoned = true;
}

void QueenAuth::setDoor(Door door, QUrl login, QUrl sessionToken)
{
    m_door = door;
    if (door == Door::Basic)
        m_header.clear();
    m_login = std::move(login);
    m_sessionToken = std::move(sessionToken);
}

void QueenAuth::setBearer(QByteArrayView token)
{
    m_header = "Authorization";
    m_value = Secret("Bearer " + token.toByteArray());
    ++m_session;
}

void QueenAuth::setCookie(QByteArrayView name, QByteArrayView value)
{
    m_header = "Cookie";
    m_value = Secret(name.toByteArray() + '=' + value.toByteArray());
    m_hidden->addSession(Secret(value.toByteArray()));
    ++m_session;
}

HttpSignIn::Scheme QueenAuth::scheme() const
{
    if (m_credential.kind == CredentialKind::Token || m_credential.kind == CredentialKind::ApiKey)
        return HttpSignIn::Scheme::Bearer;
    return m_door == Door::Basic ? HttpSignIn::Scheme::Basic : HttpSignIn::Scheme::None;
}

QCoro::Task<Result<HttpResponse>> QueenAuth::sendWithoutCredential(HttpRequest request)
{
    if (m_credential.kind == CredentialKind::None)
        return send(std::move(request));
    // A 401 is then expected, and says nothing about a header.
    return m_signIn->send(
        m_http, std::move(request), HttpSignIn::Scheme::None,
        [](const Result<HttpResponse> &response) { return !response && HttpSignIn::isRejection(response); });
}

QCoro::Task<Result<HttpResponse>> QueenAuth::send(HttpRequest request)
{
    if (!m_header.isEmpty())
        request.secretHeaders.emplace_back(m_header, m_value);
    // The CSRF check of the 2.x proxy refuses a write that has a cookie and no origin.
    if (m_header == "Cookie" && m_door == Door::RustProxy && request.verb != "GET")
        request.headers.emplace_back("Origin", m_login.toEncoded(QUrl::RemoveUserInfo | QUrl::RemovePath));
    return m_signIn->send(m_http, std::move(request), scheme());
}

HttpRequest QueenAuth::loginRequest(const Secret &password) const
{
    const bool isForm = m_door == Door::RustProxy;
    QByteArray body;
    if (isForm) {
        body = "email=" + QUrl::toPercentEncoding(m_credential.user)
            + "&password=" + password.reveal().toByteArray().toPercentEncoding();
    } else {
        body = "{";
        jsonwrite::appendMember(body, "username", m_credential.user);
        body += R"(,"password":)";
        jsonwrite::appendString(body, password.reveal());
        body += '}';
    }
    return {.verb = "POST",
            .url = m_login,
            .headers = {{"Content-Type", isForm ? "application/x-www-form-urlencoded" : "application/json"}},
            .secretBody = Secret(std::move(body)),
            .idempotent = false,
            .secretAnswer = true};
}

void QueenAuth::close()
{
    const auto signIn = m_signIn;
    // Only when one of those who waited for a login closes us: the others are resumed now, while their owner lives.
    if (const auto login = m_waking) {
        login->result = fail(Error{.kind = ErrorKind::Cancelled, .code = u"closed"_s});
        wake(*login);
    }
    signIn->close();
}

void QueenAuth::wake(Login &login)
{
    while (!login.waiting.empty()) {
        const auto waiter = login.waiting.front();
        login.waiting.erase(login.waiting.begin());
        waiter->open();
    }
}

QCoro::Task<Result<void>> QueenAuth::loginUnderWay()
{
    const auto login = m_underWay;
    if (!login)
        co_return Result<void>();
    const auto ended = std::make_shared<Wakeup>();
    login->waiting.push_back(ended);
    co_await *ended;
    co_return std::as_const(login->result);
}

QCoro::Task<Result<void>> QueenAuth::logIn()
{
    const auto login = m_underWay ? m_underWay : std::make_shared<Login>();
    if (!m_underWay) {
        m_underWay = login;
        // Goes on by itself: this caller waits like those who come later.
        const auto runs = run(login);
        Q_UNUSED(runs);
    }
    // Not under way any more: the HttpClient is closed.
    if (!m_underWay)
        co_return std::as_const(login->result);
    co_return co_await loginUnderWay();
}

QCoro::Task<> QueenAuth::run(std::shared_ptr<Login> login)
{
    login->result = co_await logInAlone();
    m_underWay.reset();
    m_waking = login;
    wake(*login);
    // Whoever was resumed may have let go of this object.
    if (!login->abandoned)
        m_waking.reset();
}

//! Twice if the password is refused and the secret command then prints another.
QCoro::Task<Result<HttpResponse>> QueenAuth::sendLogin()
{
    Result<HttpResponse> response;
    Secret refused;
    for (int tries = 0; tries < 2; ++tries) {
        const auto password = co_await m_signIn->credentialSecret(refused);
        if (!password)
            co_return fail(password.error());
        if (tries > 0 && password->reveal() == refused.reveal())
            break;
        response = co_await m_signIn->send(m_http, loginRequest(*password), HttpSignIn::Scheme::None);
        if (!response || response->status != 401 || asksForBasic(*response))
            break;
        refused = *password;
    }
    co_return response;
}

QCoro::Task<Result<void>> QueenAuth::logInAlone()
{
    m_header.clear();
    m_value = Secret();
    const auto response = co_await sendLogin();
    if (!response)
        co_return fail(response.error());
    if (asksForBasic(*response))
        co_return fail(authError(noLoginHere, *response));
    if (response->status == 401 || response->status == 400 || response->status == 403)
        co_return fail(authError(u"login-refused"_s, *response));
    if (response->status != 200 && response->status != 204 && response->status != 303) {
        auto error = errorOf(*response, Intent::Read);
        // A broker without users has no such route: the credential is of the wrong kind.
        if (error.kind == ErrorKind::RouteMissing)
            error = authError(noLoginHere, *response);
        co_return fail(error);
    }
    const auto cookie = sessionCookie(*response, m_door == Door::NodeProxy ? "token" : "queen_session");
    if (cookie.value().isEmpty())
        co_return fail(authError(u"no-session"_s, *response));
    setCookie(cookie.name(), cookie.value());
    if (m_door == Door::NodeProxy)
        co_return Result<void>();
    // A bearer is what the other routes are documented with; the cookie alone works too (queen-http.md 5.4).
    const HttpRequest ask{.url = m_sessionToken, .secretAnswer = true};
    const auto session = co_await send(ask);
    if (!session && session.error().kind == ErrorKind::Cancelled)
        co_return fail(session.error());
    if (const auto token = session ? tokenIn(*session) : QByteArray(); !token.isEmpty()) {
        m_hidden->addSession(Secret(token));
        setBearer(token);
    }
    co_return Result<void>();
}

} // namespace dlo::queen
