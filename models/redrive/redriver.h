// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"
#include "journal/verdict.h"
#include "redrive/redriverequest.h"
#include "redrive/send/idempotencykeys.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QSet>

#include <chrono>
#include <functional>
#include <memory>

namespace dlo {

class CopySearch;
class PresenceCheck;
class RecoveryPass;
class SendWindow;
class TeamClaims;
struct Action;
struct SendContext;

//! Pushed messages of unknown outcome, by journal entry: some must not be written to the file (Protection).
using UnwrittenMessages = QHash<qint64, PushItem>;

//! What a run adds to its actions.
struct SendOptions
{
    std::shared_ptr<SendWindow> window = nullptr; //!< null: a single action
    static constexpr std::chrono::seconds sharedListAge{30}; //!< for the messages of one run or one resolve
    std::chrono::milliseconds listAge{0}; //!< how old a cached list of dead letters may be
    qint64 run = 0; //!< JournalEntry::run
    EpochMs plannedAt = 0; //!< RedrivePlan::madeAt
    std::shared_ptr<TeamClaims> teamClaims = nullptr; //!< null: the batch gets its own
};

/*! The entry point for actions on dead letters: it checks and prepares them for the BatchSender. A second action on a
 * message that is in progress is Refused "busy". GUI thread. */
class Redriver : public QObject
{
    Q_OBJECT
public:
    //! The connection that journal entries are recorded for.
    struct Origin
    {
        QString broker = {};
        QString connection = {};
        QString connectionName = {};

        [[nodiscard]] JournalEntry stamp(JournalEntry entry) const; //!< fills these three in
    };
    Redriver(Origin origin, Journal &journal, QObject *parent = nullptr);
    ~Redriver() override;

    void setBroker(Broker *broker);
    //! A single action has a Lease of its own. Those of a run share one until this is called.
    void releaseLease() { m_runLease.reset(); }
    //! Reserves a run's next message, so that what the run has received stays held during a short wait.
    void reserveAhead(const DeadLetter &letter);
    [[nodiscard]] Broker *broker() const { return m_broker; }
    [[nodiscard]] const Origin &origin() const { return m_origin; }
    [[nodiscard]] std::shared_ptr<PresenceCheck> presence() const { return m_presence; }
    [[nodiscard]] std::shared_ptr<CopySearch> copySearch() const { return m_copySearch; }
    void setOrigin(const Origin &origin) { m_origin = origin; } //!< for new actions
    //! While locked, every action and resolve() is Refused "read-only" without a request.
    void setLocked(bool locked) { m_locked = locked; }
    //! Also checked before each request, because the auto-lock timer does not run while the machine sleeps.
    void setLockCheck(std::function<bool()> isLocked) { m_lockCheck = std::move(isLocked); }
    [[nodiscard]] bool isLocked() const { return m_locked || (m_lockCheck && m_lockCheck()); }

    //! With Deduplication::Window, how long resolve() may repeat a push. Broker::dedupWindow() must cover it too.
    static constexpr std::chrono::minutes repeatWindow{5};
    //! How long a timed-out replay may still be running in the broker or a proxy.
    static constexpr std::chrono::minutes replaySettles{2};

    //! Limits a presence check, so that an endless list cannot hold a claim for ever. On timeout, nothing is sent.
    static constexpr std::chrono::minutes listTimeout{5};
    void setListTimeout(std::chrono::milliseconds limit) { m_listTimeout = limit; } //!< for tests

    //! Shares the UnwrittenMessages, so that each Redriver can resolve() the other's actions.
    void shareUnwritten(const Redriver &other) { m_unwritten = other.m_unwritten; }

    //! The headers to send for \a edited, or nothing if they equal those of \a letter.
    [[nodiscard]] static std::optional<std::vector<Header>> changedHeaders(
        const HeaderRules &rules, const DeadLetter &letter, const std::optional<std::vector<Header>> &edited);

    //! Sends \a request as a batch of one, unless preconditions::refusal(), the broker's payload and header rules,
    //! the journal or guardRemoval() refuses it. The original is removed only after the broker has stored the copy.
    QCoro::Task<Verdict> execute(RedriveRequest request);
    //! Gives each action of \a batch its message, journal entry and context, or refuses it. All of them must then go to
    //! a BatchSender.
    QCoro::Task<> prepare(std::vector<std::shared_ptr<Action>> batch, SendOptions options = {});
    void noteFinished(const Verdict &verdict); //!< for the BatchSender
    //! Purges \a queue, or one \a group of it. The journal records the purge, but not the messages. Refused while any
    //! process has an action on that queue in progress ("busy") or with an unknown outcome ("unresolved").
    QCoro::Task<Verdict> purge(QString queue, QString group = {}, const QString &reason = {});
    //! Starts a server-side redrive, journalled like a purge. Done means started: see Verdict::move. With
    //! "move-joined", one was already running, possibly to another destination.
    QCoro::Task<Verdict> moveAll(MoveRequest request);
    //! Finds out what happened to an Unknown or SentNotRemoved entry, and completes a pending removal: see recovery.h.
    //! Without proof, the entry stays open. Entries that are resolved in turn share a \a pass.
    QCoro::Task<Verdict> resolve(JournalEntry entry, std::shared_ptr<RecoveryPass> pass = nullptr);
    //! Records the user's answer as "settled-by-hand": sent (a pending removal then needs resolve()), or Failed, which
    //! allows a retry. If the trash has the only copy, the entry keeps its code and stays there.
    QCoro::Task<Verdict> settle(JournalEntry entry, bool happened);

    [[nodiscard]] bool isBusy(const LetterKey &key) const; //!< also while its queue is being purged
    [[nodiscard]] int busyCount() const { return int(m_busy.size()); }

Q_SIGNALS:
    void busyChanged();
    //! A push of unknown outcome may still arrive, so its destination is scanned again after \a wait.
    void awaitingCopy(std::chrono::milliseconds wait);
    void finished(const dlo::Verdict &verdict);

private:
    [[nodiscard]] Verdict withSettlement(Verdict verdict) const;
    [[nodiscard]] VerdictCode refusal(const LetterKey &letter) const;
    [[nodiscard]] VerdictCode refusal(const RedriveRequest &request) const;
    //! Why \a entry is not this connection's to resolve or settle.
    [[nodiscard]] VerdictCode foreign(const JournalEntry &entry) const;
    //! A purge, unless \a move is given.
    QCoro::Task<Verdict> actOnQueue(Address address, std::optional<MoveRequest> move, QString reason = {});
    [[nodiscard]] std::shared_ptr<const SendContext> context(SendOptions options = {},
                                                             std::shared_ptr<Lease> lease = nullptr);
    QCoro::Task<std::shared_ptr<Action>> takeOver(JournalEntry entry, std::shared_ptr<Lease> lease = nullptr,
                                                  std::shared_ptr<PresenceCheck> presence = nullptr);
    void enter(const LetterKey &key);
    QCoro::Task<> markParking(std::vector<std::shared_ptr<Action>> batch);
    QCoro::Task<IdempotencyKeys> readKeys(std::vector<std::shared_ptr<Action>> batch);

    Origin m_origin;
    Journal &m_journal;
    QPointer<Broker> m_broker;
    QSet<LetterKey> m_busy;
    QSet<QString> m_busyQueues;
    QHash<QString, bool> m_isDlq; //!< by destination, of a run
    struct KeysOfRun;
    std::shared_ptr<KeysOfRun> m_keysOfRun;
    std::shared_ptr<Lease> m_runLease;
    std::shared_ptr<UnwrittenMessages> m_unwritten;
    std::shared_ptr<PresenceCheck> m_presence;
    std::shared_ptr<CopySearch> m_copySearch;
    std::chrono::milliseconds m_listTimeout = listTimeout;
    bool m_locked = false;
    std::function<bool()> m_lockCheck;
};

} // namespace dlo
