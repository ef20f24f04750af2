// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/action.h"

//! What the way in which a broker settles a dead letter (delete, acknowledge or mark) requires of the sender.
namespace dlo::settlementprotocol {

enum class Check : std::uint8_t
{
    None,
    BeforeIntent, //!< it may take long, and a crash during it must leave no unknown outcome
    AfterIntent,
};

[[nodiscard]] Check checkOf(const Action &action);
//! Concludes a claimed action whose dead letter is gone, or must not be settled.
QCoro::Task<> check(Action *action);
//! check() is repeated right before the request.
[[nodiscard]] bool checkExpires(const Action &action);
//! Settling destroys the original, so it waits until the journal has recorded the accepted copy.
[[nodiscard]] bool isDestructive(const Action &action);

} // namespace dlo::settlementprotocol
