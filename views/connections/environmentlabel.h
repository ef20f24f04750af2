// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

struct ConnectionProfile;

//! The word beside a connection's name: "production", "staging", "development" or "file".
[[nodiscard]] QString environmentLabel(const ConnectionProfile &profile);

} // namespace dlo
