// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurecause.h"
#include "base/json/jsonindex.h"

// A database refuses a whole batch of rows because of one. Pure; any thread.
namespace dlo {

//! Whether a payload can speak against an error with this cause: it is a validator's, or about a row.
[[nodiscard]] bool isTestable(const FailureCause &cause);
//! Whether \a error quotes another row than \a payload, or several rows without saying that this one is at fault.
[[nodiscard]] bool mayBeAboutAnotherRow(const QString &error, const JsonIndex &payload);

} // namespace dlo
