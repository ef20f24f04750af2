// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <optional>

// Text formats with named fields, rewritten as JSON for searches. There is no way back. Pure functions; any thread.
namespace dlo {

//! Quick. It begins like an object, array or string from PHP's serialize().
[[nodiscard]] bool startsLikePhp(QByteArrayView text);
//! Also after addslashes(), which Symfony Messenger applies. Nothing if \a text is damaged.
[[nodiscard]] std::optional<QByteArray> jsonOfPhp(QByteArrayView text);
//! Of a URL-encoded form or the query of a URL. Nothing if \a text is neither.
[[nodiscard]] std::optional<QByteArray> jsonOfForm(QByteArrayView text);

} // namespace dlo
