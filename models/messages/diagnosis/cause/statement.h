// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

/*! What an exception says, on one line: its first line, or more where that only introduces the reason or a later one
    has the code. A JSON body is reduced to its codes and messages. Pure; any thread. */
[[nodiscard]] QString statementOf(QStringView exception);

} // namespace dlo
