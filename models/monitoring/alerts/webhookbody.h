// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QByteArray>

/*! Request bodies of webhooks. Names and errors stay plain text, and are shortened in all formats but JSON. The text is
   English, since a channel's readers do not share the sender's locale. Pure functions, any thread.

   Sources: Slack's Block Kit reference (text object), the Adaptive Cards 1.2 schema (TextRun), and PagerDuty's OpenAPI
   description of the Events API v2. */
namespace dlo::webhookbody {

enum class Event : std::uint8_t
{
    Fired,
    Test,
    Recovered, //!< the condition no longer holds
    Dismissed, //!< ended without recovering: superseded, acknowledged, or its rule changed
};

//! JSON has no event for the end of an alert. Only PagerDuty needs Dismissed, to close its incident.
[[nodiscard]] bool hasEvent(WebhookFormat format, Event event);
//! The same for every request about one alert: 32 hexadecimal digits. Also PagerDuty's dedup_key.
[[nodiscard]] QString alertId(const AlertRecord &alert);
//! One JSON object: alertId, test, kind, rule, connection, queue, group, value, limit, at (ISO 8601, UTC).
[[nodiscard]] QByteArray json(const AlertRecord &alert, bool test);
//! Applies the built-in masking rules to a cause. The caller applies those of its connection.
[[nodiscard]] Secret of(WebhookFormat format, const WebhookTarget &target, const AlertRecord &alert, Event event);

} // namespace dlo::webhookbody
