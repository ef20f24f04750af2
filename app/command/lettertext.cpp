// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/lettertext.h"

#include "brokers/headerrules.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

using namespace Qt::StringLiterals;

namespace dlo::lettertext {

namespace {

QString column(const QString &text, int width)
{
    return text.leftJustified(width) + u"  "_s;
}

QString time(const std::optional<EpochMs> &time)
{
    return time ? sentences::utcTime(*time) : u"-"_s;
}

void field(CommandOutput &out, const QString &name, const QString &value)
{
    if (!value.isEmpty())
        out.line(column(name, 14) + value);
}

void text(CommandOutput &out, const QString &title, const QString &text)
{
    out.line(title);
    for (const QStringView line : QStringView(text).split(u'\n'))
        out.line(u"  "_s + line.toString());
}

QString headerValue(const std::optional<QByteArray> &value)
{
    if (!value)
        return u"(null)"_s;
    return value->isValidUtf8() ? QString::fromUtf8(*value) : u"(base64) "_s + QString::fromLatin1(value->toBase64());
}

QString historyLine(const DeadLettering &entry)
{
    QStringList parts{entry.queue + u": "_s + entry.reasonName};
    if (entry.count)
        parts.append(counted(*entry.count, u"time", u"times"));
    if (entry.time)
        parts.append(u"first at "_s + time(entry.time));
    if (entry.exchange)
        parts.append(entry.exchange->isEmpty() ? u"default exchange"_s : u"exchange "_s + *entry.exchange);
    if (!entry.routingKeys.isEmpty())
        parts.append(u"routing key "_s + entry.routingKeys.join(u", "_s));
    return parts.join(u"; "_s);
}

QByteArray historyJson(const std::vector<DeadLettering> &history)
{
    QByteArrayList entries;
    for (const DeadLettering &entry : history) {
        JsonRecord record;
        record.text("queue", entry.queue)
            .text("reason", entry.reasonName)
            .number("count", entry.count)
            .number("firstAtMs", entry.time)
            .text("exchange", entry.exchange)
            .texts("routingKeys", entry.routingKeys);
        entries.append(record.take());
    }
    return '[' + entries.join(',') + ']';
}

} // namespace

QString heading(bool withState, bool withSource, bool withName)
{
    return column(u"FAILED (UTC)"_s, 24) + column(u"RETRIES"_s, 7) + column(u"BYTES"_s, 7) + column(u"GROUP"_s, 16)
        + column(u"PARTITION"_s, 14) + column(u"ID"_s, 36) + (withState ? column(u"STATE"_s, 9) : QString())
        + (withSource ? column(u"SOURCE"_s, 16) : QString()) + (withName ? column(u"NAME"_s, 14) : QString())
        + u"ERROR"_s;
}

QString row(const DeadLetter &letter, bool withState, bool withSource, const std::optional<QString> &name)
{
    const QString size = letter.payload.isPresent() ? QString::number(letter.payload.size()) : u"-"_s;
    return column(time(letter.failureTime()), 24) + column(countText(letter.retries), 7) + column(size, 7)
        + column(letter.failedGroup(), 16) + column(letter.address.partition.value_or(u"-"_s), 14)
        + column(letter.rowId, 36) + (withState ? column(stateName(letter.handling.state), 9) : QString())
        + (withSource ? column(letter.sourceQueue.isEmpty() ? u"-"_s : letter.sourceQueue, 16) : QString())
        + (name ? column(name->isEmpty() ? u"-"_s : *name, 14) : QString()) + letter.error;
}

void show(CommandOutput &out, const DeadLetter &letter, const Failure &failure)
{
    field(out, u"Queue"_s, letter.address.queue);
    field(out, u"Source queue"_s, letter.sourceQueue);
    field(out, u"Partition"_s, letter.address.partition.value_or(u"(no longer known)"_s));
    field(out, u"Sequence"_s, letter.sequence);
    field(out, u"Consumer group"_s, letter.failedGroup());
    field(out, u"Failed"_s, time(letter.failureTime()));
    field(out, u"Enqueued"_s, time(letter.enqueuedAt));
    if (letter.expiresAt)
        field(out, u"Expires"_s, time(letter.expiresAt));
    if (const Handling &handling = letter.handling; !handling.isOpen()) {
        field(out, u"State"_s, stateName(handling.state));
        field(out, u"Handled by"_s, handling.who);
        field(out, u"Handled"_s, time(handling.at));
        field(out, u"Reason"_s, handling.reason);
    }
    field(out, u"Retries"_s, countText(letter.retries));
    field(out, u"Failure format"_s, failure.format);
    field(out, u"Exception type"_s, failure.exceptionType);
    field(out, u"Origin"_s, failure.origin);
    if (failure.attempts)
        field(out, u"Attempts"_s, countText(failure.attempts));
    if (!failure.task.isEmpty())
        field(out, u"Task"_s, failure.task);
    if (failure.notBefore)
        field(out, u"Task due"_s, time(failure.notBefore));
    if (failure.discardedAfter)
        field(out, u"Task expires"_s, time(failure.discardedAfter));
    for (const DeadLettering &entry : failure.history)
        field(out, u"Dead-lettered"_s, historyLine(entry));
    if (letter.deliveriesLeft)
        field(out, u"Deliveries"_s, countText(letter.deliveriesLeft) + u" left"_s);
    if (letter.copyCount > 1)
        field(out, u"Identical"_s, u"%1 of %2 identical messages"_s.arg(letter.copyNumber).arg(letter.copyCount));
    if (letter.redrives > 0)
        field(out, u"Redrives"_s, countText(letter.redrives));
    field(out, u"Row ID"_s, letter.rowId);
    field(out, u"Transaction ID"_s, letter.transactionId);
    field(out, u"Message ID"_s, letter.messageId);
    field(out, u"Producer"_s, letter.producer);
    field(out, u"Trace ID"_s, letter.traceId);
    for (const Header &header : letter.headers)
        field(out, u"Header"_s, header.name + u": "_s + headerValue(header.value));
    field(out, u"Protection"_s, sentences::protection(letter));
    out.line({});
    text(out, u"Error:"_s, letter.error.isEmpty() ? failure.error : letter.error);
    out.line({});
    if (!failure.stackTrace.isEmpty()) {
        text(out, u"Stack trace:"_s, QString(failure.stackTrace).replace(u'\t', u"    "_s));
        out.line({});
    }
    const QByteArrayView payload = letter.payload.view();
    if (letter.bodyNotKept && letter.payload.isPresent())
        out.line(u"The broker did not keep the body. This payload was recovered from the original message."_s);
    if (!letter.payload.isPresent())
        out.line(letter.bodyNotKept ? u"The broker did not keep the body."_s : u"The broker returned no payload."_s);
    else if (hasNullPayload(letter))
        out.line(u"Payload: null (a tombstone)"_s);
    else if (!payload.isValidUtf8())
        out.line(u"Payload: %1 of binary data. Use --payload or --json to read it."_s.arg(
            counted(payload.size(), u"byte", u"bytes")));
    else
        text(out, u"Payload (%1):"_s.arg(counted(payload.size(), u"byte", u"bytes")), QString::fromUtf8(payload));
}

QByteArray csvRowForTerminal(const QByteArray &cells)
{
    QByteArrayList lines = cells.split('\n'); // a cell may have several
    for (QByteArray &line : lines) {
        const bool ends = line.endsWith('\r');
        line = visible(QString::fromUtf8(ends ? line.chopped(1) : line)).toUtf8() + (ends ? "\r" : "");
    }
    return lines.join('\n');
}

QByteArray json(const DeadLetter &letter, const FailureRules &rules, letterline::PayloadUse use)
{
    QByteArray line = letterline::write(letter, use);
    if (letter.failedAt && !letter.error.isEmpty() && letter.headers.empty())
        return line; // the broker reported the failure itself, so a long list need not search each payload
    const bool withPayload = use == letterline::PayloadUse::Written;
    const Failure failure
        = rules.read(letter.headers, withPayload ? letter.payload.view() : QByteArrayView(), letter.address.queue);
    if (failure.format.isEmpty())
        return line;
    JsonRecord record;
    record.text("format", failure.format)
        .textOrNull("error", failure.error)
        .textOrNull("origin", failure.origin)
        .number("attempts", std::optional<qint64>(failure.attempts))
        .textOrNull("stackTrace", failure.stackTrace);
    if (!failure.history.empty())
        record.raw("history", historyJson(failure.history));
    if (!failure.task.isEmpty()) {
        record.text("task", failure.task)
            .number("taskDueAtMs", failure.notBefore)
            .number("taskExpiresAtMs", failure.discardedAfter);
    }
    line.chop(1);
    return line + R"(,"failure":)" + record.take() + '}';
}

} // namespace dlo::lettertext
