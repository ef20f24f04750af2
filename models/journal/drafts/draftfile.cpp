// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/drafts/draftfile.h"

#include "base/storage/setaside.h"
#include "base/storage/transaction.h"
#include "base/core/errorcode.h"

#include <QCryptographicHash>
#include <QSqlQuery>
#include <QUuid>
#include <QVariant>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const auto columns = u"connection, row_id, queue, partition_id, transaction_id, consumer_group, failed_at, saved_at, "
                     "length(record), stamp, owner"_s;

DraftEntry entryOf(const QSqlQuery &query)
{
    return {.connection = query.value(0).toString(),
            .letter = {.rowId = query.value(1).toString(),
                       .queue = query.value(2).toString(),
                       .partitionId = query.value(3).toString(),
                       .transactionId = query.value(4).toString(),
                       .group = query.value(5).toString(),
                       .failedAt = query.value(6).toLongLong()},
            .savedAt = query.value(7).toLongLong(),
            .bytes = query.value(8).toLongLong(),
            .stamp = query.value(9).toString()};
}

QStringList draftSchema(int /*from*/)
{
    return {
        u"CREATE TABLE IF NOT EXISTS payloads(id INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, bytes BLOB NOT NULL)"_s,
        u"CREATE TABLE IF NOT EXISTS drafts(connection TEXT NOT NULL, letter_key TEXT NOT NULL, row_id TEXT NOT NULL, "
        "queue TEXT NOT NULL, partition_id TEXT NOT NULL, transaction_id TEXT NOT NULL, consumer_group TEXT NOT NULL, "
        "failed_at INTEGER NOT NULL, saved_at INTEGER NOT NULL, stamp TEXT NOT NULL, owner TEXT NOT NULL, "
        "payload INTEGER NOT NULL, record BLOB NOT NULL, PRIMARY KEY(connection, letter_key))"_s,
    };
}

constexpr auto dropUnused = "DELETE FROM payloads WHERE id NOT IN (SELECT payload FROM drafts)"_L1;

} // namespace

DraftFile::DraftFile(QString file, const Limits &limits)
    : m_file(std::move(file))
    , m_limits(limits)
    // NORMAL: what was written survives the end of the process; a power cut may cost the last writes, never the file.
    , m_db({.name = "drafts"_L1,
            .component = Component::Drafts,
            .applicationId = 0x444c4f44, // "DLOD"
            .version = schemaVersion,
            .busyTimeout = std::chrono::seconds(2),
            .pragmas = {u"synchronous=NORMAL"_s, u"secure_delete=ON"_s},
            .migration = draftSchema})
{ }

Result<void> DraftFile::open()
{
    if (m_db.isOpen())
        return {};
    if (!m_lock) {
        std::ignore = m_db.prepare(m_file); // creates the folder for the lock; Database::open() reports the errors
        auto lock = std::make_unique<InstanceLock>(m_file);
        if (auto locked = lock->acquire(); !locked)
            return fail(m_db.format().error(locked.error().serverText));
        m_lock = std::move(lock);
    }
    auto opened = m_db.open(m_file);
    if (!opened && m_db.format().isUnusable(opened.error())) {
        if (m_lock->hasOthers())
            return fail({.kind = ErrorKind::Unavailable,
                         .code = ErrorCode::DraftsInUse,
                         .serverText = opened.error().code,
                         .component = Component::Drafts});
        const auto name = setAside(m_file, m_db.format());
        if (!name)
            return fail(name.error());
        m_aside = Aside{.name = *name, .code = opened.error().code};
        opened = m_db.open(m_file);
    }
    if (opened) {
        emptyLog(); // of a process that was killed
        m_lock->removeStale();
    }
    return opened;
}

std::optional<DraftFile::Aside> DraftFile::takeAside()
{
    return std::exchange(m_aside, std::nullopt);
}

//! What was removed is in the log until that is emptied; a reader in another process can delay it.
void DraftFile::emptyLog()
{
    QSqlQuery query(m_db.sql());
    const bool done = query.exec(u"PRAGMA wal_checkpoint(TRUNCATE)"_s) && query.next() && query.value(0).toInt() == 0;
    m_logIsToBeEmptied = !done;
}

Result<qint64> DraftFile::payloadId(const QByteArray &payload)
{
    const auto hash = QCryptographicHash::hash(payload, QCryptographicHash::Sha256);
    if (auto known = m_db.query(u"SELECT id FROM payloads WHERE hash=?"_s, {hash}).number(); !known || *known != 0)
        return known;
    return m_db.query(u"INSERT INTO payloads(hash, bytes) VALUES(?, ?)"_s, {hash, payload}).insertedId();
}

Result<void> DraftFile::put(const DraftRecord &draft, const QByteArray &record, const QString &stamp)
{
    const auto payload = payloadId(draft.document.payload);
    if (!payload)
        return fail(payload.error());
    const auto &key = draft.letter;
    auto done = m_db.run(
        u"INSERT OR REPLACE INTO drafts(connection, letter_key, row_id, queue, partition_id, transaction_id, "
        "consumer_group, failed_at, saved_at, stamp, owner, payload, record) "
        "VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"_s,
        {draft.connection, key.toString(), key.rowId, key.queue, key.partitionId, key.transactionId, key.group,
         key.failedAt, draft.savedAt, stamp, m_lock->id(), *payload, record});
    if (!done)
        return done;
    return m_db.run(QString(dropUnused));
}

Result<bool> DraftFile::isOverLimit()
{
    auto query
        = m_db.query(u"SELECT (SELECT count(*) FROM drafts), (SELECT coalesce(sum(length(record)), 0) FROM drafts) + "
                     "(SELECT coalesce(sum(length(bytes)), 0) FROM payloads)"_s);
    if (auto found = query.expectRow(); !found)
        return fail(found.error());
    return query.value(0).toInt() > m_limits.count || query.value(1).toLongLong() > m_limits.bytes;
}

//! Inside a transaction.
Result<std::vector<DraftEntry>> DraftFile::makeRoom(const DraftRecord &kept)
{
    std::vector<DraftEntry> dropped;
    for (;;) {
        const auto over = isOverLimit();
        if (!over)
            return fail(over.error());
        if (!*over)
            return dropped;
        std::optional<DraftEntry> oldest;
        {
            auto query = m_db.query(
                u"SELECT %1 FROM drafts WHERE NOT (connection=? AND letter_key=?) ORDER BY saved_at"_s.arg(columns),
                {kept.connection, kept.letter.toString()});
            while (!oldest && query.next()) {
                const auto owner = query.value(10).toString();
                if (owner == m_lock->id() || !m_lock->isAlive(owner))
                    oldest = entryOf(query.row());
            }
            if (auto done = query.result(); !done)
                return fail(done.error());
        }
        if (!oldest)
            return fail(
                {.kind = ErrorKind::Unavailable, .code = ErrorCode::DraftsFull, .component = Component::Drafts});
        if (auto done = m_db.run(u"DELETE FROM drafts WHERE connection=? AND letter_key=?"_s,
                                 {oldest->connection, oldest->letter.toString()});
            !done)
            return fail(done.error());
        if (auto done = m_db.run(QString(dropUnused)); !done)
            return fail(done.error());
        dropped.push_back(std::move(*oldest));
    }
}

Result<DraftFile::Saved> DraftFile::save(const DraftRecord &draft)
{
    if (draft.isTooLarge())
        return fail({.kind = ErrorKind::TooLarge, .code = ErrorCode::DraftTooLarge, .component = Component::Drafts});
    if (auto opened = open(); !opened)
        return fail(opened.error());
    const auto record = writeDraftRecord(draft);
    const auto stamp = QUuid::createUuid().toString(QUuid::WithoutBraces);
    Transaction transaction(m_db);
    if (auto done = transaction.begin(); !done)
        return fail(done.error());
    if (auto done = put(draft, record, stamp); !done)
        return fail(done.error());
    auto dropped = makeRoom(draft);
    if (!dropped)
        return fail(dropped.error());
    if (auto done = transaction.commit(); !done)
        return fail(done.error());
    if (m_logIsToBeEmptied)
        emptyLog();
    return Saved{.entry = {.connection = draft.connection,
                           .letter = draft.letter,
                           .savedAt = draft.savedAt,
                           .bytes = record.size(),
                           .stamp = stamp},
                 .dropped = std::move(*dropped)};
}

Result<void> DraftFile::remove(const QString &connection, const LetterKey &letter, const QString &stamp)
{
    if (auto opened = open(); !opened)
        return opened;
    Transaction transaction(m_db);
    if (auto done = transaction.begin(); !done)
        return fail(done.error());
    if (auto done = m_db.run(u"DELETE FROM drafts WHERE connection=? AND letter_key=? AND (stamp=? OR owner=?)"_s,
                             {connection, letter.toString(), stamp, m_lock->id()});
        !done)
        return done;
    if (auto done = m_db.run(QString(dropUnused)); !done)
        return done;
    if (auto done = transaction.commit(); !done)
        return fail(done.error());
    emptyLog();
    return {};
}

Result<std::vector<DraftEntry>> DraftFile::entries()
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    if (m_logIsToBeEmptied)
        emptyLog();
    return m_db.query(u"SELECT %1 FROM drafts ORDER BY saved_at DESC"_s.arg(columns)).list(entryOf);
}

Result<DraftRecord> DraftFile::read(const QString &connection, const LetterKey &letter)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto query = m_db.query(u"SELECT record, bytes FROM drafts LEFT JOIN payloads ON payloads.id=drafts.payload "
                            "WHERE connection=? AND letter_key=?"_s,
                            {connection, letter.toString()});
    if (auto done = query.result(); !done)
        return fail(done.error());
    if (!query.next())
        return fail({.kind = ErrorKind::NotFound, .code = ErrorCode::NoDraft, .component = Component::Drafts});
    auto draft = readDraftRecord(query.value(0).toByteArray(), query.value(1).toByteArray());
    if (!draft)
        return fail({.kind = ErrorKind::Malformed, .code = u"draft-unreadable"_s, .component = Component::Drafts});
    return *std::move(draft);
}

} // namespace dlo
