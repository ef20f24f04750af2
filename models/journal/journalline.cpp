// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalline.h"

#include "messages/exchange/jsonmemberwrite.h"
#include "messages/exchange/letterline.h"
#include "journal/entries/journalrow.h"

namespace dlo::journalline {

namespace {

QByteArrayView nameOf(TrashKept kept)
{
    switch (kept) {
    case TrashKept::Whole:
        return "whole";
    case TrashKept::LeftOut:
    case TrashKept::Locked:
        return "leftOut";
    case TrashKept::Emptied:
        return "emptied";
    case TrashKept::NoPayload:
        break;
    }
    return "none";
}

void appendTime(QByteArray &out, QByteArrayView name, std::optional<EpochMs> at)
{
    jsonmember::appendNumber(out, name, at && *at > 0 ? at : std::nullopt);
}

//! What became of what was sent.
void appendDeath(QByteArray &out, const JournalEntry &entry)
{
    appendTime(out, "diedAgainAtMs", entry.diedAgainAt);
    if (!entry.diedAgainAt)
        return jsonmember::appendNull(out, "diedAs");
    jsonmember::appendName(out, "diedAs");
    out += '{';
    jsonmember::appendText(out, "rowId", entry.diedAs.rowId);
    jsonmember::appendText(out, "queue", entry.diedAs.queue);
    jsonmember::appendText(out, "partitionId", entry.diedAs.partitionId);
    jsonmember::appendText(out, "group", entry.diedAs.group);
    jsonmember::appendText(out, "transactionId", entry.diedAs.transactionId);
    out += '}';
    jsonmember::appendBytes(out, "diedBy", journalrow::nameOf(entry.diedBy).toLatin1());
}

} // namespace

QByteArray writeHead(const QString &program, EpochMs at)
{
    QByteArray out("{");
    jsonmember::appendBytes(out, "format", QByteArrayView(format.data(), format.size()));
    jsonmember::appendNumber(out, "version", version);
    jsonmember::appendText(out, "program", program);
    jsonmember::appendNumber(out, "exportedAtMs", at);
    return out + '}';
}

QByteArray write(const ExportedEntry &row)
{
    const JournalEntry &entry = row.entry;
    QByteArray out("{");
    jsonmember::appendNumber(out, "id", entry.id);
    jsonmember::appendNumber(out, "atMs", entry.at);
    jsonmember::appendNumber(out, "changedAtMs", entry.changedAt);
    jsonmember::appendText(out, "who", entry.who);
    jsonmember::appendNumber(out, "run", entry.run == 0 ? std::nullopt : std::optional(entry.run));
    jsonmember::appendText(out, "broker", entry.broker);
    jsonmember::appendText(out, "connection", entry.connection);
    jsonmember::appendText(out, "connectionName", entry.connectionName);
    jsonmember::appendBytes(out, "action", journalrow::nameOf(entry.action).toLatin1());
    jsonmember::appendBytes(out, "step", journalrow::nameOf(entry.step).toLatin1());
    jsonmember::appendText(out, "note", entry.note);
    jsonmember::appendFlag(out, "removesOriginal", entry.removesOriginal);
    jsonmember::appendFlag(out, "mayHaveBeenSent", row.mayHaveBeenSent);
    jsonmember::appendText(out, "toQueue", entry.to.queue);
    jsonmember::appendText(out, "toPartition", entry.to.partition);
    jsonmember::appendText(out, "newTransactionId", entry.newTransactionId);
    jsonmember::appendText(out, "newMessageId", entry.newMessageId);
    jsonmember::appendBytes(out, "kept", nameOf(row.kept));
    jsonmember::appendName(out, "letter");
    out += letterline::write(row.letter);
    jsonmember::appendBytes(out, "sentKept", nameOf(row.sentKept));
    jsonmember::appendBytesOrNull(out, "sentPayload", row.sentPayload);
    if (row.sentHeaders)
        letterline::appendHeaders(out, "sentHeaders", *row.sentHeaders);
    else
        jsonmember::appendNull(out, "sentHeaders");
    appendDeath(out, entry);
    return out + '}';
}

QByteArray write(const AlertRecord &alert)
{
    QByteArray out(R"({"alert":{)");
    jsonmember::appendNumber(out, "id", alert.id);
    jsonmember::appendNumber(out, "atMs", alert.at);
    jsonmember::appendText(out, "broker", alert.broker);
    jsonmember::appendText(out, "connection", alert.connection);
    jsonmember::appendText(out, "connectionName", alert.connectionName);
    jsonmember::appendText(out, "queue", alert.queue);
    jsonmember::appendText(out, "group", alert.group);
    jsonmember::appendText(out, "rule", alert.rule);
    jsonmember::appendText(out, "ruleName", alert.ruleName);
    jsonmember::appendBytes(out, "kind", journalrow::nameOf(alert.kind).toLatin1());
    jsonmember::appendNumber(out, "value", alert.value);
    jsonmember::appendNumber(out, "limit", alert.limit);
    jsonmember::appendText(out, "detail", alert.detail);
    appendTime(out, "endedAtMs", alert.endedAt);
    appendTime(out, "acknowledgedAtMs", alert.acknowledgedAt);
    jsonmember::appendText(out, "acknowledgedBy", alert.acknowledgedBy);
    jsonmember::appendText(out, "note", alert.note);
    return out + "}}";
}

QByteArray writeEnd(qint64 entries, qint64 alerts, const QByteArray &sha256)
{
    QByteArray out(R"({"end":{)");
    jsonmember::appendNumber(out, "entries", entries);
    jsonmember::appendNumber(out, "alerts", alerts);
    jsonmember::appendBytes(out, "sha256", sha256);
    return out + "}}";
}

} // namespace dlo::journalline
