// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/abilities.h"
#include "brokers/queen/queengeneration.h"

namespace dlo::queen {

//! Reads GET /api/v1/traces/:partition/:transaction (queen-http.md 7.3). Pure; any thread.
[[nodiscard]] Result<MessageTraces> readTraces(const QByteArray &body, Generation generation);

} // namespace dlo::queen
