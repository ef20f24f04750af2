// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/redriveresult.h"
#include "redrive/redriveclock.h"
#include "redrive/redriverows.h"

#include <QList>
#include <QMap>

#include <deque>
#include <vector>

namespace dlo {

//! The state of each message of a run or its preflight, the counts, and the rate.
class RunTally
{
public:
    using Time = RedriveClock::Time;
    explicit RunTally(std::size_t letters);

    [[nodiscard]] const RedriveRow &row(std::size_t row) const { return m_rows[row]; }
    //! For the attempts and the verdict. The state changes through put().
    [[nodiscard]] RedriveRow &edit(std::size_t row) { return m_rows[row]; }
    [[nodiscard]] const RedriveCounts &counts() const { return m_counts; }
    [[nodiscard]] const QMap<QString, qsizetype> &alsoRemoved() const { return m_alsoRemoved; }

    void put(std::size_t row, RowState state, const LetterRefusal &why = {});
    void noteSideEffects(quint32 row, const Verdict &verdict);
    //! \a row counts as SentNotRemoved until a cascading delete at the address of \a letter removes it too.
    void noteDeferred(quint32 row, const LetterKey &letter);
    //! Completes the deferred removals at that address, and counts one side effect for each of \a otherGroups.
    void noteRemoved(const LetterKey &letter, const QStringList &otherGroups);
    [[nodiscard]] bool hasDeferred() const { return !m_deferred.isEmpty(); }
    void noteResolved(quint32 row, const JournalEntry &entry);
    [[nodiscard]] bool hasChanges() const { return !m_changed.isEmpty(); }
    //! The rows that were put() since the last call.
    [[nodiscard]] QList<qsizetype> takeChanges();

    void restartRate(Time now) { m_runningSince = now; }
    void noteEnded(Time now);
    //! Letters a second that ended, over the last seconds.
    [[nodiscard]] double rate(Time now) const;

private:
    RedriveRows m_rows;
    QHash<LetterKey, QList<quint32>> m_deferred; //!< rows by address
    RedriveCounts m_counts;
    QMap<QString, qsizetype> m_alsoRemoved;
    QList<qsizetype> m_changed;
    std::vector<bool> m_isChanged;
    Time m_runningSince{0};
    std::deque<std::pair<Time, qsizetype>> m_ends; //!< how many ended, by when
};

//! The letter was not sent as asked.
[[nodiscard]] bool isFailure(RowState state);

} // namespace dlo
