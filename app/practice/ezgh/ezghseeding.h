// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/ezgh/ezghworld.h"

namespace dlo::practice {

//! Names of the queues that seedEzgh() makes: two sources with one dead-letter queue, and a FIFO pair.
namespace ezghnames {
inline constexpr char orders[] = "orders";
inline constexpr char emails[] = "emails";
inline constexpr char dead[] = "orders-emails-dead";
inline constexpr char payments[] = "payments.fifo";
inline constexpr char paymentsDead[] = "payments-dead.fifo";
} // namespace ezghnames

//! Makes the queues of brokers-http.md 1.7 and \a letters dead letters: most of them standard, every fifth FIFO.
void seedEzgh(EzghWorld &world, int letters, int payloadBytes);

} // namespace dlo::practice
