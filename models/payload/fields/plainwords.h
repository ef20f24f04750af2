// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

// Comparing names and values apart from their style. Pure functions, any thread.
namespace dlo {

//! The text of a JSON string, or any other JSON value as it is written.
[[nodiscard]] QString textOfValue(QByteArrayView json);
//! Without white space and zero-width spaces at both ends.
[[nodiscard]] QStringView withoutPadding(QStringView text);
//! Equal for "on hold", "onHold" and "ON_HOLD". Signs and the separators between digits stay: "A-" is not "A".
[[nodiscard]] QString withoutStyle(QStringView text);
//! One letter was added, dropped, replaced or swapped with its neighbour.
[[nodiscard]] bool differsByOneLetter(QStringView a, QStringView b);

} // namespace dlo
