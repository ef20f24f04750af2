// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionnotes.h"
#include "storage/serialworker.h"

#include <QObject>
#include <QDateTime>

#include <chrono>

namespace dlo {

class Session;

/*! The notes on failure causes, cached for a window and written to a GroupNotesFile on a thread of its own. GUI thread.
   Only the destructor waits for the disk, for at most exitWait. */
class GroupNotes final : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::seconds exitWait{3};

    explicit GroupNotes(const QString &file, QObject *parent = nullptr);
    ~GroupNotes() override;

    //! Reads the file again, and emits changed() if it differs from the cache.
    void load();
    void reloadIfModified(); //!< fails silently, because nobody has asked
    //! \a connection is a profile's id, and \a by a GroupBy::id().
    [[nodiscard]] ConnectionNotes notes(const QString &connection, const QString &by) const;
    [[nodiscard]] DecisionsByQueue decisions(const Session &session) const;
    //! Gives a connection what commands have stored for its broker while no connection to it was saved.
    void adopt(const Session &session);
    //! Takes effect at once and is written soon. An empty \a note removes it. \a kept is false for a temporary
    //! connection, whose notes stay in memory.
    void set(const GroupNoteId &id, const CauseNote &note, bool kept);

Q_SIGNALS:
    void changed();
    //! A note could not be written; it stays shown and is written with the next one that can be.
    void failed(const dlo::Error &error);

private:
    void write(const GroupNoteId &id, const CauseNote &note);
    void takeOver(const GroupNotesFile::Notes &stored);

    GroupNotesFile m_file;
    QString m_path;
    QDateTime m_modifiedAt; //!< at the last reloadIfModified()
    bool m_isChecking = false;
    GroupNotesFile::Notes m_notes; //!< in the file, as far as is known
    GroupNotesFile::Notes m_unwritten; //!< typed here and not known to be in the file; an empty one removes
    GroupNotesFile::Notes m_unkept;
    SerialWorker m_worker{QStringLiteral("notes")}; //!< in the order in which they were typed
};

} // namespace dlo
