// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/webhooksender.h"
#include "triage/watch/pendingwebhooks.h"

#include <QHash>
#include <QSet>
#include <QTimer>

#include <deque>
#include <vector>

namespace dlo {

class WebhookSecrets;
class Workspace;

/*! Follows alerts to their webhooks. The end of an alert goes to those that got its start, even if the rule has changed
   since. A message whose target is in a locked keychain waits for it. A start that was not delivered is retried while
   its alert is open, and an end until it is accepted. GUI thread. */
class WebhookNotifier : public QObject
{
    Q_OBJECT
public:
    WebhookNotifier(Workspace &workspace, WebhookSecrets &secrets, QObject *parent = nullptr);

    //! A PagerDuty test is resolved straight away.
    void fire(const AlertWebhook &webhook, const AlertRecord &alert, bool test);
    //! \a alert was sent to \a webhook before the program restarted.
    void remember(const AlertWebhook &webhook, const AlertRecord &alert);
    void end(const AlertRecord &alert, webhookbody::Event event);
    //! After remember(): sends what was still pending when the program ended.
    void resume(const std::vector<PendingWebhook> &pending, const std::vector<AlertRecord> &alerts,
                const std::vector<AlertRule> &rules);

    void setRetryInterval(std::chrono::milliseconds interval);

Q_SIGNALS:
    //! As WebhookSender::ended(); also "webhook-keychain" for a message that has to wait.
    void ended(const dlo::AlertRecord &alert, const QString &code, const QString &detail);

private:
    struct Message
    {
        AlertWebhook webhook = {};
        AlertRecord alert = {};
        webhookbody::Event event = webhookbody::Event::Fired;
        bool test = false;
        bool isReported = false;
        bool isRetry = false;

        [[nodiscard]] PendingWebhook pending() const { return {webhookbody::alertId(alert), webhook.secretId, event}; }
    };
    static constexpr std::size_t mostWaiting = 500;

    void submit(const Message &message);
    [[nodiscard]] bool trySend(const Message &message);
    void retryWaiting();
    void finish(Message message, bool mayRetry);
    void retry(Message message);

    Workspace &m_workspace;
    WebhookSecrets &m_secrets;
    QHash<QString, std::vector<Message>> m_open; //!< by alert ID
    std::deque<Message> m_waiting;
    QSet<QByteArray> m_sentOutages; //!< hashes, since rules may share a receiver
    std::vector<Message> m_failed;
    QTimer m_retryTimer;
    WebhookSender m_sender;
};

} // namespace dlo
