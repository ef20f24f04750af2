// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/progress/destinationcopies.h"

#include <QPointer>

namespace dlo::kafka {

/*! The other groups that have dead-lettered the same records as those of \a copies. One copy serves them all, but a
    plan has only one of their dead letters, so this reads the destination's DLQs. GUI thread. */
QCoro::Task<Result<QStringList>> otherFailedGroups(QPointer<Broker> broker, const DestinationCopies *copies);

} // namespace dlo::kafka
