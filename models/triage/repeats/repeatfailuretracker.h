// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "triage/repeats/verificationwatch.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <vector>

namespace dlo {

class Session;

/*! Connects a VerificationWatch to its session. It tells the watch what any process has sent and what the user has
 * listed, and announces the repeat failures in the journal. Only one process announces each. GUI thread. */
class RepeatFailureTracker : public QObject
{
    Q_OBJECT
public:
    RepeatFailureTracker(Session &session, Journal &journal, const ScanIntervals &pace, QObject *parent = nullptr);

    //! Sent messages that are tracked now.
    [[nodiscard]] qsizetype followed() const { return m_followed.size(); }
    //! Nothing is being read, compared or written.
    [[nodiscard]] bool isIdle() const;

    [[nodiscard]] VerificationWatch &verification() { return m_verification; }
    //! A few of the distinct errors with which copies of \a redrive have failed again in this session.
    [[nodiscard]] QStringList newErrorsOf(RedriveId redrive) const;

Q_SIGNALS:
    void diedAgain(const dlo::JournalEntry &sent); //!< JournalEntry::diedAs is the new dead letter

private:
    struct Followed
    {
        EpochMs sentAt = 0;
        EpochMs changedAt = 0;
    };

    void announce(const JournalEntry &entry);
    void readSoon();
    QCoro::Task<void> read();
    void follow(const std::vector<JournalEntry> &entries);
    void dropExpired();
    void tick();
    void onList();
    void takeList(quint64 fromSerial);
    void take(LetterList letters);
    void takeWaiting();

    Session &m_session;
    QPointer<Journal> m_journal;
    QString m_broker;
    ScanIntervals m_intervals;
    VerificationWatch m_verification;
    std::map<RedriveId, QStringList> m_newErrors;
    QHash<qint64, Followed> m_followed; //!< by the entry's id
    FollowedPlace m_place; //!< up to which the journal was read
    EpochMs m_tickedAt = 0; //!< m_place at the last tick
    QElapsedTimer m_sinceExpiry;
    std::vector<LetterList> m_waiting; //!< to be matched when the journal has been read
    quint64 m_taken = 0; //!< letters of the list with smaller serials were matched
    bool m_listing = false; //!< the session's list is loading
    bool m_refreshing = false;
    bool m_hasRead = false;
    bool m_stale = true; //!< the journal has changed since it was read
    bool m_reading = false;
    QTimer m_readTimer;
    QTimer m_tickTimer;
};

} // namespace dlo
