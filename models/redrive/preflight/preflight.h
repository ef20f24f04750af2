// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/payloadrecovery.h"
#include "redrive/preflight/journalqueries.h"
#include "redrive/preflight/preflightreport.h"
#include "redrive/redrivelanes.h"
#include "redrive/redriver.h"
#include "redrive/runtally.h"
#include "redrive/removalguard.h"
#include "redrive/sourceorder.h"
#include "redrive/preflight/payloadchecks.h"
#include "redrive/preflight/copypairs.h"

#include <QObject>
#include <QSet>
#include <QFuture>

#include <memory>
#include <stop_token>

namespace dlo {

/*! Works out what carrying out a plan would do, for every letter of it, and sends nothing. The previews of single
    actions and runs, the dry run and the commands all use it. It makes the run's requests and applies the run's rules
    (preconditions, prepareMessage(), the journal's claim, guardRemoval()) in the run's order.

    Rows have the states and codes of RedriveRunner; Done means *would be done*. Not predicted: what the broker refuses
    by rules of its own, a duplicate that somebody else sent, the canary and the failure limit. Whether the connection
   is read-only does not matter here. It stops by itself, with a HaltReason, where a run would halt before its first
    letter. GUI thread; nothing takes longer than a few milliseconds. */
class Preflight : public QObject
{
    Q_OBJECT

public:
    enum class State : std::uint8_t
    {
        Ready,
        Running,
        Stopped, //!< by cancel(), or by itself: haltReason()
        Finished,
    };
    Q_ENUM(State)

    enum class Mode : std::uint8_t
    {
        DryRun, //!< reads the queue whatever its ReadEffect; rows that would be done have a verdict too
        Preview, //!< reads it only where that has no effect
    };

    //! What setListed() is known to include. Unless it is None, a preview reads the DLQ only if a delete can cascade.
    enum class Coverage : std::uint8_t
    {
        None,
        Plan, //!< the planned messages
        Queues, //!< all dead letters of their queues
    };

    //! What was read from the broker. Successive preflights of the same letters can share it.
    struct Readings
    {
        std::shared_ptr<PresenceCheck> presence = std::make_shared<PresenceCheck>();
        std::shared_ptr<PayloadRecovery::Recovered> payloads = nullptr; //!< null: not kept
        std::optional<std::vector<Queue>> queues = std::nullopt;
        QHash<QString, QueueRole> roles = {};
        QHash<QString, bool> isStandard = {}; //!< by queue; false also if the lookup failed
        std::optional<QFuture<Overtaking>> overtakesListed = std::nullopt; //!< see setListed()
        bool needsBrokerList = false; //!< once one preflight does, none goes back to the older setListed()
        Coverage coverage = Coverage::None; //!< of the list that overtakesListed compares
        std::optional<QHash<LetterKey, int>> redrives = std::nullopt; //!< repeatfailures::redriveCounts()
    };

    //! \a origin: of whoever would run it; the journal is asked for its broker.
    Preflight(RedrivePlan plan, Redriver::Origin origin, Journal &journal, QObject *parent = nullptr);
    ~Preflight() override; //!< as cancel()

    // Before start():
    void setBroker(Broker *broker) { m_broker = broker; }
    void setMode(Mode mode) { m_mode = mode; }
    //! Dead letters that are loaded already. They show recent failures where the queue may not be read.
    void setListed(std::shared_ptr<const EntryList> listed) { m_listed = std::move(listed); }
    void setCoverage(Coverage coverage) { m_coverage = coverage; }
    void setSchemaFiles(AttachedSchemas::Files files)
    {
        m_schemas = std::make_shared<AttachedSchemas>(std::move(files));
    }
    void setReadings(std::shared_ptr<Readings> readings) { m_readings = std::move(readings); }

    void start(); //!< when Ready
    void cancel();

    [[nodiscard]] const RedrivePlan &plan() const { return *m_plan; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] HaltReason haltReason() const { return m_haltReason; }
    [[nodiscard]] const std::optional<Error> &haltError() const { return m_haltError; }
    //! Complete when Finished.
    [[nodiscard]] const PreflightReport &report() const { return m_report; }
    [[nodiscard]] const RedriveCounts &counts() const { return m_report.counts; }
    [[nodiscard]] const RedriveRow &row(qsizetype index) const { return m_tally.row(std::size_t(index)); }

Q_SIGNALS:
    void stateChanged();
    void progressed(const QList<qsizetype> &rows);

private:
    using Row = RedriveLanes::Row;
    struct Case;
    struct Rules;
    using Cases = std::shared_ptr<std::vector<Case>>;

    // These give false when this has ended meanwhile.
    QCoro::Task<bool> prepare();
    QCoro::Task<bool> checkOtherRedrives();
    QCoro::Task<bool> countPassed();
    QCoro::Task<bool> decodeSamples();
    QCoro::Task<bool> checkBatch(Cases cases, Rules rules);
    QCoro::Task<bool> recoverPayloads(Cases cases, Rules rules);
    QCoro::Task<bool> askJournal(Cases cases);
    QCoro::Task<bool> lookUp(Case *letter);
    QCoro::Task<bool> askDestination(Case *letter);
    QCoro::Task<bool> askPreview(Case *letter);
    QCoro::Task<bool> collectNotes();
    QCoro::Task<bool> findRecurringCauses();
    QCoro::Task<bool> findOvertaken();
    QCoro::Task<bool> findReturnedTwins();
    QCoro::Task<bool> findLostFailures();
    QCoro::Task<bool> askAccess(Case *letter);
    QCoro::Task<bool> askQueueType(QString queue);
    QCoro::Task<bool> askRole(QString queue);

    QFuture<Overtaking> overtakesListed();
    QCoro::Task<void> run();
    [[nodiscard]] std::vector<Row> takeBatch();
    //! These two return false when the broker or the journal has to be asked first.
    [[nodiscard]] bool lookUpAtOnce(Case &letter);
    [[nodiscard]] bool isAccepted(const Case &letter) const;
    void checkRemoval(Case &letter, const LetterLookup &found);
    [[nodiscard]] bool reachesOthers() const;
    [[nodiscard]] bool mayRead() const;
    [[nodiscard]] bool usesLoadedList() const;
    [[nodiscard]] bool lacksQueueType(const Case &letter) const;
    //! Halts when \a letter has met what would halt a run.
    [[nodiscard]] bool haltsAt(const Case &letter);
    void settle(Case &letter);
    void countSending(const Case &letter);
    void countRedrives(const DeadLetter &letter, const LetterKey &key);
    void countPayloadFindings(const Case &letter);
    void checkOrder(const DeadLetter &letter, const Destination &to);
    void countRemoval(const Case &letter);
    void put(Row row, RowState state, const LetterRefusal &why);
    void halt(HaltReason reason, const std::optional<Error> &error = std::nullopt);
    void end(State state);
    [[nodiscard]] bool isRunning() const { return m_state == State::Running; }

    std::shared_ptr<const RedrivePlan> m_plan;
    Redriver::Origin m_origin;
    Journal &m_journal;
    QPointer<Broker> m_broker;
    Mode m_mode = Mode::DryRun;
    std::shared_ptr<Readings> m_readings;
    Capabilities m_can;
    std::shared_ptr<ActionPreview> m_preview; //!< may be null
    journalqueries::KnownMessages m_known;
    QHash<std::pair<QString, QString>, qsizetype> m_accepted; //!< the most bytes so far, by destination
    std::stop_source m_stop;
    RedriveLanes m_lanes;
    DueRemovals m_due;
    State m_state = State::Ready;
    HaltReason m_haltReason = HaltReason::None;
    std::optional<Error> m_haltError;
    RunTally m_tally;
    PreflightReport m_report;
    QSet<QStringList> m_pushed; //!< destination and transaction id, where a broker never forgets one
    QSet<LetterKey> m_removed; //!< addresses at which nothing would be left
    QHash<RedriveLanes::Partition, QString>
        m_partitions; //!< that something would be sent from, with its consumer group or DLQ partition
    std::shared_ptr<const EntryList> m_listed;
    RecentFailures m_recent;
    OffsetReuseCheck m_offsetReuse;
    OvertakeCheck m_refusedOrder;
    CopyPairs m_copyPairs;
    QHash<QString, LetterKey> m_twins; //!< one of each set of identical messages, by Broker::Twins::content
    QHash<QString, Result<void>> m_access; //!< by DLQ
    std::vector<Row> m_sentBackUnchanged;
    std::shared_ptr<AttachedSchemas> m_schemas; //!< may be null
    QSet<FilledField> m_filled;
    bool m_changesEnvelope = false;
    int m_missed = 0;
    EpochMs m_startedAt = 0;
    QHash<QString, bool> m_needsPolicy; //!< by destination: the broker dead-lettered one of its messages
    std::optional<QSet<QString>> m_encryptedPlaces; //!< of the latest changed message
    int m_looping = 0;
    Coverage m_coverage = Coverage::None;
    QHash<RedriveLanes::Partition, int> m_redrivesInLane; //!< of its latest message
};

} // namespace dlo
