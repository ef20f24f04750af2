// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"
#include "session/connectionprofile.h"
#include "triage/watch/backoff.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <chrono>
#include <vector>

namespace dlo {

class AlertRuleStore;
class Session;
class Workspace;

/*! Keeps the connections that alert rules name working without a user: opens them at begin(), and reconnects open ones
   that failed. A rejected secret is not sent again and again, which could lock the account; the keychain is checked
   for a new one instead. GUI thread. */
class WatchStart : public QObject
{
    Q_OBJECT
public:
    WatchStart(Workspace &workspace, const AlertRuleStore &rules, QObject *parent = nullptr);

    //! Opens those that need no secret or have one in the keychain, and the others once they have.
    QCoro::Task<void> begin();
    //! One round of retries. A timer calls it every 30 seconds.
    QCoro::Task<void> retry();
    //! Names of the connections that a rule wants watched and that are not open and answering now.
    [[nodiscard]] QStringList notWatched() const;
    struct Unwatched
    {
        qsizetype rules = 0;
        std::vector<ConnectionProfile> connections = {};
    };
    //! The rules that are not evaluated on all their connections. One that is still being opened does not count.
    [[nodiscard]] Unwatched unwatched() const;
    //! By profile ID: why the keychain gave no secret for a connection that begin() was to open.
    [[nodiscard]] const QHash<QString, Error> &unopened() const { return m_unopened; }
    //! Why \a session delivers no depths: it failed to connect, or its last poll failed.
    [[nodiscard]] static std::optional<Error> failureOf(Session &session);

Q_SIGNALS:
    void opened(); //!< all that could be

private:
    struct Attempts
    {
        TickBackOff backOff;
        Secret tried; //!< the keychain's secret that was used last
    };
    QCoro::Task<void> open(ConnectionProfile profile);
    QCoro::Task<void> retryOne(ConnectionProfile profile);
    [[nodiscard]] std::vector<ConnectionProfile> wanted() const;

    Workspace &m_workspace;
    const AlertRuleStore &m_rules;
    QHash<QString, Error> m_unopened;
    QHash<QString, Attempts> m_attempts; //!< by profile ID, since it last worked
    QTimer m_retry;
    bool m_isRetrying = false;
    bool m_isOpening = false;
};

} // namespace dlo
