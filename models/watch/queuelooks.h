// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterstore.h"
#include "watch/followpace.h"
#include "watch/lookplan.h"
#include "watch/repeatcheck.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

namespace dlo {

class Session;
struct Error;

/*! Looks into the queues of one session that something was sent to, whatever list is shown: when LookPlan says so, one
   queue at a time, newest failure first, as far back as something was sent, at most FollowPace::mostPages. None while
   the broker cannot be reached, its depths cannot be read or it failed a look; none at all any more when it refused
   one, until it is opened again, and none where a reading leaves a mark at the broker (Capabilities::reading) or
   DLQs are separate queues. GUI thread. */
class QueueLooks : public QObject
{
    Q_OBJECT
public:
    QueueLooks(Session &session, const FollowPace &pace, QObject *parent = nullptr);

    //! See LookPlan::noteSent().
    void noteSent(const QString &queue, EpochMs at, bool isNews) { m_plan.noteSent(queue, at, isNews, now()); }
    void forget(const QString &queue) { m_plan.forget(queue); }
    void forgetFailure() { m_hasFailed = false; } //!< another read has succeeded since
    //! Begins one that is due. To be called when all that is to be noted was noted.
    void lookNext();
    [[nodiscard]] bool isLooking() const { return m_looking; }

    //! Possible, or what keeps it from looking.
    [[nodiscard]] CheckState state() const;
    //! False where a look would have side effects or be refused, and while the broker asks for fewer requests.
    [[nodiscard]] bool canLookNow() const;
    //! Looks into each of \a queues back to its time, without waiting for the pace. Only if canLookNow().
    void lookNow(const QHash<QString, EpochMs> &queues);

Q_SIGNALS:
    void seen(const std::vector<dlo::LetterStore::Entry> &letters); //!< a page
    void began(); //!< a look
    void read(const dlo::DlqReading &reading); //!< before ended(), unless the look failed
    void ended(); //!< a look

private:
    void onDepths();
    void onState();
    [[nodiscard]] bool mayLook() const;
    QCoro::Task<void> look(LookPlan::Look what);
    void noteError(const Error &error);
    [[nodiscard]] LookPlan::Time now() const { return LookPlan::Time(m_clock.elapsed()); }

    Session &m_session;
    FollowPace m_pace;
    LookPlan m_plan;
    QElapsedTimer m_clock;
    QTimer m_timer;
    std::optional<LookPlan::Time> m_troubleUntil;
    bool m_isThrottled = false; //!< until m_troubleUntil
    bool m_hasFailed = false; //!< the last look
    bool m_refused = false;
    bool m_looking = false;
};

} // namespace dlo
