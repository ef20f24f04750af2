// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/groupnotesfile.h"
#include "storage/serialworker.h"

#include <QObject>

#include <chrono>

namespace dlo {

/*! The notes at groups of letters for a window: GroupNotesFile on a thread of its own, and what is in it, by heart. GUI
   thread; nothing here waits for the disk but the destructor, which lets what was typed be written first, for exitWait
   at most. */
class GroupNotes final : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::seconds exitWait{3};

    explicit GroupNotes(const QString &file, QObject *parent = nullptr);
    ~GroupNotes() override;

    //! Looks what is in the file; changed() when that is something else than what is known.
    void load();
    //! By key of the group.
    [[nodiscard]] QHash<QByteArray, QString> notes(const QString &connection, const QString &by) const;
    //! Known at once, and written soon. Empty: none any more. \a kept: false for a connection that is forgotten at the
    //! end of the program, as are its notes.
    void set(const GroupNoteId &id, const QString &note, bool kept);

Q_SIGNALS:
    void changed();
    //! A note could not be written; it stays shown and is written with the next one that can be.
    void failed(const dlo::Error &error);

private:
    void write(const GroupNoteId &id, const QString &note);
    void takeOver(const GroupNotesFile::Notes &stored);

    GroupNotesFile m_file;
    GroupNotesFile::Notes m_notes; //!< in the file, as far as is known
    GroupNotesFile::Notes m_unwritten; //!< typed here and not known to be in the file; an empty one removes
    GroupNotesFile::Notes m_unkept;
    SerialWorker m_worker{QStringLiteral("notes")}; //!< in the order in which they were typed
};

} // namespace dlo
