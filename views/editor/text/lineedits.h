// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <cstdint>

namespace dlo {

class TextEditor;

//! Edits of the lines that the selection touches. A folded block counts as one line. Each edit is one undo step.
namespace lineedits {

enum class Direction : std::uint8_t
{
    Up,
    Down
};

void move(TextEditor &editor, Direction direction);
void copy(TextEditor &editor, Direction direction); //!< the selection ends up in the copy

} // namespace lineedits

} // namespace dlo
