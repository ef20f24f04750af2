// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/requestscheduler.h"
#include "messages/list/letterlist.h"
#include "triage/repeats/scanintervals.h"
#include "redrive/verification/verifier.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>

#include <deque>

namespace dlo {

class Session;

/*! Decides when the redrives of one session are verified. The results are in the journal.

    It polls the consumers' progress at growing intervals, and when a wait is expected to end. Where that is harmless,
    it searches the DLQs shortly after a send, when the copies have left their queues, and when a DLQ has grown.
    GUI thread. */
class VerificationWatch : public QObject
{
    Q_OBJECT
public:
    VerificationWatch(Session &session, Journal &journal, const ScanIntervals &intervals);

    void noteSent();
    //! Records the repeat failures among \a letters, which may be any part of a list.
    void search(LetterList letters);
    //! A complete list of \a dlq, or of all DLQs if that is empty. It saves a read that has side effects.
    void takeList(const QString &dlq, EpochMs beganAt, EntryList letters);
    //! Reads the DLQs of \a redrives once, whatever the side effects.
    void checkNow(const std::vector<RedriveId> &redrives);
    void checkNow(RedriveId redrive) { checkNow(std::vector{redrive}); }
    [[nodiscard]] bool canCheckNow() const;
    [[nodiscard]] bool isIdle() const { return !m_isWorking; }
    //! The error with which the copy of a journal entry has failed again. Empty unless this watch found it.
    [[nodiscard]] QString takeErrorOf(qint64 entry);

    //! The time until the next poll of a redrive that was sent \a age ago, and whose wait ends in \a timeLeft.
    [[nodiscard]] static std::chrono::milliseconds pollInterval(const ScanIntervals &intervals,
                                                                std::chrono::milliseconds age,
                                                                std::optional<std::chrono::milliseconds> timeLeft
                                                                = std::nullopt);

private:
    using VerifierPtr = std::shared_ptr<Verifier>;
    struct Request
    {
        std::vector<RedriveId> redrives = {}; //!< of checkNow(); empty for takeList()
        QString dlq = {};
        EpochMs beganAt = 0;
        EntryList letters = {};
    };

    [[nodiscard]] std::chrono::milliseconds age() const;
    [[nodiscard]] std::optional<qint64> depthOf(const QString &dlq) const;
    void pollSoon();
    void searchIn(std::chrono::milliseconds delay);
    void onDepths();
    QCoro::Task<> work();
    //! Loads a verifier unless \a loaded is one. Null after an error, or if this watch was destroyed.
    QCoro::Task<VerifierPtr> activate(VerifierPtr loaded, Verifier::Scope scope);
    void collectErrors();
    QCoro::Task<> searchListed();
    QCoro::Task<> serve(Request request);
    QCoro::Task<> poll();
    void watchDepths(const Verifier &verifier);
    void scheduleAfter(const Verifier &verifier, const Result<void> &result, std::chrono::milliseconds duration,
                       bool hasSearched);

    Session &m_session;
    QPointer<Journal> m_journal;
    ScanIntervals m_intervals;
    VerifierPtr m_waiting; //!< kept between polls while consumers are being followed
    VerifierPtr m_forLists; //!< kept between calls of search(); it never concludes
    VerifierPtr m_active; //!< the one in use
    size_t m_collected = 0; //!< failures of m_active whose errors have been collected
    QHash<qint64, QString> m_errors; //!< by journal entry
    std::vector<LetterList> m_listed;
    std::deque<Request> m_requests;
    QHash<QString, std::optional<qint64>> m_depths; //!< of the DLQs that copies came from or can fail into
    ScheduledJob m_pollJob;
    ScheduledJob m_searchJob;
    QDeadlineTimer m_searchPause; //!< searchIn() waits for it
    QElapsedTimer m_sinceSent; //!< or since the user last asked
    quint64 m_sends = 0;
    bool m_isPollDue = false;
    bool m_isSearchDue = true;
    bool m_mayHaveGrown = true; //!< a DLQ, since the last search for the copies of redrives that have held
    bool m_isWorking = false;
};

} // namespace dlo
