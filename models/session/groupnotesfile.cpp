// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupnotesfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>
#include <QSaveFile>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int notesVersion = 1;
constexpr int lockWait = 5000; // ms; whoever has it writes a small file
constexpr int mostAside = 1000;

std::unexpected<Error> unavailable(const QString &code, const QString &text)
{
    return fail({.kind = ErrorKind::Unavailable, .code = code, .serverText = text});
}

//! Keys are bytes, a file of JSON has characters.
QString written(const QByteArray &key)
{
    return QString::fromLatin1(key.toPercentEncoding(" "_ba));
}

GroupNoteId idOf(const QJsonObject &entry)
{
    return {.connection = entry["connection"_L1].toString(),
            .by = entry["by"_L1].toString(),
            .key = QByteArray::fromPercentEncoding(entry["key"_L1].toString().toLatin1())};
}

GroupNotesFile::Notes notesOf(const QJsonArray &entries)
{
    GroupNotesFile::Notes notes;
    for (const auto &value : entries) {
        const QJsonObject entry = value.toObject();
        const QString note = entry["note"_L1].toString();
        if (!note.isEmpty())
            notes.insert(idOf(entry), note);
    }
    return notes;
}

//! Other entries, and members of this one that a newer version wrote, stay as they were.
void change(QJsonArray &entries, const GroupNoteId &id, const QString &note)
{
    QJsonObject entry;
    for (qsizetype i = entries.size() - 1; i >= 0; --i) {
        if (idOf(entries[i].toObject()) == id)
            entry = entries.takeAt(i).toObject();
    }
    if (note.isEmpty())
        return;
    entry["connection"_L1] = id.connection;
    entry["by"_L1] = id.by;
    entry["key"_L1] = written(id.key);
    entry["note"_L1] = note.first(std::min(note.size(), GroupNotesFile::longestNote));
    entries.append(entry);
}

} // namespace

size_t qHash(const GroupNoteId &id, size_t seed) noexcept
{
    return qHashMulti(seed, id.connection, id.by, id.key);
}

struct GroupNotesFile::Content
{
    QJsonObject document = {};
    QJsonArray entries = {};
    std::optional<QString> aside = std::nullopt;
};

GroupNotesFile::GroupNotesFile(QString file)
    : m_file(std::move(file))
{ }

std::optional<QString> GroupNotesFile::keepAside() const
{
    for (int n = 1; n < mostAside; ++n) {
        QString name = m_file + ".unreadable-"_L1 + QString::number(n);
        if (!QFileInfo::exists(name) && QFile::rename(m_file, name))
            return name;
    }
    return std::nullopt;
}

Result<GroupNotesFile::Content> GroupNotesFile::content() const
{
    if (!QFileInfo::exists(m_file))
        return Content{};
    QFile file(m_file);
    if (!file.open(QIODevice::ReadOnly))
        return unavailable(u"notes-unreadable"_s, file.errorString());
    QJsonParseError problem;
    const QJsonDocument document = QJsonDocument::fromJson(file.readAll(), &problem);
    file.close();
    if (document.isObject() && document["notes"_L1].isArray())
        return Content{.document = document.object(), .entries = document["notes"_L1].toArray()};
    const auto aside = keepAside();
    if (!aside)
        return unavailable(u"notes-unreadable"_s, problem.errorString());
    return Content{.aside = aside};
}

Result<GroupNotesFile::Outcome> GroupNotesFile::read() const
{
    const auto content = this->content();
    if (!content)
        return std::unexpected(content.error());
    return Outcome{.notes = notesOf(content->entries), .aside = content->aside};
}

Result<GroupNotesFile::Outcome> GroupNotesFile::put(const GroupNoteId &id, const QString &note) const
{
    QDir().mkpath(QFileInfo(m_file).absolutePath());
    QLockFile lock(m_file + ".lock"_L1);
    if (!lock.tryLock(lockWait))
        return unavailable(u"notes-not-saved"_s, lock.fileName());
    auto content = this->content();
    if (!content)
        return std::unexpected(content.error());
    change(content->entries, id, note);
    if (!content->document.contains("version"_L1))
        content->document["version"_L1] = notesVersion;
    content->document["notes"_L1] = content->entries;
    QSaveFile file(m_file);
    const QByteArray bytes = QJsonDocument(content->document).toJson();
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() || !file.commit())
        return unavailable(u"notes-not-saved"_s, file.errorString());
    return Outcome{.notes = notesOf(content->entries), .aside = content->aside};
}

} // namespace dlo
