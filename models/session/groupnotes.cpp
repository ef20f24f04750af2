// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupnotes.h"

#include "core/workerresult.h"
#include "session/session.h"
#include "letters/groups/groupby.h"

#include <QFuture>
#include <QFileInfo>
#include <QTimeZone>

#include <utility>

namespace dlo {

GroupNotes::GroupNotes(const QString &file, QObject *parent)
    : QObject(parent)
    , m_file(file)
    , m_path(file)
{ }

GroupNotes::~GroupNotes()
{
    m_worker.drain(exitWait);
}

void GroupNotes::load()
{
    WorkerResult(m_worker.run([file = m_file] {
        return file.read();
    })).then(this, [this](const Result<GroupNotesFile::Notes> &outcome) {
        if (outcome)
            takeOver(*outcome);
        else
            Q_EMIT failed(outcome.error());
    });
}

void GroupNotes::reloadIfModified()
{
    using Reading = std::pair<QDateTime, std::optional<GroupNotesFile::Notes>>;
    if (std::exchange(m_isChecking, true))
        return;
    WorkerResult(m_worker.run([file = m_file, path = m_path, known = m_modifiedAt] {
        Reading reading(QFileInfo(path).lastModified(QTimeZone::UTC), std::nullopt);
        if (const auto stored = reading.first == known ? std::nullopt : std::optional(file.read()); stored && *stored)
            reading.second = **stored;
        return reading;
    })).then(this, [this](const Reading &reading) {
        m_isChecking = false;
        m_modifiedAt = reading.first;
        if (reading.second)
            takeOver(*reading.second);
    });
}

ConnectionNotes GroupNotes::notes(const QString &connection, const QString &by) const
{
    GroupNotesFile::Notes newest = m_notes;
    newest.insert(m_unwritten);
    newest.insert(m_unkept);
    return ConnectionNotes::select(newest, {connection}, by);
}

DecisionsByQueue GroupNotes::decisions(const Session &session) const
{
    return notes(session.profile().id, GroupBy().id())
        .decisions([&session](const QString &key, const QString &identity) {
            return key == session.broker() && !session.info().identity.contradicts(identity);
        });
}

void GroupNotes::adopt(const Session &session)
{
    if (!session.isReady() || session.profile().temporary)
        return;
    const auto stored = m_notes;
    for (const auto &[id, note] : stored.asKeyValueRange()) {
        if (id.connection != session.broker() || m_unwritten.contains(id))
            continue;
        const GroupNoteId own{session.profile().id, id.by, id.key, id.queue};
        m_unwritten.insert(own, mergeNotes(note, stored.value(own)));
        set(id, {}, true);
    }
}

void GroupNotes::set(const GroupNoteId &id, const CauseNote &note, bool kept)
{
    if (!kept) {
        m_unkept.insert(id, note);
        Q_EMIT changed();
        return;
    }
    m_unwritten.insert(id, note);
    // Those that could not be written are tried again with it.
    const auto unwritten = m_unwritten;
    for (const auto &[each, pending] : unwritten.asKeyValueRange())
        write(each, pending);
    Q_EMIT changed();
}

void GroupNotes::write(const GroupNoteId &id, const CauseNote &note)
{
    WorkerResult(m_worker.run([file = m_file, id, note] {
        return file.put(id, note);
    })).then(this, [this, id, note](const Result<GroupNotesFile::Notes> &outcome) {
        if (!outcome) {
            Q_EMIT failed(outcome.error());
            return;
        }
        if (m_unwritten.value(id) == note)
            m_unwritten.remove(id); // nothing newer was typed meanwhile
        takeOver(*outcome);
    });
}

void GroupNotes::takeOver(const GroupNotesFile::Notes &stored)
{
    if (std::exchange(m_notes, stored) != stored)
        Q_EMIT changed();
}

} // namespace dlo
