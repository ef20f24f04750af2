// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/action.h"

//! The requests that change a broker's state, and what their responses mean. The caller keeps the action alive.
namespace dlo::brokerrequests {

//! Publishes, replays, deletes, purges or starts a move. Leaves the action Accepted or Concluded.
QCoro::Task<> send(Action *action);
//! Deletes, acknowledges or marks the dead letter, and concludes the action.
QCoro::Task<> settle(Action *action);

} // namespace dlo::brokerrequests
