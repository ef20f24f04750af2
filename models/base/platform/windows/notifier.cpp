// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/notifier.h"

namespace dlo::platform {

//! Notifications belong to a tray icon, and the taskbar always has a tray.
std::unique_ptr<Notifier> Notifier::create(const QString &)
{
    return nullptr;
}

} // namespace dlo::platform
