// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamjournal.h"

#include "journal/journalfile.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo::teamjournal {

namespace {

//! Which rows of a table are shared, and how the outbox names one. "%1" is the row.
struct Source
{
    QLatin1StringView table;
    QLatin1StringView kind;
    QLatin1StringView item;
    QLatin1StringView condition;
    QLatin1StringView updates = {}; //!< the columns whose change is shared too
};

constexpr std::array outboxSources{
    Source{"runs"_L1, "run"_L1, "%1.id"_L1, "%1.origin IS NULL"_L1, "state"_L1},
    Source{"entries"_L1, "action"_L1, "%1.id"_L1, "%1.origin IS NULL AND %1.owner IS NULL"_L1,
           "step, owner, died_at"_L1},
    Source{"verifications"_L1, "verification"_L1, "json_array(%1.run, %1.entry)"_L1,
           "EXISTS (SELECT 1 FROM runs WHERE id=%1.run AND origin IS NULL UNION ALL "
           "SELECT 1 FROM entries WHERE id=%1.entry AND origin IS NULL)"_L1,
           "checked_at"_L1},
    Source{"reopens"_L1, "reopen"_L1, "%1.rowid"_L1, "%1.origin IS NULL"_L1},
    Source{"log_marks"_L1, "mark"_L1, "json_array(%1.cluster, %1.log, %1.part, %1.position)"_L1, "%1.shared=0"_L1}};

Result<void> runTeamStatements(JournalFile &file, const QStringList &statements)
{
    for (const QString &statement : statements) {
        if (auto done = file.database().run(statement); !done)
            return done;
    }
    return {};
}

QString triggerOf(const Source &source, bool isUpdate)
{
    QString when = isUpdate ? "AFTER UPDATE OF "_L1 + source.updates : u"AFTER INSERT"_s;
    QString condition = source.condition;
    if (source.kind == "verification"_L1 && !isUpdate) { // each poll replaces its row
        when = u"BEFORE INSERT"_s;
        condition += " AND NOT EXISTS (SELECT 1 FROM verifications WHERE run=%1.run AND entry=%1.entry "
                     "AND reason=%1.reason AND covers=%1.covers)"_L1;
    }
    return u"CREATE TRIGGER IF NOT EXISTS team_%1_%2 %3 ON %1 WHEN %4 BEGIN "
           "INSERT INTO team_outbox (kind, item) VALUES ('%5', %6); END"_s.arg(
               source.table, isUpdate ? "updated"_L1 : "added"_L1, when, condition.arg("new"_L1), source.kind,
               source.item.arg("new"_L1));
}

} // namespace

Result<void> join(JournalFile &file, const QString &role)
{
    file.setTeamRole(role);
    const auto joined = state(file);
    if (!joined || !joined->journal.isEmpty())
        return joined.transform([](const State &) { });
    QStringList statements{
        u"INSERT INTO team SELECT lower(hex(randomblob(8))), '', '', 0, 0, 0 WHERE NOT EXISTS (SELECT 1 FROM team)"_s};
    for (const Source &source : outboxSources) {
        statements += triggerOf(source, false);
        if (!source.updates.isEmpty())
            statements += triggerOf(source, true);
    }
    return file.transact([&] { return runTeamStatements(file, statements); });
}

Result<void> leave(JournalFile &file)
{
    file.setTeamRole({});
    QStringList statements;
    for (const Source &source : outboxSources) {
        statements += u"DROP TRIGGER IF EXISTS team_%1_added"_s.arg(source.table);
        statements += u"DROP TRIGGER IF EXISTS team_%1_updated"_s.arg(source.table);
    }
    return runTeamStatements(file, statements << u"DELETE FROM team_outbox"_s);
}

Result<void> shareHistory(JournalFile &file)
{
    QStringList statements;
    for (const Source &source : outboxSources) {
        statements += u"INSERT INTO team_outbox (kind, item) SELECT '%1', %2 FROM %3 own WHERE %4"_s.arg(
            source.kind, source.item.arg("own"_L1), source.table, source.condition.arg("own"_L1));
    }
    return runTeamStatements(file, statements);
}

Result<void> startOver(JournalFile &file, const QString &team)
{
    return file.query(u"UPDATE team SET team=?, epoch=lower(hex(randomblob(8))), cursor=0"_s, {team})
        .result()
        .and_then([&file] { return file.database().run(u"DELETE FROM team_records"_s); });
}

Result<State> state(JournalFile &file)
{
    auto row = file.query(u"SELECT journal, team, epoch, cursor, synced_at, (SELECT ifnull(max(seq), 0) FROM "
                          u"team_outbox) - (SELECT ifnull(min(seq), 1) FROM team_outbox) + 1 FROM team "
                          "WHERE EXISTS (SELECT 1 FROM sqlite_master WHERE name='team_entries_added')"_s);
    if (!row.next())
        return row.result(State());
    return row.result(State{row.value(0).toString(), row.value(1).toString(), row.value(2).toString(),
                            row.value(3).toLongLong(), row.value(4).toLongLong(), row.value(5).toLongLong()});
}

Result<std::vector<Record>> recordsAfter(JournalFile &file, qint64 seq)
{
    return file.query(u"SELECT broker, topic, seq, who, body FROM team_records WHERE seq>? ORDER BY seq"_s, {seq})
        .list([](const QSqlQuery &row) {
            return Record{row.value(0).toString(), row.value(1).toString(), row.value(2).toLongLong(),
                          row.value(3).toString(), QJsonDocument::fromJson(row.value(4).toString().toUtf8()).object()};
        });
}

} // namespace dlo::teamjournal
