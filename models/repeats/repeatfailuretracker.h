// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/repeatedfailure.h"
#include "repeats/lettermatcher.h"
#include "repeats/queuescanner.h"
#include "repeats/verificationwatch.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <deque>
#include <optional>
#include <utility>
#include <vector>

class QThreadPool;

namespace dlo {

class Session;

/*! Matches the messages that the journal has as sent to one session's broker against the session's list and the results
of a QueueScanner. The process that journals a match first reports it. Its VerificationWatch finds out
whether a redrive has held.

It misses a copy without a known ID that is encrypted or has identical twins, one that left the DLQ before any read, and
one beyond the depth of a scan. GUI thread. */
class RepeatFailureTracker : public QObject
{
    Q_OBJECT
public:
    RepeatFailureTracker(Session &session, Journal &journal, QThreadPool *pool, const ScanIntervals &pace,
                         QObject *parent = nullptr);

    //! Sent messages that are tracked now.
    [[nodiscard]] qsizetype followed() const { return m_followed.size(); }
    //! Nothing is being read, compared or written.
    [[nodiscard]] bool isIdle() const;

    [[nodiscard]] VerificationWatch &verification() { return m_verification; }
    //! A few of the distinct errors with which copies of \a redrive have failed again in this session.
    [[nodiscard]] QStringList newErrorsOf(RedriveId redrive) const;

Q_SIGNALS:
    void diedAgain(const dlo::RepeatedFailure &what);

private:
    struct Followed
    {
        QString queue = {};
        EpochMs sentAt = 0;
        EpochMs changedAt = 0;
    };

    void announce(const RepeatedFailure &failure);
    [[nodiscard]] CopyMatcher::Rules matchRules() const;
    void readSoon();
    QCoro::Task<void> read();
    void follow(const std::vector<JournalEntry> &entries);
    void drop(qint64 id);
    void dropExpired();
    void tick();
    void onList();
    void takeList(quint64 fromSerial);
    void take(LetterList letters);
    void takeWaiting();
    QCoro::Task<void> note();
    QCoro::Task<std::vector<LetterMatcher::Match>> write(std::vector<LetterMatcher::Match> matches);
    void followAgain(const LetterMatcher::Match &match);

    Session &m_session;
    QPointer<Journal> m_journal;
    QString m_broker;
    ScanIntervals m_intervals;
    LetterMatcher m_matcher;
    QueueScanner m_scanner;
    VerificationWatch m_verification;
    QHash<qint64, QString> m_foundErrors; //!< by entry, from m_verification until they are announced
    std::map<RedriveId, QStringList> m_newErrors;
    QHash<qint64, Followed> m_followed; //!< by the entry's id
    QHash<QString, qsizetype> m_perQueue;
    FollowedPlace m_place; //!< up to which the journal was read
    EpochMs m_tickedAt = 0; //!< m_place at the last tick
    QElapsedTimer m_sinceExpiry;
    std::vector<LetterList> m_waiting; //!< to be matched when the journal has been read
    std::deque<LetterMatcher::Match> m_found; //!< to be journalled
    quint64 m_taken = 0; //!< letters of the list with smaller serials were matched
    bool m_listing = false; //!< the session's list is loading
    bool m_refreshing = false;
    bool m_hasRead = false;
    bool m_stale = true; //!< the journal has changed since it was read
    bool m_reading = false;
    bool m_noting = false;
    QTimer m_readTimer;
    QTimer m_tickTimer;
};

} // namespace dlo
