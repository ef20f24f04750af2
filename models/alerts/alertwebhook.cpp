// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "alerts/alertwebhook.h"

#include "alerts/alertcommand.h"
#include "json/jsonwrite.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QHostAddress>

using namespace Qt::StringLiterals;

namespace dlo::alertwebhook {

namespace {

bool isLoopback(const QString &host)
{
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

} // namespace

std::optional<Fault> fault(const QUrl &url)
{
    if (!url.isValid() || url.host().isEmpty() || (url.scheme() != "https"_L1 && url.scheme() != "http"_L1))
        return Fault::NotAnAddress;
    if (url.scheme() == "http"_L1 && !isLoopback(url.host()))
        return Fault::NotSecure;
    if (!url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment())
        return Fault::HoldsSecret;
    return std::nullopt;
}

bool isTooLong(const QUrl &url)
{
    return url.toString().size() > alertrules::longestPlace;
}

QString alertId(const AlertRecord &alert)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const auto &part : {alert.rule, alert.broker, alert.queue, alert.group, QString::number(alert.at)}) {
        const auto bytes = part.toUtf8();
        hash.addData(QByteArray::number(bytes.size()) + ':' + bytes);
    }
    return QString::fromLatin1(hash.result().first(16).toHex());
}

QByteArray body(const AlertRecord &alert, bool test)
{
    using jsonwrite::appendMember;
    QByteArray out("{");
    appendMember(out, "alertId", alertId(alert));
    out += test ? ",\"test\":true" : ",\"test\":false";
    appendMember(out, "kind", alertcommand::kindName(alert.kind));
    appendMember(out, "rule", alert.ruleName);
    appendMember(out, "connection", alert.connectionName);
    appendMember(out, "queue", alert.queue);
    appendMember(out, "group", alert.group);
    out += ",\"value\":" + QByteArray::number(alert.value) + ",\"limit\":" + QByteArray::number(alert.limit);
    appendMember(out, "at", QDateTime::fromMSecsSinceEpoch(alert.at, QTimeZone::UTC).toString(Qt::ISODateWithMs));
    return out + '}';
}

} // namespace dlo::alertwebhook
