// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterstore.h"
#include "repeats/scanintervals.h"
#include "repeats/scanschedule.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

namespace dlo {

class Session;
struct Error;

/*! Reads the dead letters of the queues that were redriven to, whichever list is shown: one queue at a time, newest
 * first, back to the first send or ScanIntervals::mostPages. It waits while the broker fails, and stops for the session
 * once a read is refused. Inactive where reading has side effects or DLQs are separate queues. GUI thread. */
class QueueScanner : public QObject
{
    Q_OBJECT
public:
    QueueScanner(Session &session, const ScanIntervals &pace, QObject *parent = nullptr);

    //! See ScanSchedule::noteSent().
    void noteSent(const QString &queue, EpochMs at, bool isNews) { m_plan.noteSent(queue, at, isNews, now()); }
    void forget(const QString &queue) { m_plan.forget(queue); }
    //! Begins one that is due. To be called when all that is to be noted was noted.
    void scanNext();
    [[nodiscard]] bool isScanning() const { return m_isScanning; }

Q_SIGNALS:
    void seen(const std::vector<dlo::LetterStore::Entry> &letters); //!< a page

private:
    void onDepths();
    void onState();
    [[nodiscard]] bool canScan() const;
    QCoro::Task<void> scan(ScanSchedule::Scan what);
    void noteError(const Error &error);
    [[nodiscard]] ScanSchedule::Time now() const { return ScanSchedule::Time(m_clock.elapsed()); }

    Session &m_session;
    ScanIntervals m_intervals;
    ScanSchedule m_plan;
    QElapsedTimer m_clock;
    QTimer m_timer;
    std::optional<ScanSchedule::Time> m_troubleUntil;
    bool m_refused = false;
    bool m_isScanning = false;
};

} // namespace dlo
