// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! \a text could name a kind of message, and is neither an ID nor a sentence.
[[nodiscard]] bool looksLikeEventType(QByteArrayView text);
//! From a member such as "type" or "eventName". Empty if there is none. Pure; any thread.
[[nodiscard]] QString eventTypeInPayload(QByteArrayView json);
//! The value of a top-level member with "type" in its name, if that is a number or a text with more digits than
//! looksLikeEventType() allows. It may be an ID, so it is no part of a cause.
[[nodiscard]] QString eventCodeInPayload(QByteArrayView json);
[[nodiscard]] QString eventTypeInHeaders(const std::vector<Header> &headers);

} // namespace dlo
