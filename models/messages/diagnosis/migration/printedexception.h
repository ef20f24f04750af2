// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

/*! The part of a stack trace that a signature is made of: "Type: message" of the innermost exception, in Python of the
    one raised last. Empty if \a text is no trace. Frozen; see signatures.h. */
[[nodiscard]] QString printedException(QStringView text);

} // namespace dlo
