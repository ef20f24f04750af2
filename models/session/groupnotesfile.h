// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"
#include "session/causenote.h"

#include <QByteArray>
#include <QHash>
#include <QString>

#include <optional>

namespace dlo {

//! What a note is about.
struct GroupNoteId
{
    QString connection = {}; //!< id of the profile
    QString by = {}; //!< GroupBy::id()
    QByteArray key = {}; //!< GroupValue::key
    QString queue = {}; //!< empty in the notes of earlier releases, which appear on every queue

    bool operator==(const GroupNoteId &) const = default;
};
[[nodiscard]] size_t qHash(const GroupNoteId &id, size_t seed = 0) noexcept;

/*! The file of notes on failure causes: JSON, replaced as a whole. Several processes may share it: put() reads it again
   under a lock and changes only one note. A damaged file is reported and never changed. It blocks, so use it on a
   worker. */
class GroupNotesFile
{
public:
    using Notes = QHash<GroupNoteId, CauseNote>;

    explicit GroupNotesFile(QString file);

    //! No file is no notes. "notes-unreadable": see LockedFile.
    [[nodiscard]] Result<Notes> read() const;
    //! An empty \a note removes it, or is stored if it has to hide a note without a queue.
    //! "notes-unreadable" as above, "notes-not-saved" with the system's words.
    [[nodiscard]] Result<Notes> put(const GroupNoteId &id, const CauseNote &note) const;

private:
    QString m_file;
};

} // namespace dlo
