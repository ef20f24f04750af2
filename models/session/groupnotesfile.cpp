// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupnotesfile.h"

#include "storage/lockedfile.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int notesVersion = 1;
constexpr auto notesName = "notes"_L1;
//! A list of its own: earlier releases would show these notes on every queue, and replace them all at an edit.
constexpr auto queueNotesName = "queueNotes"_L1;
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
            .key = QByteArray::fromPercentEncoding(entry["key"_L1].toString().toLatin1()),
            .queue = entry["queue"_L1].toString()};
}

Result<QJsonObject> readNotesDocument(const LockedFile &file)
{
    const auto stored = file.readObject();
    if (!stored)
        return fail(stored.error());
    if (!*stored)
        return QJsonObject();
    if (const auto entries = (*stored)->list(notesName); !entries)
        return file.unreadable(entries.error());
    if (const auto entries = (*stored)->list(queueNotesName); !entries && (*stored)->object().contains(queueNotesName))
        return file.unreadable(entries.error());
    return (*stored)->object();
}

GroupNotesFile::Notes notesOf(const QJsonObject &document)
{
    GroupNotesFile::Notes notes;
    for (const auto list : {notesName, queueNotesName}) {
        for (const auto &value : document[list].toArray()) {
            const GroupNoteId id = idOf(value.toObject());
            const CauseNote note = CauseNote::fromJson(value.toObject());
            if (!note.isEmpty() || !id.queue.isEmpty())
                notes.insert(id, note);
        }
    }
    return notes;
}

//! Other entries, and members of this one that a newer version wrote, stay as they were.
void change(QJsonArray &entries, const GroupNoteId &id, const CauseNote &note, bool hidesUntied)
{
    QJsonObject entry;
    for (qsizetype i = entries.size() - 1; i >= 0; --i) {
        if (idOf(entries[i].toObject()) == id)
            entry = entries.takeAt(i).toObject();
    }
    if (note.isEmpty() && !hidesUntied)
        return;
    if (!id.queue.isEmpty())
        entry["queue"_L1] = id.queue;
    entry["connection"_L1] = id.connection;
    entry["by"_L1] = id.by;
    entry["key"_L1] = written(id.key);
    note.writeTo(entry);
    entries.append(entry);
}

} // namespace

size_t qHash(const GroupNoteId &id, size_t seed) noexcept
{
    return qHashMulti(seed, id.connection, id.by, id.key, id.queue);
}

GroupNotesFile::GroupNotesFile(QString file)
    : m_file(std::move(file))
{ }

Result<GroupNotesFile::Notes> GroupNotesFile::read() const
{
    return readNotesDocument(LockedFile(m_file, notesName)).transform(notesOf);
}

Result<GroupNotesFile::Notes> GroupNotesFile::put(const GroupNoteId &id, const CauseNote &note) const
{
    LockedFile file(m_file, notesName);
    if (const auto locked = file.lock(notesLockWait); !locked)
        return fail(locked.error());
    auto document = readNotesDocument(file);
    if (!document)
        return fail(document.error());

    const bool hasQueue = !id.queue.isEmpty();
    const auto list = hasQueue ? queueNotesName : notesName;
    QJsonArray entries = document->value(list).toArray();
    change(entries, id, note, hasQueue && notesOf(*document).contains({id.connection, id.by, id.key}));
    if (!document->contains("version"_L1))
        document->insert("version"_L1, notesVersion);
    if (!document->contains(notesName))
        document->insert(notesName, QJsonArray());
    document->insert(list, entries);
    return file
        .write(QJsonDocument(*document).toJson(), note.decisions.empty() ? FileAccess::OwnerIfNew : FileAccess::Owner)
        .transform([&] { return notesOf(*document); });
}

} // namespace dlo
