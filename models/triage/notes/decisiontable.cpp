// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisiontable.h"

#include "triage/notes/decisionmigration.h"
#include "base/storage/lockedfile.h"
#include "base/storage/transaction.h"

#include <QDateTime>
#include <QDir>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

DatabaseFormat decisionsFormat()
{
    return {.name = "decisions"_L1,
            .component = Component::Settings,
            .applicationId = 0x444c4f52, // "DLOR"
            .version = 1,
            .oldestVersion = 1,
            .pragmas = {u"synchronous=FULL"_s, u"secure_delete=ON"_s},
            .migration = [](int from) {
                if (from != 0)
                    return QStringList();
                return QStringList{
                    u"CREATE TABLE records(id TEXT PRIMARY KEY, revision BIGINT NOT NULL, kind TEXT NOT NULL, "
                    "scope TEXT NOT NULL, queue TEXT NOT NULL, subject TEXT NOT NULL, position BIGINT NOT NULL, "
                    "body TEXT NOT NULL, changed_at BIGINT NOT NULL)"_s,
                    u"CREATE TABLE migrated(file TEXT PRIMARY KEY)"_s};
            }};
}

} // namespace

DecisionTable::DecisionTable(QString folder)
    : m_folder(std::move(folder))
    , m_database(decisionsFormat())
{ }

QString DecisionTable::pathOf(QLatin1StringView name) const
{
    return QDir(m_folder).filePath(name);
}

bool DecisionTable::hasOldFiles() const
{
    return m_hasOldFiles
        && (mayExist(pathOf(decisionmigration::notesFile)) || mayExist(pathOf(decisionmigration::fixesFile)));
}

Error DecisionTable::described(Error error, const QString &code) const
{
    error.code = code;
    error.serverText = u"%1: %2"_s.arg(QDir::toNativeSeparators(pathOf(fileName)), error.serverText.trimmed());
    return error;
}

Result<DecisionTable::Content> DecisionTable::read()
{
    const auto unreadable = [this](const Error &error) { return described(error, u"notes-unreadable"_s); };
    if (hasOldFiles()) {
        if (auto content = change({}); content || !mayExist(pathOf(fileName)))
            return content.transform_error(unreadable);
    }
    if (!m_database.isOpen() && !mayExist(pathOf(fileName)))
        return Content();
    if (const auto opened = m_database.isOpen() ? Result<void>() : m_database.open(pathOf(fileName)); !opened) {
        // A monitoring user may only read the data folder.
        if (m_database.format().isUnusable(opened.error()) || !m_database.openForReading(pathOf(fileName)))
            return fail(unreadable(opened.error()));
        const auto rows = select();
        m_database.close();
        return rows ? Result<Content>({*rows}) : fail(unreadable(rows.error()));
    }
    return select().transform([](const DecisionRows &rows) { return Content{rows}; }).transform_error(unreadable);
}

Result<DecisionTable::Content> DecisionTable::update(const std::vector<Edit> &edits)
{
    return change(edits).transform_error([this](const Error &error) { return described(error, u"notes-not-saved"_s); });
}

Result<DecisionTable::Content> DecisionTable::change(const std::vector<Edit> &edits)
{
    if (const auto opened = m_database.isOpen() ? Result<void>() : m_database.open(pathOf(fileName)); !opened)
        return fail(opened.error());
    Transaction transaction(m_database);
    const auto before = transaction.begin().and_then([this] { return select(); });
    if (!before)
        return fail(before.error());
    Content content{*before};
    if (const auto taken = takeOldFiles(content); !taken)
        return fail(taken.error());
    for (const Edit &edit : edits)
        edit(content.rows);
    if (const auto stored = store(*before, content.rows).and_then([&] { return transaction.commit(); }); !stored)
        return fail(stored.error());
    m_hasOldFiles = content.notesError || content.fixesError;
    return content;
}

Result<DecisionRows> DecisionTable::select()
{
    auto query = m_database.query(u"SELECT id, revision, kind, scope, queue, subject, position, body FROM records "
                                  "ORDER BY position, changed_at, subject"_s);
    // It fails as a whole, because a missing decision would hand its messages to the next one.
    return query.list([](const QSqlQuery &row) {
        const auto text = [&row](int column) { return row.value(column).toString(); };
        return DecisionRow{text(0), row.value(1).toLongLong(), text(2),         text(3), text(4),
                           text(5), row.value(6).toLongLong(), text(7).toUtf8()};
    });
}

Result<void> DecisionTable::takeOldFiles(Content &content)
{
    namespace old = decisionmigration;
    for (const auto &[name, read, error] : {std::tuple(old::notesFile, &old::readNotes, &content.notesError),
                                            std::tuple(old::fixesFile, &old::readFixes, &content.fixesError)}) {
        if (!m_hasOldFiles || !mayExist(pathOf(name)))
            continue;
        const auto isTaken = m_database.value(u"SELECT count(*) FROM migrated WHERE file='%1'"_s.arg(name));
        if (!isTaken)
            return fail(isTaken.error());
        if (isTaken->toBool())
            continue;
        const auto rows = read(pathOf(name));
        if (!rows) {
            *error = rows.error();
            continue;
        }
        content.rows.insert(content.rows.end(), rows->begin(), rows->end());
        if (auto noted = m_database.run(u"INSERT INTO migrated VALUES (?)"_s, {QString(name)}); !noted)
            return noted;
    }
    return {};
}

Result<void> DecisionTable::store(const DecisionRows &before, DecisionRows &after)
{
    QHash<QString, const DecisionRow *> removed;
    for (const DecisionRow &row : before)
        removed.insert(row.id, &row);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    for (DecisionRow &row : after) {
        const DecisionRow *stored = removed.take(row.id);
        if (stored && *stored == row)
            continue;
        row.id = stored ? row.id : QUuid::createUuid().toString(QUuid::WithoutBraces);
        row.revision = stored ? stored->revision + 1 : 1;
        auto written = m_database.run(u"INSERT INTO records VALUES (?,?,?,?,?,?,?,?,?) ON CONFLICT (id) DO UPDATE SET "
                                      "revision=excluded.revision, scope=excluded.scope, position=excluded.position, "
                                      "body=excluded.body, changed_at=excluded.changed_at"_s,
                                      {row.id, row.revision, row.kind, row.scope, row.queue, row.subject, row.position,
                                       QString::fromUtf8(row.body), now});
        if (!written)
            return written;
    }
    for (const DecisionRow *row : std::as_const(removed)) {
        if (auto deleted = m_database.run(u"DELETE FROM records WHERE id=?"_s, {row->id}); !deleted)
            return deleted;
    }
    return {};
}

} // namespace dlo
