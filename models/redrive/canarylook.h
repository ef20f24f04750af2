// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/verdict.h"

#include <QCoroTask>
#include <QPointer>

#include <vector>

namespace dlo {

/*! How many of \a sent have died again, for Canary::look: the lists of dead letters of the queues they went to are
   looked through for the ids they were sent under (SentLetters), which a message keeps when it dies and which are new
   of a copy. Errors: the broker's; Malformed "no-transaction-id" (one was sent under ids that were not told); Timeout
   "list-too-long"; NotFound "no-dead-letter-queue"; Conflict "not-seen" (none was found in a list that has gaps);
   Cancelled "not-connected". Main thread. */
QCoro::Task<Result<int>> countDiedAgain(QPointer<Broker> broker, std::vector<Verdict> sent);

} // namespace dlo
