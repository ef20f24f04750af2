// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/resumecommand.h"

#include "command/paceoptions.h"
#include "command/planopening.h"
#include "core/typedvalue.h"
#include "journal/journal.h"
#include "core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage ResumeCommand::page()
{
    return {.name = u"resume"_s,
            .arguments = u"RUN"_s,
            .least = 1,
            .most = 1,
            .summary = u"Resume an interrupted run."_s,
            .description
            = u"RUN is a number from `runs --unfinished`. Finished messages are not processed again. Messages that "
              "were not started, or whose attempts are known to have had no effect, are processed. Messages with an "
              "unknown outcome are not sent: use `resolve` first. --stop abandons the run instead, and its remaining "
              "messages are not processed.\n\n"
              "Output and exit codes are the same as for `redrive`. The summary covers the whole run; row numbers "
              "count only the remaining messages."_s,
            .options
            = std::vector<CommandOption>{{u"stop"_s, {}, u"Abandon the run."_s}, readAnywayOption(), unlockOption()}
                + paceoptions::options() + connectionOptions()};
}

ExitCode ResumeCommand::notTaken(qint64 id, const Error &error)
{
    switch (errorCodeOf(error.code)) {
    case ErrorCode::Claimed:
        return out().fail(ExitCode::Refused,
                          u"Run %1 is in progress in another window or process and can be stopped "
                          "there. Nothing was changed."_s.arg(id),
                          error);
    case ErrorCode::Settled:
        return out().fail(ExitCode::NotFound, u"There is no unfinished run %1."_s.arg(id), error);
    case ErrorCode::OrderInDoubt:
        return out().fail(ExitCode::Refused,
                          u"Messages of run %1 would overtake a message whose outcome is unknown. "
                          "Nothing was sent. Use `resolve` first."_s.arg(id),
                          error);
    case ErrorCode::RunNotKept:
        return out().fail(ExitCode::File,
                          u"The plan of run %1 was not stored. Abandon the run with --stop, then "
                          "run the original plan file again. Messages that were already sent are "
                          "not sent again."_s.arg(id),
                          error);
    default:
        break;
    }
    if (error.code.startsWith("plan-"_L1) || error.code.startsWith("file-"_L1))
        return out().fail(ExitCode::File, planSentence(u"The stored plan of run %1"_s.arg(id), {.error = error}),
                          error);
    return out().fail(error, context().journalFile());
}

QCoro::Task<ExitCode> ResumeCommand::giveUp(qint64 id)
{
    const auto given = co_await RunKeeper::giveUp(&context().journal(), id);
    if (!given)
        co_return notTaken(id, given.error());
    out().note(u"Abandoned run %1. Its remaining messages are unchanged."_s.arg(id));
    co_return ExitCode::Done;
}

QCoro::Task<ExitCode> ResumeCommand::goOn(qint64 id)
{
    auto rest = co_await RunKeeper::take(&context().journal(), id);
    if (!rest)
        co_return notTaken(id, rest.error());
    if (rest->plan.letters.empty()) { // it died between its last letter and its own line
        PlanReport report(out(), 0);
        report.sum(id, rest->before, HaltReason::None);
        co_return report.result(rest->before, HaltReason::None, std::nullopt);
    }
    if (const auto applied = paceoptions::apply(arguments(), rest->plan.head); !applied)
        co_return out().failUsage(applied.error());
    const auto opened = co_await openBrokerOf(&context(), rest->plan.head);
    if (!opened)
        co_return opened.error();
    if ((*opened)->lock)
        co_return out().fail(ExitCode::Refused, *(*opened)->lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(context(), **opened, rest->plan.head); may != ExitCode::Done)
        co_return may;
    if (rest->plan.head.pace.keepOrder && rest->before.of(RowState::Unknown) > 0)
        out().warn(u"may-overtake"_s, u"Out of order: this may overtake messages whose outcome is still unknown."_s);
    m_run = std::make_unique<PlanRun>(context(), **opened, *rest);
    co_return co_await m_run->run();
}

QCoro::Task<ExitCode> ResumeCommand::run()
{
    const qint64 id = typedvalue::serial(arguments().words.constFirst()).value_or(-1);
    if (id < 0)
        co_return out().failUsage(u"RUN must be a run number."_s);
    const auto code = co_await (arguments().has(u"stop"_s) ? giveUp(id) : goOn(id));
    co_return code;
}

} // namespace dlo
