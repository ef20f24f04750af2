// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dumpformat.h"

namespace dlo::queen {

//! The response of GET /api/v1/dlq, or its rows as jq gives them.
[[nodiscard]] DumpFormat dumpFormat();

} // namespace dlo::queen
