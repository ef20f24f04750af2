// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriver.h"
#include "redrive/sendgate.h"
#include "redrive/removalguard.h"

namespace dlo {

/*! One action under way: its requests and its lines in the journal, in order. A value that each coroutine holds for
   itself, so that what has been answered is still written when the Redriver has gone meanwhile. */
class Redriver::Steps
{
public:
    Steps(Redriver *redriver, Journal *journal, Broker *broker, RedriveCourse course)
        : m_redriver(redriver)
        , m_journal(journal)
        , m_broker(broker)
        , m_course(std::move(course))
    { }

    // Each is a static coroutine with the state as a parameter: a member function's "this" would not outlive the first
    // wait.

    //! From the claim to the verdict.
    static QCoro::Task<Verdict> execute(Steps steps, JournalEntry entry, RedriveRequest request, Message message,
                                        Verdict verdict);
    //! Claims the letter.
    static QCoro::Task<Result<qint64>> claim(Steps steps, JournalEntry entry, DeadLetter letter);
    //! Writes \a first for a claimed letter, or gives it up when nothing may be sent any more. Nothing was sent after
    //! an error; with Error::mayHaveHappened that could not be written, and the journal has it as begun.
    static QCoro::Task<Result<void>> start(Steps steps, qint64 id, Step first);
    //! Both at once: claims the letter with \a first as its step, for what needs no look at the broker in between. When
    //! it returns an id, that step is on disk and the request may go out.
    static QCoro::Task<Result<qint64>> begin(Steps steps, JournalEntry entry, DeadLetter letter, Step first);
    //! Writes how it ended and gives the entry up.
    static QCoro::Task<Verdict> conclude(Steps steps, qint64 id, Verdict verdict);
    //! The letter is claimed. Looks whether it is still listed, then acts: a list shown for long may show letters that
    //! somebody has replayed since. \a reachesOthers: JournalEntry::removesSiblings.
    static QCoro::Task<Verdict> checkAndPerform(Steps steps, qint64 id, RedriveRequest request, Message message,
                                                bool reachesOthers, Verdict verdict);
    //! The same with Capabilities::removesByReceipt, where to be listed is not enough: nothing is pushed unless the
    //! letter is held for its removal.
    static QCoro::Task<Verdict> pushReserved(Steps steps, qint64 id, DeadLetter letter, Message message,
                                             Verdict verdict);
    //! The request's first step is on disk.
    static QCoro::Task<Verdict> perform(Steps steps, qint64 id, RedriveRequest request, Message message,
                                        Verdict verdict);
    //! Step Sending is on disk. \a expected: this repeats a push of unknown outcome, so a duplicate is that one.
    static QCoro::Task<Verdict> push(Steps steps, qint64 id, DeadLetter letter, Message message, bool removeOriginal,
                                     bool expected, Verdict verdict);
    //! The push was accepted. \a resolving: not the first run, so that an earlier one may have removed the row.
    static QCoro::Task<Verdict> removeSent(Steps steps, qint64 id, DeadLetter letter, bool resolving, Verdict verdict);
    static QCoro::Task<Verdict> replay(Steps steps, qint64 id, DeadLetter letter, std::optional<Destination> to,
                                       Verdict verdict);
    //! For RedriveAction::Remove. Step Removing is on disk.
    static QCoro::Task<Verdict> removeOnly(Steps steps, qint64 id, DeadLetter letter, Verdict verdict);

    //! Step Sending is on disk.
    static QCoro::Task<Verdict> purge(Steps steps, qint64 id, Verdict verdict);
    //! Step Sending is on disk.
    static QCoro::Task<Verdict> moveAll(Steps steps, qint64 id, MoveRequest request, Verdict verdict);

    //! The entry has been taken over.
    static QCoro::Task<Verdict> resolve(Steps steps, JournalEntry entry, Verdict verdict);

private:
    static QCoro::Task<VerdictCode> maySend(Steps steps);
    static QCoro::Task<Error> giveUp(Steps steps, qint64 id, VerdictCode code, bool begun);
    //! What start() failed with.
    [[nodiscard]] static Verdict notStarted(Verdict verdict, const Error &error);
    //! \a code: why, where that is known.
    static QCoro::Task<Verdict> concludeGone(Steps steps, qint64 id, Verdict verdict, VerdictCode code = {});
    //! True when the letter's home partition has a message with \a transactionId.
    static QCoro::Task<bool> isMessageThere(Steps steps, DeadLetter letter, QString transactionId);
    //! Reads the letter's queue and asks the RemovalGuard. Nothing: the letter is gone.
    static QCoro::Task<Result<std::optional<RemovalDecision>>> decideRemoval(Steps steps, RedriveRequest request);
    static QCoro::Task<Result<void>> prepareRemoval(Steps steps, qint64 id, RemovalDecision decision);
    //! A recent reading of the list says that the letter is there, and that its removal takes no other along.
    [[nodiscard]] bool isChecked(const RedriveRequest &request, bool reachesOthers) const;
    static QCoro::Task<Result<bool>> isListed(Steps steps, DeadLetter letter);
    static QCoro::Task<Result<bool>> reserve(Steps steps, DeadLetter letter);
    //! By the list, or by reserve() where a list would receive the whole queue; release() is to follow.
    static QCoro::Task<Result<bool>> isThere(Steps steps, DeadLetter letter);
    void release(const DeadLetter &letter) const;
    static QCoro::Task<bool> isRemembered(Steps steps, JournalEntry entry);
    static QCoro::Task<Verdict> resolvePush(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict);
    static QCoro::Task<Verdict> resolveReplay(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict);
    static QCoro::Task<Verdict> resolvePurge(Steps steps, JournalEntry entry, Verdict verdict);
    static QCoro::Task<Verdict> resolveMove(Steps steps, JournalEntry entry, Verdict verdict);
    static QCoro::Task<Verdict> finishRemoval(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict);
    //! What the push of unknown outcome was of, from wherever it can still be had.
    static QCoro::Task<std::optional<Message>> pushedMessage(Steps steps, JournalEntry entry, DeadLetter letter);

    //! Null when the connection was closed meanwhile.
    [[nodiscard]] Broker *broker() const { return m_redriver ? m_broker.data() : nullptr; }

    //! One of many (RedriveCourse::lookAge), and it went with another letter of the same message: there is nothing left
    //! to ask for, and by its address a broker may find what came later.
    [[nodiscard]] bool isTakenAlong(const LetterKey &letter) const;
    void noteRemoved(const Verdict &verdict) const;

    //! Why nothing may be sent at this moment; empty: it may.
    [[nodiscard]] VerdictCode notNow() const;
    void answered() const
    {
        if (m_course.gate)
            m_course.gate->answered();
    }

    QPointer<Redriver> m_redriver;
    QPointer<Journal> m_journal;
    QPointer<Broker> m_broker;
    RedriveCourse m_course;
};

//! The code of a verdict for an error of the journal: "journal", whatever ails it.
[[nodiscard]] VerdictCode codeOf(const Error &error);

//! Why the journal did not let an action begin.
[[nodiscard]] Verdict notBegun(Verdict verdict, const Error &error);
//! What an error says about whether anything happened.
[[nodiscard]] Outcome outcomeOf(const Error &error);

} // namespace dlo
