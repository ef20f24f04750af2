// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/action.h"

/*! Queen deletes every dead letter with a transaction ID, also one that has arrived since its list was read: the same
    message in another group, another message with that ID, or a copy that has kept it and failed again at once. */
namespace dlo::surplusrows {

//! It stands for a row that recover() found deleted.
[[nodiscard]] bool isSurplusRow(const LetterKey &key);

/*! After a delete has removed more rows than were known. Adds them to Verdict::alsoRemoved, and reads their messages
    from the broker's log. They enter the trash with the entry's last update. GUI thread. */
QCoro::Task<> recover(Action *action);

} // namespace dlo::surplusrows
