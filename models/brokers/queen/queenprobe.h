// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queengeneration.h"
#include "brokers/queen/queenlink.h"

namespace dlo::queen {

struct Probed
{
    Generation generation = Generation::Rust16;
    BrokerInfo info = {};
};

/*! Finds out what is at the other end of \a link and what its credential may do; logs in when the credential is a
   user's.

    Sends only what cannot change anything: GET /health (first without the credential, which tells a proxy and does not
    show the credential to a stranger), one read, on 1.x a replay of the row with the nil uuid, which
   no row has (queen-http.md section 1, "Probe suggestion"), on 2.x a seek without a target, and if that is forbidden, a
   push of no items. \a link outlives the call; it is closed before it is destroyed. */
QCoro::Task<Result<Probed>> probeQueen(QueenLink *link);

/*! Capabilities::removalsAtOnce. Before 1.6, a replay holds one database connection while it waits for a second, so as
   many replays as the pool has connections block the broker for all its clients (queen-http.md 3.1). */
QCoro::Task<int> readRemovalLimit(QueenLink *link, Generation generation);

} // namespace dlo::queen
