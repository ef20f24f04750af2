// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalschema.h"

#include "journal/entries/followedentries.h"
#include "journal/entries/journalrow.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::journalschema {

namespace {

QString addColumn(QLatin1StringView definition)
{
    return "ALTER TABLE entries ADD COLUMN "_L1 + definition;
}

QStringList version2()
{
    return {u"CREATE TABLE entries (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, "
            "changed_at INTEGER NOT NULL, broker TEXT NOT NULL, connection TEXT NOT NULL, "
            "connection_name TEXT NOT NULL, action TEXT NOT NULL, step TEXT NOT NULL, letter_key TEXT NOT NULL, "
            "to_queue TEXT NOT NULL, to_partition TEXT NOT NULL, new_transaction_id TEXT NOT NULL, note TEXT NOT NULL, "
            "removes_original INTEGER NOT NULL, may_have_been_sent INTEGER NOT NULL DEFAULT 0, owner TEXT, "
            "letter BLOB NOT NULL, payload_kept INTEGER NOT NULL, payload BLOB, sent_payload_kept INTEGER NOT NULL, "
            "sent_payload BLOB)"_s,
            u"CREATE UNIQUE INDEX one_open_entry ON entries(broker, letter_key) WHERE step IN %1"_s.arg(
                journalrow::openSteps)};
}

QStringList version3()
{
    return {addColumn("sent_headers_kept INTEGER NOT NULL DEFAULT 0"_L1), addColumn("sent_headers BLOB"_L1)};
}

QStringList version4()
{
    return {addColumn("who TEXT NOT NULL DEFAULT ''"_L1),
            addColumn("run INTEGER NOT NULL DEFAULT 0"_L1),
            addColumn("new_message_id TEXT NOT NULL DEFAULT ''"_L1),
            addColumn("letter_hash BLOB"_L1),
            addColumn("sent_hash BLOB"_L1),
            u"CREATE TABLE runs (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, "
            "changed_at INTEGER NOT NULL, broker TEXT NOT NULL, connection TEXT NOT NULL, "
            "connection_name TEXT NOT NULL, who TEXT NOT NULL, name TEXT NOT NULL, action TEXT NOT NULL, "
            "state TEXT NOT NULL, counts TEXT NOT NULL, plan_file TEXT NOT NULL, owner TEXT)"_s};
}

QStringList version5()
{
    return {addColumn("died_at INTEGER"_L1),
            addColumn("died_as TEXT NOT NULL DEFAULT ''"_L1),
            addColumn("died_by TEXT NOT NULL DEFAULT ''"_L1),
            u"CREATE TABLE alerts (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, broker TEXT NOT NULL, "
            "connection TEXT NOT NULL, connection_name TEXT NOT NULL, queue TEXT NOT NULL, "
            "consumer_group TEXT NOT NULL, rule TEXT NOT NULL, rule_name TEXT NOT NULL, kind TEXT NOT NULL, "
            "value INTEGER NOT NULL, bound INTEGER NOT NULL, detail TEXT NOT NULL, ended_at INTEGER, "
            "acknowledged_at INTEGER, acknowledged_by TEXT NOT NULL DEFAULT '', note TEXT NOT NULL DEFAULT '')"_s,
            u"CREATE INDEX followed ON entries(broker, changed_at, id) WHERE %1"_s.arg(journalrow::isFollowed),
            u"CREATE INDEX died_of_run ON entries(run) WHERE died_at IS NOT NULL"_s,
            u"CREATE INDEX died_as ON entries(broker, died_as) WHERE died_at IS NOT NULL"_s,
            u"CREATE INDEX died_sent_as ON entries(broker, new_transaction_id) WHERE died_at IS NOT NULL"_s};
}

QStringList version6()
{
    return {addColumn("account TEXT NOT NULL DEFAULT ''"_L1), addColumn("side_effect INTEGER NOT NULL DEFAULT 0"_L1),
            u"CREATE TABLE pending_removals (entry INTEGER NOT NULL, letter_key TEXT NOT NULL, letter BLOB NOT NULL, "
            "payload_kept INTEGER NOT NULL, payload BLOB, letter_hash BLOB, side_effect INTEGER NOT NULL, "
            "UNIQUE (entry, letter_key))"_s,
            u"CREATE INDEX side_effects_of_run ON entries(run) WHERE side_effect"_s};
}

//! An index in key order costs one page write for each message, so three of those become one. Earlier versions created
//! what has IF NOT EXISTS on first use.
QStringList version7()
{
    return {u"DROP INDEX IF EXISTS by_letter"_s,
            u"DROP INDEX IF EXISTS sent_messages"_s,
            u"DROP INDEX IF EXISTS by_run"_s,
            u"DROP INDEX IF EXISTS archive_sent_content"_s,
            u"CREATE INDEX by_message ON entries(broker, %1)"_s.arg(journalrow::messageKey),
            u"CREATE INDEX by_run ON entries(run) WHERE run<>0"_s,
            u"CREATE TABLE handled_marks (broker TEXT NOT NULL, queue TEXT NOT NULL, letter_key TEXT NOT NULL, "
            "at INTEGER NOT NULL, who TEXT NOT NULL, PRIMARY KEY (broker, queue, letter_key)) WITHOUT ROWID"_s,
            u"CREATE TABLE IF NOT EXISTS seen (broker TEXT NOT NULL, letter_key TEXT NOT NULL, at INTEGER NOT NULL, "
            "PRIMARY KEY (broker, letter_key)) WITHOUT ROWID"_s,
            u"CREATE TABLE IF NOT EXISTS run_notes (run INTEGER PRIMARY KEY, queues TEXT NOT NULL, "
            "more_queues INTEGER NOT NULL, change TEXT NOT NULL, patch TEXT NOT NULL)"_s,
            u"CREATE TABLE IF NOT EXISTS repeat_checks (run INTEGER NOT NULL, entry INTEGER NOT NULL, "
            "at INTEGER NOT NULL, PRIMARY KEY (run, entry)) WITHOUT ROWID"_s,
            u"CREATE INDEX IF NOT EXISTS single_actions ON entries(broker, id) WHERE run=0"_s};
}

//! seq starts at the current time, so that a reader's cursor stays valid in a file that replaces this one.
QStringList version8()
{
    return {u"CREATE TABLE log_marks (seq INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, "
            "log TEXT NOT NULL, part INTEGER NOT NULL, position INTEGER NOT NULL, state TEXT NOT NULL, "
            "who TEXT NOT NULL, at INTEGER NOT NULL, reason TEXT NOT NULL, shared INTEGER NOT NULL, "
            "UNIQUE (cluster, log, part, position))"_s,
            u"INSERT INTO sqlite_sequence VALUES ('log_marks', strftime('%s','now')*1000000)"_s,
            u"CREATE TABLE reopens (letter_key TEXT NOT NULL, at INTEGER NOT NULL, who TEXT NOT NULL, "
            "last_entry INTEGER NOT NULL)"_s,
            u"CREATE INDEX reopens_of_letter ON reopens(letter_key, last_entry)"_s};
}

QStringList version9()
{
    return {
        addColumn("reason TEXT NOT NULL DEFAULT ''"_L1),
        u"UPDATE entries INDEXED BY one_open_entry SET reason=iif(action='remove', note, substr(note, "
        u"instr(note,'reason: ')+8)) "
        "WHERE step IN %1 AND (action='remove' OR (action='purge' AND instr(note,'reason: ')) OR instr(note,'reason: ')=1)"_s
            .arg(journalrow::openSteps),
        u"CREATE TABLE unannounced_failures (entry INTEGER PRIMARY KEY)"_s,
        u"CREATE TABLE pending_webhooks (alert TEXT NOT NULL, target TEXT NOT NULL, event TEXT NOT NULL, "
        "PRIMARY KEY (alert, target)) WITHOUT ROWID"_s};
}

QStringList version10()
{
    return {u"CREATE TABLE verifications (run INTEGER NOT NULL, entry INTEGER NOT NULL, at INTEGER NOT NULL, "
            "covers INTEGER NOT NULL, reason TEXT NOT NULL, queue TEXT NOT NULL, consumer_group TEXT NOT NULL, "
            "ahead INTEGER, until INTEGER, estimated INTEGER NOT NULL, progress TEXT NOT NULL, "
            "PRIMARY KEY (run, entry)) WITHOUT ROWID"_s};
}

//! Ciphertext has columns of its own, so that no query can mistake it for a payload.
QStringList version11()
{
    return {addColumn("key_id TEXT"_L1),
            addColumn("encrypted_payload BLOB"_L1),
            addColumn("encrypted_sent_payload BLOB"_L1),
            addColumn("encrypted_sent_headers BLOB"_L1),
            u"ALTER TABLE pending_removals ADD COLUMN key_id TEXT"_s,
            u"ALTER TABLE pending_removals ADD COLUMN encrypted_payload BLOB"_s};
}

//! SQL cannot mask a record, so this leaves the work to errormigration::finish().
QStringList version12()
{
    return {u"CREATE TABLE unmasked_errors (last_entry INTEGER NOT NULL)"_s,
            u"INSERT INTO unmasked_errors SELECT ifnull((SELECT max(id) FROM entries), 0) "
            "WHERE EXISTS (SELECT 1 FROM entries) OR EXISTS (SELECT 1 FROM runs)"_s};
}

QStringList version13()
{
    return {u"CREATE TABLE returned_originals (entry INTEGER PRIMARY KEY, at INTEGER NOT NULL)"_s,
            u"CREATE TABLE removal_checks (broker TEXT NOT NULL, queue TEXT NOT NULL, run INTEGER NOT NULL, "
            "at INTEGER NOT NULL, started_at INTEGER NOT NULL, PRIMARY KEY (broker, queue, run)) WITHOUT ROWID"_s,
            u"CREATE INDEX possible_duplicates ON entries(run) WHERE note='gone-meanwhile'"_s};
}

//! Earlier versions created these tables on first use, and kept checked_at in a table of its own.
QStringList version14()
{
    return {u"CREATE TABLE IF NOT EXISTS keys (name TEXT PRIMARY KEY, value BLOB NOT NULL)"_s,
            u"CREATE TABLE IF NOT EXISTS applied_fixes (run INTEGER NOT NULL, entry INTEGER NOT NULL, "
            "queue TEXT NOT NULL, cause TEXT NOT NULL, change BLOB NOT NULL, broker TEXT NOT NULL, "
            "at INTEGER NOT NULL, has_values INTEGER NOT NULL, UNIQUE (run, entry, queue, cause))"_s,
            u"CREATE TABLE IF NOT EXISTS progress_baselines (owner TEXT NOT NULL, queue TEXT NOT NULL, "
            "at INTEGER NOT NULL, counters BLOB NOT NULL, PRIMARY KEY (owner, queue, at))"_s,
            u"CREATE TABLE IF NOT EXISTS broker_transactions (id INTEGER PRIMARY KEY AUTOINCREMENT, "
            "at INTEGER NOT NULL, copies TEXT NOT NULL, witnesses TEXT NOT NULL, control INTEGER NOT NULL, "
            "previous_witness INTEGER NOT NULL, routes TEXT NOT NULL, state INTEGER NOT NULL)"_s,
            u"ALTER TABLE verifications ADD COLUMN checked_at INTEGER NOT NULL DEFAULT 0"_s,
            u"INSERT INTO verifications SELECT run, entry, 0, 0, 'not-checked', '', '', NULL, NULL, 0, '{}', at "
            "FROM repeat_checks WHERE true ON CONFLICT DO UPDATE SET checked_at=excluded.checked_at"_s,
            u"DROP TABLE repeat_checks"_s};
}

QStringList version15()
{
    return {u"ALTER TABLE alerts ADD COLUMN may_have_signature INTEGER NOT NULL DEFAULT 1"_s};
}

//! A colleague's rows have an origin and a computer. The team's own tables are described in teamjournal.h.
QStringList version16()
{
    return {addColumn("origin TEXT"_L1),
            addColumn("computer TEXT"_L1),
            addColumn("cause TEXT"_L1),
            u"ALTER TABLE runs ADD COLUMN origin TEXT"_s,
            u"ALTER TABLE runs ADD COLUMN computer TEXT"_s,
            u"ALTER TABLE reopens ADD COLUMN origin TEXT"_s,
            u"CREATE INDEX own_entries ON entries(id) WHERE origin IS NULL"_s,
            u"CREATE UNIQUE INDEX team_entries ON entries(origin) WHERE origin IS NOT NULL"_s,
            u"CREATE UNIQUE INDEX team_runs ON runs(origin) WHERE origin IS NOT NULL"_s,
            u"CREATE UNIQUE INDEX team_reopens ON reopens(origin) WHERE origin IS NOT NULL"_s,
            u"CREATE TABLE team (journal TEXT NOT NULL, team TEXT NOT NULL, epoch TEXT NOT NULL, "
            "cursor INTEGER NOT NULL, synced_at INTEGER NOT NULL, actions INTEGER NOT NULL)"_s,
            u"CREATE TABLE team_outbox (seq INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, item NOT NULL)"_s,
            u"CREATE TABLE team_brokers (broker TEXT PRIMARY KEY, key TEXT NOT NULL, connection TEXT NOT NULL)"_s,
            u"CREATE TABLE team_records (broker TEXT NOT NULL, topic TEXT NOT NULL, seq INTEGER NOT NULL, "
            "who TEXT NOT NULL, body TEXT NOT NULL, PRIMARY KEY (broker, topic))"_s,
            u"CREATE TABLE team_terms (term TEXT NOT NULL, entry INTEGER NOT NULL, PRIMARY KEY (term, entry)) "
            "WITHOUT ROWID"_s};
}

QStringList version17()
{
    return {u"CREATE INDEX followed_segments ON entries(broker, %1, changed_at) WHERE %2"_s.arg(
        followedentries::segmentKey(), journalrow::isFollowed)};
}

//! Version 1 was never released. Its entries do not name their broker, so they could not guard anything.
constexpr int oldestVersion = 2;
constexpr std::array versions
    = {version2,  version3,  version4,  version5,  version6,  version7,  version8,  version9,
       version10, version11, version12, version13, version14, version15, version16, version17};

QStringList migrationFrom(int stored)
{
    QStringList statements;
    for (int version = oldestVersion; const auto step : versions) {
        if (version++ > stored)
            statements += step();
    }
    return statements;
}

} // namespace

const DatabaseFormat &format()
{
    // fullfsync matters on macOS only, where fsync() leaves the data in the drive's cache.
    // Hash indexes change at random pages, so a larger cache and fewer checkpoints save most of the I/O.
    static const DatabaseFormat journal{.name = "journal"_L1,
                                        .component = Component::Journal,
                                        .applicationId = 0x444c4f4a, // "DLOJ"
                                        .version = oldestVersion + int(versions.size()) - 1,
                                        .oldestVersion = oldestVersion,
                                        .incrementalVacuum = true,
                                        // Another process's commit to a slow disk must not halt a run.
                                        .busyTimeout = std::chrono::seconds(15),
                                        .alwaysCheckedBytes = qint64(2) << 20, // see JournalFile::checkIntegrity()
                                        .pragmas = {u"synchronous=FULL"_s, u"fullfsync=ON"_s, u"cache_size=-32000"_s,
                                                    u"wal_autocheckpoint=8000"_s, u"temp_store=MEMORY"_s},
                                        .migration = migrationFrom};
    return journal;
}

Result<void> createBrowsingIndexes(Database &database)
{
    // Eight bytes of a hash are enough for a lookup and keep the index small.
    const std::array indexes{
        u"archive_kept ON entries(at) WHERE %1"_s.arg(journalrow::isKept),
        QString(sentAsIndex),
        u"archive_sent_message ON entries(broker, new_message_id) WHERE new_message_id<>''"_s,
        u"archive_transaction ON entries(broker, %1)"_s.arg(journalrow::letterTransaction),
        u"archive_content ON entries(substr(letter_hash,1,8)) WHERE letter_hash IS NOT NULL"_s,
        u"archive_edited_content ON entries(substr(sent_hash,1,8)) WHERE %1"_s.arg(journalrow::sentOtherBytes),
    };
    for (const QString &index : indexes) {
        if (auto created = database.run("CREATE INDEX IF NOT EXISTS "_L1 + index); !created)
            return created;
    }
    return {};
}

} // namespace dlo::journalschema
