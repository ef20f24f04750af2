// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"
#include "brokers/sourcehistory.h"

namespace dlo {
class Broker;
}

namespace dlo::queen {

/*! SourceHistory::read() by offset: each partition that has a dead letter, from its oldest original to its end.
    Empty if the broker or the credential does not allow that. \a broker lists the other dead letters. GUI thread. */
QCoro::Task<std::optional<SourceHistory::Outcome>> readHistoryByOffset(QPointer<QueenLink> link,
                                                                       QPointer<Broker> broker,
                                                                       const SourceHistory::Request *request);

} // namespace dlo::queen
