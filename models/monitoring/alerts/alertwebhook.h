// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"
#include "base/core/result.h"

#include <QByteArray>
#include <QUrl>

#include <optional>

//! Validation and storage form of webhook targets. Pure functions, any thread.
namespace dlo::alertwebhook {

enum class Fault : std::uint8_t
{
    NotAnAddress,
    NotSecure, //!< http to another computer
    UserOrFragment,
    RoutingKey, //!< missing, or not 32 characters
    Authorization, //!< not a valid header value
};

inline constexpr QLatin1StringView pagerDutyUrl("https://events.pagerduty.com/v2/enqueue");

[[nodiscard]] std::optional<Fault> fault(const QUrl &url);
[[nodiscard]] std::optional<Fault> fault(const WebhookTarget &target, WebhookFormat format);
//! A target in the keychain was checked when it was saved.
[[nodiscard]] std::optional<Fault> fault(const AlertWebhook &webhook);
[[nodiscard]] bool isTooLong(const QUrl &url);
//! It has a target in the keychain or in the file.
[[nodiscard]] bool isSaved(const AlertWebhook &webhook);

[[nodiscard]] QUrl urlOf(const WebhookTarget &target);
[[nodiscard]] WebhookTarget targetOf(const QUrl &url);
//! \a text without the target's secrets, including parts of its path and query.
[[nodiscard]] QString redact(const WebhookTarget &target, const QString &text);

[[nodiscard]] QString newSecretId();
//! The prefix keeps a rule from reading or deleting a connection's password.
[[nodiscard]] bool isSecretId(const QString &id);
//! The keychain entry: a JSON object with url, routingKey and authorization.
[[nodiscard]] Secret pack(const WebhookTarget &target);
//! Malformed "webhook-entry" if \a entry has no URL.
[[nodiscard]] Result<WebhookTarget> unpack(const Secret &entry);

} // namespace dlo::alertwebhook
