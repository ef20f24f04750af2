// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/preflightoutput.h"

#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/redriverecord.h"
#include "json/jsontext.h"
#include "payload/linediff.h"
#include "views/text/preflightsentences.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::preflightoutput {

namespace {
QString adviceOf(Effect effect)
{
    switch (effect) {
    case Effect::SideEffects:
        return u" Use --side-effects skip to skip those messages."_s;
    case Effect::Irreversible:
        return u" Use `export --decrypted` to save them first."_s;
    case Effect::AlreadyConsumed:
        return u" To mark those as handled, run a plan with --action discard --passed-by GROUP."_s;
    case Effect::Unordered:
        return u" Use --keep-order to preserve the order."_s;
    default:
        return {};
    }
}

QString levelName(ActionNote::Level level)
{
    switch (level) {
    case ActionNote::Level::Confirm:
        return u"confirm"_s;
    case ActionNote::Level::Warning:
        return u"warning"_s;
    case ActionNote::Level::Info:
        break;
    }
    return u"info"_s;
}

//! The lines that differ, after "- " and "+ ". JSON is indented first.
QStringList diffOf(const PreflightReport::Sample &sample)
{
    constexpr qsizetype mostLines = 20; // of each side of a change
    constexpr qsizetype mostChanges = 20;
    constexpr qsizetype longestLine = 400;
    const QByteArray before = jsontext::indent(sample.before).value_or(sample.before);
    const QByteArray after = jsontext::indent(sample.after).value_or(sample.after);
    QStringList lines;
    const auto add = [&](QLatin1StringView sign, const QByteArray &text, const LineRun &run) {
        if (run.count == 0)
            return;
        const auto parts = text.sliced(run.offset, run.size).split('\n');
        for (const QByteArray &line : parts.first(std::min(mostLines, parts.size())))
            lines.append(sign + QString::fromUtf8(line.left(longestLine))
                         + (line.size() > longestLine ? u"…"_s : QString()));
        if (parts.size() > mostLines)
            lines.append(sign + u"…"_s);
    };
    const auto changes = lineDiff(before, after).changes;
    for (const LineChange &change : changes | std::views::take(mostChanges)) {
        add("- "_L1, before, change.before);
        add("+ "_L1, after, change.after);
    }
    if (std::ssize(changes) > mostChanges)
        lines.append(u"…"_s);
    return lines;
}

QByteArray arrayOf(const QByteArrayList &values)
{
    return '[' + values.join(',') + ']';
}

QByteArray countsByName(const char *key, const QMap<QString, qsizetype> &counts)
{
    QByteArrayList all;
    for (const auto &[name, count] : counts.asKeyValueRange())
        all.append(JsonRecord().text(key, name).number("messages", count).take());
    return arrayOf(all);
}
} // namespace

void addRepublishCounts(JsonRecord &record, const PreflightReport &report)
{
    record.number("unwrapped", report.unwrapped)
        .raw("strippedHeaders", countsByName("name", report.strippedHeaders))
        .raw("resetRetryState", countsByName("name", report.resetRetryState))
        .raw("defaultDestinations", countsByName("queue", report.defaultDestinations));
}

void warn(CommandOutput &out, const PreflightReport &report, RedriveAction action)
{
    for (const Effect effect : report.effects) {
        if (isWarning(effect))
            out.warn(codeName(effect), sentences::effect(effect, report) + adviceOf(effect));
    }
    for (const ActionNote &note : report.notes) {
        if (note.level == ActionNote::Level::Confirm)
            out.warn(note.code, note.text + u" A run needs --yes-redrive-again."_s);
        else if (note.level == ActionNote::Level::Warning)
            out.warn(
                note.code,
                note.text
                    + (note.code == "routing-key-changed"_L1 ? u" See --to-exchange and --routing-key."_s : QString()));
    }
    if (const auto count = report.forceable(action); count > 0)
        out.warn(u"needs-force"_s,
                 u"%1 refused because deleting could also remove other dead letters. Use "
                 "--side-effects force to override."_s.arg(counted(count, u"message", u"messages")));
}

void print(CommandOutput &out, const PreflightReport &report)
{
    if (!report.destinations.isEmpty())
        out.line(sentences::destinations(report));
    for (const QByteArray &payload : report.pushed)
        out.line(u"Sample payload: "_s + sentences::payloadExcerpt(payload));
    if (report.changed > 0)
        out.line(u"%1 would change. For example:"_s.arg(counted(report.changed, u"payload", u"payloads")));
    for (const PreflightReport::Sample &sample : report.samples) {
        out.line(u"  "_s + sample.letter.rowId + (sample.isEncrypted ? u" (encrypted: not shown)"_s : QString()));
        for (const QString &line : diffOf(sample))
            out.line(u"    "_s + line);
    }
    for (const Effect effect : report.effects) {
        if (!isWarning(effect))
            out.line(sentences::effect(effect, report));
    }
    if (report.resetsPayloads)
        out.line(u"To leave the retry count in the payload as it is, use --keep-retry-state."_s);
    for (const ActionNote &note : report.notes) {
        if (note.level == ActionNote::Level::Info)
            out.line(note.text);
    }
}

QByteArray json(const QMap<QString, qsizetype> &groups)
{
    QByteArrayList all;
    for (const auto &[group, count] : groups.asKeyValueRange())
        all.append(JsonRecord().text("group", group).number("letters", count).take());
    return arrayOf(all);
}

QByteArray json(const PreflightReport &report)
{
    QByteArrayList destinations;
    for (const auto &[to, count] : report.destinations.asKeyValueRange()) {
        destinations.append(JsonRecord()
                                .text("queue", to.first)
                                .textOrNull("partition", to.second)
                                .number("messages", count)
                                .flag("new", report.newQueues.contains(to.first))
                                .take());
    }
    QByteArrayList samples;
    for (const PreflightReport::Sample &sample : report.samples) {
        samples.append(JsonRecord()
                           .raw("letter", redriverecord::ofKey(sample.letter))
                           .flag("encrypted", sample.isEncrypted)
                           .texts("diff", diffOf(sample))
                           .take());
    }
    QStringList payloads;
    std::ranges::transform(report.pushed, std::back_inserter(payloads), sentences::payloadExcerpt);
    QStringList effects;
    for (const Effect effect : report.effects)
        effects.append(codeName(effect));
    QByteArrayList notes;
    for (const ActionNote &note : report.notes)
        notes.append(
            JsonRecord().text("code", note.code).text("level", levelName(note.level)).text("text", note.text).take());
    JsonRecord record;
    record.raw("destinations", arrayOf(destinations))
        .number("changed", report.changed)
        .raw("samples", arrayOf(samples))
        .texts("samplePayloads", payloads)
        .number("schemaViolations", report.schemaViolations)
        .number("removed", report.removed)
        .number("irreversible", report.irreversible)
        .number("mayBeRounded", report.mayBeRounded)
        .number("stillOccurring", report.stillOccurring)
        .texts("unknownFields", report.unknownFields)
        .texts("effects", effects)
        .raw("notes", arrayOf(notes));
    addRepublishCounts(record, report);
    return record.take();
}

} // namespace dlo::preflightoutput
