// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamoutbox.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalfile.h"
#include "journal/trash/trashfile.h"
#include "messages/groups/maskedgroups.h"
#include "redrive/team/teamguard.h"
#include "triage/team/teambroker.h"
#include "triage/team/teamjournal.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QSqlRecord>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::teamoutbox {

namespace {

//! SQL for the body of an event. \a more: further arguments of json_object().
QString bodyOf(QLatin1StringView columns, QLatin1StringView more = {})
{
    return u"json_object(%1%2)"_s.arg(QString(columns).replace(QRegularExpression(uR"((\w+))"_s), uR"('\1', own.\1)"_s),
                                      more);
}

/*! For each kind: its key, body, broker, connection and account. "own" is the row and "item" what the outbox has. A
    key has the row's start time, because a journal that is restored from a backup uses its IDs again. */
const QHash<QString, QString> &outboxQueries()
{
    using namespace teamjournal;
    const auto select = [](QLatin1StringView key, const QString &body, const QString &rest) {
        return u"SELECT %1, %2, %3"_s.arg(key, body, rest);
    };
    const auto from
        = [](QLatin1StringView table) { return u" FROM (SELECT ? AS item) CROSS JOIN %1 own "_s.arg(table); };
    const QString accountOfRun = u"ifnull((SELECT account FROM entries WHERE run=%1 AND run<>0 LIMIT 1), '')"_s;
    static const QHash<QString, QString> queries{
        {u"run"_s,
         select("id||'/'||at"_L1, bodyOf(runColumns), u"broker, connection, "_s + accountOfRun.arg("own.id"_L1))
             + from("runs"_L1) + "WHERE id=item AND EXISTS (SELECT 1 FROM entries WHERE run=own.id AND run<>0)"_L1},
        {u"action"_s,
         select("id||'/'||at"_L1,
                bodyOf(actionColumns,
                       ", 'run', (SELECT id||'/'||at FROM runs WHERE id=own.run), "
                       "'edited', ifnull(sent_hash<>letter_hash, 0)"_L1),
                u"broker, connection, account, letter, payload_kept, payload, run"_s)
             + from("entries"_L1) + "WHERE id=item AND owner IS NULL"_L1},
        {u"verification"_s,
         select("ifnull(r.id||'/'||r.at, e.id||'/'||e.at)"_L1, bodyOf(verificationColumns, ", 'ofRun', own.run<>0"_L1),
                u"ifnull(r.broker, e.broker), ifnull(r.connection, e.connection), ifnull(e.account, %1)"_s.arg(
                    accountOfRun.arg("r.id"_L1)))
             + from("verifications"_L1)
             + "LEFT JOIN runs r ON r.id=own.run LEFT JOIN entries e ON e.id=own.entry "
               "WHERE own.run=item->>0 AND own.entry=item->>1"_L1},
        {u"reopen"_s,
         select("own.rowid||'/'||at"_L1, bodyOf(reopenColumns), u"'', '', ''"_s) + from("reopens"_L1)
             + "WHERE own.rowid=item"_L1},
        {u"mark"_s,
         select("item"_L1, bodyOf(markColumns), u"'', '', ''"_s) + from("log_marks"_L1)
             + "WHERE cluster=item->>0 AND log=item->>1 AND part=item->>2 AND position=item->>3"_L1}};
    return queries;
}

//! Adds nothing if the row is gone, or is being worked on and will be in the outbox again.
Result<void> addItem(JournalFile &file, Page &page, const QString &journal, const QString &kind, const QVariant &row,
                     QSet<qint64> &runs)
{
    auto found = file.query(outboxQueries().value(kind), {row});
    if (!found.next() || found.value(3).toString() == practiceConnectionId)
        return found.result();
    Item item{.kind = kind,
              .key = journal + u'/' + found.value(0).toString(),
              .body = QJsonDocument::fromJson(found.value(1).toString().toUtf8()).object(),
              .account = found.value(4).toString(),
              .message = {.broker = found.value(2).toString(), .connection = found.value(3).toString()}};
    if (kind == "run"_L1)
        runs += row.toLongLong();
    if (kind == "action"_L1) {
        item.message.record = found.value(5).toByteArray();
        item.message.kept = trashfile::keptOf(found.value(6).toInt(), false);
        item.message.payload = found.value(7).toByteArray();
        if (const qint64 run = found.value(8).toLongLong(); run != 0) {
            item.body["run"_L1] = QString(journal + u'/' + item.body["run"_L1].toString());
            if (auto added = runs.contains(run) ? Result<void>() : addItem(file, page, journal, u"run"_s, run, runs);
                !added)
                return added;
        }
    }
    page.items.push_back(std::move(item));
    return found.result();
}

//! A server's words may quote the payload, so only our own codes, reasons and counts are shared.
QString sharedNote(const QJsonObject &body)
{
    const QString note = body["note"_L1].toString();
    const RedriveAction action = journalrow::actionOf(body["action"_L1].toString());
    const bool isOurs = verdictCodeOf(note) != VerdictCode::None
        || (body["step"_L1] == "done"_L1 && (action == RedriveAction::Remove || action == RedriveAction::Purge));
    return isOurs ? note : QString();
}

void describeMessage(QJsonObject &body, const DeadLetter &message, const Reading &reading, const MessageNamer &namer)
{
    const LetterEntry entry = LetterEntry::of(message);
    const MessageName name = namer.nameOf(entry);
    body["note"_L1] = sharedNote(body);
    body["messageId"_L1] = message.messageId;
    body["sourceQueue"_L1] = message.sourceQueue;
    body["partition"_L1] = message.address.partition ? QJsonValue(*message.address.partition) : QJsonValue();
    body["name"_L1] = name.value();
    body["field"_L1] = name.field;
    if (!isOfAll(journalrow::actionOf(body["action"_L1].toString())))
        body["cause"_L1] = maskedCause(entry, reading.masks + MaskRules::builtIn(), reading.decoder);
}

} // namespace

Result<Page> read(JournalFile &file, const QString &journal)
{
    constexpr int mostRows = 1000;
    Page page;
    const auto rows = file.query(u"SELECT seq, kind, item FROM team_outbox ORDER BY seq LIMIT ?"_s, {mostRows})
                          .list(std::mem_fn(&QSqlQuery::record));
    if (!rows)
        return fail(rows.error());
    QHash<std::pair<QString, QString>, qint64> latest;
    for (const QSqlRecord &row : *rows)
        latest.insert({row.value(1).toString(), row.value(2).toString()}, row.value(0).toLongLong());
    QSet<qint64> runs;
    for (qsizetype bytes = 0; const QSqlRecord &row : *rows) {
        const QString kind = row.value(1).toString();
        const size_t first = page.items.size();
        page.last = row.value(0).toLongLong();
        if (latest.value({kind, row.value(2).toString()}) != page.last)
            continue;
        if (const auto added = addItem(file, page, journal, kind, row.value(2), runs); !added)
            return fail(added.error());
        for (Item &item : page.items | std::views::drop(first)) {
            item.seq = page.last;
            bytes += item.message.payload.size();
        }
        if (bytes > trashfile::maxPageBytes)
            break;
    }
    page.hasMore = !rows->empty() && (std::ssize(*rows) == mostRows || page.last < rows->back().value(0).toLongLong());
    return page;
}

QJsonArray eventsOf(const Page &page, const Readings &readings)
{
    QHash<std::pair<QString, QString>, MessageNamer> namers;
    for (const auto &[source, reading] : readings.asKeyValueRange())
        namers.insert(source, MessageNamer(reading.decoder, reading.masks, MessageNamer::Decrypted::Omitted));
    QJsonArray events;
    for (const Item &item : page.items) {
        const std::pair source(item.message.broker, item.message.connection);
        const Reading &reading = *readings.constFind(source);
        const auto *profile = reading.profile ? &*reading.profile : nullptr;
        const QString broker
            = source.first.isEmpty() ? QString() : TeamBroker::of(source.first, item.account, profile).toString();
        QJsonObject event{{"seq"_L1, item.seq}, {"kind"_L1, item.kind}, {"broker"_L1, broker}, {"key"_L1, item.key}};
        QJsonObject body = item.body;
        if (item.kind == "action"_L1) {
            describeMessage(body, item.message.original(reading.decoder).value_or(DeadLetter()), reading,
                            namers[source]);
            if (isOpen(journalrow::stepOf(body["step"_L1].toString()))) {
                const ClaimKey key
                    = ClaimKey::of(readLetterKey(body["letter_key"_L1].toString()).value_or(LetterKey()));
                event["queue"_L1] = key.queue;
                event["message"_L1] = key.message;
            }
        }
        // As text, because PostgreSQL's JSON cannot hold every string.
        event["body"_L1] = QString::fromUtf8(QJsonDocument(body).toJson(QJsonDocument::Compact));
        events += event;
    }
    return events;
}

} // namespace dlo::teamoutbox
