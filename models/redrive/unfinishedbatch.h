// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/verdict.h"
#include "redrive/arrivalsplit.h"
#include "redrive/returnedoriginals.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

#include <vector>

namespace dlo {

class Redriver;

/*! Resolves or settles many unfinished journal entries of one broker, oldest first. Entries overlap unless they could
   affect each other, so what is sent keeps its order. Used by the window and the command line. GUI thread. */
class UnfinishedBatch : public QObject
{
    Q_OBJECT
public:
    enum class Mode : std::uint8_t
    {
        FindOut, //!< Redriver::resolve()
        //! The user says that the requests arrived. A removal that is still due is carried out, and its entry stays
        //! open if that fails.
        Sent,
        //! The user says that they did not arrive, so that the letters can be sent again without another question.
        NotSent,
    };
    enum class Dlqs : std::uint8_t
    {
        OfTheEntries,
        All,
    };
    //! What became of one entry, according to the journal afterwards.
    enum class Status : std::uint8_t
    {
        Closed,
        StillOpen,
        KnownSent, //!< Mode::NotSent, but the broker had accepted the message: left open, untouched
    };
    struct Report
    {
        qint64 entry = 0;
        Status status = Status::StillOpen;
        Verdict verdict = {};
    };
    struct Summary
    {
        qsizetype closed = 0;
        qsizetype stillOpen = 0;
        qsizetype knownSent = 0;
        qsizetype notStarted = 0; //!< after stop(), or after \c linkError
        std::optional<Error> linkError = std::nullopt; //!< why resolving has to be repeated later
        qsizetype returned = 0; //!< of the closed ones: their originals had returned
    };

    UnfinishedBatch(Redriver &redriver, Journal &journal, QObject *parent = nullptr);

    //! Destroying the batch is the same as stop().
    QCoro::Task<Summary> run(std::vector<JournalEntry> entries, Mode mode);
    //! Mode::FindOut for \a entries, and for the ReturnedOriginals of their DLQs or of all.
    QCoro::Task<Summary> resolve(std::vector<JournalEntry> entries, Dlqs dlqs = Dlqs::OfTheEntries);
    //! resolve() for the open entries of one run, before it continues.
    QCoro::Task<Result<Summary>> resolveRun(qint64 id, Dlqs dlqs = Dlqs::OfTheEntries);
    //! The entries that resolveRun() would work on.
    static QCoro::Task<Result<std::vector<JournalEntry>>> openEntriesOf(Journal *journal, qint64 run);
    //! Mode::Sent for what has arrived, then Mode::NotSent for the rest.
    QCoro::Task<Summary> settle(ArrivalSplit split);
    //! The entries in progress are finished; no other is started.
    void stop() { m_stopped = true; }

Q_SIGNALS:
    void reported(const dlo::UnfinishedBatch::Report &report);
    //! By resolve(), before it starts on so many \a entries.
    void searched(const dlo::ReturnedOriginals &found, qsizetype entries);

private:
    QCoro::Task<Summary> work(std::vector<JournalEntry> entries, Mode mode, std::shared_ptr<RecoveryPass> pass);

    QPointer<Redriver> m_redriver;
    QPointer<Journal> m_journal;
    bool m_stopped = false;
};

} // namespace dlo
