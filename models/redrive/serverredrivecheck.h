// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/observation.h"
#include "redrive/plannedletters.h"

#include <QPointer>

namespace dlo {

//! Whether the broker is itself redriving a DLQ of \a letters. A run would then send some of them a second time.
QCoro::Task<Observation<>> isServerRedriveRunning(QPointer<Broker> broker, PlannedLetters letters);

} // namespace dlo
