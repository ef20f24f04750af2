// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

class QApplication;

namespace dlo {

struct CommandLine;

/*! Drives the real window through an incident and past the other panes, on the practice broker and in temporary
    folders. Prints each check and saves screenshots. Returns the program's exit code. */
[[nodiscard]] int runTour(QApplication &app, const CommandLine &wanted);

} // namespace dlo
