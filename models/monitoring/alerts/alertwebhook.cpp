// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertwebhook.h"

#include <QHostAddress>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::alertwebhook {

namespace {

constexpr auto secretIdPrefix = "webhook-"_L1;
constexpr qsizetype routingKeySize = 32;
constexpr qsizetype shortestSecretPart = 8; //!< shorter parts of a URL are ordinary words

bool isLoopback(const QString &host)
{
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

bool isPrintable(const Secret &secret)
{
    return std::ranges::all_of(secret.reveal(), [](char c) { return c >= ' ' && c <= '~'; });
}

} // namespace

std::optional<Fault> fault(const QUrl &url)
{
    if (!url.isValid() || url.host().isEmpty() || (url.scheme() != "https"_L1 && url.scheme() != "http"_L1))
        return Fault::NotAnAddress;
    if (url.scheme() == "http"_L1 && !isLoopback(url.host()))
        return Fault::NotSecure;
    if (!url.userInfo().isEmpty() || url.hasFragment())
        return Fault::UserOrFragment;
    return std::nullopt;
}

std::optional<Fault> fault(const WebhookTarget &target, WebhookFormat format)
{
    if (const auto ofUrl = fault(urlOf(target)))
        return ofUrl;
    if (format == WebhookFormat::PagerDuty
        && (target.routingKey.reveal().size() != routingKeySize || !isPrintable(target.routingKey)))
        return Fault::RoutingKey;
    if (!isPrintable(target.authorization))
        return Fault::Authorization;
    return std::nullopt;
}

std::optional<Fault> fault(const AlertWebhook &webhook)
{
    if (webhook.unsaved)
        return fault(*webhook.unsaved, webhook.format);
    return webhook.secretId.isEmpty() ? fault(targetOf(webhook.url), webhook.format) : std::nullopt;
}

bool isTooLong(const QUrl &url)
{
    return url.toString().size() > alertrules::longestPlace;
}

bool isSaved(const AlertWebhook &webhook)
{
    return !webhook.secretId.isEmpty() || !webhook.url.isEmpty();
}

QUrl urlOf(const WebhookTarget &target)
{
    return QUrl(QString::fromUtf8(target.url.reveal()), QUrl::StrictMode);
}

WebhookTarget targetOf(const QUrl &url)
{
    return {.url = Secret(url.toEncoded())};
}

QString redact(const WebhookTarget &target, const QString &text)
{
    static const QRegularExpression separator(u"[&=]"_s);
    const QUrl url = urlOf(target);
    const QString authorization = QString::fromUtf8(target.authorization.reveal());
    QStringList parts = authorization.split(u' ');
    for (const auto form : {QUrl::FullyEncoded, QUrl::FullyDecoded})
        parts << url.path(form) << url.path(form).split(u'/') << url.query(form).split(separator);
    parts.removeIf([](const QString &part) { return part.size() < shortestSecretPart; });
    std::ranges::sort(parts, std::ranges::greater(), &QString::size);
    QByteArray bytes = target.authorization.redact(target.routingKey.redact(target.url.redact(text.toUtf8())));
    for (const auto &part : std::as_const(parts))
        bytes = Secret(part.toUtf8()).redact(bytes);
    return QString::fromUtf8(bytes);
}

QString newSecretId()
{
    return secretIdPrefix + QUuid::createUuid().toString(QUuid::WithoutBraces);
}

bool isSecretId(const QString &id)
{
    return id.startsWith(secretIdPrefix) && id.size() <= alertrules::longestName;
}

Secret pack(const WebhookTarget &target)
{
    const QJsonObject entry{{"url"_L1, QString::fromUtf8(target.url.reveal())},
                            {"routingKey"_L1, QString::fromUtf8(target.routingKey.reveal())},
                            {"authorization"_L1, QString::fromUtf8(target.authorization.reveal())}};
    return Secret(QJsonDocument(entry).toJson(QJsonDocument::Compact));
}

Result<WebhookTarget> unpack(const Secret &entry)
{
    const auto object = QJsonDocument::fromJson(entry.reveal().toByteArray()).object();
    const auto member = [&object](QLatin1StringView name) { return Secret(object[name].toString().toUtf8()); };
    WebhookTarget target{member("url"_L1), member("routingKey"_L1), member("authorization"_L1)};
    if (target.url.isEmpty())
        return fail({.kind = ErrorKind::Malformed, .code = u"webhook-entry"_s, .component = Component::Keychain});
    return target;
}

} // namespace dlo::alertwebhook
