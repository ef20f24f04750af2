// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! \a text could name a kind of message, and is neither an ID nor a sentence.
[[nodiscard]] bool looksLikeEventType(QByteArrayView text);
//! From a member such as "type" or "eventName". Empty if there is none. Pure; any thread.
[[nodiscard]] QString eventTypeInPayload(QByteArrayView json);
[[nodiscard]] QString eventTypeInHeaders(const std::vector<Header> &headers);

} // namespace dlo
