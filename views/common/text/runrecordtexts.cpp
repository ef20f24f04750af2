// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Runs as the journal keeps them.

#include "views/common/text/runtexts.h"

#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/runcontext.h"
#include "triage/history/runnote.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::runtexts {

QString state(const RunRecord &run)
{
    switch (run.state) {
    case RunRecord::State::Open:
        if (!run.computer.isEmpty())
            return Tr::tr("Open on %1", "a run, on a computer").arg(run.computer);
        return run.isWorkedOn ? Tr::tr("In progress") : Tr::tr("Interrupted");
    case RunRecord::State::Stopped:
        return Tr::tr("Stopped");
    case RunRecord::State::Ended:
        break;
    }
    return Tr::tr("Finished");
}

QString queues(const RunNote &note)
{
    QStringList names;
    for (const QString &queue : note.queues)
        names.append(visible(queue));
    if (note.mayHaveMoreQueues)
        names.append(u"…"_s);
    return names.join(", "_L1);
}

QString patch(const RunNote &note)
{
    if (!note.change || !note.patch.isEmpty())
        return visible(note.patch);
    switch (*note.change) {
    case RunNote::Kind::None:
        return Tr::tr("Unchanged");
    case RunNote::Kind::Payload:
        return Tr::tr("Whole payload replaced");
    case RunNote::Kind::JsonPatch:
        return Tr::tr("JSON Patch");
    case RunNote::Kind::MergePatch:
        return Tr::tr("JSON Merge Patch");
    case RunNote::Kind::Lookup:
        return Tr::tr("Values from a CSV file");
    case RunNote::Kind::Convert:
        return Tr::tr("Convert a field");
    case RunNote::Kind::Steps:
        return Tr::tr("Payload changed");
    case RunNote::Kind::Replace:
        break;
    }
    return Tr::tr("Find and replace");
}

QString whyNotResume(const RunRecord &run, const Session *session)
{
    if (run.state != RunRecord::State::Open || run.isWorkedOn)
        return Tr::tr("Only an interrupted run can be resumed.");
    if (run.planFile.isEmpty())
        return Tr::tr("This run's plan was not stored because it was too large or contained decrypted values. "
                      "Open the plan file or apply the fix again. Messages already sent are not sent again.");
    if (!session || session->state() != Session::State::Ready || session->broker() != run.broker)
        return Tr::tr("To resume, open “%1” or another connection to the same broker.")
            .arg(visible(run.connectionName));
    if (session->writeLock().isLocked())
        return sentences::whyNot(Reason::ReadOnlyConnection);
    return {};
}

QString whyNotRun(const Session *session, RedriveAction action)
{
    const auto reason = session ? session->policy().may(action, nullptr).reason : Reason::NotProbed;
    return reason == Reason::NothingSelected ? QString() : whyNot(session, reason);
}

QString whyNot(const Session *session, Reason reason)
{
    return reason != Reason::None && session && isFileConnection(session->profile())
        ? Tr::tr("These messages are from a file. Open their DLQ to redrive or delete them.")
        : sentences::whyNot(reason);
}

sentences::Message notBegun(const Error &error)
{
    if (error.code == ErrorCode::BeingPurged)
        return {Tr::tr("Nothing was sent: the DLQ is being purged."),
                Tr::tr("Wait for the purge to finish, then refresh.")};
    if (error.code == ErrorCode::PayloadsNotRead)
        return {Tr::tr("Nothing was sent: could not read the remaining messages from the DLQ. %1")
                    .arg(visible(error.serverText)),
                Tr::tr("Check the connection, then resume the run in “History”.")};
    const bool ofFile = isFileCode(error.code.value()) || error.code == ErrorCode::HeadTooLarge
        || error.code == ErrorCode::LetterTooLarge || error.code == ErrorCode::PlanTooLarge;
    const auto why = ofFile ? error.serverText : sentences::ofError(error).what;
    return {Tr::tr("Nothing was sent: could not save the plan, which is required for crash recovery. %1")
                .arg(why)
                .trimmed(),
            Tr::tr("Check the free space and permissions of the data folder, then try again.")};
}

sentences::Message runError(const Error &error)
{
    const auto nothing = Tr::tr("Nothing was sent.");
    switch (error.code.value()) {
    case ErrorCode::Claimed:
        return {Tr::tr("Another window or process is using this run. %1").arg(nothing), {}};
    case ErrorCode::Settled:
        return {Tr::tr("This run has no remaining messages. %1").arg(nothing), {}};
    case ErrorCode::OrderInDoubt:
        return {Tr::tr("Messages in this run would overtake one whose outcome is unknown. %1").arg(nothing),
                Tr::tr("Resolve it first in “History”.")};
    case ErrorCode::RunNotKept:
        return {Tr::tr("This run's plan was not stored because it was too large or contained decrypted values. %1")
                    .arg(nothing),
                Tr::tr("Open the plan file or apply the fix again. Messages already sent are not sent again.")};
    default:
        break;
    }
    if (isPlanCode(error.code.value()) || isFileCode(error.code.value()))
        return {Tr::tr("Cannot read this run's plan: the file is missing, locked or damaged. %1").arg(nothing),
                Tr::tr("Select the remaining messages in the list and start a new run, then abandon this one.")};
    auto message = sentences::ofError(error);
    message.what = Tr::tr("%1 %2").arg(nothing, message.what);
    return message;
}

} // namespace dlo::runtexts
