// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/movetexts.h"

#include <QCoreApplication>
#include <QLocale>

namespace dlo::movetexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString counted(qint64 number)
{
    return QLocale().toString(number);
}

} // namespace

QString state(const MoveTask &task)
{
    switch (task.state) {
    case MoveState::Running:
        return Tr::tr("In progress");
    case MoveState::Cancelling:
        return Tr::tr("Stopping");
    case MoveState::Done:
        return Tr::tr("Done");
    case MoveState::Cancelled:
        return Tr::tr("Stopped");
    case MoveState::Failed:
        return Tr::tr("Failed before completion");
    case MoveState::Lost:
        return Tr::tr("Outcome unknown");
    case MoveState::Unknown:
        break;
    }
    return task.hasEnded() ? Tr::tr("Finished") : Tr::tr("Unrecognised status, checking again");
}

QString progress(const MoveTask &task)
{
    QString moved = Tr::tr("count not reported");
    if (task.moved && task.toMove)
        moved
            = Tr::tr("%1 of about %2 redriven").arg(counted(*task.moved), counted(std::max(*task.moved, *task.toMove)));
    else if (task.moved)
        moved = Tr::tr("%1 redriven").arg(counted(*task.moved));
    QString text = Tr::tr("%1: %2", "the state of a move, and how far it is").arg(state(task), moved);
    if (task.skipped.value_or(0) > 0)
        text = Tr::tr("%1, %2 skipped").arg(text, counted(*task.skipped));
    return text;
}

QString skipped(const MoveTask &task)
{
    return task.skipped.value_or(0) > 0
        ? Tr::tr("Skipped messages were in flight, or their source queue no longer exists.")
        : QString();
}

sentences::Message ending(const MoveTask &task)
{
    if (!task.hasEnded())
        return {};
    if (task.state == MoveState::Done && task.skipped.value_or(0) == 0) {
        if (task.remaining == 0)
            return {Tr::tr("Server-side redrive completed."), {}};
        return {task.remaining
                    ? Tr::tr("The broker reports the redrive as done, but the DLQ's depth was about %1 afterwards.")
                          .arg(counted(*task.remaining))
                    : Tr::tr("The broker reports the redrive as done. The DLQ has not been counted since."),
                Tr::tr("Check the DLQ for remaining messages.")};
    }
    const bool isKnown = task.state != MoveState::Lost && task.state != MoveState::Unknown;
    return {isKnown ? Tr::tr("The redrive is incomplete. Messages already redriven stay in their destination.")
                    : Tr::tr("The broker did not report the outcome of the redrive."),
            Tr::tr("Check the DLQ for remaining messages.")};
}

} // namespace dlo::movetexts
