// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/maskedkey.h"
#include "journal/journal.h"

#include <QPointer>

namespace dlo {

//! One run, or one user's single actions of one kind, as far as they concern a failure cause.
struct CauseAction
{
    EpochMs at = 0; //!< when the first message was begun
    RedriveAction action = RedriveAction::Replay;
    qint64 run = 0; //!< 0: single actions
    QString who = {};
    bool isSideEffect = false; //!< the broker removed these dead letters along with others
    qint64 done = 0;
    qint64 notDone = 0; //!< refused, failed, already gone or a duplicate
    qint64 open = 0; //!< in progress, or the outcome is unknown
    qint64 failedAgain = 0; //!< as recorded so far
    QString queue = {};
    QString cause = {}; //!< causeOf()
    bool lacksPayload = false; //!< so \c cause is that of the error alone
    QList<qint64> entries = {}; //!< of single actions
    QString verdict = {}; //!< translated; see redrivesummary::withVerdicts()

    [[nodiscard]] bool concerns(const FailureCause &other) const
    {
        return lacksPayload ? mayHaveCause(other, cause) : matchesMaskedKey(cause, other.key);
    }
};

struct CauseActions
{
    static constexpr qint64 mostEntries = 200'000; //!< the newest entries of the journal that are searched

    std::vector<CauseAction> actions = {}; //!< oldest first
    bool isComplete = true; //!< false: there are older entries
};

/*! What the journal has on messages of \a queue at \a broker whose causeOf() is \a cause; without one, on all
   queues or causes. Messages erased from the trash no longer have an error text and are not found. Reads in short
   pieces on the journal's worker. Errors are those of Journal. GUI thread. */
QCoro::Task<Result<CauseActions>> readCauseActions(QPointer<Journal> journal, QString broker,
                                                   std::optional<QString> queue, std::optional<QString> cause,
                                                   MessageDecoder decoder = {});

} // namespace dlo
