// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaaddress.h"

#include "base/core/accessmanager.h"
#include "base/core/typedvalue.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

struct BootstrapTr
{
    Q_DECLARE_TR_FUNCTIONS(BootstrapTr)
};

constexpr int defaultKafkaPort = 9092;
constexpr QLatin1StringView plainScheme("kafka");
constexpr QLatin1StringView tlsScheme("kafkas");

QUrl serverUrl(const QString &server)
{
    return QUrl(u"//"_s + server, QUrl::StrictMode);
}

QString serverOf(const QUrl &url)
{
    QString host = url.host(QUrl::FullyEncoded);
    if (host.contains(u':'))
        host = u'[' + host + u']';
    return host + u':' + QString::number(url.port(defaultKafkaPort));
}

QString comparableHost(const QString &server)
{
    const QString host = serverUrl(server).host(QUrl::FullyEncoded);
    return host.endsWith(u'.') ? host.chopped(1) : host;
}

//! Empty: not one of Kafka's.
QString schemeOfPrefix(const QString &prefix)
{
    const QString name = prefix.toLower();
    if (name == plainScheme || name == "plaintext"_L1 || name == "sasl_plaintext"_L1)
        return plainScheme;
    if (name == tlsScheme || name == "ssl"_L1 || name == "sasl_ssl"_L1 || name == "kafka+ssl"_L1)
        return tlsScheme;
    return {};
}

//! Adds the servers of one list entry, and sets \a scheme if the entry has one.
UrlInput::Problem readBootstrapEntry(QString entry, QString &scheme, QStringList &servers)
{
    using enum UrlInput::Problem;
    if (const qsizetype end = entry.indexOf("://"_L1); end >= 0) {
        const QString own = schemeOfPrefix(entry.left(end));
        if (own.isEmpty()) {
            scheme = entry.left(end);
            return WrongScheme;
        }
        if (!scheme.isEmpty() && scheme != own)
            return NotAnUrl;
        scheme = own;
        entry.remove(0, end + 3);
    }
    if (entry.contains(u'?') || entry.contains(u'#'))
        return HasQuery;
    const QStringList parts = QUrl::fromPercentEncoding(entry.toUtf8()).split(u'/', Qt::SkipEmptyParts);
    for (const QString &part : parts) {
        const QUrl server = serverUrl(part);
        // After a slash, a name without a port is more likely a topic than a server.
        if (!server.isValid() || server.port() == 0 || (parts.size() > 1 && server.port() < 0))
            return NotAnUrl;
        if (server.host().isEmpty())
            return NoHost;
        servers += serverOf(server);
    }
    return None;
}

} // namespace

QList<UrlScheme> kafkaSchemes()
{
    return {{plainScheme, defaultKafkaPort, false}, {tlsScheme, defaultKafkaPort, true}};
}

UrlInput parseBootstrap(const QString &typed)
{
    static const QRegularExpression login(u"^(?:[A-Za-z_+]+://)?(.*)@"_s);
    static const QRegularExpression separator(u"[,;\\s]+"_s);
    UrlInput input;
    // Also a list from code or YAML: ["a:9092", "b:9092"]
    static const QRegularExpression quotedList(u"\\A\\[\\s*([\"'].*[\"'])\\s*\\]\\z"_s);
    QString text = typedvalue::trimmed(typed).toString().replace(quotedList, u"\\1"_s);
    if (!text.contains(u'@'))
        text.remove(u'"').remove(u'\'');
    text = typedvalue::unwrapped(text);
    if (text.isEmpty())
        return input;
    const auto found = login.match(text);
    if (found.hasMatch())
        text.remove(found.capturedStart(1), found.capturedLength(1) + 1);
    QString scheme;
    QStringList servers;
    for (const QString &entry : text.split(separator, Qt::SkipEmptyParts)) {
        input.problem = readBootstrapEntry(entry, scheme, servers);
        if (input.problem == UrlInput::Problem::WrongScheme)
            input.url.setScheme(scheme);
        if (input.problem != UrlInput::Problem::None)
            return input;
    }
    if (servers.isEmpty()) {
        input.problem = UrlInput::Problem::NoHost;
        return input;
    }
    const QByteArray userInfo = found.captured(1).toUtf8();
    const qsizetype colon = userInfo.indexOf(':');
    input.user = QUrl::fromPercentEncoding(colon < 0 ? userInfo : userInfo.first(colon));
    if (colon >= 0)
        input.password = Secret(QByteArray::fromPercentEncoding(userInfo.sliced(colon + 1)));
    servers.removeDuplicates();
    input.url = serverUrl(servers.takeFirst());
    if (!servers.isEmpty())
        input.url.setPath(u'/' + servers.join(u'/'));
    if (scheme.isEmpty() && !isAllLoopback(input.url)) {
        scheme = tlsScheme;
        input.note = BootstrapTr::tr("TLS is assumed. For a listener without TLS, use kafka://.");
    }
    input.url.setScheme(scheme.isEmpty() ? QString(plainScheme) : scheme);
    return input;
}

QStringList bootstrapServers(const QUrl &url)
{
    if (url.host().isEmpty())
        return {};
    static const QRegularExpression separator(u"[/,;]"_s);
    QStringList servers{serverOf(url)};
    for (const QString &part : url.path().split(separator, Qt::SkipEmptyParts)) {
        if (const QUrl server = serverUrl(part); server.port() > 0)
            servers += serverOf(server);
    }
    return servers;
}

QString bootstrapText(const QUrl &url)
{
    return url.host().isEmpty() ? QString() : url.scheme() + "://"_L1 + bootstrapServers(url).join(u',');
}

QString bootstrapKey(const QUrl &url)
{
    QStringList servers = bootstrapServers(url);
    for (QString &server : servers)
        server.replace(".:"_L1, ":"_L1);
    servers.sort();
    servers.removeDuplicates();
    return servers.join(u',');
}

bool shareAHost(const QUrl &one, const QUrl &other)
{
    const QStringList others = bootstrapServers(other);
    return std::ranges::any_of(bootstrapServers(one), [&others](const QString &server) {
        return std::ranges::contains(others, comparableHost(server), comparableHost);
    });
}

bool isEncrypted(const QUrl &url)
{
    return url.scheme() == tlsScheme;
}

bool isAllLoopback(const QUrl &url)
{
    return std::ranges::all_of(bootstrapServers(url),
                               [](const QString &server) { return isLoopback(serverUrl(server).host()); });
}

} // namespace dlo::kafka
