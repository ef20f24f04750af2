// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriver.h"
#include "session/brokerkey.h"
#include "session/connectionprofile.h"

namespace dlo {

//! Under which names the journal knows what is done through this connection.
[[nodiscard]] inline Redriver::Origin originOf(const ConnectionProfile &profile)
{
    return {.broker = brokerKey(profile), .connection = profile.id, .connectionName = profile.name};
}

} // namespace dlo
