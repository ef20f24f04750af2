// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"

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

    bool operator==(const GroupNoteId &) const = default;
};
[[nodiscard]] size_t qHash(const GroupNoteId &id, size_t seed = 0) noexcept;

/*! The notes at groups of letters as a file: JSON, written whole and renamed (QSaveFile). Several processes may have
   it: put() reads it again under a lock file and changes one note only. A damaged file is reported and
   never changed. It waits for the disk and for others, so it is for a worker. */
class GroupNotesFile
{
public:
    static constexpr qsizetype longestNote = 2000; //!< characters; the rest is cut
    using Notes = QHash<GroupNoteId, QString>;

    explicit GroupNotesFile(QString file);

    //! No file is no notes. "notes-unreadable": see LockedFile.
    [[nodiscard]] Result<Notes> read() const;
    //! An empty \a note removes it. "notes-unreadable" as above, "notes-not-saved" with the system's words.
    [[nodiscard]] Result<Notes> put(const GroupNoteId &id, const QString &note) const;

private:
    QString m_file;
};

} // namespace dlo
