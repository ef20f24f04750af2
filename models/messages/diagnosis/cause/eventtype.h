// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! \a text could name a kind of message, and is neither an ID nor a sentence.
[[nodiscard]] bool looksLikeEventType(QByteArrayView text);
//! What a JSON text says about its kind. Each is empty if there is none.
struct PayloadTypes
{
    QString named = {}; //!< from a member such as "type" or "eventName"
    QString conventional = {}; //!< from the place where a framework or service keeps it, such as a job's class

    [[nodiscard]] static PayloadTypes of(QByteArrayView json); //!< pure; any thread
};
//! The value of a top-level member with "type" in its name, if that is a number or a text with more digits than
//! looksLikeEventType() allows. It may be an ID, so it is no part of a cause.
[[nodiscard]] QString eventCodeInPayload(QByteArrayView json);
//! From a header with one of the usual names.
[[nodiscard]] QString eventTypeInHeaders(const std::vector<Header> &headers);
//! From the header of a framework, or else from any other that is named like an event type.
[[nodiscard]] QString conventionalTypeInHeaders(const std::vector<Header> &headers);

} // namespace dlo
