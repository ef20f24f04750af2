// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/verificationstore.h"

#include "journal/entries/letterrecord.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::verificationstore {

namespace {

using consumerprogress::History;

constexpr qint64 doubtfulCheck = -1; // in repeat_checks.at

constexpr std::array historyNumbers{
    std::pair{"measuredAt"_L1, &History::measuredAt}, std::pair{"backlog"_L1, &History::backlog},
    std::pair{"inFlight"_L1, &History::inFlight},     std::pair{"ahead"_L1, &History::ahead},
    std::pair{"reachedAt"_L1, &History::reachedAt},   std::pair{"sampledAt"_L1, &History::sampledAt},
    std::pair{"depth"_L1, &History::depth},           std::pair{"inFlightMs"_L1, &History::inFlightMs},
    std::pair{"emptySince"_L1, &History::emptySince}};
constexpr std::array historyOptionals{std::pair{"passedAt"_L1, &History::passedAt},
                                      std::pair{"acknowledged"_L1, &History::acknowledged}};
constexpr std::array historyFlags{
    std::pair{"estimated"_L1, &History::isEstimated}, std::pair{"consumed"_L1, &History::hasConsumed},
    std::pair{"noneInFlight"_L1, &History::hadNoneInFlight}, std::pair{"longRetries"_L1, &History::hadLongRetries}};

QString progressJson(const std::map<QString, History> &progress)
{
    QJsonObject all;
    for (const auto &[queue, history] : progress) {
        QJsonObject object;
        for (const auto &[name, member] : historyNumbers)
            object[name] = history.*member;
        for (const auto &[name, member] : historyFlags)
            object[name] = history.*member;
        for (const auto &[name, member] : historyOptionals) {
            if (const auto value = history.*member)
                object[name] = *value;
        }
        all[queue] = object;
    }
    return QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Compact));
}

std::map<QString, History> parseProgress(const QString &json)
{
    std::map<QString, History> progress;
    const QJsonObject all = QJsonDocument::fromJson(json.toUtf8()).object();
    for (const QString &queue : all.keys()) {
        const QJsonObject object = all[queue].toObject();
        History &history = progress[queue];
        for (const auto &[name, member] : historyNumbers)
            history.*member = object[name].toInteger();
        for (const auto &[name, member] : historyFlags)
            history.*member = object[name].toBool();
        for (const auto &[name, member] : historyOptionals) {
            if (object.contains(name))
                history.*member = object[name].toInteger();
        }
    }
    return progress;
}

std::optional<qint64> optionalNumber(const QVariant &value)
{
    return value.isNull() ? std::nullopt : std::optional(value.toLongLong());
}

Result<qint64> storedCheck(JournalFile &file, RedriveId redrive)
{
    return file.query(u"SELECT at FROM repeat_checks WHERE run=? AND entry=?"_s, {redrive.run, redrive.entry}).number();
}

} // namespace

Result<Record> read(JournalFile &file, RedriveId redrive)
{
    using Reason = Verification::Reason;
    const auto check = storedCheck(file, redrive);
    if (!check)
        return fail(check.error());
    Record record{.redrive = redrive, .isInDoubt = *check == doubtfulCheck};
    auto row = file.query(u"SELECT reason, queue, consumer_group, ahead, until, estimated, at, covers, progress "
                          "FROM verifications WHERE run=? AND entry=?"_s,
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
    }
    const Reason reason = record.result.reason;
    if (record.isInDoubt && reason != Reason::NoDlq && reason != Reason::NotAttributed && reason != Reason::Republished)
        record.result = {.reason = Reason::MayBeLost, .at = record.result.at};
    return row.result(std::move(record));
}

Result<std::optional<EpochMs>> checkedAt(JournalFile &file, RedriveId redrive)
{
    return storedCheck(file, redrive).transform([](qint64 at) { return at > 0 ? std::optional(at) : std::nullopt; });
}

Result<void> write(JournalFile &file, const Record &record)
{
    const auto [run, entry] = record.redrive;
    const Verification &result = record.result;
    const auto orNull = [](std::optional<qint64> value) { return value ? QVariant(*value) : QVariant(); };
    const qint64 check = record.isInDoubt ? doubtfulCheck : result.reason == Verification::Reason::None ? result.at : 0;
    // Another process may have stored its result since this one was read.
    const auto isNew
        = file.query(u"INSERT OR REPLACE INTO verifications SELECT ?,?,?,?,?,?,?,?,?,?,? WHERE NOT EXISTS "
                     "(SELECT 1 FROM verifications WHERE run=? AND entry=? AND covers>=? AND reason='' AND ?)"_s,
                     {run, entry, result.at, record.covers, codeName(result.reason), result.queue, result.group,
                      orNull(result.ahead), orNull(result.until), result.isEstimated, progressJson(record.progress),
                      run, entry, record.covers,
                      result.reason != Verification::Reason::None && result.reason <= Verification::Reason::DlqNotRead})
              .changedRows();
    if (!isNew || !*isNew)
        return isNew.transform([](bool) { });
    return file
        .query(u"INSERT INTO repeat_checks VALUES (?,?,?) ON CONFLICT DO UPDATE SET at=excluded.at WHERE at>=0"_s,
               {run, entry, check})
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
    QStringList ids;
    for (const qint64 entry : entries)
        ids += QString::number(entry);
    return file
        .query(u"SELECT id, letter, to_partition, iif(?, payload, NULL), iif(?, sent_payload, NULL) FROM entries "
               "WHERE id IN (SELECT value FROM json_each(?))"_s,
               {withPayloads, withPayloads, u"[%1]"_s.arg(ids.join(u','))})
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
}

} // namespace dlo::verificationstore
