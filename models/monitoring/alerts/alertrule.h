// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/quiethours.h"
#include "base/core/secret.h"
#include "journal/alertrecord.h"

#include <QString>
#include <QStringList>
#include <QUrl>

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <vector>

namespace dlo {

//! A program to start, without a shell: see alertcommand.h for what may stand in its arguments.
struct AlertCommand
{
    bool enabled = false;
    QString program = {}; //!< an absolute path, or a name to be found in PATH
    QStringList arguments = {};

    bool operator==(const AlertCommand &) const = default;
};

enum class WebhookFormat : std::uint8_t
{
    Json,
    Slack,
    Teams,
    PagerDuty,
};

//! The secret part of a webhook. Slack and Teams authenticate by the URL alone.
struct WebhookTarget
{
    Secret url = {};
    Secret routingKey = {}; //!< PagerDuty only
    Secret authorization = {}; //!< value of the Authorization header; JSON only
};

//! A receiver of POST requests. Its target is the first of \c unsaved, \c secretId and \c url that is set.
struct AlertWebhook
{
    bool enabled = false;
    WebhookFormat format = WebhookFormat::Json;
    std::shared_ptr<const WebhookTarget> unsaved = {}; //!< typed into the form; never written to the file
    QString secretId = {}; //!< key in the keychain. An entry never changes: a new target gets a new key
    QString host = {}; //!< of the target in the keychain, for display
    QUrl url = {}; //!< from a version 1 file, until it has moved to the keychain

    bool operator==(const AlertWebhook &) const = default;
};

//! What a rule does when a broker that it monitors is unreachable.
enum class OutageActions : std::uint8_t
{
    None,
    Desktop, //!< the default of older rules, whose programs and webhooks do not expect this kind of alert
    All,
};

//! When a person wants to be told, of what, and how. A value.
struct AlertRule
{
    QString id = {}; //!< uuid without braces, made once
    QString name = {};
    bool enabled = true;
    QString connection = {}; //!< profile id; empty: every connection
    QString queue = {}; //!< empty: each queue by itself
    QString group = {}; //!< empty: the queue as a whole, or each group for AlertKind::Blocked
    AlertKind kind = AlertKind::Depth;
    //! It is raised above this: dead letters, dead letters a minute, or seconds. Of no meaning to a new error and to
    //! what died again.
    qint64 limit = 100;
    std::optional<qint64> clearBelow = std::nullopt; //!< it ends at or below this; empty: the limit
    std::chrono::seconds holdFor{0}; //!< above the limit for so long before it is raised
    std::chrono::seconds quietFor{900}; //!< none again for the same queue (and group) after one ended
    std::optional<QuietHours> quietHours = std::nullopt; //!< it is listed then, and told afterwards if it still lasts
    bool notify = true; //!< by the desktop
    AlertCommand command = {};
    AlertWebhook webhook = {};
    OutageActions onOutage = OutageActions::Desktop;
    bool ignoresDecided = false; //!< of AlertKind::Depth: messages that are decided or waiting do not count

    bool operator==(const AlertRule &) const = default;
};

namespace alertrules {

//! Longest texts and largest figures of a rule, so that a file cannot make the program heavy.
inline constexpr qsizetype longestName = 200;
inline constexpr qsizetype longestPlace = 4000; //!< a queue's or group's name, a program
inline constexpr qsizetype longestArgument = 4000;
inline constexpr qsizetype mostArguments = 100;
inline constexpr qsizetype mostRules = 500;
inline constexpr qint64 largestLimit = 1'000'000'000'000;
inline constexpr std::chrono::seconds longestHold{86'400};
inline constexpr std::chrono::seconds longestQuiet{30 * 86'400};

//! What a rule can ask for.
inline constexpr std::array conditions{AlertKind::Depth,  AlertKind::Arrivals,  AlertKind::NewSignature,
                                       AlertKind::Oldest, AlertKind::DiedAgain, AlertKind::Blocked};

//! Has it a limit, hysteresis and a time to hold? A new error and what died again are events.
[[nodiscard]] bool hasLimit(AlertKind kind);
//! At or below this an alert ends.
[[nodiscard]] qint64 clearLevel(const AlertRule &rule);
//! Would both ask the same of the same queues? Name, switch, and who is told how, do not matter.
[[nodiscard]] bool sameQuestion(const AlertRule &one, const AlertRule &other);
[[nodiscard]] bool matches(const AlertRule &rule, const QString &connection, const QString &queue,
                           const QString &group);

//! The rule is enabled and applies to this connection.
[[nodiscard]] bool monitors(const AlertRule &rule, const QString &connection);

//! What is wrong with a rule.
enum class Fault : std::uint8_t
{
    Name, //!< missing or too long
    Place, //!< a name is too long
    Limit,
    ClearBelow, //!< above the limit, or negative
    Times,
    QuietHours,
    Command, //!< see alertcommand::fault()
    Webhook, //!< see alertwebhook::fault()
};
//! In the order of the form. What is switched off is not looked at, but must be within its bounds.
[[nodiscard]] std::vector<Fault> faults(const AlertRule &rule);

//! Offered where there is no rule yet; without names, and not switched on by anyone but the person.
[[nodiscard]] std::vector<AlertRule> suggested();

} // namespace alertrules

} // namespace dlo
