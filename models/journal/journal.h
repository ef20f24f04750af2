// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"
#include "base/core/secret.h"
#include "journal/alertrecord.h"
#include "journal/repeatmatch.h"
#include "journal/runrecord.h"
#include "journal/verdict.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

namespace dlo {

class JournalWorker;

//! The progress of one action on one dead letter. Written to disk before each request and after each response.
enum class Step : std::uint8_t
{
    Planned,
    Sending,
    Sent,
    Removing,
    Done,
    Refused,
    Failed,
    Gone,
    Duplicate,
    Unknown
};

//! One action on one dead letter. Members marked "for a claim only" are not stored.
struct JournalEntry
{
    qint64 id = 0;
    EpochMs at = 0; //!< start time
    EpochMs changedAt = 0;
    //! The caller's key for the broker, the same for all connections to it. Duplicate sends are prevented per broker.
    QString broker = {};
    QString account = {}; //!< BrokerInfo::identity at the start; empty if it was not known
    QString connection = {}; //!< profile ID; like its name, for display only
    QString connectionName = {};
    RedriveAction action = RedriveAction::Replay;
    Step step = Step::Planned;
    LetterKey letter = {};
    Destination to = {};
    QString newTransactionId = {}; //!< of the copy; for a replay, as the broker reported it afterwards
    QString newMessageId = {}; //!< as the broker reported it
    QString who = {}; //!< JournalFile::who(); set by a claim
    qint64 run = 0; //!< RunRecord::id, or 0 outside a run
    //! The server's text or a code. For a Remove, always the user's reason. For a completed Purge, the number removed,
    //! followed by "; reason: " and the user's reason if one was given.
    QString note = {};
    bool removesOriginal = true; //!< false for a Push, and for a Republish that keeps the dead letter
    //! When the copy first failed (it can fail in several groups), by the broker's clock; 0 if no time is reported.
    std::optional<EpochMs> diedAgainAt = std::nullopt;
    LetterKey diedAs = {}; //!< the dead letter that the copy became
    MatchedBy diedBy = MatchedBy::Key; //!< how diedAs was matched; never Key after a repeat failure
    //! journalrow::hashOf() of the bytes sent; empty if unknown. Only followed() sets it.
    QByteArray contentHash = {};
    //! For a claim only: also deletes other groups' dead letters of the message (RemovalReach beyond RowOnly).
    bool removesSiblings = false;
    //! For a claim only: the user confirmed sending a message that may have been sent before.
    bool knowsSentBefore = false;
    //! For a claim: RedriveRequest::isUnverifiable. No later read of the DLQ counts as a check.
    bool isUnverifiable = false;
    //! For a claim only: PreparedMessage::otherTransactionIds, which count as sent before too.
    QStringList otherTransactionIds = {};
    //! For a claim only: Broker::Twins::content. An unresolved action on an identical message blocks the claim,
    //! unless both belong to one run.
    QString twinPrefix = {};
    //! For a claim only: how the new transaction IDs of all dead letters with the same origin begin. If another run has
    //! sent one of them to the same queue, this one counts as sent.
    QString originPrefix = {};
    bool isPayloadSecret = false; //!< for a claim: \c payload may hold decrypted text, unlike the dead letter
    QByteArray sentHash = {}; //!< journalrow::hashOf() of the published payload; empty if unknown
    //! For a claim of a Republish or Push: the bytes to publish. Stored only if the dead letter's payload may be (see
    //! Journal). entries() and unfinished() omit it: use Journal::sentPayload().
    std::optional<QByteArray> payload = std::nullopt;
    //! For a claim of a Republish or Push: the headers to publish, if the broker accepts any. New or edited ones are
    //! treated like a decrypted payload. See Journal::sentHeaders().
    std::optional<std::vector<Header>> headers = std::nullopt;
    QString reason = {}; //!< the user's. A claim also puts it into \c note.
    //! For a claim only: the dead letter's payload, which tells apart messages that share a transaction ID.
    Slice listedPayload = {};
    Protection listedProtection = Protection::Plain;
    bool mayRecur = false; //!< for a claim only: PreparedMessage::mayRecur
    QString computer = {}; //!< of a colleague's action: where its trash is. Empty for our own.
};

//! A dead letter that is deleted together with another.
struct TakenAlong
{
    DeadLetter letter = {};
    bool isSideEffect = true; //!< it was not selected
    bool isOtherMessage = false; //!< no dead letter of its message was selected, so this needs force
};

//! Dead letters whose delete was approved earlier: TakenAlong::isSideEffect by LetterKey::toString().
using DueRemovals = QHash<QString, bool>;

//! How far followed() has read.
struct FollowedPlace
{
    EpochMs changedAt = 0;
    qint64 id = 0;
};

//! The IDs that the broker reported for the copy. An empty one leaves the stored value unchanged.
struct SentAs
{
    QString transactionId = {};
    QString messageId = {};
};

//! Both must stay alive and unchanged until Journal::claimAll() ends.
struct EntryClaim
{
    const JournalEntry *entry = nullptr;
    const DeadLetter *letter = nullptr;
    //! The same for claims that are sent in order. Once another process has one of them, the rest are left to it.
    const void *lane = nullptr;
};

//! The next step of an entry.
struct EntryUpdate
{
    qint64 id = 0;
    Step step = Step::Unknown;
    QString note = {};
    bool releases = false; //!< gives up ownership; Unknown and Sent stay open, to be resolved
    SentAs sent = {};
};

//! Whether \a code means that the journal's file is unusable. See Journal::ready().
[[nodiscard]] bool isJournalTrouble(const QString &code);

//! The broker removed its letter together with that of another entry.
[[nodiscard]] inline bool wasTakenAlong(const JournalEntry &entry)
{
    return entry.step == Step::Gone && verdictCodeOf(entry.note) == VerdictCode::TakenAlong;
}

//! The broker has accepted the copy, and only the removal is open.
[[nodiscard]] inline bool isKnownSent(const JournalEntry &entry)
{
    return entry.action != RedriveAction::Remove && (entry.step == Step::Sent || entry.step == Step::Removing);
}

//! True for Planned, Sending, Sent, Removing and Unknown.
[[nodiscard]] bool isOpen(Step step);

/*! The journal and the trash: one SQLite file (WAL, synchronous=FULL), safe for several windows and processes at once.

    Writing an intent *claims* a dead letter. Another claim with the same broker and LetterKey fails until the first
    ends or its process dies, so a double click, a held Enter key or a second window cannot send twice. An intent to
    remove also puts the whole dead letter (payload, address, times) in the trash. A program instance (InstanceLock)
    *owns* an entry until it ends or is released. If the owner dies, Planned becomes Failed (nothing was sent), Sending
    becomes Unknown, and Sent and Removing remain to be finished.

    Call from the GUI thread; only the destructor blocks. One thread (JournalWorker) accesses the file and groups
    concurrent writes. A decrypted payload is stored encrypted (TrashEncryption) or not at all; an envelope as it is.
    The file's mode is 0600, and a newly created folder's is 0700. */
class Journal : public QObject
{
    Q_OBJECT
public:
    //! Creates \a file and its folder if needed. A corrupt, foreign or incompatible file is left alone: openError().
    explicit Journal(const QString &file, QObject *parent = nullptr);
    ~Journal() override; //!< waits for pending writes

    [[nodiscard]] const QString &file() const { return m_file; }
    //! Opens the file, or tries again. This and every other call can fail as Unavailable, with the reason in
    //! serverText: "journal" (cannot be opened or written), "journal-corrupt", "journal-foreign" (another program's),
    //! "journal-newer" or "journal-older" (another version's), or "journal-gone" (removed or replaced while in use).
    QCoro::Task<Result<void>> ready();
    //! The key for derivedTransactionId(): 32 random bytes, generated once and stored before use. All processes share
    //! it, and it survives keepAside(). Empty until the file is first usable (ready()). It keeps an ID at the broker
    //! from revealing the payload, but anyone who can read this file can test guesses of a payload.
    [[nodiscard]] const Secret &idKey() const { return m_idKey; }
    //! Why the latest call could not use the file; empty if it works or has not been tried. This process never reuses a
    //! file that it found corrupt while in use.
    [[nodiscard]] const std::optional<Error> &openError() const { return m_openError; }
    //! Renames an unusable file to a dated name in its folder, returns that name and starts a new journal, which knows
    //! no earlier sends or unfinished actions. Nothing is overwritten or deleted. The error "journal" is returned
    //! instead of handled. Conflict "journal-works", or "journal-in-use" (by another window or process). This process
    //! must have no action in progress.
    QCoro::Task<Result<QString>> keepAside();

    //! The ID of each entry, or why it was refused. If the file fails, nothing is written.
    using BatchResult = Result<std::vector<Result<qint64>>>;
    //! Writes the intents for different messages of one broker and run, each with its whole dead letter.
    //! Conflict: see claimcheck::Findings::refusal(). Unavailable "journal" or isTrashKeyError(): nothing may be sent.
    QCoro::Task<BatchResult> claimAll(std::vector<EntryClaim> claims);
    //! Each update without an error is on disk. Conflict "claimed": this instance does not own the entry.
    QCoro::Task<BatchResult> updateAll(std::vector<EntryUpdate> updates);
    //! A dry run of claimAll(). For each entry: empty (allowed), "claimed", "unresolved" or "sent-before".
    QCoro::Task<Result<QStringList>> claimRefusals(std::vector<JournalEntry> entries);
    //! Call before a claimed entry's first request. Stores the dead letters that its removal also deletes. They enter
    //! the trash (wasTakenAlong()) in the transaction that closes the entry as removed.
    QCoro::Task<Result<void>> prepareRemoval(qint64 id, std::vector<TakenAlong> takenAlong);
    //! Dead letters that were sent but not removed, or prepared for entry \a id. Empty \a keys: all.
    QCoro::Task<Result<DueRemovals>> dueRemovals(QString broker, qint64 id = 0, QStringList keys = {});
    //! Takes ownership of an open, unowned entry to resolve it. Conflict "claimed" or "settled".
    QCoro::Task<Result<JournalEntry>> takeOver(qint64 id);
    //! Whether an earlier entry with the same letter, destination, transaction ID and payload may have been sent.
    QCoro::Task<Result<bool>> sentBefore(qint64 id);
    //! Whether its run has an earlier message for the same destination that is unsent or of unknown outcome.
    QCoro::Task<Result<bool>> followsUnsent(qint64 id);
    //! An earlier entry for the same dead letter has \a messageId as the ID of its copy.
    QCoro::Task<Result<bool>> storedBefore(qint64 id, const QString &messageId);
    //! The payload of a Republish or Push; nothing if it was not stored or its key is unavailable. It may be decrypted
    //! text, which must not be written to disk.
    QCoro::Task<Result<std::optional<QByteArray>>> sentPayload(qint64 id);
    //! Likewise its headers. An empty list means that it had none.
    QCoro::Task<Result<std::optional<std::vector<Header>>>> sentHeaders(qint64 id);
    //! Newest first.
    QCoro::Task<Result<std::vector<JournalEntry>>> entries(int limit = 500);
    //! In order of their last change.
    QCoro::Task<Result<std::vector<JournalEntry>>> entries(const QList<qint64> &ids);
    //! Open, unowned entries, newest first: Unknown, and Sent or Removing after a release or a crash.
    QCoro::Task<Result<std::vector<JournalEntry>>> unfinished();
    //! NotFound "no-entry".
    QCoro::Task<Result<JournalEntry>> entry(qint64 id);
    //! Sent entries of \a broker that began since \a since and have no known repeat failure: a Replay, Republish or
    //! Push that is Sent or Done, or a Republish with an unfinished removal. Returns up to followedAtOnce after \a
    //! after, in order of their last change; fewer means the end for now. Another process's concurrent change can sort
    //! before a position already read, so resume slightly earlier.
    QCoro::Task<Result<std::vector<JournalEntry>>> followed(QString broker, EpochMs since, FollowedPlace after = {});
    static constexpr int followedAtOnce = 1000;
    //! Records that the entry's copy failed again as \a letter. False, and no change, if any process already has.
    QCoro::Task<Result<bool>> noteDiedAgain(qint64 id, LetterKey letter, EpochMs failedAt,
                                            MatchedBy by = MatchedBy::TransactionId);
    //! Maps each dead letter of a run whose copy failed again to the new dead letter.
    QCoro::Task<Result<QHash<LetterKey, LetterKey>>> diedOfRun(qint64 id);

    //! Returns the new alert's ID.
    QCoro::Task<Result<qint64>> addAlert(AlertRecord alert);
    //! Does nothing if the alert has already ended.
    QCoro::Task<Result<void>> endAlert(qint64 id, EpochMs at);
    //! Records the user and their note. Conflict "acknowledged" if someone already has; NotFound "no-alert".
    QCoro::Task<Result<void>> acknowledgeAlert(qint64 id, QString note, EpochMs at);
    //! Newest first.
    QCoro::Task<Result<std::vector<AlertRecord>>> alerts(int limit = 500);

    //! Adds an Open run that this instance owns.
    QCoro::Task<Result<qint64>> beginRun(RunRecord run);
    //! Records progress. Any state but Open releases the run. Conflict "claimed": this instance does not own it.
    QCoro::Task<Result<void>> noteRun(qint64 id, RunRecord::State state, RedriveCounts counts);
    //! Releases this instance's Open run unchanged, so that it can be taken over.
    QCoro::Task<Result<void>> leaveRun(qint64 id);
    //! Takes ownership of an Open, unowned run to resume or stop it. Conflict "claimed" or "settled".
    QCoro::Task<Result<RunRecord>> takeOverRun(qint64 id);
    //! Newest first.
    QCoro::Task<Result<std::vector<RunRecord>>> runs(int limit = 500);
    //! Open runs without a live owner, newest first.
    QCoro::Task<Result<std::vector<RunRecord>>> interruptedRuns();
    //! The step of the run's latest action on each dead letter, by LetterKey::toString().
    //! A side-effect skip or a refused delete reads as Failed, so that a resume checks it again.
    QCoro::Task<Result<QHash<QString, Step>>> stepsOfRun(qint64 id);
    //! The entry's dead letter, with its Protection. It has no payload if that was not stored or is locked.
    QCoro::Task<Result<DeadLetter>> kept(qint64 id);

Q_SIGNALS:
    void changed(); //!< an entry, run or alert was added or changed by this process
    void openErrorChanged();

private:
    friend class JournalWorker;
    void note(const std::optional<Error> &error, const Secret &idKey);

    QString m_file;
    std::unique_ptr<JournalWorker> m_worker;
    std::optional<Error> m_openError;
    Secret m_idKey;
};

} // namespace dlo
