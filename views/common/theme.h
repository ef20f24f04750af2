// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPalette>

#include <cstdint>

namespace dlo::theme {

enum class Choice : std::uint8_t
{
    System,
    Light,
    Dark
};

//! Changes the palette of every window, open or not. GUI thread.
void apply(Choice choice);

[[nodiscard]] QPalette darkPalette();
[[nodiscard]] QPalette lightPalette();

//! Whether a QPushButton is filled with the accent colour. By default, a dialog's only accepting button is.
inline constexpr const char *primary = "dloPrimary";

} // namespace dlo::theme
