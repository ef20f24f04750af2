// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/ordertracker.h"

#include "redrive/runtally.h"

namespace dlo {

OrderTracker::OrderTracker(const RedrivePlan &plan, RedriveLanes &lanes, RunTally &tally)
    : m_lanes(lanes)
    , m_tally(tally)
    , m_isOrdered(plan.pace.keepOrder)
    , m_continuesInOrder(m_isOrdered && !plan.pace.stopPartition && plan.action != RedriveAction::Remove)
    , m_stopsAtFailure(plan.pace.stopPartition)
{ }

void OrderTracker::noteStored(Row row)
{
    m_releasedEarly.insert(row);
    m_lanes.ended(row);
}

void OrderTracker::noteAttemptFailed(Row row)
{
    if (m_lanes.isPipelined())
        m_lanes.noteNotSent(row);
}

void OrderTracker::noteSentLate(Row row)
{
    if (m_isOrdered)
        m_lanes.noteSentLate(row);
}

void OrderTracker::noteReturned(Row row)
{
    if (m_continuesInOrder)
        m_lanes.noteNotSent(row);
}

void OrderTracker::noteEnded(Row row, bool mayBeResent)
{
    const RowState state = m_tally.row(row).state;
    const VerdictCode code = m_tally.row(row).code;
    const auto isUnknown = [this](Row other) { return m_tally.row(other).state == RowState::Unknown; };
    if (m_continuesInOrder && isUnknown(row))
        m_lanes.notePossiblySent(row, isUnknown);
    if (m_continuesInOrder && isUnknown(row) && mayBeResent) {
        m_inDoubt.push_back(row);
    } else {
        if (!m_releasedEarly.remove(row))
            m_lanes.ended(row);
        if (m_continuesInOrder && (state == RowState::Done || state == RowState::SentNotRemoved))
            m_lanes.noteSent(row);
        else if (m_continuesInOrder && (isFailure(state) || state == RowState::Skipped)
                 && code != VerdictCode::SentBefore)
            m_lanes.noteNotSent(row);
    }
    const bool notSent = state == RowState::Skipped || (isFailure(state) && state != RowState::SentNotRemoved);
    // Two runs cannot keep one order, so the lane is left to the other.
    if ((m_stopsAtFailure && notSent) || (m_continuesInOrder && code == VerdictCode::Busy)) {
        for (const Row other : m_lanes.stop(row))
            m_tally.put(other, RowState::Skipped, {VerdictCode::PartitionStopped});
    }
}

void OrderTracker::noteResolved(Row row, RowState state, bool mayContinue)
{
    if (std::erase(m_inDoubt, row) > 0)
        m_lanes.ended(row);
    if (state == RowState::Done || state == RowState::SentNotRemoved) {
        const VerdictCode code = m_tally.row(row).code;
        if (m_lanes.isPipelined() && (code == VerdictCode::AlreadyThere || code == VerdictCode::SettledByHand))
            m_lanes.noteArrivedInTurn(row);
        m_lanes.noteSent(row);
    } else if (state == RowState::NotStarted && !m_lanes.isStopped(row) && mayContinue) {
        m_tally.put(row, state);
        m_lanes.requeue(row);
    }
}

void OrderTracker::releaseHeldLanes()
{
    for (; !m_inDoubt.empty(); m_inDoubt.pop_back())
        m_lanes.ended(m_inDoubt.back());
}

} // namespace dlo
