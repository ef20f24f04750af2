// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/causealiases.h"
#include "triage/notes/causenote.h"

#include <QSet>

namespace dlo {

/*! The notes of one connection and grouping, as each queue shows them. A note that was stored without a queue appears
    on every queue that has not replaced or cleared it. A value; any thread. */
class ConnectionNotes
{
public:
    using Stored = QHash<NoteId, CauseNote>;
    using Changes = QList<std::pair<NoteId, CauseNote>>; //!< in order; an empty note removes

    [[nodiscard]] static ConnectionNotes select(const Stored &stored, const QString &by); //!< a GroupBy::id()

    [[nodiscard]] bool isEmpty() const { return m_untied.isEmpty() && m_byQueue.isEmpty(); }
    [[nodiscard]] CauseNotes ofQueue(const QString &queue) const { return m_byQueue.value(queue, m_untied); }
    //! Has an entry for each of \a queues.
    [[nodiscard]] NotesByQueue ofCause(const QByteArray &key, const QSet<QString> &queues) const;
    //! The note of a failure cause, with those that were stored under its \a otherNames.
    [[nodiscard]] CauseNote find(const QString &queue, const QString &cause, const QStringList &otherNames) const;
    [[nodiscard]] QSet<QByteArray> keys() const;
    //! Those of \a otherNames of the cause with this \a key that have a note.
    [[nodiscard]] CauseAliases aliasesOf(const QString &queue, const QByteArray &key,
                                         const QStringList &otherNames) const;
    //! With the notes of \a aliases added to their current causes.
    [[nodiscard]] ConnectionNotes withAliases(const CauseAliases &aliases) const;
    /*! What to store for an \a edit of \a cause, whose queue is ignored. It replaces the notes that were shown under an
        alias. Other causes that showed those keep their text. */
    [[nodiscard]] Changes changesFor(const NoteId &cause, const NoteEdit &edit, const CauseAliases &aliases) const;

    bool operator==(const ConnectionNotes &) const = default;

private:
    CauseNotes m_untied;
    QHash<QString, CauseNotes> m_byQueue; //!< all that a queue shows, if it has entries of its own
};

} // namespace dlo
