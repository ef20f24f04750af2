// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupnotesfile.h"

#include "storage/lockedfile.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int notesVersion = 1;
constexpr auto notesName = "notes"_L1;
constexpr std::chrono::seconds notesLockWait{5}; // whoever has it writes a small file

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
};

GroupNotesFile::GroupNotesFile(QString file)
    : m_file(std::move(file))
{ }

Result<GroupNotesFile::Content> GroupNotesFile::content() const
{
    const LockedFile file(m_file, notesName);
    const auto stored = file.readObject();
    if (!stored)
        return fail(stored.error());
    if (!*stored)
        return Content{};
    const auto entries = (*stored)->list(notesName);
    if (!entries)
        return file.unreadable(entries.error());
    return Content{.document = (*stored)->object(), .entries = *entries};
}

Result<GroupNotesFile::Outcome> GroupNotesFile::read() const
{
    const auto content = this->content();
    if (!content)
        return std::unexpected(content.error());
    return Outcome{.notes = notesOf(content->entries)};
}

Result<GroupNotesFile::Outcome> GroupNotesFile::put(const GroupNoteId &id, const QString &note) const
{
    LockedFile file(m_file, notesName);
    if (const auto locked = file.lock(notesLockWait); !locked)
        return fail(locked.error());
    auto content = this->content();
    if (!content)
        return std::unexpected(content.error());
    change(content->entries, id, note);
    if (!content->document.contains("version"_L1))
        content->document["version"_L1] = notesVersion;
    content->document["notes"_L1] = content->entries;
    if (const auto saved = file.write(QJsonDocument(content->document).toJson()); !saved)
        return fail(saved.error());
    return Outcome{.notes = notesOf(content->entries)};
}

} // namespace dlo
