// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"
#include "redrive/redriveplan.h"

namespace dlo {

/*! The copies of a paced run that have failed again, which it sends once more when it slows down, continues after a
    pause, or ends a wait for recovery. A copy stays in the DLQ if it keeps failing or, before the end, if a later
    message of its partition has got through. GUI thread. */
class FailedCopies
{
public:
    using ByRow = QHash<quint32, DeadLetter>;
    //! Of one message, between two actions of the user. Probes leave the last one for after the recovery.
    static constexpr int mostSends = 12;

    enum class Occasion : std::uint8_t
    {
        Resume,
        SlowDown,
        End,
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
    [[nodiscard]] bool wasOvertaken(quint32 row) const { return m_overtaken.contains(row); } //!< taken at the End

    //! How many more probes the message of \a row may be, as of the latest take().
    [[nodiscard]] int probesLeft(quint32 row) const { return std::max(0, mostSends - 1 - m_sends.value(row)); }
    void resetSends() { m_sends.clear(); }

private:
    struct Candidate
    {
        quint32 row = 0;
        LetterKey failure = {};
        bool isOvertaken = false;
    };

    QCoro::Task<Result<std::vector<Candidate>>> candidates(std::shared_ptr<const RedrivePlan> plan, qint64 run,
                                                           Occasion occasion);
    [[nodiscard]] bool admit(const Candidate &copy, Occasion occasion);
    QCoro::Task<Result<void>> readMissing(QPointer<Broker> broker, QSet<LetterKey> missing);

    QPointer<Journal> m_journal;
    QHash<LetterKey, DeadLetter> m_known;
    QSet<LetterKey> m_taken;
    // By row:
    QHash<quint32, int> m_sends; //!< that have failed
    QHash<quint32, int> m_returns; //!< after a pause, without those of probes
    QSet<quint32> m_sentWithoutPause;
    QSet<quint32> m_overtaken;
};

} // namespace dlo
