// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "triage/repeats/scanintervals.h"

#include <QObject>

#include <map>
#include <memory>

namespace dlo {

class RepeatFailureTracker;
class Session;
class Workspace;

/*! Has a RepeatFailureTracker for each open session. A repeat failure is reported once, across restarts and windows.
 * GUI thread. */
class RepeatFailureMonitor : public QObject
{
    Q_OBJECT
public:
    explicit RepeatFailureMonitor(Workspace &workspace, const ScanIntervals &pace = {}, QObject *parent = nullptr);
    ~RepeatFailureMonitor() override;

    //! Null: the session is not open.
    [[nodiscard]] RepeatFailureTracker *follower(Session *session) const;

Q_SIGNALS:
    void diedAgain(dlo::Session *session, const dlo::JournalEntry &sent);

private:
    void begin(Session *session);

    Workspace &m_workspace;
    ScanIntervals m_intervals;
    std::map<Session *, std::unique_ptr<RepeatFailureTracker>> m_followers;
};

} // namespace dlo
