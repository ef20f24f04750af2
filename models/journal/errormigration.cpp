// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/errormigration.h"

#include "messages/exchange/letterswriter.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalfile.h"
#include "payload/masking/omittedpayload.h"
#include "journal/plannedmessage.h"
#include "base/platform/files.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <set>

using namespace Qt::StringLiterals;

namespace dlo::errormigration {

namespace {

//! By broker and queue.
using EncryptedQueues = std::set<std::pair<QString, QString>>;

//! Nothing if the message is not known to be encrypted. \a row has letter, payload and hadSecretCopy.
std::optional<DeadLetter> encryptedLetterOf(const QSqlQuery &row)
{
    auto letter = readLetterRecord(row.value(u"letter"_s).toByteArray());
    if (!letter)
        return std::nullopt;
    letter->payload = Slice::of(row.value(u"payload"_s).toByteArray());
    const bool isEncrypted = letter->protection != Protection::Plain || row.value(u"hadSecretCopy"_s).toBool()
        || !OmittedPayload::ofEncrypted(*letter).isEmpty();
    return isEncrypted ? letter : std::nullopt;
}

struct StoredRow
{
    qint64 id = 0;
    QString broker = {};
    std::optional<DeadLetter> letter = std::nullopt;
    QByteArray sentHeaders = {};
};

StoredRow storedRowOf(const QSqlQuery &row)
{
    return {row.value(0).toLongLong(), row.value(1).toString(), encryptedLetterOf(row), row.value(2).toByteArray()};
}

Result<void> maskRow(JournalFile &file, QLatin1StringView table, const StoredRow &row)
{
    const OmittedPayload payload = OmittedPayload::unknown();
    auto done = file.query(u"UPDATE %1 SET letter=? WHERE rowid=?"_s.arg(table),
                           {writeLetterRecord(payload.removedFrom(*row.letter)), row.id})
                    .result();
    const DeadLetter copy{.error = row.letter->error,
                          .headers = readHeadersRecord(row.sentHeaders).value_or(std::vector<Header>())};
    if (!done || payload.removedFrom(copy).headers == copy.headers)
        return done;
    // Recovery would send masked ones.
    return file
        .query(u"UPDATE entries SET sent_headers=NULL, sent_headers_kept=? WHERE id=?"_s,
               {int(journalrow::LeftOut), row.id})
        .result();
}

//! \a select: the rows of \a table in a range of IDs, for storedRowOf().
Result<void> maskRows(JournalFile &file, QLatin1StringView table, const QString &select, const QVariantList &range,
                      EncryptedQueues &queues)
{
    return file.transact([&]() -> Result<void> {
        const auto rows = file.query(select, range).list(storedRowOf);
        if (!rows)
            return fail(rows.error());
        for (const StoredRow &row : *rows) {
            if (!row.letter)
                continue;
            queues.emplace(row.broker, row.letter->address.queue);
            if (auto masked = maskRow(file, table, row); !masked)
                return masked;
        }
        return {};
    });
}

Result<void> maskEntries(JournalFile &file, qint64 last, EncryptedQueues &queues)
{
    constexpr qint64 atOnce = 2000; // other processes wait meanwhile
    const QString entries = u"SELECT id, broker, sent_headers, letter, payload, sent_payload_kept IN (%1,%2) AS "
                            "hadSecretCopy FROM entries WHERE id>? AND id<=?"_s.arg(int(journalrow::LeftOut))
                                .arg(int(journalrow::Encrypted));
    const QString removals = u"SELECT rowid, '', NULL, letter, payload, 0 AS hadSecretCopy FROM pending_removals "
                             "WHERE entry<=?"_s;
    auto done = maskRows(file, "pending_removals"_L1, removals, {last}, queues);
    for (qint64 after = 0; done && after < last; after += atOnce)
        done = maskRows(file, "entries"_L1, entries, {after, std::min(after + atOnce, last)}, queues);
    return done;
}

Result<void> maskAlerts(JournalFile &file, const EncryptedQueues &queues)
{
    const auto alerts = file.query(u"SELECT id, broker, queue, detail FROM alerts WHERE kind=?"_s,
                                   {journalrow::nameOf(AlertKind::NewSignature)})
                            .list([](const QSqlQuery &row) {
                                return AlertRecord{.id = row.value(0).toLongLong(),
                                                   .broker = row.value(1).toString(),
                                                   .queue = row.value(2).toString(),
                                                   .detail = row.value(3).toString()};
                            });
    if (!alerts)
        return fail(alerts.error());
    for (const AlertRecord &alert : *alerts) {
        if (!queues.contains({alert.broker, alert.queue}))
            continue;
        const QString detail = OmittedPayload::unknown().removedFrom(alert.detail);
        if (auto set = file.query(u"UPDATE alerts SET detail=? WHERE id=?"_s, {detail, alert.id}).result(); !set)
            return set;
    }
    return {};
}

//! A plan that is damaged, or has nothing to mask, stays as it is.
Result<void> maskPlan(const QString &name, RedriveAction action)
{
    QFile plan(name);
    if (!plan.open(QIODevice::ReadOnly))
        return plan.exists() ? fail(notWritten(plan.errorString())) : Result<void>();
    SaveFile file(name, FileAccess::Owner);
    LettersWriter writer(file);
    Sha256 hash;
    bool isChanged = false;
    QByteArray line = plan.readLine();
    auto done = openForExport(file, true).and_then([&] { return writer.addLines(line, 0); });
    while (done) {
        hash.add(line);
        line = plan.readLine();
        auto read = letterline::read(line.trimmed());
        if (!read)
            break;
        const bool isMasked = plannedmessage::mask(read->letter, action);
        isChanged |= isMasked;
        done = isMasked ? writer.add(read->letter) : writer.addLines(line, 1);
    }
    const auto end = letterline::readEnd(line.trimmed());
    if (!done || !isChanged || !end || end->sha256 != hash.hex())
        return done;
    plan.close(); // Windows cannot replace an open file
    return writer.end().and_then([&file] {
        return platform::syncFile(file) && file.commit() ? Result<void>() : fail(notWritten(writeTrouble(file)));
    });
}

Result<void> maskPlans(JournalFile &file)
{
    const QDir folder(QFileInfo(file.path()).absoluteDir().filePath(u"plans"_s));
    auto runs = file.query(u"SELECT plan_file, action FROM runs WHERE plan_file<>''"_s);
    while (runs.next()) {
        const QString name = folder.filePath(QFileInfo(runs.value(0).toString()).fileName()); // it may have moved
        if (auto masked = maskPlan(name, journalrow::actionOf(runs.value(1).toString())); !masked)
            return masked;
    }
    return runs.result();
}

//! Each step of an entry has left a copy of its row behind, so secure_delete would not be enough.
Result<void> rewrite(Database &database)
{
    std::ignore = database.run(u"PRAGMA temp_store=FILE"_s); // the copy may not fit into memory
    const auto copied = database.run(u"VACUUM"_s);
    return database.run(u"PRAGMA temp_store=MEMORY"_s).and_then([&]() -> Result<void> {
        const auto isBusy = copied.and_then([&] { return database.value(u"PRAGMA wal_checkpoint(TRUNCATE)"_s); });
        if (!isBusy || isBusy->toBool())
            return fail(isBusy.error_or(journalError(u"the log is in use"_s)));
        return {};
    });
}

} // namespace

Result<void> finish(JournalFile &file)
{
    const auto last = file.query(u"SELECT ifnull(max(last_entry), -1) FROM unmasked_errors"_s).number();
    if (!last || *last < 0)
        return last.transform([](qint64) { });
    EncryptedQueues queues;
    return maskEntries(file, *last, queues)
        .and_then([&] { return file.transact([&] { return maskAlerts(file, queues); }); })
        .and_then([&] { return queues.empty() ? Result<void>() : rewrite(file.database()); })
        .and_then([&] { return file.transact([&] { return maskPlans(file); }); })
        .and_then([&] { return file.query(u"DELETE FROM unmasked_errors"_s).result(); });
}

} // namespace dlo::errormigration
