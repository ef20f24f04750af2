// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/webhookbody.h"

#include "monitoring/alerts/alertcommand.h"
#include "base/json/jsonwrite.h"
#include "payload/masking/maskedmessage.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace dlo::webhookbody {

namespace {

// Escaping can make a Slack line five times as long; it must stay below 3,000 characters.
constexpr qsizetype longestShownName = 150;
constexpr qsizetype longestShownDetail = 500;
constexpr qsizetype longestSummaryBytes = 1024; //!< PagerDuty's limit

//! One line, without control or bidirectional formatting characters.
QString oneLine(const QString &text, qsizetype longest = longestShownName)
{
    QString line = text.left(longest);
    if (line.size() < text.size()) {
        line.chop(line.back().isHighSurrogate() ? 1 : 0);
        line += u'…';
    }
    for (QChar &each : line) {
        if (each.isSpace() || each.category() == QChar::Other_Control || each.category() == QChar::Other_Format)
            each = u' ';
    }
    return line;
}

QString isoTime(EpochMs at)
{
    return QDateTime::fromMSecsSinceEpoch(at, QTimeZone::UTC).toString(Qt::ISODateWithMs);
}

QString roughDuration(qint64 seconds)
{
    if (seconds < 120)
        return u"%1 s"_s.arg(seconds);
    return seconds < 7200 ? u"%1 min"_s.arg(seconds / 60) : u"%1 h"_s.arg(seconds / 3600);
}

QString titleOf(const AlertRecord &alert, Event event)
{
    const auto state = event == Event::Test ? u"Test"_s : event == Event::Fired ? u"Firing"_s : u"Resolved"_s;
    return state + ": "_L1 + (alert.kind == AlertKind::Unreachable ? u"Broker unreachable"_s : oneLine(alert.ruleName));
}

QString placeOf(const AlertRecord &alert)
{
    QStringList parts;
    if (!alert.connectionName.isEmpty())
        parts << "Connection: "_L1 + oneLine(alert.connectionName);
    if (!alert.queue.isEmpty())
        parts << "Queue: "_L1 + oneLine(alert.queue);
    if (!alert.group.isEmpty())
        parts << "Consumer group: "_L1 + oneLine(alert.group);
    return parts.join(", "_L1);
}

QString conditionOf(const AlertRecord &alert)
{
    const QString text = alert.kind == AlertKind::NewSignature ? withoutPrivateData(alert.detail) : alert.detail;
    const auto detail = text.isEmpty() ? QString() : ": "_L1 + oneLine(text, longestShownDetail);
    switch (alert.kind) {
    case AlertKind::Depth:
        return u"DLQ depth %1 exceeds %2"_s.arg(alert.value).arg(alert.limit);
    case AlertKind::Arrivals:
        return u"Arrival rate %1/min exceeds %2/min"_s.arg(alert.value).arg(alert.limit);
    case AlertKind::Oldest:
        return u"Oldest message is %1 old (threshold: %2)"_s.arg(roughDuration(alert.value),
                                                                 roughDuration(alert.limit));
    case AlertKind::NewSignature:
        return (alert.value > 1 ? u"%1 new failure causes"_s.arg(alert.value) : u"New failure cause"_s) + detail;
    case AlertKind::DiedAgain:
        return alert.value > 1 ? u"%1 redriven messages failed again"_s.arg(alert.value)
                               : QString("Redriven message failed again"_L1 + detail);
    case AlertKind::Blocked:
        return u"Blocked for %1 in partition %2"_s.arg(roughDuration(alert.value), oneLine(alert.detail));
    case AlertKind::Unreachable:
        break;
    }
    return u"Cannot connect or sign in for %1"_s.arg(roughDuration(alert.value)) + detail;
}

//! The title first.
QStringList linesOf(const AlertRecord &alert, Event event)
{
    const auto prefix = event == Event::Recovered ? u"Was: "_s : QString();
    QStringList lines{titleOf(alert, event), prefix + conditionOf(alert), placeOf(alert)};
    lines.removeAll(QString());
    return lines;
}

QString slackEscaped(QString text)
{
    return text.replace(u'&', "&amp;"_L1).replace(u'<', "&lt;"_L1).replace(u'>', "&gt;"_L1);
}

QJsonObject slack(const AlertRecord &alert, Event event)
{
    const auto lines = linesOf(alert, event);
    QJsonArray blocks;
    for (const auto &line : lines) {
        const QJsonObject text{{"type"_L1, "plain_text"_L1}, {"text"_L1, slackEscaped(line)}, {"emoji"_L1, false}};
        blocks.append(QJsonObject{{"type"_L1, "section"_L1}, {"text"_L1, text}});
    }
    // Slack links URLs in the notification text, so that gets nothing from the broker.
    return {{"text"_L1, slackEscaped(lines.first())},
            {"mrkdwn"_L1, false},
            {"unfurl_links"_L1, false},
            {"unfurl_media"_L1, false},
            {"blocks"_L1, blocks}};
}

//! A TextRun, unlike a TextBlock or a fact, is not Markdown. It does expand {{DATE(…)}}.
QJsonObject teams(const AlertRecord &alert, Event event)
{
    QJsonArray body;
    for (QString line : linesOf(alert, event)) {
        while (line.contains("{{"_L1))
            line.replace("{{"_L1, "{ {"_L1);
        QJsonObject run{{"type"_L1, "TextRun"_L1}, {"text"_L1, line}};
        if (body.isEmpty()) {
            run["weight"_L1] = "bolder"_L1;
            run["color"_L1] = event == Event::Recovered ? "good"_L1 : "attention"_L1;
        }
        body.append(QJsonObject{{"type"_L1, "RichTextBlock"_L1}, {"inlines"_L1, QJsonArray{run}}});
    }
    const QJsonObject card{{"$schema"_L1, "http://adaptivecards.io/schemas/adaptive-card.json"_L1},
                           {"type"_L1, "AdaptiveCard"_L1},
                           {"version"_L1, "1.2"_L1},
                           {"body"_L1, body}};
    const QJsonObject attachment{{"contentType"_L1, "application/vnd.microsoft.card.adaptive"_L1},
                                 {"contentUrl"_L1, QJsonValue()},
                                 {"content"_L1, card}};
    return {{"type"_L1, "message"_L1}, {"attachments"_L1, QJsonArray{attachment}}};
}

QJsonObject pagerDuty(const Secret &routingKey, const AlertRecord &alert, Event event)
{
    const bool triggers = event == Event::Fired || event == Event::Test;
    QJsonObject object{{"routing_key"_L1, QString::fromUtf8(routingKey.reveal())},
                       {"event_action"_L1, triggers ? "trigger"_L1 : "resolve"_L1},
                       {"dedup_key"_L1, alertId(alert)}};
    if (!triggers)
        return object;
    const auto product = u"Dead Letter Office"_s;
    QString summary = QStringList{titleOf(alert, event), placeOf(alert), conditionOf(alert)}.join(". "_L1);
    while (summary.toUtf8().size() > longestSummaryBytes)
        summary = oneLine(summary, summary.size() * 9 / 10);
    QJsonObject payload{{"summary"_L1, summary},
                        {"source"_L1, alert.connectionName.isEmpty() ? product : oneLine(alert.connectionName)},
                        {"severity"_L1, event == Event::Test ? "info"_L1 : "error"_L1},
                        {"timestamp"_L1, isoTime(alert.at)},
                        {"class"_L1, alertcommand::kindName(alert.kind)},
                        {"custom_details"_L1,
                         QJsonObject{{"rule"_L1, oneLine(alert.ruleName)},
                                     {"condition"_L1, conditionOf(alert)},
                                     {"value"_L1, alert.value},
                                     {"limit"_L1, alert.limit}}}};
    if (!alert.queue.isEmpty())
        payload["component"_L1] = oneLine(alert.queue);
    if (!alert.group.isEmpty())
        payload["group"_L1] = oneLine(alert.group);
    object["client"_L1] = product;
    object["payload"_L1] = payload;
    return object;
}

} // namespace

bool hasEvent(WebhookFormat format, Event event)
{
    if (event == Event::Dismissed)
        return format == WebhookFormat::PagerDuty;
    return event != Event::Recovered || format != WebhookFormat::Json;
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

QByteArray json(const AlertRecord &alert, bool test)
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
    if (alert.kind == AlertKind::Blocked)
        appendMember(out, "partition", alert.detail);
    out += ",\"value\":" + QByteArray::number(alert.value) + ",\"limit\":" + QByteArray::number(alert.limit);
    appendMember(out, "at", isoTime(alert.at));
    return out + '}';
}

Secret of(WebhookFormat format, const WebhookTarget &target, const AlertRecord &alert, Event event)
{
    const auto compact
        = [](const QJsonObject &object) { return Secret(QJsonDocument(object).toJson(QJsonDocument::Compact)); };
    switch (format) {
    case WebhookFormat::Slack:
        return compact(slack(alert, event));
    case WebhookFormat::Teams:
        return compact(teams(alert, event));
    case WebhookFormat::PagerDuty:
        return compact(pagerDuty(target.routingKey, alert, event));
    case WebhookFormat::Json:
        break;
    }
    return Secret(json(alert, event == Event::Test));
}

} // namespace dlo::webhookbody
