// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"
#include "journal/verdict.h"
#include "redrive/redriverequest.h"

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
class RemovalGuard;
class SendWindow;
struct Action;
struct SendContext;

//! Pushed messages of unknown outcome, by journal entry: some must not be written to the file (Protection).
using UnwrittenMessages = QHash<qint64, PushItem>;

//! What a run adds to its actions.
struct SendOptions
{
    std::shared_ptr<SendWindow> window = nullptr; //!< null: a single action
    std::chrono::milliseconds listAge{0}; //!< how old a cached list of dead letters may be
    qint64 run = 0; //!< JournalEntry::run
    EpochMs plannedAt = 0; //!< RedrivePlan::madeAt
};

/*! The entry point for actions on dead letters: it checks and prepares them for the BatchSender. A second action on a
 * message that is in progress is Refused "busy". GUI thread. */
class Redriver : public QObject
{
    Q_OBJECT
public:
    //! What the journal says of where an action was begun, see JournalEntry.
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
    [[nodiscard]] Broker *broker() const { return m_broker; }
    [[nodiscard]] const Origin &origin() const { return m_origin; }
    [[nodiscard]] std::shared_ptr<PresenceCheck> presence() const { return m_presence; }
    [[nodiscard]] std::shared_ptr<CopySearch> copySearch() const { return m_copySearch; }
    void setOrigin(const Origin &origin) { m_origin = origin; } //!< for what is begun from now on
    //! While locked everything is Refused "read-only" without a request; finishing what was begun (resolve()) too.
    void setLocked(bool locked) { m_locked = locked; }
    //! Asked besides, right before anything is sent: a lock that falls due while the machine sleeps, when timers stand
    //! still, holds at once. True: locked.
    void setLockCheck(std::function<bool()> isLocked) { m_lockCheck = std::move(isLocked); }
    [[nodiscard]] bool isLocked() const { return m_locked || (m_lockCheck && m_lockCheck()); }

    //! How long after an action began a push may be repeated to find out what happened, with
    //! Deduplication::Window. The queue's Broker::dedupWindow() must be known and cover that time too.
    static constexpr std::chrono::minutes repeatWindow{5};
    //! How long after a replay began a row that is still there tells nothing yet: the request may be under way still,
    //! in the broker or a proxy, although its answer was given up.
    static constexpr std::chrono::minutes replaySettles{2};

    //! How long the list is read at most to see whether a letter is still there; each request has its own limit
    //! besides. A list that never ends would otherwise keep the letter claimed for ever. Then nothing is sent.
    static constexpr std::chrono::minutes listTimeout{5};
    void setListTimeout(std::chrono::milliseconds limit) { m_listTimeout = limit; } //!< for tests

    //! Lets both know the pushes of unknown outcome whose payload may not be written to the file, so that each can
    //! resolve() what the other began.
    void shareUnwritten(const Redriver &other) { m_unwritten = other.m_unwritten; }

    //! What a push carries when \a edited are sent in the place of the letter's own headers; none when that is the
    //! same.
    [[nodiscard]] static std::optional<std::vector<Header>> changedHeaders(
        const HeaderRules &rules, const DeadLetter &letter, const std::optional<std::vector<Header>> &edited);

    /*! Carries out \a request.

        Refused without a request for what preconditions::refusal() names, what the broker's payload and header rules
        forbid, and SentBefore (see Journal). A republish looks for its letter first, and removes it only after the
        broker has stored the copy. Where a removal reaches other dead letters, the whole queue is read first:
        RemovalGuard decides, and all that goes along is written to the journal. Gone TakenAlong, of one of many: it
        went with an earlier letter. */
    QCoro::Task<Verdict> execute(RedriveRequest request);
    //! Gives each action of \a batch its message, journal entry and context, or refuses it. All of them must then go to
    //! a BatchSender.
    QCoro::Task<> prepare(std::vector<std::shared_ptr<Action>> batch, SendOptions options = {});
    void noteFinished(const Verdict &verdict); //!< for the BatchSender
    //! Removes every dead letter of \a queue, or of one \a group of it, by the broker's own purge (Purger). The
    //! journal is told before and after, and keeps nothing of the letters. Verdict::rowsRemoved: as the broker counted.
    //! Refused "busy" while an action on a letter of the queue is under way, here or in another process, and
    //! "unresolved" while one has an unknown outcome.
    QCoro::Task<Verdict> purge(QString queue, QString group = {}, const QString &reason = {});
    //! Has the broker itself move all dead letters of a queue (QueueMover), journalled like a purge. Done says
    //! that it began, with Verdict::move; its code is "move-joined" when one was under way already, which may have
    //! another destination. Of resolve(): "move-found", "no-move", "too-early".
    QCoro::Task<Verdict> moveAll(MoveRequest request);
    //! For an Unknown or SentNotRemoved entry: finds out what happened by harmless means (the same push again comes
    //! back as a duplicate; the row is looked for in the list) and finishes the removal. The verdict is what is then
    //! known. Codes: "was-gone", "already-there", "same-id" (one of these two, the broker does not tell), "sent-now"
    //! (the first push had not been stored); of a replay "still-there", "too-early" (replaySettles), "replay-found"
    //! (the row is gone and the message it became is there), "gone-unproven" (Outcome::Gone: the row is gone, by that
    //! replay or by somebody); "row-gone" (somebody removed it), "too-late" (repeatWindow), "payload-not-kept",
    //! "settled" (nothing open any more); Refused "other-broker": it was begun at another one. Of a purge the list is
    //! read: "was-gone" (nothing is left that failed before it), "still-there", "too-early", "purge-unproven" (what is
    //! left failed at about the same time). With Identity::Weak an action on a dead letter stays open, without a
    //! request: "ambiguous-identity". Where Broker::twinsOf() counts identical messages, that happens only if the count
    //! proves nothing; "saved-copy" replaces "row-gone" there. With Broker::copyFinder() the destination is scanned:
    //! "already-there", "sent-now", "not-stored", or still open as "copy-hidden", "copy-unprovable" or "scan-failed".
    //! Entries that are resolved in turn share a \a pass.
    QCoro::Task<Verdict> resolve(JournalEntry entry, std::shared_ptr<RecoveryPass> pass = nullptr);
    //! The person's own word where resolve() cannot find out: \a happened closes the entry as sent (a Republish that is
    //! to remove its original then awaits resolve()), otherwise as Failed, so that it can be tried again. Code
    //! "settled-by-hand", unless the trash has the only copy: such an entry keeps its code and stays in the trash.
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
    QCoro::Task<std::shared_ptr<Action>> takeOver(JournalEntry entry, std::shared_ptr<Lease> lease = nullptr);
    void enter(const LetterKey &key);

    Origin m_origin;
    Journal &m_journal;
    QPointer<Broker> m_broker;
    QSet<LetterKey> m_busy;
    QSet<QString> m_busyQueues;
    std::shared_ptr<Lease> m_runLease;
    std::shared_ptr<UnwrittenMessages> m_unwritten;
    std::shared_ptr<PresenceCheck> m_presence;
    std::shared_ptr<CopySearch> m_copySearch;
    std::chrono::milliseconds m_listTimeout = listTimeout;
    bool m_locked = false;
    std::function<bool()> m_lockCheck;
    std::shared_ptr<RemovalGuard> m_guard;
};

} // namespace dlo
