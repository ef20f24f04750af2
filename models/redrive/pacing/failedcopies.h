// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"
#include "redrive/redriveplan.h"

namespace dlo {

/*! The copies of a paced run that have failed again, which it sends once more when it slows down or continues after a
    pause. A copy stays in the DLQ if a later message of its partition has got through, or if it keeps failing.
    GUI thread. */
class FailedCopies
{
public:
    using ByRow = QHash<quint32, DeadLetter>;

    enum class Occasion : std::uint8_t
    {
        Resume,
        SlowDown,
    };

    //! Before an interrupted \a run is resumed: records in the journal what has returned since it last looked.
    static QCoro::Task<> search(QPointer<Broker> broker, QPointer<Journal> journal, RunRecord run);

    explicit FailedCopies(Journal &journal)
        : m_journal(&journal)
    { }

    void noteRead(const DeadLetter &copy) { m_known.insert(copy.key(), copy); } //!< saves reading its DLQ again
    void noteProbe(quint32 row) { --m_returns[row]; } //!< its failure says nothing about the message itself
    //! Each of them once.
    QCoro::Task<Result<ByRow>> take(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run,
                                    Occasion occasion);

private:
    QCoro::Task<Result<void>> readMissing(QPointer<Broker> broker, QSet<LetterKey> missing);

    QPointer<Journal> m_journal;
    QHash<LetterKey, DeadLetter> m_known;
    QSet<LetterKey> m_taken;
    QHash<quint32, int> m_returns; //!< by row
    QSet<quint32> m_sentSlower; //!< rows
};

} // namespace dlo
