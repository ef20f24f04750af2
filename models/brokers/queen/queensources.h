// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenlists.h"

namespace dlo::queen {

/*! See Broker::sourcesOf(). A dead letter does not name its source, so if \a queue has several, their logs are searched
    for the originals. \a listed has the routes. GUI thread. */
QCoro::Task<Result<QStringList>> findSources(QPointer<QueenLink> link, QueueRows listed, QString queue,
                                             std::vector<DeadLetter> letters);

} // namespace dlo::queen
