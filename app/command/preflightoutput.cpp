// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/preflightoutput.h"

#include "command/answeroptions.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/nameoutput.h"
#include "command/redriverecord.h"
#include "payload/fields/headerchanges.h"
#include "base/json/jsontext.h"
#include "payload/document/linediff.h"
#include "redrive/preflight/plancheck.h"
#include "views/common/text/headersentences.h"
#include "views/common/text/preflightsentences.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::preflightoutput {

namespace {

QString noteText(const Finding &finding)
{
    const bool isAboutPacing = &finding.type() == &finding::pacingLimited;
    return isAboutPacing ? QString(finding.text() + u" To send everything at once, use --unpaced."_s) : finding.text();
}

QString levelName(const Finding &finding)
{
    return finding.isHarm() ? u"warning"_s : u"info"_s;
}

QString leftOutText(const Finding &finding)
{
    QString text = u"%1 Left out: %2. To override, use --allow %3"_s.arg(
        textOf(finding), counted(std::ssize(finding.rows()), u"message", u"messages"), finding.code());
    if (const QString command = answeroptions::commandFor(finding); !command.isEmpty())
        text += u", or save the answer with `%1`"_s.arg(command);
    return text + u'.';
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
    const auto addHeaders = [&](QLatin1StringView sign, const std::vector<Header> &headers) {
        for (const Header &header : headers | std::views::take(mostLines))
            lines.append(sign + headerPlace(header.name) + u' ' + sentences::headerValue(header.value)
                         + (header.type.isEmpty() ? QString() : u" (%1)"_s.arg(header.type)));
    };
    addHeaders("- "_L1, sample.headersBefore);
    addHeaders("+ "_L1, sample.headersAfter);
    const auto changes = lineDiff(before, after).changes;
    for (const LineChange &change : changes | std::views::take(mostChanges)) {
        add("- "_L1, before, change.before);
        add("+ "_L1, after, change.after);
    }
    if (std::ssize(changes) > mostChanges)
        lines.append(u"…"_s);
    return lines;
}

QByteArrayList countsByName(const char *key, const QMap<QString, qsizetype> &counts)
{
    QByteArrayList all;
    for (const auto &[name, count] : counts.asKeyValueRange())
        all.append(JsonRecord().text(key, name).number("messages", count).take());
    return all;
}
} // namespace

void addRepublishCounts(JsonRecord &record, const RepublishCounts &counts)
{
    record.number("unwrapped", counts.unwrapped)
        .array("strippedHeaders", countsByName("name", counts.strippedHeaders))
        .array("resetRetryState", countsByName("name", counts.resetRetryState))
        .array("defaultDestinations", countsByName("queue", counts.defaultDestinations));
}

QString textOf(const Finding &finding)
{
    if (!finding.hasRemedy())
        return finding.text();
    const QString text = finding.text() + u' ' + finding.remedy();
    return finding.type().option ? u"%1 Use %2."_s.arg(text, QLatin1StringView(finding.type().option)) : text;
}

QByteArray noteJson(const Finding &finding)
{
    return JsonRecord()
        .text("code", finding.code())
        .text("level", levelName(finding))
        .text("text", QString(finding.text() + u' ' + finding.remedy()).trimmed())
        .take();
}

void show(CommandOutput &out, const Finding &finding)
{
    if (finding.hasRemedy())
        out.warn(finding.code(), textOf(finding));
    else if (!finding.isFolded() && !out.isJson())
        out.note(noteText(finding));
    else
        out.remark(finding.code(), finding.text());
}

void warn(CommandOutput &out, const PlanCheck &check)
{
    for (const Finding &finding : check.report().findings) {
        if (!finding.hasRemedy())
            continue;
        if (check.isLeftOut(finding) && !check.plan().overrides.skipped.contains(finding.code()))
            out.warn(finding.code(), leftOutText(finding));
        else if (finding.isHarm() && !check.isLeftOut(finding))
            out.warn(finding.code(), finding.text() + u" You have allowed this."_s);
        else if (!check.isLeftOut(finding))
            show(out, finding);
    }
}

void print(CommandOutput &out, const PreflightReport &report, const QHash<LetterKey, MessageName> &names)
{
    if (!report.destinations.isEmpty())
        out.line(sentences::destinations(report));
    for (const QByteArray &payload : report.pushed)
        out.line(u"Sample payload: "_s + sentences::payloadExcerpt(payload));
    if (report.changed > 0)
        out.line(u"%1 would change. For example:"_s.arg(std::ranges::any_of(report.changedPaths.keys(), isHeaderPlace)
                                                            ? counted(report.changed, u"message", u"messages")
                                                            : counted(report.changed, u"payload", u"payloads")));
    for (const PreflightReport::Sample &sample : report.samples) {
        out.line(u"  "_s + nameoutput::afterId(sample.letter.rowId, names.value(sample.letter))
                 + (sample.isEncrypted ? u" (encrypted: not shown)"_s : QString()));
        for (const QString &line : diffOf(sample))
            out.line(u"    "_s + line);
    }
    if (const Finding *reset = report.findings.find(finding::resetsRetryState);
        reset && report.republished.resetsPayloads)
        out.line(reset->text() + u" To leave the retry count in the payload as it is, use --keep-retry-state."_s);
    qsizetype unchecked = 0; // that are not shown
    for (const Finding &finding : report.findings) {
        if (!finding.hasRemedy() && (out.isVerbose() || !finding.isFolded()))
            out.line(noteText(finding));
        else if (finding.type().isUnchecked)
            ++unchecked;
    }
    if (unchecked > 0)
        out.line(u"%1 not possible: see --verbose."_s.arg(counted(unchecked, u"check was", u"checks were")));
}

QByteArrayList json(const QMap<QString, qsizetype> &groups)
{
    QByteArrayList all;
    for (const auto &[group, count] : groups.asKeyValueRange())
        all.append(JsonRecord().text("group", group).number("letters", count).take());
    return all;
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
    QByteArrayList findings;
    for (const Finding &finding : report.findings) {
        findings.append(
            JsonRecord()
                .text("code", finding.code())
                .text("level", levelName(finding))
                .number("count", finding.count() > 0 ? std::optional<qint64>(finding.count()) : std::nullopt)
                .text("text", finding.text())
                .textOrNull("remedy", finding.remedy())
                .take());
    }
    JsonRecord record;
    record.array("destinations", destinations)
        .number("changed", report.changed)
        .array("changedPaths", countsByName("path", report.changedPaths))
        .array("samples", samples)
        .texts("samplePayloads", payloads)
        .number("schemaViolations", report.findings.countOf(finding::violatesSchema))
        .number("removed", report.removed)
        .number("irreversible", report.irreversible)
        .number("mayBeRounded", report.findings.countOf(finding::numbersMayBeRounded))
        .texts("unknownFields", report.unknownFields)
        .array("findings", findings);
    addRepublishCounts(record, report.republished);
    return record.take();
}

} // namespace dlo::preflightoutput
