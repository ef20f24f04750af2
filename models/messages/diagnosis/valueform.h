// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"

//! What kind of thing a JSON value is. Pure functions, any thread.
namespace dlo::valueform {

[[nodiscard]] Violation::Type typeOf(QByteArrayView json);
[[nodiscard]] bool isNumeric(Violation::Type type);
[[nodiscard]] bool isNumber(QByteArrayView text); //!< \a text need not be JSON
[[nodiscard]] bool hasType(QByteArrayView json, Violation::Type type); //!< an integer is also a number
[[nodiscard]] Violation::Format formatOf(QByteArrayView json);
//! The object or array that the JSON string \a json contains, also behind several layers of quotes.
[[nodiscard]] std::optional<QByteArray> quotedContainer(QByteArrayView json);
//! It stands for a value that was not known: null, "", 0, -1, "N/A", the nil UUID or the first day of a calendar.
[[nodiscard]] bool isPlaceholder(QByteArrayView json);

} // namespace dlo::valueform
