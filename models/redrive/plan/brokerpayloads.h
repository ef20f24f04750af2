// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "redrive/plan/savedplan.h"

#include <QPointer>

/*! A replay or delete needs payloads only for the trash, and the broker has them for as long as there is anything to
    do. A large run therefore keeps its plan without them (PlanHead::payloadsAtBroker) and reads them when it resumes.
 */
namespace dlo::brokerpayloads {

//! \a plan is large and in memory, and its letters can be listed again without effect and recognised.
[[nodiscard]] bool mayLeaveOut(const SavedPlan &plan, const Capabilities &can);

/*! Reads the queues of \a plan and returns its RedrivePlan::whole. The payloads go into an unnamed file in \a folder.
    A letter that is not found is refused with PayloadLeftOut, unless the list shows that it is gone. \a isWanted is
   asked before each page. Errors: the broker's; Cancelled. GUI thread. */
QCoro::Task<Result<RedrivePlan::LetterFor>> read(QPointer<Broker> broker, RedrivePlan plan, QString folder,
                                                 std::function<bool()> isWanted);

} // namespace dlo::brokerpayloads
