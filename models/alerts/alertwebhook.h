// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/alertrecord.h"

#include <QByteArray>
#include <QUrl>

#include <optional>

namespace dlo {

/*! What a webhook may be and what it is told. The rules are kept in a file, so an address holds no user, no password
   and no query, and nothing but its kind, place and figures is told of an alert: no error text, which may hold anything
   that was in a letter. Pure functions, any thread. */
namespace alertwebhook {

enum class Fault : std::uint8_t
{
    NotAnAddress,
    NotSecure, //!< http to another computer
    HoldsSecret, //!< a user, a password, or a query
};

[[nodiscard]] std::optional<Fault> fault(const QUrl &url);
[[nodiscard]] bool isTooLong(const QUrl &url);

//! The same for each try of the same alert, so that who is told twice can tell: 32 hexadecimal digits.
[[nodiscard]] QString alertId(const AlertRecord &alert);
//! One JSON object: alertId, test, kind, rule, connection, queue, group, value, limit, at (ISO 8601, UTC).
[[nodiscard]] QByteArray body(const AlertRecord &alert, bool test);

} // namespace alertwebhook

} // namespace dlo
