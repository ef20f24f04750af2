// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/movetexts.h"

#include "views/common/visibletext.h"

#include <QCoreApplication>
#include <QLocale>

namespace dlo::movetexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(dlo::MoveTexts)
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
        return Tr::tr("Under way");
    case MoveState::Cancelling:
        return Tr::tr("Stopping");
    case MoveState::Done:
        return Tr::tr("Done");
    case MoveState::Cancelled:
        return Tr::tr("Stopped");
    case MoveState::Failed:
        return Tr::tr("Failed part way");
    case MoveState::Lost:
        return Tr::tr("Outcome unknown");
    case MoveState::Unknown:
        break;
    }
    return task.hasEnded() ? Tr::tr("Ended") : Tr::tr("The broker's answer is not understood, it is asked again");
}

QString progress(const MoveTask &task)
{
    QString moved = Tr::tr("how many were moved is not told");
    if (task.moved && task.toMove)
        moved = Tr::tr("%1 of about %2 moved").arg(counted(*task.moved), counted(std::max(*task.moved, *task.toMove)));
    else if (task.moved)
        moved = Tr::tr("%1 moved").arg(counted(*task.moved));
    QString text = Tr::tr("%1: %2", "the state of a move, and how far it is").arg(state(task), moved);
    if (task.skipped.value_or(0) > 0)
        text = Tr::tr("%1, %2 left behind").arg(text, counted(*task.skipped));
    return text;
}

QString skipped(const MoveTask &task)
{
    return task.skipped.value_or(0) > 0
        ? Tr::tr("Those left behind were being received by somebody just then, or the queue they came from is gone.")
        : QString();
}

sentences::Message ending(const MoveTask &task)
{
    if (!task.hasEnded())
        return {};
    if (task.state == MoveState::Done && task.skipped.value_or(0) == 0)
        return {Tr::tr("The broker has finished the move."), {}};
    const bool isKnown = task.state != MoveState::Lost && task.state != MoveState::Unknown;
    return {isKnown ? Tr::tr("Not all were moved. What was moved stays moved.")
                    : Tr::tr("The broker does not tell how the move ended."),
            Tr::tr("Look at the dead-letter queue to see what is left.")};
}

} // namespace dlo::movetexts
