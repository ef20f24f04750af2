// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/fixescommand.h"

#include "command/command.h"
#include "command/jsonrecord.h"
#include "base/core/nearestname.h"
#include "base/core/typedvalue.h"
#include "messages/diagnosis/cause/causekey.h"
#include "views/common/text/steptexts.h"
#include "base/core/errorcode.h"
#include "triage/notes/decisionstore.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Those of decisions follow the saved ones, and get a number if their name is taken.
std::expected<std::vector<SavedFix>, ExitCode> readSavedFixes(CommandContext &context)
{
    const DecisionStore &store = context.decisions();
    if (const auto error = store.fixesError())
        return std::unexpected(
            context.out().fail(ExitCode::File, u"Could not load the saved fixes. %1"_s.arg(error->serverText), *error));
    std::vector<SavedFix> fixes = store.fixes();
    std::vector<SavedFix> decided = store.decidedFixes(nullptr);
    std::ranges::sort(decided, {}, [](const SavedFix &fix) {
        return std::tuple(fix.queue, fix.name, fix.cause, fix.change.toJson());
    });
    decided.erase(std::ranges::unique(decided).begin(), decided.end());
    for (SavedFix &fix : decided) {
        if (std::ranges::contains(fixes, fix))
            continue;
        const QString name = fix.name;
        for (int number = 1; std::ranges::contains(fixes, fix.name, &SavedFix::name); ++number)
            fix.name = number == 1 ? u"%1 (%2)"_s.arg(name, fix.queue)
                                   : u"%1 (%2, %3)"_s.arg(name, fix.queue, QString::number(number));
        fixes.push_back(fix);
    }
    return fixes;
}

QStringList stepsOfFix(const Change &change, bool withDecrypted)
{
    if (change.specification().decrypted && !withDecrypted)
        return {u"Contains decrypted values. Use --decrypted to show them."_s};
    return describeChange(change).split(u'\n');
}

} // namespace

std::expected<SavedFix, ExitCode> savedFixNamed(CommandContext &context, const QString &name)
{
    const auto fixes = readSavedFixes(context);
    if (!fixes)
        return std::unexpected(fixes.error());
    QStringList names;
    for (const SavedFix &fix : *fixes)
        names << fix.name;
    if (const auto at = names.indexOf(typedvalue::nameAmong(name, names)); at >= 0)
        return (*fixes)[std::size_t(at)];
    return std::unexpected(context.out().fail(
        ExitCode::Usage,
        u"There is no saved fix \"%1\".%2 See dead-letter-office fixes."_s.arg(name, didYouMean(name, names)),
        {.code = codeName(ErrorCode::FixNotFound)}));
}

CommandPage fixesPage()
{
    return {.name = u"fixes"_s,
            .summary = u"List the saved fixes."_s,
            .examples = {QString()},
            .description = u"A fix is saved when its decision is remembered. Each belongs to a queue and a failure "
                           u"cause, and changes only the "
                           "values that it expects. Apply one with `plan QUEUE FILE --fix NAME`.\n\n"
                           "JSON: {name, queue, cause, decrypted, steps} per fix. steps describes it in words."_s,
            .options
            = std::vector<CommandOption>{{u"decrypted"_s, {}, u"Also describe fixes that contain decrypted values."_s}}
                + commonOptions()};
}

QCoro::Task<ExitCode> runFixes(CommandContext *context)
{
    CommandOutput &out = context->out();
    co_await context->loadDecisions();
    const auto fixes = readSavedFixes(*context);
    if (!fixes)
        co_return fixes.error();
    if (fixes->empty())
        out.note(u"There are no saved fixes. Use --remember with `redrive`, or a review in the window."_s);
    for (const SavedFix &fix : *fixes) {
        const QStringList steps = stepsOfFix(fix.change, context->arguments().has(u"decrypted"_s));
        if (out.isJson()) {
            out.record(JsonRecord()
                           .text("name", fix.name)
                           .text("queue", fix.queue)
                           .text("cause", CauseKey::unversioned(fix.cause))
                           .flag("decrypted", fix.change.specification().decrypted)
                           .texts("steps", steps)
                           .take());
            continue;
        }
        out.line(fix.name);
        out.line(u"  Queue: "_s + fix.queue);
        out.line(u"  Cause: "_s + CauseKey::unversioned(fix.cause));
        for (const QString &step : steps)
            out.line(u"  "_s + step);
    }
    co_return ExitCode::Done;
}

} // namespace dlo
