// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/team/teamguard.h"
#include "triage/team/teamaddress.h"
#include "triage/team/teamrecords.h"
#include "triage/team/teamsync.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace dlo {

class ActiveRuns;
class Turns;

/*! The user's membership of a team, for the window and the commands. Without one it does nothing. It is a child of the
    journal, so that sending finds it; destroy it before the journal. GUI thread. */
class Team final : public TeamGuard
{
    Q_OBJECT
public:
    struct Options
    {
        Secret password = {}; //!< from the environment; it comes before the keychain's
        std::function<QCoro::Task<Result<Secret>>(const QString &entry)> readSecret = {};
        TeamSync::ReadingSource readingFor = {};
        std::function<MaskRules(const QString &connection)> masksFor = {};
    };

    struct Status
    {
        bool isMember = false;
        std::optional<TeamAddress> address = std::nullopt; //!< nothing also if team.json cannot be read
        std::optional<Error> error = std::nullopt; //!< of the latest exchange
        bool isCurrent = false; //!< the latest exchange has succeeded
        EpochMs syncedAt = 0; //!< the age of what we know of the team; 0: never
        qint64 unsent = 0; //!< about how many changes wait in the outbox
    };

    //! A running program of a colleague, or another one of ours.
    struct Presence
    {
        QString who = {};
        QString computer = {};
        QJsonArray runs = {}; //!< as setRuns() got them, but with our key in "broker". Other brokers' are left out.

        bool operator==(const Presence &) const = default;
    };

    static constexpr std::chrono::seconds pollInterval{2};
    static constexpr const char *passwordVariable = "DLO_TEAM_PASSWORD";

    Team(Journal &journal, DecisionStore &decisions, ProfileStore &profiles, Options options);
    ~Team() override;

    //! Exchanges now, every pollInterval, and soon after a change. It notices when another process joins or leaves.
    void start();
    //! Ends that, and waits for the exchanges that are under way.
    QCoro::Task<> stop();
    [[nodiscard]] const Status &status() const { return m_status; }
    [[nodiscard]] TeamRecords &records() { return *m_records; } //!< conflicts, authors and offered connections
    [[nodiscard]] const std::vector<Presence> &colleagues() const { return m_colleagues; }
    [[nodiscard]] const ActiveRuns &activeRuns() const { return *m_activeRuns; }
    [[nodiscard]] std::vector<RunProgress> colleagueRuns() const override;

    /*! Creates the tables if this is the first member. The caller saves \a password, under
       TeamAddress::keychainEntry(); an empty one is looked up. Conflict "team-joined" if the user is in another team.
     */
    QCoro::Task<Result<void>> join(TeamAddress address, Secret password);
    //! Hands over what it can first. Status::unsent then says what the team has not got.
    QCoro::Task<Result<void>> leave();
    QCoro::Task<Result<void>> shareHistory(); //!< the actions from before joining

    //! A connection has identified its broker.
    void attach(const ConnectionProfile &profile, const DecisionScope &scope);
    //! Our running and waiting runs: objects whose "broker" is a JournalEntry::broker. No payloads or secrets.
    void setRuns(const QJsonArray &runs);

    QCoro::Task<Result<void>> sync();
    //! The last exchange of this process.
    QCoro::Task<Result<void>> signOff();

    QCoro::Task<Result<void>> refresh() override;
    QCoro::Task<Result<std::vector<ColleagueClaim>>> claim(Request request) override;
    void release(const QString &holder) override;
    [[nodiscard]] int suspensions() override;

Q_SIGNALS:
    void changed(); //!< status(), records() or colleagues() may have

private:
    [[nodiscard]] bool guards(const QString &broker) override;
    void follow(RedriveRunner &run) override;
    void readMembership();
    void syncSoon();
    [[nodiscard]] bool isFresh() const { return !m_freshUntil.hasExpired(); }
    QCoro::Task<Secret> passwordFor(TeamAddress address) const;
    //! \a isOptional: nothing is asked if an exchange has ended a moment ago.
    QCoro::Task<Result<TeamSync::Outcome>> exchange(QJsonObject claim = {}, bool isOptional = false);
    QCoro::Task<Result<TeamSync::Outcome>> exchangeInTurn(QJsonObject claim);
    void noteOutcome(const Result<TeamSync::Outcome> &outcome);

    Journal &m_journal;
    DecisionStore &m_decisions;
    Options m_options;
    QString m_folder;
    std::shared_ptr<TeamRecords> m_records;
    std::shared_ptr<TeamSync> m_sync;
    std::shared_ptr<TeamDatabase> m_database;
    std::shared_ptr<Turns> m_turns;
    ActiveRuns *m_activeRuns;
    Status m_status;
    Result<TeamSync::Outcome> m_latest;
    std::chrono::steady_clock::duration m_duration{0}; //!< of that exchange
    QDeadlineTimer m_freshUntil{0};
    std::vector<Presence> m_colleagues;
    QJsonArray m_runs;
    QSet<QString> m_seenBrokers; //!< in the colleagues' claims
    QTimer m_timer;
    EpochMs m_awakeAt = 0;
    int m_suspensions = 0;
    int m_exchanges = 0; //!< running or waiting
    bool m_isStarted = false;
};

} // namespace dlo
