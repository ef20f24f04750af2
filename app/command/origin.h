// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "redrive/redriver.h"
#include "session/connectionprofile.h"

namespace dlo {

//! Under which names the journal knows what is done through this connection.
[[nodiscard]] inline Redriver::Origin originOf(const CommandConnection &connection)
{
    return {.broker = *connection.key, .connection = connection.profile.id, .connectionName = connection.profile.name};
}

} // namespace dlo
