// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/wakeup.h"
#include "redrive/preflight/preflightcheck.h"
#include "redrive/runtally.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <memory>

namespace dlo {

//! Starts \a check, and returns from the event loop once it has finished, has stopped or is destroyed.
template <typename Check>
QCoro::Task<> startAndAwaitEnd(Check *check)
{
    const auto ended = std::make_shared<Wakeup>();
    const auto wake = [ended] { QTimer::singleShot(0, [ended] { ended->open(); }); };
    const auto wakeIfEnded = [check, wake] {
        if (check->state() == Check::State::Finished || check->state() == Check::State::Stopped)
            wake();
    };
    QObject::connect(check, &Check::stateChanged, check, wakeIfEnded);
    QObject::connect(check, &QObject::destroyed, wake);
    wakeIfEnded();
    check->start();
    co_await *ended;
}

class ForeignCopyCheck;

/*! Works out what carrying out a plan would do, for every message of it, and sends nothing. The previews of single
    actions and runs, the dry run and the commands all use it. It predicts refusals by making the run's requests and
    applying the run's rules (preconditions, prepareMessage(), the journal's claim, guardRemoval()) in the run's order.
    All other findings come from its list of PreflightChecks.

    Rows have the states and codes of RedriveRunner; Done means *would be done*. Not predicted: what the broker refuses
    by rules of its own, a duplicate that only the broker recognises, the pacing and the failure limit. Whether the
   connection is read-only does not matter here. It stops by itself, with a HaltReason, where a run would halt before
   its first message. GUI thread; nothing takes longer than a few milliseconds. */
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

    //! \a origin: of whoever would run it; the journal is asked for its broker.
    Preflight(RedrivePlan plan, Redriver::Origin origin, Journal &journal, QObject *parent = nullptr);
    ~Preflight() override; //!< as cancel()

    // Before start():
    void setBroker(Broker *broker) { m_context->broker = broker; }
    void setMode(Mode mode) { m_context->isDryRun = mode == Mode::DryRun; }
    void setListed(LoadedList listed) { m_context->listed = std::move(listed); }
    void setUnlistedSiblings(PreflightContext::SiblingSource siblings)
    {
        m_context->unlistedSiblings = std::move(siblings);
    }
    void setWaits(PreflightContext::WaitSource waits) { m_context->waits = std::move(waits); }
    void setBlockages(std::vector<Blockage> blockages) { m_context->blockages = std::move(blockages); }
    void setSchemaFiles(AttachedSchemas::Files files)
    {
        m_schemas = std::make_shared<AttachedSchemas>(std::move(files));
    }
    void setNamer(MessageNamer namer) { m_context->namer = std::move(namer); }
    void setReadings(std::shared_ptr<PreflightReadings> readings) { m_context->readings = std::move(readings); }

    void start(); //!< when Ready
    void cancel();
    QCoro::Task<> runToEnd() { return startAndAwaitEnd(this); }

    [[nodiscard]] const RedrivePlan &plan() const { return *m_context->plan; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] HaltReason haltReason() const { return m_haltReason; }
    [[nodiscard]] const std::optional<Error> &haltError() const { return m_haltError; }
    //! Complete when Finished.
    [[nodiscard]] const PreflightReport &report() const { return m_context->report; }
    [[nodiscard]] const RedriveCounts &counts() const { return report().counts; }
    [[nodiscard]] const RedriveRow &row(qsizetype index) const { return m_tally.row(std::size_t(index)); }

Q_SIGNALS:
    void stateChanged();
    void progressed(const QList<qsizetype> &rows);

private:
    using Row = RedriveLanes::Row;
    using Rules = CheckedMessage::Rules;
    using Batch = std::shared_ptr<std::vector<CheckedMessage>>;

    QCoro::Task<> run();
    // These give false when this has ended meanwhile.
    QCoro::Task<bool> readContext();
    QCoro::Task<bool> prepare();
    QCoro::Task<bool> checkOtherRedrives();
    QCoro::Task<bool> checkBatch(Batch batch, Rules rules);
    QCoro::Task<bool> recoverPayloads(Batch batch, Rules rules);
    QCoro::Task<bool> askJournal(Batch batch);
    QCoro::Task<bool> askForCopies(Batch batch);
    QCoro::Task<bool> askAccess(CheckedMessage *message);
    QCoro::Task<bool> lookUp(CheckedMessage *message);
    QCoro::Task<bool> askDestination(CheckedMessage *message);
    QCoro::Task<bool> askPreview(CheckedMessage *message);
    QCoro::Task<bool> finishChecks();

    [[nodiscard]] std::vector<Row> takeRows();
    //! These two return false when the broker or the journal has to be asked first.
    [[nodiscard]] bool lookUpAtOnce(CheckedMessage &message);
    [[nodiscard]] bool isAccepted(const CheckedMessage &message) const;
    void checkRemoval(CheckedMessage &message, const LetterLookup &found);
    [[nodiscard]] bool reachesOthers() const;
    [[nodiscard]] bool mayRead() const;
    //! Halts when \a message has met what would halt a run.
    [[nodiscard]] bool haltsAt(const CheckedMessage &message);
    void noteDone(CheckedMessage &message);
    void settle(CheckedMessage &message);
    void put(Row row, RowState state, const LetterRefusal &why);
    void halt(HaltReason reason, const std::optional<Error> &error = std::nullopt);
    void end(State state);
    [[nodiscard]] bool isRunning() const { return m_state == State::Running; }
    [[nodiscard]] Broker *broker() const { return m_context->broker; }
    [[nodiscard]] const Capabilities &can() const { return m_context->can; }

    std::shared_ptr<PreflightContext> m_context;
    std::vector<std::shared_ptr<PreflightCheck>> m_checks;
    std::shared_ptr<ForeignCopyCheck> m_foreignCopies; //!< one of them
    Journal &m_journal;
    std::shared_ptr<AttachedSchemas> m_schemas; //!< may be null
    journalqueries::KnownMessages m_known;
    RedriveLanes m_lanes;
    DueRemovals m_due;
    RunTally m_tally;
    State m_state = State::Ready;
    HaltReason m_haltReason = HaltReason::None;
    std::optional<Error> m_haltError;
    QHash<std::pair<QString, QString>, qsizetype> m_accepted; //!< the most bytes so far, by destination
    QHash<QString, Result<void>> m_access; //!< by DLQ
    QSet<QStringList> m_pushed; //!< destination and transaction id, where a broker never forgets one
    QSet<LetterKey> m_removed; //!< addresses at which nothing would be left
};

} // namespace dlo
