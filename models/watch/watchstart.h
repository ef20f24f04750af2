// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

#include <QCoroTask>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <vector>
#include <chrono>

namespace dlo {

class AlertRuleStore;
class Workspace;

/*! The connections that the rules for alerts name, opened without anybody to ask: those that need no secret, or whose
   secret the keychain gives. GUI thread. */
class WatchStart : public QObject
{
    Q_OBJECT
public:
    WatchStart(Workspace &workspace, const AlertRuleStore &rules, QObject *parent = nullptr);

    //! One that cannot be reached is tried again at this pace: at login the network may not be there yet.
    void begin(std::chrono::milliseconds retryPace = std::chrono::seconds(30));
    //! Names of the connections that a rule wants watched and that are not open and answering now.
    [[nodiscard]] QStringList notWatched() const;

Q_SIGNALS:
    void opened(); //!< all that could be

private:
    QCoro::Task<void> openAll();
    void retry();
    [[nodiscard]] std::vector<ConnectionProfile> wanted() const;

    Workspace &m_workspace;
    const AlertRuleStore &m_rules;
    QTimer m_retry;
};

} // namespace dlo
