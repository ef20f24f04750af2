// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "repeats/scanintervals.h"
#include "verification/verifier.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <deque>

namespace dlo {

class Session;

/*! Verifies the redrives of one session. It follows the consumers' progress at growing intervals, and then reads the
 * DLQs where that is harmless. The results are in the journal. GUI thread. */
class VerificationWatch : public QObject
{
    Q_OBJECT
public:
    VerificationWatch(Session &session, Journal &journal, const ScanIntervals &intervals);

    void noteSent();
    //! A complete list of \a dlq, or of all DLQs if that is empty. It saves a read that has side effects.
    void takeList(const QString &dlq, EpochMs beganAt, EntryList letters);
    //! Reads the DLQs of \a redrive, whatever the side effects.
    void checkNow(RedriveId redrive);
    [[nodiscard]] bool canCheckNow() const;
    [[nodiscard]] bool isIdle() const { return !m_isWorking; }

Q_SIGNALS:
    void found(const dlo::DlqSearch::Failure &failure); //!< it is in the journal

private:
    struct Request
    {
        std::optional<RedriveId> redrive = std::nullopt; //!< checkNow(); otherwise takeList()
        QString dlq = {};
        EpochMs beganAt = 0;
        EntryList letters = {};
    };

    [[nodiscard]] std::chrono::milliseconds shortestInterval() const { return m_intervals.settling / 5; }
    [[nodiscard]] Verifier::Scope allRedrives() const;
    void pollIn(std::chrono::milliseconds delay);
    void onDepths();
    QCoro::Task<> work();
    QCoro::Task<> serve(Request request);
    QCoro::Task<> poll();
    void announce(const Verifier &verifier, size_t first);

    Session &m_session;
    QPointer<Journal> m_journal;
    ScanIntervals m_intervals;
    std::shared_ptr<Verifier> m_waiting; //!< of the redrives whose consumers are being followed
    std::deque<Request> m_requests;
    QHash<QString, std::optional<qint64>> m_depths; //!< of the DLQs that copies came from or can fail into
    QTimer m_timer;
    QElapsedTimer m_sinceSent; //!< or since the user last asked
    std::chrono::milliseconds m_lastDuration{0};
    quint64 m_sends = 0;
    bool m_isPollDue = false;
    bool m_hasDepthChanged = true; //!< since the DLQs were last read; unknown at the start
    bool m_isWorking = false;
};

} // namespace dlo
