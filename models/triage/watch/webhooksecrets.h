// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrulestore.h"

#include <QCoroTask>
#include <QHash>
#include <QTimer>

namespace dlo {

class SecretStore;

/*! Keeps webhook targets in the keychain, in step with the rules: moves URLs out of the file, deletes unused entries,
   and reads the targets ahead, so that alerts still go out after the keychain has locked. What fails is retried with
   back-off. GUI thread. */
class WebhookSecrets : public QObject
{
    Q_OBJECT
public:
    WebhookSecrets(AlertRuleStore &rules, SecretStore &keychain, QObject *parent = nullptr);

    //! Saves an edited rule, and first its AlertWebhook::unsaved. Unavailable "webhook-not-saved" if the keychain
    //! fails; nothing has changed then. Otherwise as AlertRuleStore::put().
    QCoro::Task<Result<void>> put(AlertRule rule);
    //! Empty until the keychain has delivered it.
    [[nodiscard]] std::optional<WebhookTarget> target(const AlertWebhook &webhook) const;
    //! "webhook-not-migrated" or "webhook-unreadable", with the rule's name as serverText.
    [[nodiscard]] const std::optional<Error> &problem() const { return m_problem; }
    void syncSoon();
    void setFirstRetry(std::chrono::milliseconds wait) { m_firstRetry = wait; }

Q_SIGNALS:
    void synced(); //!< an attempt has ended; target() may know more
    void problemChanged();

private:
    QCoro::Task<void> sync();
    QCoro::Task<std::optional<Error>> syncRule(AlertRule rule);
    QCoro::Task<Result<QString>> store(WebhookTarget target);
    void finishSync(const std::optional<Error> &problem, bool isComplete);

    AlertRuleStore &m_rules;
    SecretStore &m_keychain;
    //! By secret ID. Deleted ones stay, to resolve the alerts that were sent to them.
    QHash<QString, WebhookTarget> m_targets;
    std::optional<Error> m_problem;
    QTimer m_next;
    std::chrono::milliseconds m_firstRetry = std::chrono::minutes(1);
    int m_failures = 0;
    bool m_isSyncing = false;
    bool m_syncAgain = false;
};

} // namespace dlo
