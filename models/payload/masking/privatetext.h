// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskedmessage.h"

namespace dlo {

//! \a text without what the built-in rules find in it. Any thread.
[[nodiscard]] inline QString withoutPrivateData(const QString &text)
{
    return maskMessage(MaskRules::builtIn(), {.error = text}).error;
}

} // namespace dlo
