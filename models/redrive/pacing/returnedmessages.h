// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/finding.h"
#include "redrive/redriveplan.h"

#include <QPointer>

namespace dlo {

class Journal;

//! A message of a plan that someone else has redriven meanwhile, and that is back in its DLQ as a new dead letter.
struct ReturnedMessage
{
    static constexpr QLatin1StringView changedCode{"changed-by-another"}; //!< why one that isChanged is left out

    DeadLetter letter = {};
    bool isChanged = false; //!< its payload is not known to be the reviewed one
};
using ReturnedMessages = QHash<quint32, ReturnedMessage>; //!< by row

/*! Reads the DLQs of these \a rows of \a plan. A dead letter stands for one of them if it has the same source and
    consumer group, and if its redrive ID names that message. If the message is missing, a dead letter that has arrived
    \a since (by this computer's clock) with the same payload or event ID does too. GUI thread. */
QCoro::Task<Result<ReturnedMessages>> findReturnedMessages(QPointer<Broker> broker,
                                                           std::shared_ptr<const RedrivePlan> plan, Finding::Rows rows,
                                                           EpochMs since);

//! Records that the failed copies of \a run, the keys of \a moved, have become its values. GUI thread.
QCoro::Task<Result<void>> noteFailuresMoved(Journal *journal, qint64 run, QHash<LetterKey, LetterKey> moved);

} // namespace dlo
