// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! The key that the message was first published with. Dead-lettering may have replaced the one of its delivery.
inline constexpr QLatin1StringView routingKeyField("routing-key");

//! The name in "header:NAME"; empty for any other text.
[[nodiscard]] QString headerNameIn(const QString &field);
//! The last header of that name, or routingKeyField. Any thread.
[[nodiscard]] std::optional<QByteArray> headerValue(const std::vector<Header> &headers, const QString &name);

} // namespace dlo
