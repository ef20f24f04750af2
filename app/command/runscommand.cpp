// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/redriverecord.h"
#include "command/texttable.h"
#include "journal/entries/journalrow.h"
#include "views/common/text/sentences.h"
#include "triage/history/redrivesummary.h"
#include "command/jsonrecord.h"
#include "command/nameoutput.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString verificationOf(const RedriveSummary &summary)
{
    const auto verdict = summary.verdict();
    if (!verdict)
        return {};
    return u". "_s + verdict->text() + (verdict->at > 0 ? u", as of "_s + sentences::utcTime(verdict->at) : QString());
}

//! The messages of a run that may have arrived twice.
struct DuplicateNames
{
    QStringList texts = {};
    QByteArrayList records = {};
};

QCoro::Task<Result<DuplicateNames>> duplicateNamesOf(Journal *journal, QList<qint64> ids)
{
    DuplicateNames found;
    if (ids.isEmpty())
        co_return found;
    const auto entries = co_await journal->entries(ids);
    if (!entries)
        co_return fail(entries.error());
    const auto names = co_await nameoutput::ofEntries(journal, *entries, nullptr);
    for (const JournalEntry &entry : *entries) {
        const MessageName name = names.value(entry.id);
        found.texts += name.field.isEmpty() ? entry.letter.rowId : name.text;
        found.records += nameoutput::withName(
            JsonRecord().number("entry", entry.id).raw("letter", redriverecord::ofKey(entry.letter)).take(), name);
    }
    co_return found;
}

QStringList runRow(const RunRecord &run, const RedriveSummary &summary, const QStringList &duplicates)
{
    const auto &counts = run.counts;
    QString others;
    for (int index = 0; index < int(RowState::Repeated); ++index) {
        if (const auto state = RowState(index);
            counts.of(state) > 0 && state != RowState::Done && state != RowState::NotStarted)
            others += u", %1 %2"_s.arg(counts.of(state)).arg(redriverecord::nameOf(state).replace(u'-', u' '));
    }
    if (counts.overtaken > 0)
        others += u", %1 possibly out of order"_s.arg(counts.overtaken);
    if (summary.returned > 0)
        others += u", %1 returned after the delete"_s.arg(summary.returned);
    if (!duplicates.isEmpty())
        others += u", %1 may have arrived twice (%2)"_s.arg(QString::number(duplicates.size()), firstNames(duplicates));
    const QString progress = u"%1 of %2 done, %3 not started"_s.arg(QString::number(counts.of(RowState::Done)),
                                                                    QString::number(counts.matched()),
                                                                    QString::number(counts.of(RowState::NotStarted)))
        + others + (run.state == RunRecord::State::Open ? u" at last update"_s : QString()) + verificationOf(summary);
    return {QString::number(run.id),
            sentences::utcTime(run.at),
            redriverecord::nameOf(run),
            journalrow::nameOf(run.action),
            progress,
            run.connectionName,
            run.computer.isEmpty() ? run.name : u"%1  by %2"_s.arg(run.name, run.who).trimmed()};
}

} // namespace

CommandPage runsPage()
{
    return {
        .name = u"runs"_s,
        .summary = u"List runs, newest first."_s,
        .examples = {QString(), u"--unfinished"_s},
        .description
        = u"--unfinished lists only runs that have messages left and that no process is working on. Continue them "
          "with `resume`. The exit code is then 6 if there are any. After `resolve`, an ended run's counts can be "
          "out of "
          "date; `journal` is authoritative.\n\n"
          "JSON: one object per run with run (its ID), atMs, changedAtMs, state (running, interrupted, ended, "
          "stopped; open for a colleague's unfinished run), action, name, broker, connection, connectionId, who, computer (of a colleague), planFile, counts, possibleDuplicateMessages (entry, letter and name of each that may have arrived twice), originalsReturned (deletes that the broker lost), diedAgain (the number of messages that were seen to fail again), diedAgainCheckedAtMs (when the DLQs were last searched after the consumers had passed the copies; null until then) and verification (the latest result of `verify` or of another check; null if nothing was sent)."_s,
        .options = std::vector<CommandOption>{{u"unfinished"_s, {}, u"List only resumable runs."_s}} + commonOptions()};
}

QCoro::Task<ExitCode> runRuns(CommandContext *context)
{
    const bool unfinished = context->arguments().has(u"unfinished"_s);
    Journal &journal = context->journalForReading();
    auto reading = unfinished ? journal.interruptedRuns() : journal.runs();
    const auto runs = co_await reading;
    if (!runs)
        co_return context->out().fail(runs.error(), context->journalFile());
    const auto summaries = co_await redrivesummary::runs(&journal);
    if (!summaries)
        co_return context->out().fail(summaries.error(), context->journalFile());
    QHash<qint64, RedriveSummary> byId;
    for (const RedriveSummary &summary : *summaries)
        byId.insert(summary.run.id, summary);
    QList<QStringList> rows{u"RUN,BEGUN (UTC),STATE,ACTION,PROGRESS,CONNECTION,NAME"_s.split(u',')};
    for (const RunRecord &run : *runs) {
        const RedriveSummary summary = byId.value(run.id);
        const auto duplicates = co_await duplicateNamesOf(&journal, summary.possibleDuplicates);
        if (!duplicates)
            co_return context->out().fail(duplicates.error(), context->journalFile());
        if (context->out().isJson())
            context->out().record(redriverecord::ofRun(run, summary, duplicates->records));
        else
            rows.append(runRow(run, summary, duplicates->texts));
    }
    if (rows.size() > 1)
        printTable(context->out(), rows);
    co_return unfinished && !runs->empty() ? ExitCode::Incomplete : ExitCode::Done;
}

} // namespace dlo
