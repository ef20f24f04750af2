// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/changeoutput.h"

#include "command/commandfiles.h"
#include "command/jsonrecord.h"
#include "command/filterargument.h"
#include "command/letterfilter.h"
#include "command/queuecheck.h"
#include "messages/exchange/letterswriter.h"
#include "messages/groups/searchline.h"
#include "base/platform/shell.h"
#include "base/storage/lockedfile.h"

using namespace Qt::StringLiterals;

namespace dlo::changeoutput {

namespace {

constexpr auto changeFileOption = "write-change"_L1;

//! With every option that decides which messages have the cause.
QStringList planArguments(const CommandArguments &given, const DiagnosisReport::Cause &cause, const QString &filter,
                          bool namesGroup)
{
    QStringList words{
        u"plan"_s,     cause.shown.queue(),           u"repair.plan"_s, u"--action"_s,         u"republish"_s,
        u"--change"_s, given.value(changeFileOption), u"--filter"_s,    filterForShell(filter)};
    words << u"--only-repaired"_s;
    if (namesGroup && !given.has(u"group"_s) && !cause.shown.failedGroup().isEmpty())
        words << u"--group"_s << cause.shown.failedGroup();
    if (cause.offer->fix.change.specification().decrypted)
        words << u"--decrypted"_s;
    const auto ofOutput = commonOptions();
    for (const CommandOption &option : CommandSamples::options() + queryOptions() + connectionOptions()) {
        if (std::ranges::contains(ofOutput, option.name, &CommandOption::name))
            continue;
        for (const QString &value : given.values(option.name)) {
            words << u"--"_s + option.name;
            if (!option.value.isEmpty())
                words << value;
        }
    }
    if (cause.shown.queue().startsWith(u'-')) {
        const QStringList names = words.sliced(1, 2);
        words.remove(1, 2);
        words << u"--"_s << names;
    }
    return words;
}

//! Selects the causes that have a fix. There is at least one.
QString filterOfFixes(const DiagnosisReport &report, const QString &given)
{
    QStringList clauses;
    for (const DiagnosisReport::Cause &cause : report.causes()) {
        if (cause.hasFix())
            clauses += searchline::ofCause(cause.text);
    }
    clauses.removeDuplicates();
    const QString clause = clauses.size() == 1 ? clauses.first() : QString(u'(' + clauses.join(" or "_L1) + u')');
    return searchline::without(given, clause) ? given : searchline::narrowed(given, {}, clause);
}

} // namespace

ExitCode checkFile(CommandContext &context)
{
    if (!context.arguments().has(changeFileOption))
        return ExitCode::Done;
    const QString file = context.arguments().value(changeFileOption);
    if (file.isEmpty() || file == "-"_L1)
        return context.out().failUsage(u"--write-change needs a file name."_s);
    return commandfiles::checkWritable(context, file);
}

ExitCode write(CommandContext &context, const DiagnosisReport &report, const QString &filter)
{
    using Cause = DiagnosisReport::Cause;
    if (const ExitCode checked = checkFile(context);
        checked != ExitCode::Done || !context.arguments().has(changeFileOption))
        return checked;
    CommandOutput &out = context.out();
    const auto chosen = std::ranges::find_if(report.causes(), &Cause::hasFix);
    if (chosen == report.causes().end())
        return out.fail(
            ExitCode::NotFound,
            u"There is no fix to write. Answer an open question with --answer, or show a repair with --before and --after."_s,
            {.code = u"no-fix"_s});
    const Change &change = chosen->offer->fix.change;
    const bool isOnlyOne = std::ranges::count_if(report.causes(), &Cause::hasFix) == 1;
    const bool groupsAgree = std::ranges::all_of(report.causes(), [&](const Cause &each) {
        if (each.hasFix())
            return report.areRelated(each, *chosen) && each.offer->fix.change == change;
        return each.text != chosen->text || each.shown.queue() != chosen->shown.queue();
    });
    if (!isOnlyOne && !groupsAgree)
        return out.fail(
            ExitCode::NotFound,
            u"There are several fixes. Select one cause with its --filter, or one consumer group with --group."_s,
            {.code = u"ambiguous"_s});
    if (change.specification().decrypted && !context.arguments().has(u"decrypted"_s))
        return out.fail(ExitCode::Output, u"The change contains decrypted values. Use --decrypted to write them."_s,
                        {.code = ErrorCode::ChangeDecrypted});
    const QString file = context.arguments().value(changeFileOption);
    const auto written
        = LockedFile(file, "change"_L1).write(change.toJson() + '\n', exportAccess(change.specification().decrypted));
    if (!written)
        return out.fail(ExitCode::Output, u"Cannot write to \"%1\": %2"_s.arg(file, written.error().serverText),
                        notWritten(written.error().serverText));
    const QStringList arguments = planArguments(context.arguments(), *chosen, filterOfFixes(report, filter), isOnlyOne);
    QString command = u"dead-letter-office"_s;
    for (const QString &word : arguments)
        command += u' ' + platform::shellWord(word);
    out.note(u"Wrote the change to \"%1\". Next: %2"_s.arg(file, command),
             JsonRecord().text("file", file).texts("plan", arguments).takeAs("change"));
    return ExitCode::Done;
}

} // namespace dlo::changeoutput
