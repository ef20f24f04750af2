// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

namespace dlo {

//! It shows an incident file or an export. There is no broker behind it, so nothing is sent or monitored.
[[nodiscard]] inline bool isFileConnection(const ConnectionProfile &profile)
{
    return profile.temporary && profile.url.isLocalFile();
}

} // namespace dlo
