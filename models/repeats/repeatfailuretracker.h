// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/repeatedfailure.h"
#include "repeats/checktracker.h"
#include "repeats/lettermatcher.h"
#include "repeats/queuescanner.h"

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
of a QueueScanner. The process that journals a match first reports it. A scan or a complete list counts as a check.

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

    [[nodiscard]] CheckState checkState(RedriveId redrive) const;
    //! Why the latest complete list was no check of \a redrive. Empty if no queue was the reason.
    [[nodiscard]] QString obstacleOf(RedriveId redrive) const;
    [[nodiscard]] bool canCheckNow(RedriveId redrive) const;
    //! Reads the DLQs of \a redrive back to its first message. Only if canCheckNow().
    void checkNow(RedriveId redrive);

Q_SIGNALS:
    void diedAgain(const dlo::RepeatedFailure &what);
    void checked(); //!< a completed check is in the journal, after the repeat failures that it found

private:
    struct Followed
    {
        SentLetters::Sent sent = {};
        RedriveId redrive = {};
        EpochMs changedAt = 0;
    };

    struct ListRead
    {
        std::optional<QString> queue = std::nullopt; //!< empty: all queues
        EpochMs beganAt = 0;
        EntryList letters = {};
        std::vector<Queue> queues = {}; //!< CheckTracker::otherPlaces(), counted afterwards
        bool includesHandled = false;
    };

    [[nodiscard]] bool covers(const ListRead &list, const QString &origin, const QString &queue) const;
    [[nodiscard]] static std::optional<EpochMs> newestUnattributed(const EntryList &letters,
                                                                   const QHash<qint64, Followed> &followed,
                                                                   const CopyMatcher::Rules &rules);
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
    QCoro::Task<void> recordChecks();
    QCoro::Task<void> addHandled(ListRead list);

    Session &m_session;
    QPointer<Journal> m_journal;
    QString m_broker;
    ScanIntervals m_intervals;
    LetterMatcher m_matcher;
    QueueScanner m_scanner;
    CheckTracker m_checks;
    quint64 m_addedBeforeScan = 0; //!< CheckTracker::added() when the current scan began
    std::vector<std::pair<DlqReading, quint64>> m_readings; //!< whose letters are still being matched
    std::vector<ListRead> m_lists; //!< complete ones, likewise
    QHash<qint64, Followed> m_followed; //!< by the entry's id
    QHash<QString, qsizetype> m_perQueue;
    FollowedPlace m_place; //!< up to which the journal was read
    EpochMs m_tickedAt = 0; //!< m_place at the last tick
    QElapsedTimer m_sinceExpiry;
    std::vector<LetterList> m_waiting; //!< to be matched when the journal has been read
    std::deque<LetterMatcher::Match> m_found; //!< to be journalled
    quint64 m_taken = 0; //!< letters of the list with smaller serials were matched
    CheckObstacles m_obstacles;
    int m_scans = 0; //!< complete lists that are on a worker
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
