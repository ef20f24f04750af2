// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/skipoption.h"

#include "brokers/brokerregistry.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/plantrial.h"

using namespace Qt::StringLiterals;

namespace dlo::skipoption {

namespace {

QStringList warningCodes()
{
    QStringList codes;
    for (const FindingType *type : findingTypes()) {
        if (type->level != FindingLevel::Note)
            codes += QLatin1StringView(type->code);
    }
    codes.removeDuplicates();
    return codes;
}

} // namespace

CommandOption option()
{
    return {.name = u"skip"_s,
            .value = u"CODE"_s,
            .meaning = u"Leave out the messages that the warning with this code is about. They stay in the DLQ."_s,
            .repeats = true,
            .choices = warningCodes()};
}

ExitCode checkUsage(CommandContext &context)
{
    for (const QString &code : context.arguments().values(u"skip"_s)) {
        if (!warningCodes().contains(code))
            return context.out().failUsage(u"--skip: no warning has the code \"%1\"."_s.arg(code));
    }
    return ExitCode::Done;
}

QCoro::Task<ExitCode> apply(CommandContext *context, CommandConnection *connection, SavedPlan *plan)
{
    const QStringList codes = context->arguments().values(u"skip"_s);
    if (codes.isEmpty())
        co_return ExitCode::Done;
    const auto planned = qsizetype(plan->letters.size());
    // What is left out can be overtaken in turn, or leave its message to another group's dead letter.
    while (!plan->letters.empty()) {
        PlanTrial &trial = context->keep(std::make_unique<PlanTrial>(*context, *connection, *plan));
        const auto skipped = co_await trial.rowsOf(codes);
        if (!skipped)
            co_return skipped.error();
        if (skipped->isEmpty())
            break;
        plan->letters = plan->letters.without(*skipped);
    }
    if (plan->letters.empty() && planned > 0)
        co_return context->out().fail(ExitCode::Refused, u"Nothing was sent: --skip leaves out every message."_s,
                                      {.code = u"all-skipped"_s});
    const qsizetype count = planned - qsizetype(plan->letters.size());
    context->out().note(u"--skip leaves %1 in the DLQ."_s.arg(counted(count, u"message", u"messages")),
                        JsonRecord().raw("skip", JsonRecord().number("messages", count).take()).take());
    co_return ExitCode::Done;
}

} // namespace dlo::skipoption
