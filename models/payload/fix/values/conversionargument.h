// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"

#include <expected>

/*! The setting of a conversion as a person types it: the decimal sign, the time zone, the amount or the values. Several
    values are separated by commas. A JSON array of strings can hold any values. */
namespace dlo::conversionargument {

[[nodiscard]] QString of(const step::Convert &convert);
[[nodiscard]] std::expected<step::Convert, ChangeError> applied(step::Convert convert, const QString &argument);

} // namespace dlo::conversionargument
