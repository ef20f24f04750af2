// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/cellvalue.h"

// Reading the identifying field of one message. Any thread; decoding may wait.
namespace dlo {

//! The chosen or saved field for the queue of \a letter. Empty if there is none.
[[nodiscard]] FieldPath savedNameField(const LetterEntry &letter, const MessageDecoder &decoder);
//! Missing unless \a field holds a number or a text that is not blank.
[[nodiscard]] PayloadValue nameValue(FieldReader &message, const FieldPath &field);
//! The same on one line. Empty unless the \a masked version of the message has the same value.
[[nodiscard]] QString nameText(FieldReader &message, FieldReader &masked, const FieldPath &field);

} // namespace dlo
