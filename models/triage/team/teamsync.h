// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/team/teamguard.h"
#include "triage/team/teamdatabase.h"
#include "triage/team/teamoutbox.h"
#include "triage/team/teamrecords.h"

#include <QPointer>

namespace dlo {

/*! Exchanges with the team's database, for as long as the user is a member: it empties the outbox, releases claims,
    stores the colleagues' events and merges decisions. Made by std::make_shared; one call at a time, on the GUI thread.
 */
class TeamSync : public std::enable_shared_from_this<TeamSync>
{
public:
    using ReadingSource = std::function<teamoutbox::Reading(const QString &broker, const QString &connection)>;

    struct Outcome
    {
        QJsonArray conflicts = {}; //!< of the claim
        QJsonArray colleagues = {};
        bool hasClaims = false; //!< of colleagues, on any broker
    };

    TeamSync(Journal &journal, DecisionStore &decisions, std::shared_ptr<TeamRecords> records, QString role,
             ReadingSource readingFor);

    void stop() { m_journal.clear(); } //!< a call in progress then ends soon, as Cancelled

    //! What works without the database: starts the outbox, and loads and merges what the journal has.
    QCoro::Task<Result<void>> load();
    //! Until both sides have everything. \a claim may be empty. \a runs: ours, as JSON.
    QCoro::Task<Result<Outcome>> exchange(std::shared_ptr<TeamDatabase> database, QJsonObject claim, QString runs);

    void release(const QString &holder) { m_releases += holder; }
    void signOff() { m_signsOff = true; } //!< the next exchange releases all that this process holds
    void noteDecisionsChanged() { m_mayPropose = true; }
    void noteConnectionsChanged() { m_mayAssign = m_mayPropose = true; }
    [[nodiscard]] const teamjournal::State &state() const { return m_state; }

private:
    struct Outgoing;

    QCoro::Task<Result<Outgoing>> collect();
    QCoro::Task<Result<void>> store(QJsonObject answer, qint64 sent);

    QPointer<Journal> m_journal;
    QPointer<DecisionStore> m_decisions;
    std::shared_ptr<TeamRecords> m_records;
    QString m_role;
    ReadingSource m_readingFor;
    teamjournal::State m_state;
    QString m_member;
    QString m_process;
    QJsonArray m_proposals; //!< based on State::cursor
    QSet<QString> m_releases; //!< holders and processes
    QStringList m_ownProcesses; //!< the others that the team knows of this member
    bool m_mayPropose = true;
    bool m_mayAssign = true;
    bool m_hasStored = false;
    bool m_signsOff = false;
};

} // namespace dlo
