// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/groupnotesfile.h"
#include "session/notelookup.h"

namespace dlo {

/*! The notes of one connection and grouping, as each queue shows them. A note that was stored without a queue appears
    on every queue that has not replaced or cleared it. A value; any thread. */
class ConnectionNotes
{
public:
    //! \a connections: profile IDs, of which the first with a note wins. \a by: a GroupBy::id().
    [[nodiscard]] static ConnectionNotes select(const GroupNotesFile::Notes &stored, const QStringList &connections,
                                                const QString &by);

    [[nodiscard]] bool isEmpty() const { return m_untied.isEmpty() && m_byQueue.isEmpty(); }
    [[nodiscard]] CauseNotes ofQueue(const QString &queue) const { return m_byQueue.value(queue, m_untied); }
    //! Has an entry for each of \a queues. With the \a text of a failure cause, they have all of its decisions.
    [[nodiscard]] NotesByQueue ofCause(const QByteArray &key, const QSet<QString> &queues,
                                       const QString &text = {}) const;
    [[nodiscard]] QSet<QByteArray> keys() const;
    //! Those of the broker that \a isOwn accepts, by queue and Decision::cause.
    using BrokerTest = std::function<bool(const QString &key, const QString &identity)>;
    [[nodiscard]] DecisionsByQueue decisions(const BrokerTest &isOwn) const;
    [[nodiscard]] ConnectionNotes withAliases(const LegacyCauses &legacy) const; //!< see withLegacyNotes()

    /*! What to store, in order, for an \a edit of \a cause, whose queue is ignored. It replaces the notes that were
        shown under an alias. Other causes that showed those keep their text. \a text: as for ofCause(). */
    [[nodiscard]] QList<std::pair<GroupNoteId, CauseNote>> changesFor(const GroupNoteId &cause, const NoteEdit &edit,
                                                                      const LegacyCauses &legacy,
                                                                      const QString &text = {}) const;

    bool operator==(const ConnectionNotes &) const = default;

private:
    CauseNotes m_untied;
    QHash<QString, CauseNotes> m_byQueue; //!< all that a queue shows, if it has entries of its own
};

} // namespace dlo
