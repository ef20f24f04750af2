// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/find/findoutput.h"

#include "command/commandcontext.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/readwarnings.h"
#include "command/texttable.h"
#include "triage/find/messagefinder.h"
#include "base/platform/console.h"
#include "views/common/text/findcsv.h"
#include "views/common/text/findtexts.h"
#include "views/common/text/sentences.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

JsonRecord &addFoundMessage(JsonRecord &record, const FindRow &row)
{
    static const FindHit none;
    const FindHit &hit = row.hit() ? *row.hit() : none;
    const FindAction action = hit.action.value_or(FindAction());
    const auto idOrNull = [](qint64 id) { return id == 0 ? std::nullopt : std::optional(id); };
    return record.text("state", codeName(row.state()))
        .flag("outcomeUnknown", row.isOutcomeUnknown())
        .flag("failedAgain", row.hasFailedAgain())
        .textOrNull("connection", hit.connectionName)
        .textOrNull("queue", hit.key.queue)
        .textOrNull("group", hit.key.group)
        .textOrNull("id", messageIdOf(hit))
        .number("atMs", row.time())
        .textOrNull("error", hit.cause)
        .number("run", idOrNull(action.run))
        .number("entry", idOrNull(action.entry))
        .textOrNull("who", action.who)
        .textOrNull("computer", action.computer)
        .textOrNull("reason", action.reason)
        .textOrNull("verification", action.verification ? codeName(*action.verification) : QString())
        .textOrNull("details", findtexts::why(row));
}

QByteArray findRowJson(const FindRow &row, const QString &field, bool isComplete)
{
    QByteArrayList others;
    for (const auto &hit : row.hits | std::views::drop(1)) {
        JsonRecord other;
        others += addFoundMessage(other, {.hits = {hit}}).take();
    }
    QByteArrayList nearMatches;
    for (const NearMatch &each : row.nearMatches) {
        JsonRecord other;
        nearMatches += addFoundMessage(other, {.hits = {each.hit}})
                           .textOrNull("field", each.match.field)
                           .textOrNull("match", each.match.excerpt)
                           .take();
    }
    JsonRecord record;
    return addFoundMessage(record.text("value", row.value), row)
        .textOrNull("name", row.name)
        .textOrNull("field", row.hit() ? row.match.field : field)
        .textOrNull("match", row.match.excerpt)
        .flag("exact", row.hit() ? std::optional(row.match.isExact) : std::nullopt)
        .flag("complete", isComplete)
        .array("others", others)
        .array("near", nearMatches)
        .take();
}

void printFindTable(CommandOutput &out, const std::vector<FindRow> &rows, bool isList)
{
    QList<QStringList> table{
        {isList ? u"VALUE"_s : u"MESSAGE"_s, u"STATE"_s, u"MATCH"_s, u"WHERE"_s, u"WHEN"_s, u"ID"_s, u"WHY"_s}};
    for (const FindRow &row : rows | std::views::transform(&FindRow::shown)) {
        table.append({row.name, findtexts::state(row), findtexts::match(row), findtexts::where(row),
                      row.time().transform(sentences::utcTime).value_or(QString()),
                      row.hit() ? messageIdOf(*row.hit()) : QString(), findtexts::why(row)});
    }
    if (isList) {
        for (QStringList &line : table)
            line.removeAt(2); // The match is the value.
    }
    printTable(out, table);
}

void printFindRows(CommandContext &context, const MessageFinder &finder)
{
    CommandOutput &out = context.out();
    const FindResults &results = *finder.results();
    const bool withDecrypted = context.arguments().has(u"decrypted"_s);
    if (context.arguments().value(u"format"_s) == "csv"_L1) {
        const QByteArray table = FindCsv{finder.query(), finder.results(), finder.coverage(), withDecrypted}.bytes();
        if (!platform::isTerminal(platform::standardOutput))
            return out.raw(table);
        for (const QString &line : QString::fromUtf8(table).split("\r\n"_L1, Qt::SkipEmptyParts))
            out.line(line);
        return;
    }
    const auto rows = rowsForOutput(finder.query(), results, withDecrypted);
    if (!out.isJson())
        return printFindTable(out, rows, results.isList);
    const bool isComplete = finder.coverage().isComplete();
    for (const FindRow &row : rows)
        out.record(findRowJson(row, results.field, isComplete));
}

void reportFindGaps(CommandOutput &out, const FindCoverage &coverage, bool hasMissingValues)
{
    for (const auto &[gap, sentence, details] : findtexts::gaps(coverage)) {
        QString text = sentence;
        if (!details.isEmpty() && (gap.error || !gap.queue.isEmpty()))
            text += u" (%1)"_s.arg(details.join(u"; "));
        if (gap.needsConfirmation())
            text += u" Use --yes to search there too."_s;
        if (gap.needsRenewal())
            text += u" Use --unlock NAME."_s;
        else if (gap.reason == FindGap::Reason::ReadRisk && !(gap.error && gap.error->deliveriesLeft))
            text += u" Use --read-anyway to accept the risk."_s;
        if (!gap.isNote())
            out.warn(codeName(gap.reason), text);
        else if (hasMissingValues && !out.isJson())
            out.note(text);
        else
            out.remark(codeName(gap.reason), text);
    }
}

//! Names the fields that hold more of the values than the one that was used.
void reportBetterFields(CommandOutput &out, const FindResults &results)
{
    constexpr qsizetype maxFields = 5;
    const qsizetype found = std::ssize(results.rows) - results.count(FindState::NotFound);
    QStringList better;
    for (const FindField &field : results.fields | std::views::take(maxFields)) {
        if (field.values > found && field.path != results.field)
            better += u"%1 (%2)"_s.arg(field.path, QString::number(field.values));
    }
    if (!better.isEmpty())
        out.note(u"Other fields hold more of the values: %1. Choose one with --field."_s.arg(better.join(u", ")));
}

QByteArray findSummaryJson(const FindResults &results, const FindCoverage &coverage)
{
    return JsonRecord()
        .flag("complete", coverage.isComplete())
        .number("dlqs", coverage.dlqs)
        .number("searchedDlqs", coverage.searchedDlqs)
        .number("messages", coverage.messages)
        .textOrNull("field", results.field)
        .takeAs("searched");
}

} // namespace

ExitCode printSearch(CommandContext &context, const MessageFinder &finder)
{
    CommandOutput &out = context.out();
    const FindResults &results = *finder.results();
    const FindCoverage &coverage = finder.coverage();
    printFindRows(context, finder);
    out.drain();
    out.note(u"%1: %2. %3."_s.arg(findtexts::title(finder.query(), results), findtexts::summary(results, coverage),
                                  findtexts::progress(coverage)),
             findSummaryJson(results, coverage));
    reportBetterFields(out, results);
    reportFindGaps(out, coverage, results.rows.empty() || results.count(FindState::NotFound) > 0);
    for (const FindCoverage::SideEffect &effect : coverage.sideEffects)
        std::ignore = warnOfRead(context, 0, effect.report);
    if (results.unknownOutcomes > 0)
        out.warn(u"unknown-outcome"_s,
                 u"The outcome is unknown for %1. See the resolve command."_s.arg(
                     counted(results.unknownOutcomes, u"row", u"rows")));
    return coverage.isComplete() ? ExitCode::Done : ExitCode::Incomplete;
}

} // namespace dlo
