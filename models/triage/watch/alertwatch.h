// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertengine.h"
#include "monitoring/alerts/alertrulestore.h"
#include "monitoring/alerts/outagetracker.h"
#include "triage/watch/alertlog.h"
#include "triage/watch/alertreader.h"
#include "triage/watch/commandrunner.h"
#include "triage/watch/watchstart.h"
#include "triage/watch/webhooknotifier.h"
#include "triage/watch/webhooksecrets.h"

#include <QCoroTask>
#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace dlo {

class Workspace;

/*! Watches all open connections by the rules, keeps the alerts in the journal, and tells of them as the rules say. What
   was open when the program ended goes on untold. A broker is watched by one process at a time, the first that opens
   it, so that nobody is told twice. GUI thread. */
class AlertWatch : public QObject
{
    Q_OBJECT
public:
    AlertWatch(Workspace &workspace, AlertRuleStore &rules, QObject *parent = nullptr);

    [[nodiscard]] AlertRuleStore &rules() { return m_rules; }
    [[nodiscard]] Workspace &workspace() { return m_workspace; }
    [[nodiscard]] WatchStart &connections() { return m_connections; }
    [[nodiscard]] WebhookSecrets &webhookSecrets() { return m_webhookSecrets; }
    [[nodiscard]] const AlertReader *reader(Session *session) const; //!< null: it is not monitored
    //! Newest first; an alert whose id is negative is not in the journal yet, see idChanged().
    [[nodiscard]] std::vector<AlertRecord> alerts() const { return m_log.alerts(); }
    [[nodiscard]] int unacknowledged() const; //!< that last
    [[nodiscard]] bool isMonitoredElsewhere() const; //!< another process evaluates the rules of an open connection
    //! With what the person says about it; it is not told again while it lasts.
    void acknowledge(qint64 id, const QString &note);
    //! Tells of a made-up alert as \a rule says, marked as a test; nothing of it is kept.
    void tryOut(const AlertRule &rule);
    //! Raises and resolves alerts about unreachable brokers. A timer calls it every 15 seconds.
    void checkConnections();
    //! What was sent by this program died again, as \a letter of \a session.
    void takeDiedAgain(dlo::Session *session, const dlo::LetterKey &letter);
    //! Another clock, for tests; before the first session opens.
    void setClock(std::function<EpochMs()> clock) { m_clock = std::move(clock); }
    void setDecisions(ChangeTracker &tracker); //!< for AlertRule::ignoresDecided
    //! What was kept of earlier runs has been read (or could not be): until then nothing is raised.
    [[nodiscard]] bool isReady() const { return m_isReady; }

Q_SIGNALS:
    void raised(const dlo::AlertRecord &alert); //!< it is in the list; whether anybody is told is the rule's business
    void ended(const dlo::AlertRecord &alert);
    void changed(); //!< alerts() or isMonitoredElsewhere() did
    void idChanged(qint64 id, qint64 journalId);
    //! The desktop is to show it. \a test: somebody tries out the rule.
    void notify(const dlo::AlertRecord &alert, bool test);
    void notificationFailed(); //!< emitted by whoever handles notify(), if the desktop has no way to show it
    //! See CommandRunner::ended() and WebhookNotifier::ended().
    void told(const dlo::AlertRecord &alert, const QString &code, const QString &detail);
    void notKept(const dlo::Error &error); //!< the journal could not be written

private:
    void follow(Session *session);
    void leave(Session *session);
    void useRules();
    QCoro::Task<void> load();
    void process(const AlertEngine::Outcome &outcome);
    void restoreOpen(const AlertRecord &alert);
    void tell(const AlertRule &rule, const AlertRecord &alert, bool test);
    void take(const AlertReader &reader, const std::vector<AlertEngine::Reading> &readings);
    void takeBlockages(Session &session, const AlertEngine::Place &place);
    using Locks = std::map<QString, std::unique_ptr<QLockFile>>; //!< by broker
    [[nodiscard]] bool isOurs(const QString &broker, Locks &locks, QLatin1StringView topic);

    Workspace &m_workspace;
    AlertRuleStore &m_rules;
    std::function<EpochMs()> m_clock;
    AlertEngine m_engine;
    OutageTracker m_outages;
    AlertLog m_log;
    CommandRunner m_commands;
    WebhookSecrets m_webhookSecrets;
    WebhookNotifier m_webhooks;
    WatchStart m_connections;
    QTimer m_connectionCheck;
    QPointer<ChangeTracker> m_tracker;
    std::map<Session *, std::unique_ptr<AlertReader>> m_readers;
    Locks m_locks;
    Locks m_outageLocks; //!< separate: a process that cannot sign in must not block one that can
    std::vector<std::pair<AlertEngine::Place, std::vector<AlertEngine::Reading>>> m_early; //!< died again before load()
    bool m_isReady = false;
};

} // namespace dlo
