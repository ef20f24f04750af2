// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/action.h"

//! Purge and server-side redrive: one request for all dead letters of a queue. Each function concludes its action.
namespace dlo::queueactions {

QCoro::Task<> purge(Action *action);
QCoro::Task<> move(Action *action);

// After an unknown outcome. Neither is ever repeated, because it would reach what has arrived since.
QCoro::Task<> resolvePurge(Action *action);
QCoro::Task<> resolveMove(Action *action);

} // namespace dlo::queueactions
