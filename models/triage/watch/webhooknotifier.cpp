// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/webhooknotifier.h"

#include "monitoring/alerts/alertwebhook.h"
#include "payload/masking/displaymask.h"
#include "session/profilestore.h"
#include "session/proxypasswords.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/webhooksecrets.h"
#include "base/core/errorcode.h"

#include <QCryptographicHash>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

WebhookNotifier::WebhookNotifier(Workspace &workspace, WebhookSecrets &secrets, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_secrets(secrets)
{
    connect(&m_sender, &WebhookSender::ended, this, &WebhookNotifier::ended);
    connect(&secrets, &WebhookSecrets::synced, this, &WebhookNotifier::retryWaiting);
    m_retryTimer.setSingleShot(true);
    setRetryInterval(std::chrono::seconds(30));
    connect(&m_retryTimer, &QTimer::timeout, this, [this] {
        for (Message &message : std::exchange(m_failed, {}))
            retry(std::move(message));
    });
}

void WebhookNotifier::fire(const AlertWebhook &webhook, const AlertRecord &alert, bool test)
{
    using webhookbody::Event;
    if (!test)
        remember(webhook, alert);
    submit({.webhook = webhook, .alert = alert, .event = test ? Event::Test : Event::Fired, .test = test});
    if (test)
        submit({.webhook = webhook, .alert = alert, .event = Event::Dismissed, .test = true, .isReported = true});
}

void WebhookNotifier::setRetryInterval(std::chrono::milliseconds interval)
{
    m_retryTimer.setInterval(interval);
    m_sender.setTimes(std::chrono::seconds(10), interval / 15);
}

void WebhookNotifier::remember(const AlertWebhook &webhook, const AlertRecord &alert)
{
    m_open[webhookbody::alertId(alert)].push_back({.webhook = webhook, .alert = alert});
}

void WebhookNotifier::end(const AlertRecord &alert, webhookbody::Event event)
{
    for (auto &message : m_open.take(webhookbody::alertId(alert))) {
        message.event = event;
        submit(message);
    }
}

void WebhookNotifier::resume(const std::vector<PendingWebhook> &pending, const std::vector<AlertRecord> &alerts,
                             const std::vector<AlertRule> &rules)
{
    QHash<QString, const AlertRecord *> byId;
    for (const AlertRecord &alert : alerts)
        byId.insert(webhookbody::alertId(alert), &alert);
    for (const PendingWebhook &each : pending) {
        const AlertRecord *alert = byId.value(each.alertId);
        // A rule that was given another target meanwhile sends to that one.
        const auto rule = std::ranges::find_if(rules, [&](const AlertRule &known) {
            return alert && alertwebhook::isSaved(known.webhook)
                && (alert->rule.isEmpty()
                        ? known.webhook.secretId == each.target && alertrules::monitors(known, alert->connection)
                        : known.id == alert->rule);
        });
        const bool isWanted = rule != rules.end() && (rule->webhook.enabled || each.event != webhookbody::Event::Fired);
        if (isWanted && alert)
            retry({.webhook = rule->webhook, .alert = *alert, .event = each.event});
        if (!isWanted || rule->webhook.secretId != each.target)
            pendingwebhooks::remove(m_workspace.journal(), each);
    }
}

void WebhookNotifier::retry(Message message)
{
    message.isRetry = true;
    if (message.event != webhookbody::Event::Fired || m_open.contains(webhookbody::alertId(message.alert)))
        submit(message);
    else
        finish(std::move(message), false);
}

void WebhookNotifier::finish(Message message, bool mayRetry)
{
    if (message.test)
        return;
    if (!mayRetry) {
        pendingwebhooks::remove(m_workspace.journal(), message.pending());
        return;
    }
    m_failed.push_back(std::move(message));
    if (!m_retryTimer.isActive())
        m_retryTimer.start();
}

void WebhookNotifier::submit(const Message &message)
{
    // An alert's end must not overtake its start.
    const bool isBehind
        = std::ranges::any_of(m_waiting, [&](const Message &each) { return each.webhook == message.webhook; });
    if (!webhookbody::hasEvent(message.webhook.format, message.event))
        return;
    if (!message.test) // the journal reports its own errors
        pendingwebhooks::put(m_workspace.journal(), message.pending());
    if (!isBehind && trySend(message))
        return;
    m_waiting.push_back(message);
    m_secrets.syncSoon();
    if (m_waiting.size() > mostWaiting) {
        const Message dropped = m_waiting.front();
        m_waiting.pop_front();
        if (!dropped.isReported)
            Q_EMIT ended(dropped.alert, codeName(ErrorCode::WebhookKeychain), dropped.webhook.host);
    }
}

bool WebhookNotifier::trySend(const Message &message)
{
    const auto target = m_secrets.target(message.webhook);
    if (!target)
        return false;
    WebhookSender::Delivery delivery{message.webhook.format, *target, message.alert, message.event};
    AlertRecord &alert = delivery.alert;
    if (alert.kind == AlertKind::Unreachable && !message.isRetry) {
        QCryptographicHash hash(QCryptographicHash::Sha256);
        hash.addData(alertwebhook::pack(*target).reveal());
        hash.addData(webhookbody::alertId(alert).toLatin1() + char(delivery.format) + char(delivery.event));
        if (m_sentOutages.contains(hash.result())) {
            finish(message, false);
            return true;
        }
        m_sentOutages.insert(hash.result());
    }
    // Also while the screen is revealed: that is for one person, a channel is not.
    if (alert.kind == AlertKind::NewSignature)
        alert.detail = DisplayMask::instance().maskedCause(alert.connection, alert.queue, alert.detail);
    if (const auto *profile = m_workspace.profiles().find(alert.connection))
        delivery.proxy = m_workspace.proxyPasswords().proxyOf(*profile);
    delivery.finished = std::bind_front(&WebhookNotifier::finish, this, message);
    m_sender.send(std::move(delivery));
    return true;
}

void WebhookNotifier::retryWaiting()
{
    for (auto &message : std::exchange(m_waiting, {})) {
        if (trySend(message))
            continue;
        if (!std::exchange(message.isReported, true))
            Q_EMIT ended(message.alert, codeName(ErrorCode::WebhookKeychain), message.webhook.host);
        if (!message.test)
            m_waiting.push_back(message);
    }
}

} // namespace dlo
