// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/redriveresult.h"
#include "redrive/redrivelanes.h"

#include <QSet>

namespace dlo {

class RunTally;

/*! Keeps the order of a run as its messages end: it lets the next one of a lane go, holds a lane back behind an unknown
    outcome, stops it after a failure, and records what was overtaken. GUI thread. */
class OrderTracker
{
public:
    using Row = RedriveLanes::Row;

    //! \a lanes and \a tally outlive it.
    OrderTracker(const RedrivePlan &plan, RedriveLanes &lanes, RunTally &tally);

    //! The copy of \a row is stored, so the next one may go before its original is settled.
    void noteStored(Row row);
    //! The attempt had no effect, and there will be another.
    void noteAttemptFailed(Row row);
    void noteSentLate(Row row);
    void noteReturned(Row row); //!< it had ended without being sent, and gets another turn
    //! After the tally has its final state. \a mayBeResent: resolving an unknown outcome may send the message.
    void noteEnded(Row row, bool mayBeResent);
    //! After the tally has the resolved \a state. A message that was not sent goes first if the run \a mayContinue.
    void noteResolved(Row row, RowState state, bool mayContinue);

    [[nodiscard]] bool isHeldBack() const { return !m_inDoubt.empty(); } //!< a lane waits for an unknown outcome
    void releaseHeldLanes(); //!< their messages overtake those outcomes

private:
    RedriveLanes &m_lanes;
    RunTally &m_tally;
    bool m_isOrdered;
    bool m_continuesInOrder; //!< it is ordered, sends something, and does not stop a lane at a failure
    bool m_stopsAtFailure;
    std::vector<Row> m_inDoubt; //!< each holds back its lane
    QSet<Row> m_releasedEarly;
};

} // namespace dlo
