// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/verificationstore.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::verificationstore {

namespace {

constexpr qint64 doubtfulCheck = -1; // in checked_at

QString progressJson(const std::map<QString, TrackedProgress> &progress)
{
    QJsonObject all;
    for (const auto &[queue, tracked] : progress)
        all[queue] = tracked.toJson();
    return QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Compact));
}

std::map<QString, TrackedProgress> parseProgress(const QString &json)
{
    std::map<QString, TrackedProgress> progress;
    const QJsonObject all = QJsonDocument::fromJson(json.toUtf8()).object();
    for (const QString &queue : all.keys())
        progress[queue] = TrackedProgress::fromJson(all[queue].toObject());
    return progress;
}

//! Other groups' dead letters of a message leave with the one that is sent, or find that their copy exists already.
Result<QStringList> otherGroupsOf(JournalFile &file, const Original &original)
{
    const LetterKey key = original.letter.key();
    if (key.group.isEmpty() || key.transactionId.isEmpty())
        return {};
    static const QString sql
        = u"SELECT letter_key FROM entries INDEXED BY by_message "
          "WHERE broker=(SELECT broker FROM entries WHERE id=?) AND %1 BETWEEN ? AND ? AND id<>? "
          "AND run=(SELECT run FROM entries WHERE id=?) AND (run<>0 OR id>?) "
          "AND (step='duplicate' OR note IN ('taken-along','sent-with-other'))"_s.arg(journalrow::messageKey);
    const QString address = journalrow::messageKeyOf(key.toString()).section(u'/', 0, 2);
    const qint64 id = original.entry;
    auto rows = file.query(sql, {id, QString(address + u'/'), QString(address + u'0'), id, id, id}); // '0' follows '/'
    QStringList groups;
    while (rows.next()) {
        if (const auto other = readLetterKey(rows.value(0).toString()))
            groups += other->group;
    }
    return rows.result(std::move(groups));
}

} // namespace

Result<Record> read(JournalFile &file, RedriveId redrive)
{
    using Reason = Verification::Reason;
    Record record{.redrive = redrive};
    auto row = file.query(u"SELECT reason, queue, consumer_group, ahead, until, estimated, at, covers, progress, "
                          "checked_at FROM verifications WHERE run=? AND entry=?"_s,
                          {redrive.run, redrive.entry});
    if (row.next()) {
        record.result = {.reason = verificationReason(row.value(0).toString()).value_or(Reason::NotChecked),
                         .queue = row.value(1).toString(),
                         .group = row.value(2).toString(),
                         .ahead = optionalNumber(row.value(3)),
                         .until = optionalNumber(row.value(4)),
                         .isEstimated = row.value(5).toBool(),
                         .at = row.value(6).toLongLong()};
        record.covers = row.value(7).toLongLong();
        record.progress = parseProgress(row.value(8).toString());
        const qint64 check = row.value(9).toLongLong();
        record.isInDoubt = check == doubtfulCheck;
        record.checkedAt = check > 0 ? std::optional(check) : std::nullopt;
    }
    const Reason reason = record.result.reason;
    if (record.isInDoubt && reason != Reason::NoDlq && reason != Reason::NotAttributed && reason != Reason::Republished)
        record.result = {.reason = Reason::MayBeLost, .at = record.result.at};
    return row.result(std::move(record));
}

Result<void> write(JournalFile &file, const Record &record)
{
    const auto [run, entry] = record.redrive;
    const Verification &result = record.result;
    const qint64 check = record.isInDoubt ? doubtfulCheck : result.reason == Verification::Reason::None ? result.at : 0;
    // Another process may have stored its result since this one was read.
    return file
        .query(u"INSERT OR REPLACE INTO verifications SELECT ?,?,?,?,?,?,?,?,?,?,?, "
               "ifnull((SELECT checked_at FROM verifications WHERE run=? AND entry=? AND checked_at<0), ?) WHERE NOT "
               "EXISTS "
               "(SELECT 1 FROM verifications WHERE run=? AND entry=? AND covers>=? AND reason='' AND ?)"_s,
               {run, entry, result.at, record.covers, codeName(result.reason), result.queue, result.group,
                numberOrNull(result.ahead), numberOrNull(result.until), result.isEstimated,
                progressJson(record.progress), run, entry, check, run, entry, record.covers,
                !record.withdrawsEstimate && result.reason != Verification::Reason::None
                    && result.reason <= Verification::Reason::DlqNotRead})
        .result();
}

Result<qint64> lastEmptied(JournalFile &file, const QString &broker, const QStringList &dlqs)
{
    auto rows = file.query(u"SELECT id, letter_key FROM entries INDEXED BY single_actions WHERE run=0 AND broker=? "
                           "AND action IN ('purge','move-all') AND step NOT IN ('refused','failed') ORDER BY id DESC"_s,
                           {broker});
    while (rows.next()) {
        if (const auto key = readLetterKey(rows.value(1).toString()); !key || dlqs.contains(key->queue))
            return rows.value(0).toLongLong();
    }
    return rows.result(qint64(0));
}

Result<std::vector<Original>> originals(JournalFile &file, const QList<qint64> &entries, bool withPayloads)
{
    auto found
        = file.query(u"SELECT id, letter, to_partition, iif(?, payload, NULL), iif(?, sent_payload, NULL) FROM entries "
                     "WHERE id IN (SELECT value FROM json_each(?))"_s,
                     {withPayloads, withPayloads, jsonOfIds(entries)})
              .list([](const QSqlQuery &row) {
                  Original original{row.value(0).toLongLong(),
                                    readLetterRecord(row.value(1).toByteArray()).value_or(DeadLetter()),
                                    row.value(2).toString(), row.value(4).toByteArray()};
                  if (const QByteArray payload = row.value(3).toByteArray(); !payload.isEmpty()) {
                      original.letter.payload = Slice::of(payload);
                      if (original.sentPayload.isEmpty())
                          original.sentPayload = payload;
                  }
                  return original;
              });
    if (!found)
        return found;
    for (Original &original : *found) {
        const auto groups = otherGroupsOf(file, original);
        if (!groups)
            return fail(groups.error());
        original.otherGroups = *groups;
    }
    return found;
}

} // namespace dlo::verificationstore
