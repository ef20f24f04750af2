// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "redrive/plannedletters.h"

namespace dlo {

/*! \a letters, with DeadLetter::sourceQueue set for those that failed in one of the reading queues among \a queues.
   Such a queue accepts no messages, so a copy returns to it through its source. A message whose source cannot be told
   is unchanged, and the review asks for its destination. GUI thread. */
QCoro::Task<PlannedLetters> withReadingSources(QPointer<Broker> broker, PlannedLetters letters,
                                               std::vector<Queue> queues);

} // namespace dlo
