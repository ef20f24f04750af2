// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/changespecification.h"

namespace dlo {

//! What a file given to `plan` holds.
enum class ChangeFile : std::uint8_t
{
    Patch, //!< --json-patch, --merge-patch
    Saved, //!< --change
};

//! The cause of \a error, with its line and column in the file \a text, and the option to use when another one fits.
[[nodiscard]] QString changeErrorText(const ChangeError &error, const QByteArray &text, ChangeFile file);

} // namespace dlo
