// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitaddress.h"

#include "brokers/rabbitmq/rabbiterrortext.h"
#include "base/core/accessmanager.h"
#include "base/core/typedvalue.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>
#include <QUrlQuery>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

struct AddressTr
{
    Q_DECLARE_TR_FUNCTIONS(AddressTr)
};

constexpr int plainAmqpPort = 5672;
constexpr int tlsAmqpPort = 5671;
constexpr int plainManagementPort = 15672;
constexpr int tlsManagementPort = 15671;

bool isAmqps(const QUrl &url)
{
    return url.scheme() == "amqps"_L1;
}

int defaultAmqpPort(const QUrl &url)
{
    return isAmqps(url) ? tlsAmqpPort : plainAmqpPort;
}

QString canonicalHost(const QUrl &url)
{
    QString host = url.host(QUrl::FullyEncoded).toLower();
    while (host.endsWith(u'.'))
        host.chop(1);
    return host;
}

QString encodedVhostPath(const QString &vhost)
{
    return u'/' + QString::fromLatin1(QUrl::toPercentEncoding(vhost));
}

//! Drops the query and the fragment as well.
UrlInput parseWebAddress(const QString &typed)
{
    UrlInput input = UrlInput::parse(typed, UrlInput::webSchemes());
    if (input.problem == UrlInput::Problem::HasQuery)
        input.problem = UrlInput::Problem::None;
    static const QRegularExpression apiPath(u"/api(/.*)?$"_s);
    input.url = input.url.adjusted(QUrl::RemoveQuery | QUrl::RemoveFragment);
    input.url.setPath(input.url.path(QUrl::FullyEncoded).remove(apiPath), QUrl::TolerantMode);
    return input;
}

UrlInput fromManagementAddress(const QString &typed)
{
    UrlInput input = parseWebAddress(typed);
    if (input.problem != UrlInput::Problem::None)
        return input;
    static const QRegularExpression page(u"(?:#|/api)/(?:queues|exchanges|vhosts|policies)/([^/?#]+)"_s);
    const QString vhost = QUrl::fromPercentEncoding(page.match(typedvalue::unwrapped(typed)).captured(1).toUtf8());
    QUrl url;
    url.setScheme(input.url.scheme() == "https"_L1 ? u"amqps"_s : u"amqp"_s);
    url.setHost(input.url.host());
    if (!vhost.isEmpty() && vhost != u'/')
        url.setPath(encodedVhostPath(vhost), QUrl::TolerantMode);
    input.options.insert(managementUrlOption, input.url.toString(QUrl::FullyEncoded));
    input.url = url;
    input.note = AddressTr::tr("This was read as the management URL. Check the AMQP port (%1) and the vhost (%2).")
                     .arg(QString::number(defaultAmqpPort(url)), vhostOf(url));
    return input;
}

//! Never quotes the query: its "password" unlocks a key file.
QString ignoredQueryNote(const QUrlQuery &query)
{
    const QStringList aboutTls{u"cacertfile"_s, u"certfile"_s,       u"keyfile"_s,
                               u"verify"_s,     u"auth_mechanism"_s, u"ssl_options"_s};
    if (std::ranges::any_of(aboutTls, [&query](const QString &name) { return query.hasQueryItem(name); }))
        return AddressTr::tr("URL parameters are ignored. Set certificates in the connection's network settings.");
    return AddressTr::tr("URL parameters are ignored. The program sets its own heartbeat, timeouts and limits.");
}

} // namespace

QList<UrlScheme> amqpSchemes()
{
    return {{u"amqp"_s, plainAmqpPort, false}, {u"amqps"_s, tlsAmqpPort, true}};
}

UrlInput parseRabbitAddress(const QString &typed)
{
    UrlInput input = UrlInput::parse(typed, amqpSchemes());
    if (input.problem == UrlInput::Problem::WrongScheme)
        return fromManagementAddress(typed);
    // A fragment, or a query with '@', is more likely the rest of a password that was not escaped.
    if (input.problem == UrlInput::Problem::HasQuery && !input.url.hasFragment() && !input.url.query().contains(u'@')) {
        input.problem = UrlInput::Problem::None;
        input.note = ignoredQueryNote(QUrlQuery(input.url));
        input.url = input.url.adjusted(QUrl::RemoveQuery);
    }
    return input;
}

QString vhostOf(const QUrl &url)
{
    QByteArray path = url.path(QUrl::FullyEncoded).toLatin1().mid(1);
    while (path.endsWith('/'))
        path.chop(1);
    return path.isEmpty() ? u"/"_s : QUrl::fromPercentEncoding(path);
}

QString rabbitAddressKey(const QUrl &url)
{
    return url.scheme() + "://"_L1 + canonicalHost(url) + u':' + QString::number(url.port(defaultAmqpPort(url)))
        + encodedVhostPath(vhostOf(url));
}

bool mayBeSameVhost(const BrokerEndpoint &one, const BrokerEndpoint &other)
{
    const auto hostsOf = [](const BrokerEndpoint &endpoint) {
        QSet<QString> hosts;
        for (const QUrl &url : {endpoint.url, managementUrlOf(endpoint)})
            hosts.insert(isLoopback(canonicalHost(url)) ? u"localhost"_s : canonicalHost(url));
        return hosts;
    };
    return vhostOf(one.url) == vhostOf(other.url) && hostsOf(one).intersects(hostsOf(other));
}

AmqpSettings amqpSettingsOf(const BrokerEndpoint &endpoint, const std::shared_ptr<SecretCommand> &command)
{
    const bool hasLogin = endpoint.credential.kind == CredentialKind::UserLogin;
    return {.host = endpoint.url.host(QUrl::FullyEncoded),
            .port = quint16(endpoint.url.port(defaultAmqpPort(endpoint.url))),
            .encrypted = isAmqps(endpoint.url),
            .tls = endpoint.tls,
            .dialer = Dialer(endpoint.tls.proxy),
            .vhost = vhostOf(endpoint.url),
            .user = hasLogin ? endpoint.credential.user : QString(),
            .password = hasLogin ? endpoint.credential.secret : Secret(),
            .passwordCommand = command};
}

QString managementUrlProblem(const QString &text)
{
    const UrlInput input = parseWebAddress(text);
    if (input.hadUserInfo())
        return AddressTr::tr("The management URL must not contain a username or password.");
    if (input.problem != UrlInput::Problem::None)
        return AddressTr::tr("Invalid management URL. Example: https://rabbit.example.com:15671.");
    return {};
}

QUrl managementUrlOf(const BrokerEndpoint &endpoint)
{
    if (const QString given = endpoint.options.value(managementUrlOption); !given.isEmpty())
        return parseWebAddress(given).url;
    QUrl url;
    url.setScheme(isAmqps(endpoint.url) ? u"https"_s : u"http"_s);
    url.setHost(endpoint.url.host());
    url.setPort(isAmqps(endpoint.url) ? tlsManagementPort : plainManagementPort);
    return url;
}

ManagementSettings managementSettingsOf(const BrokerEndpoint &endpoint, const std::shared_ptr<HttpSignIn> &signIn)
{
    const AmqpSettings amqp = amqpSettingsOf(endpoint);
    return {.url = managementUrlOf(endpoint),
            .vhost = amqp.vhost,
            .user = amqp.user,
            .password = amqp.password,
            .tls = amqp.tls,
            .signIn = signIn};
}

std::optional<Error> managementRefusal(const BrokerEndpoint &endpoint)
{
    if (endpoint.credential.kind != CredentialKind::UserLogin)
        return Error{.kind = ErrorKind::Auth, .code = clienterror::managementNeedsPassword};
    const QUrl url = managementUrlOf(endpoint);
    if (isAmqps(endpoint.url) && url.scheme() != "https"_L1 && !isLoopback(url.host()))
        return Error{.kind = ErrorKind::Rejected, .code = clienterror::managementUnencrypted};
    return std::nullopt;
}

bool isManagementUrlDoubtful(const BrokerEndpoint &endpoint)
{
    const int usual = defaultAmqpPort(endpoint.url);
    return endpoint.options.value(managementUrlOption).isEmpty() && endpoint.url.port(usual) != usual;
}

} // namespace dlo::rabbitmq
