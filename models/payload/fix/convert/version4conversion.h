// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"
#include "payload/fields/refusal.h"

namespace dlo {

//! The JSON \a value as change format 4 converted it. Stored changes must keep giving these bytes.
[[nodiscard]] std::expected<QByteArray, Refusal::Code> convertedAsInVersion4(const step::Convert &conversion,
                                                                             QByteArrayView value);

} // namespace dlo
