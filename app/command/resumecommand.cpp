// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/resumecommand.h"

#include "command/paceoptions.h"
#include "command/planopening.h"
#include "redrive/journal.h"

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage ResumeCommand::page()
{
    return {
        .name = u"resume"_s,
        .arguments = u"RUN"_s,
        .least = 1,
        .most = 1,
        .summary = u"Go on with a run that was interrupted or whose process died."_s,
        .description
        = u"RUN is a number that `runs --unfinished` tells. Letters that came to an end are left alone; those to which "
          "certainly nothing happened have their turn again. Of which it is not known, nothing is sent: `resolve` "
          "them first. --stop gives the run up instead: what was not started stays so.\n\n"
          "Output and exit codes are those of `redrive`; the sum is of the whole run, the places of rows are among those that were left."_s,
        .options = std::vector<CommandOption>{{u"stop"_s, {}, u"Give it up."_s},
                                              {u"unlock"_s, u"NAME"_s,
                                               u"Allow a production connection, by its exact name."_s, true}}
            + paceoptions::options() + connectionOptions()};
}

ExitCode ResumeCommand::notTaken(qint64 id, const Error &error)
{
    if (error.code == "claimed"_L1)
        return out().fail(ExitCode::Refused,
                          u"Run %1 is under way in another window or process, where it can be stopped. Nothing was "
                          "changed."_s.arg(id),
                          error);
    if (error.code == "settled"_L1)
        return out().fail(ExitCode::NotFound, u"There is no unfinished run %1."_s.arg(id), error);
    if (error.code == "order-in-doubt"_L1)
        return out().fail(
            ExitCode::Refused,
            u"Letters of run %1 would overtake one whose outcome is unknown. Nothing was sent: `resolve` it first."_s
                .arg(id),
            error);
    if (error.code == "run-not-kept"_L1)
        return out().fail(ExitCode::File,
                          u"The plan of run %1 was not kept. It can be given up with --stop, and the plan file it came "
                          "from be carried out again: what was sent is not sent a second time."_s.arg(id),
                          error);
    if (error.code.startsWith("plan-"_L1) || error.code.startsWith("file-"_L1))
        return out().fail(ExitCode::File, planSentence(u"The kept plan of run %1"_s.arg(id), {.error = error}), error);
    return out().fail(error, context().journalFile());
}

QCoro::Task<ExitCode> ResumeCommand::giveUp(qint64 id)
{
    const auto given = co_await RunKeeper::giveUp(&context().journal(), id);
    if (!given)
        co_return notTaken(id, given.error());
    out().note(u"Run %1 is given up. What was not started of it stays as it is."_s.arg(id));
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
        co_return out().fail(ExitCode::Usage, applied.error(), {.code = u"usage"_s});
    const auto opened = co_await openBrokerOf(&context(), rest->plan.head);
    if (!opened)
        co_return opened.error();
    if ((*opened)->lock)
        co_return out().fail(ExitCode::Refused, *(*opened)->lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(context(), **opened, rest->plan.head); may != ExitCode::Done)
        co_return may;
    m_run = std::make_unique<PlanRun>(context(), **opened, *rest);
    co_return co_await m_run->run();
}

QCoro::Task<ExitCode> ResumeCommand::run()
{
    bool isNumber = false;
    const qint64 id = arguments().words.constFirst().toLongLong(&isNumber);
    if (!isNumber)
        co_return out().fail(ExitCode::Usage, u"Name the run by its number."_s, {.code = u"usage"_s});
    const auto code = co_await (arguments().has(u"stop"_s) ? giveUp(id) : goOn(id));
    co_return code;
}

} // namespace dlo
