// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"

#include <QMap>

#include <chrono>

// Queen's entries of BrokerEndpoint::options (queen-http.md 5.6). Pure; any thread.
namespace dlo::queen {

inline constexpr QLatin1StringView clusterOption("cluster");
inline constexpr QLatin1StringView tenantOption("tenant");
inline constexpr QLatin1StringView maxAgeOption("dlqMaxAgeSeconds");

inline constexpr QByteArrayView tenantHeader("x-queen-tenant");
//! The default of QUEEN_DLQ_MAX_AGE_S. No route reports the value in use.
inline constexpr std::chrono::seconds defaultMaxAge = std::chrono::days(14);

//! The headers that select the cluster and the tenant. The default tenant needs none.
[[nodiscard]] HttpHeaders scopeHeaders(const QMap<QString, QString> &options);
//! How long 2.7 keeps a dead letter. Zero: for ever.
[[nodiscard]] std::chrono::seconds maxAgeOf(const QMap<QString, QString> &options);

} // namespace dlo::queen
