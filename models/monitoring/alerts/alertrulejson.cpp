// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulejson.h"

#include "monitoring/alerts/alertcommand.h"
#include "monitoring/alerts/alertwebhook.h"
#include "base/storage/settingsobject.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::alertrules {

namespace {

const auto clockFormat = u"HH:mm"_s;
constexpr std::array webhookFormatNames = {"json"_L1, "slack"_L1, "teams"_L1, "pagerduty"_L1};
constexpr std::array outageActionNames = {"none"_L1, "desktop"_L1, "all"_L1};

//! Reads members; one of a wrong kind is noted, a missing one has its usual value.
class Reader
{
public:
    explicit Reader(const QJsonObject &object)
        : m_object(object)
    { }
    [[nodiscard]] bool isFine() const { return m_fine; }

    QString text(QLatin1StringView name)
    {
        const auto value = m_object.value(name);
        m_fine = m_fine && (value.isUndefined() || value.isString());
        return value.toString();
    }
    bool flag(QLatin1StringView name, bool usual)
    {
        const auto value = m_object.value(name);
        m_fine = m_fine && (value.isUndefined() || value.isBool());
        return value.toBool(usual);
    }
    std::optional<qint64> number(QLatin1StringView name)
    {
        const auto value = m_object.value(name);
        if (value.isUndefined())
            return std::nullopt;
        constexpr qint64 none = -1; // what is negative is refused too
        const auto number = value.toInteger(none);
        m_fine = m_fine && number >= 0;
        return number;
    }
    template <typename Enum, std::size_t Size>
    Enum choice(QLatin1StringView name, const std::array<QLatin1StringView, Size> &names, Enum usual)
    {
        if (!m_object.contains(name))
            return usual;
        const auto found = std::ranges::find(names, text(name));
        m_fine = m_fine && found != names.end();
        return found == names.end() ? usual : Enum(found - names.begin());
    }
    QJsonObject object(QLatin1StringView name)
    {
        const auto value = m_object.value(name);
        m_fine = m_fine && (value.isUndefined() || value.isObject());
        return value.toObject();
    }
    QStringList texts(QLatin1StringView name)
    {
        const auto value = m_object.value(name);
        const auto array = value.toArray();
        m_fine = m_fine && (value.isUndefined() || value.isArray())
            && std::ranges::all_of(array, [](const QJsonValue &each) { return each.isString(); });
        QStringList result;
        for (const auto &each : array)
            result.append(each.toString());
        return result;
    }

private:
    QJsonObject m_object;
    bool m_fine = true;
};

std::chrono::seconds secondsOf(std::optional<qint64> number, std::chrono::seconds usual)
{
    return number ? std::chrono::seconds(std::min(*number, largestLimit)) : usual;
}

} // namespace

QJsonObject toJson(const AlertRule &rule)
{
    QJsonObject object{{"id"_L1, rule.id},
                       {"name"_L1, rule.name},
                       {"enabled"_L1, rule.enabled},
                       {"connection"_L1, rule.connection},
                       {"queue"_L1, rule.queue},
                       {"group"_L1, rule.group},
                       {"kind"_L1, alertcommand::kindName(rule.kind)},
                       {"limit"_L1, rule.limit},
                       {"holdSeconds"_L1, qint64(rule.holdFor.count())},
                       {"quietSeconds"_L1, qint64(rule.quietFor.count())},
                       {"notify"_L1, rule.notify},
                       {"onUnreachable"_L1, outageActionNames[std::size_t(rule.onOutage)]}};
    if (rule.ignoresDecided)
        object["ignoreDecided"_L1] = true;
    if (rule.clearBelow)
        object["clearBelow"_L1] = *rule.clearBelow;
    if (rule.quietHours)
        object["quietHours"_L1] = QJsonObject{{"from"_L1, rule.quietHours->from.toString(clockFormat)},
                                              {"to"_L1, rule.quietHours->to.toString(clockFormat)}};
    object["command"_L1] = QJsonObject{{"enabled"_L1, rule.command.enabled},
                                       {"program"_L1, rule.command.program},
                                       {"arguments"_L1, QJsonArray::fromStringList(rule.command.arguments)}};
    QJsonObject webhook{{"enabled"_L1, rule.webhook.enabled},
                        {"format"_L1, webhookFormatNames[std::size_t(rule.webhook.format)]}};
    if (rule.webhook.secretId.isEmpty()) {
        webhook["url"_L1] = rule.webhook.url.toString(QUrl::FullyEncoded);
    } else {
        webhook["secret"_L1] = rule.webhook.secretId;
        webhook["host"_L1] = rule.webhook.host;
    }
    object["webhook"_L1] = webhook;
    return object;
}

QString unknownSettings(const QJsonObject &object)
{
    const auto pathsOf = [](const QJsonObject &rule) {
        QStringList paths = rule.keys();
        for (auto member = rule.begin(); member != rule.end(); ++member) {
            for (const QString &inner : member.value().toObject().keys())
                paths += member.key() + u'.' + inner;
        }
        return paths;
    };
    const QStringList optional{u"clearBelow"_s,    u"quietHours"_s,     u"quietHours.from"_s,
                               u"quietHours.to"_s, u"webhook.secret"_s, u"webhook.host"_s};
    return SettingsObject::unknownMembers(pathsOf(object), pathsOf(toJson({})) + optional);
}

std::optional<AlertRule> fromJson(const QJsonObject &object)
{
    Reader reader(object);
    AlertRule rule;
    rule.id = reader.text("id"_L1);
    rule.name = reader.text("name"_L1);
    rule.enabled = reader.flag("enabled"_L1, true);
    rule.connection = reader.text("connection"_L1);
    rule.queue = reader.text("queue"_L1);
    rule.group = reader.text("group"_L1);
    const auto kind = alertcommand::kindOf(reader.text("kind"_L1));
    rule.limit = reader.number("limit"_L1).value_or(rule.limit);
    rule.clearBelow = reader.number("clearBelow"_L1);
    rule.holdFor = secondsOf(reader.number("holdSeconds"_L1), rule.holdFor);
    rule.quietFor = secondsOf(reader.number("quietSeconds"_L1), rule.quietFor);
    rule.notify = reader.flag("notify"_L1, true);
    if (object.contains("quietHours"_L1)) {
        Reader hours(reader.object("quietHours"_L1));
        rule.quietHours = {.from = QTime::fromString(hours.text("from"_L1), clockFormat),
                           .to = QTime::fromString(hours.text("to"_L1), clockFormat)};
    }
    Reader command(reader.object("command"_L1));
    rule.command = {.enabled = command.flag("enabled"_L1, false),
                    .program = command.text("program"_L1),
                    .arguments = command.texts("arguments"_L1)};
    Reader webhook(reader.object("webhook"_L1));
    rule.webhook = {.enabled = webhook.flag("enabled"_L1, false),
                    .format = webhook.choice("format"_L1, webhookFormatNames, WebhookFormat::Json),
                    .secretId = webhook.text("secret"_L1),
                    .host = webhook.text("host"_L1),
                    .url = QUrl(webhook.text("url"_L1), QUrl::StrictMode)};
    rule.ignoresDecided = reader.flag("ignoreDecided"_L1, false);
    rule.onOutage = reader.choice("onUnreachable"_L1, outageActionNames, rule.onOutage);
    if (!rule.webhook.secretId.isEmpty() && !alertwebhook::isSecretId(rule.webhook.secretId))
        return std::nullopt;
    if (!kind || kind == AlertKind::Unreachable || rule.id.isEmpty() || rule.id.size() > longestName || !reader.isFine()
        || !command.isFine() || !webhook.isFine())
        return std::nullopt;
    rule.kind = *kind;
    return faults(rule).empty() ? std::optional(rule) : std::nullopt;
}

} // namespace dlo::alertrules
