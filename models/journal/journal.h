// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "core/result.h"
#include "core/secret.h"
#include "journal/alertrecord.h"
#include "journal/kinship.h"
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

//! Where one action on one letter stands. On disk before each request, and after each answer.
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

//! One line of the journal: one action on one letter.
struct JournalEntry
{
    qint64 id = 0;
    EpochMs at = 0; //!< begun
    EpochMs changedAt = 0;
    //! Which broker, in words of the caller's that are the same for every connection to it: the guard against sending
    //! twice is within one broker.
    QString broker = {};
    QString account = {}; //!< BrokerInfo::account when it was begun; empty in entries of 0.1.0
    QString connection = {}; //!< profile id; with its name only to tell the person
    QString connectionName = {};
    RedriveAction action = RedriveAction::Replay;
    Step step = Step::Planned;
    LetterKey letter = {};
    Destination to = {};
    QString newTransactionId = {}; //!< under which it was sent; of a replay as the broker told it afterwards
    QString newMessageId = {}; //!< as the broker told it
    QString who = {}; //!< name of the user of the operating system; filled in by a claim
    qint64 run = 0; //!< the run it is a part of (RunRecord::id); 0: none
    //! The server's words or a code; of a Remove always the person's reason, of a Purge that is done how many went,
    //! followed by "; reason: " and the user's reason if one was given
    QString note = {};
    bool removesOriginal = true; //!< the dead letter is removed: false of a Republish that keeps it, and of a Push
    //! What was sent has died again: when, by the broker's clock; 0: it does not tell. Only the first time: a copy may
    //! die in each of several groups.
    std::optional<EpochMs> diedAgainAt = std::nullopt;
    LetterKey diedAs = {}; //!< the letter it became
    MatchedBy diedBy = MatchedBy::Key; //!< by what that was found; never Key of one that died again
    //! Filled in by followed() alone: by which the same bytes as those sent are found, see journalrow::hashOf(). Empty:
    //! not known.
    QByteArray contentHash = {};
    //! For a claim, not kept: what this action removes takes the dead letters of other groups for the same message
    //! along (RemovalReach beyond RowOnly).
    bool removesSiblings = false;
    //! For a claim, not kept: the person was told that this letter may have been sent before and wants it all the same.
    bool knowsSentBefore = false;
    //! For a claim: Broker::losesFailures(). No later read of the DLQ counts as a check.
    bool isUnverifiable = false;
    //! For a claim, not kept: PreparedMessage::otherTransactionIds, which count as sent before too.
    QStringList otherTransactionIds = {};
    //! For a claim, not kept: Broker::Twins::content. An unresolved action on an identical message blocks the claim,
    //! unless both belong to one run.
    QString twinPrefix = {};
    //! For a claim only: how the new transaction IDs of all dead letters with the same origin begin. If another run has
    //! sent one of them to the same queue, this one counts as sent.
    QString originPrefix = {};
    bool isPayloadSecret = false; //!< for a claim: \c payload may hold decrypted text, unlike the dead letter
    QByteArray sentHash = {}; //!< journalrow::hashOf() of what was pushed; empty: not known
    //! For a claim of a Republish or Push: the bytes that will be pushed. Written only when the letter's own bytes may
    //! be written (see Journal); not filled in by entries() and unfinished(), see Journal::sentPayload().
    std::optional<QByteArray> payload = std::nullopt;
    //! For a claim of a Republish or Push: the headers that will be pushed along, where the broker takes any. Those
    //! that are not the letter's own are written as its bytes are: not of a letter that has been decrypted. See
    //! Journal::sentHeaders().
    std::optional<std::vector<Header>> headers = std::nullopt;
    QString reason = {}; //!< the user's. A claim also puts it into \c note.
    //! For a claim only: the dead letter's payload, which tells apart messages that share a transaction ID.
    Slice listedPayload = {};
    Protection listedProtection = Protection::Plain;
};

//! A dead letter that the removal of another one takes along.
struct TakenAlong
{
    DeadLetter letter = {};
    bool isSideEffect = true; //!< it was not selected
    bool isOtherMessage = false; //!< nor was any other letter of its message: only by force
};

//! Dead letters whose delete was approved earlier: TakenAlong::isSideEffect by LetterKey::toString().
using DueRemovals = QHash<QString, bool>;

//! How far followed() has read.
struct FollowedPlace
{
    EpochMs changedAt = 0;
    qint64 id = 0;
};

//! As what something was sent, as far as the broker told; empty: what is written is left.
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
};

//! The next step of an entry.
struct EntryUpdate
{
    qint64 id = 0;
    Step step = Step::Unknown;
    QString note = {};
    bool releases = false; //!< gives the entry up; Unknown and Sent stay open, to be resolved
    SentAs sent = {};
};

//! True for the codes with which the journal says that its file cannot be used, see Journal::ready().
[[nodiscard]] bool isJournalTrouble(const QString &code);

//! The broker removed its letter together with that of another entry.
[[nodiscard]] inline bool wasTakenAlong(const JournalEntry &entry)
{
    return entry.step == Step::Gone && verdictCodeOf(entry.note) == VerdictCode::TakenAlong;
}

//! Neither ended nor given up: Planned, Sending, Sent, Removing, Unknown.
[[nodiscard]] bool isOpen(Step step);

/*! The journal and the trash: one SQLite file (WAL, synchronous=FULL), safe for several windows and processes at once.

    A letter is *claimed* by writing its intent; a second claim of the same letter (same broker and LetterKey) fails
   while the first is neither ended nor abandoned by a dead process: that is what keeps a double click, a held Enter key
   or a second window from sending twice. The whole letter (payload bytes, address, times) goes into the trash with the
   intent to remove it. An entry has an *owner*, the program instance that works on it (InstanceLock), until it ends or
   is released. Entries of an instance that has died: Planned becomes Failed (nothing was sent), Sending becomes
   Unknown, Sent and Removing stay, to be finished.

    All file access is on one worker thread of its own (JournalWorker), which writes together what many letters under
   way ask for; calls are made from the GUI thread, which is never waited for except in the destructor. Payloads whose
   Protection is not Plain are kept as the envelope or not at all, never as decrypted text. File mode 0600; a folder
   that had to be made is 0700. */
class Journal : public QObject
{
    Q_OBJECT
public:
    //! \a file is made with its folder when missing. A file that is damaged, of another program or of another version
    //! is left alone: openError().
    explicit Journal(const QString &file, QObject *parent = nullptr);
    ~Journal() override; //!< waits for what is being written

    [[nodiscard]] const QString &file() const { return m_file; }
    //! Tries to open the file (again). Unavailable, with the reason in serverText, when it cannot be used: "journal"
    //! (cannot be opened or written), "journal-corrupt", "journal-foreign" (of another program), "journal-newer"
    //! "journal-gone" (removed or replaced while in use) or "journal-older" (written by another version of this one).
    //! Every other call may end with these too.
    QCoro::Task<Result<void>> ready();
    /*! The key of the transaction ids (derivedTransactionId()): 32 random bytes, made once and on disk before this
        gives them, the same for all processes on this file and for the file that follows one put aside. Empty until
        the file could first be used, see ready(). It keeps what is seen at a broker from telling the payload; whoever
        may read this file can try what a push of an entry held. */
    [[nodiscard]] const Secret &idKey() const { return m_idKey; }
    //! Why the file could not be used when it was last tried, by whichever call; nothing while it works or before the
    //! first try. A file that turns out to be damaged while it is used is not used again by this process.
    [[nodiscard]] const std::optional<Error> &openError() const { return m_openError; }
    /*! Puts a file that cannot be used aside, under a dated name beside it which is the answer, and begins a new one.
        Nothing is overwritten or deleted; what is lost is the memory of what was sent and of unfinished actions. Not
       for the trouble "journal", which is given back as it is. Conflict "journal-works" (nothing is wrong with it),
        "journal-in-use" (another window or process works on it). Nothing of this process may be under way. */
    QCoro::Task<Result<QString>> keepAside();

    //! The ID of each entry, or why it was refused. If the file fails, nothing is written.
    using BatchResult = Result<std::vector<Result<qint64>>>;
    //! Writes the intents for different messages of one broker and run, each with its whole dead letter.
    //! Conflict: see claimcheck::Findings::refusal(). Unavailable "journal": nothing may be sent.
    QCoro::Task<BatchResult> claimAll(std::vector<EntryClaim> claims);
    //! Writes steps; one without an error is on disk. Conflict "claimed": the entry is not (any more) this instance's.
    QCoro::Task<BatchResult> updateAll(std::vector<EntryUpdate> updates);
    //! What a claim would say of each now, without writing anything: empty (it may begin), "claimed", "unresolved" or
    //! "sent-before".
    QCoro::Task<Result<QStringList>> claimRefusals(std::vector<JournalEntry> entries);
    //! How many of \a letters were sent, or may have been, themselves or through another consumer group. Writes wait
    //! meanwhile, so pass some hundreds at most.
    QCoro::Task<Result<qsizetype>> countSentBefore(QString broker, std::vector<DeadLetter> letters);
    //! Before the first request of a claimed entry. The letters that its removal takes along are kept, and become
    //! entries of the trash (wasTakenAlong()) in the transaction that closes it as removed.
    QCoro::Task<Result<void>> prepareRemoval(qint64 id, std::vector<TakenAlong> takenAlong);
    //! Those that were sent but not removed, and those that were prepared for entry \a id. Empty \a keys: all.
    QCoro::Task<Result<DueRemovals>> dueRemovals(QString broker, qint64 id = 0, QStringList keys = {});
    //! Takes an open entry that nobody works on, in order to resolve it, and gives it as it stands. Conflict "claimed"
    //! or "settled".
    QCoro::Task<Result<JournalEntry>> takeOver(qint64 id);
    //! True when an earlier entry for the same letter, destination, transaction id and payload was sent, or may have
    //! been.
    QCoro::Task<Result<bool>> sentBefore(qint64 id);
    //! An earlier entry for the same dead letter has \a messageId as the ID of its copy.
    QCoro::Task<Result<bool>> storedBefore(qint64 id, const QString &messageId);
    //! The bytes pushed by a Republish or Push; nothing when they were not to be written.
    QCoro::Task<Result<std::optional<QByteArray>>> sentPayload(qint64 id);
    //! The headers pushed along; nothing when they were not to be written. An empty list: the push had none.
    QCoro::Task<Result<std::optional<std::vector<Header>>>> sentHeaders(qint64 id);
    //! Newest first.
    QCoro::Task<Result<std::vector<JournalEntry>>> entries(int limit = 500);
    //! Entries whose outcome is open and on which nobody works: Unknown, and Sent or Removing that were released or
    //! whose process died. Newest first.
    QCoro::Task<Result<std::vector<JournalEntry>>> unfinished();
    //! One entry, as it stands; NotFound "no-entry".
    QCoro::Task<Result<JournalEntry>> entry(qint64 id);
    /*! Entries of \a broker begun since \a since that were sent (Sent or Done of a Replay, Republish or Push, and a
       Republish whose removal is not over) and are not known to have died again: those last changed first, at most
       followedAtOnce after \a after. Fewer: there are no more for now. What another process changed at the same time
       may come to lie before a place that was read: read on from somewhat before it. */
    QCoro::Task<Result<std::vector<JournalEntry>>> followed(QString broker, EpochMs since, FollowedPlace after = {});
    static constexpr int followedAtOnce = 1000;
    //! Writes down that what an entry sent died again, as \a letter. False: it was known already, here or to another
    //! process, and stays as it was.
    QCoro::Task<Result<bool>> noteDiedAgain(qint64 id, LetterKey letter, EpochMs failedAt,
                                            MatchedBy by = MatchedBy::TransactionId);
    //! Letters of a run of which what was sent died again, and as what.
    QCoro::Task<Result<QHash<LetterKey, LetterKey>>> diedOfRun(qint64 id);

    //! Writes down that an alert begins; its id.
    QCoro::Task<Result<qint64>> addAlert(AlertRecord alert);
    //! It no longer holds. One that has ended stays as it was.
    QCoro::Task<Result<void>> endAlert(qint64 id, EpochMs at);
    //! Writes down who has seen it, with what the person says about it. Conflict "acknowledged": somebody has before;
    //! NotFound "no-alert".
    QCoro::Task<Result<void>> acknowledgeAlert(qint64 id, QString note, EpochMs at);
    //! Newest first.
    QCoro::Task<Result<std::vector<AlertRecord>>> alerts(int limit = 500);

    //! Writes down that a run begins, Open and this instance's.
    QCoro::Task<Result<qint64>> beginRun(RunRecord run);
    //! How far it is, or how it ended: with another state than Open it is given up. Conflict "claimed": it is not (any
    //! more) this instance's.
    QCoro::Task<Result<void>> noteRun(qint64 id, RunRecord::State state, RedriveCounts counts);
    //! Gives up an Open run of this instance as it is: it can be taken over.
    QCoro::Task<Result<void>> leaveRun(qint64 id);
    //! Takes an Open run that nobody works on, to go on with it or to stop it, and gives it. Conflict "claimed" or
    //! "settled".
    QCoro::Task<Result<RunRecord>> takeOverRun(qint64 id);
    //! Newest first.
    QCoro::Task<Result<std::vector<RunRecord>>> runs(int limit = 500);
    //! Open, and nobody works on them: their process has died. Newest first.
    QCoro::Task<Result<std::vector<RunRecord>>> interruptedRuns();
    //! Where the last action of a run on each of its letters stands, by LetterKey::toString().
    QCoro::Task<Result<QHash<QString, Step>>> stepsOfRun(qint64 id);
    //! The letter as it was kept, for an entry. Its payload is not present when it was not to be written.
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
