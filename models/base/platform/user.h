// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo::platform {

//! The account that runs this process, whatever the environment says; empty when it has no name.
[[nodiscard]] QString userName();

//! This program's folders for the current user. They need not exist.
[[nodiscard]] QString configFolder();
[[nodiscard]] QString dataFolder();
[[nodiscard]] QString cacheFolder();

//! The key of the entry \a name in the user's keychain.
[[nodiscard]] QString keychainKey(const QString &name);

} // namespace dlo::platform
