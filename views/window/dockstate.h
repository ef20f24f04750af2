// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

namespace dlo {

/*! Whether \a state has the structure that QMainWindow::saveState() writes for ungrouped docks. restoreState() trusts
    its input: an area number out of range overwrites memory, and a truncated state stops the layout from working. */
[[nodiscard]] bool isValidDockState(const QByteArray &state);

} // namespace dlo
