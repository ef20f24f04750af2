// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findhit.h"

#include <QCoroTask>
#include <QPointer>

#include <stop_token>

namespace dlo {

class Journal;

/*! Those of the open \a hits of \a broker that someone else has redriven, as FindState::Redriven with
    LetterFate::RedrivenByOther. See findForeignRedrives() for its limits. GUI thread. */
QCoro::Task<std::vector<FindHit>> hitsRedrivenByOthers(QPointer<Broker> broker, Journal *journal,
                                                       std::vector<FindHit> hits, std::stop_token stop = {});

} // namespace dlo
