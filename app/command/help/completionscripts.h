// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

/*! Scripts that complete commands, options and their fixed values. They run the program only to list the saved
    connections, with `completion connections`. */
namespace dlo::completionscripts {

[[nodiscard]] QString bash(); //!< needs no bash-completion package
[[nodiscard]] QString zsh();
[[nodiscard]] QString fish();

} // namespace dlo::completionscripts
