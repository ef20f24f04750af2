// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <cstdint>

class QMimeData;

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
void remove(TextEditor &editor);
void indent(TextEditor &editor); //!< without a selection, at the cursor
//! Starts a new line with the same indentation, or with more after an opening bracket.
void breakLine(TextEditor &editor);

void copyToClipboard(TextEditor &editor);
//! Lines from copyToClipboard() go above the current one, unless there is a selection to replace.
void paste(TextEditor &editor, const QMimeData &source);

} // namespace lineedits

} // namespace dlo
