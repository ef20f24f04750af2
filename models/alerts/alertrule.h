// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "alerts/quiethours.h"
#include "journal/alertrecord.h"

#include <QString>
#include <QStringList>
#include <QUrl>

#include <chrono>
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

//! An address that is told by POST, see alertwebhook.h.
struct AlertWebhook
{
    bool enabled = false;
    QUrl url = {};

    bool operator==(const AlertWebhook &) const = default;
};

//! When a person wants to be told, of what, and how. A value.
struct AlertRule
{
    QString id = {}; //!< uuid without braces, made once
    QString name = {};
    bool enabled = true;
    QString connection = {}; //!< profile id; empty: every connection
    QString queue = {}; //!< empty: each queue by itself
    QString group = {}; //!< empty: the queue as a whole
    AlertKind kind = AlertKind::Depth;
    //! It is raised above this: dead letters, dead letters a minute, or seconds. Of no meaning to a new error and to
    //! what died again.
    qint64 limit = 100;
    std::optional<qint64> clearBelow = std::nullopt; //!< it ends at or below this; empty: 80 % of the limit
    std::chrono::seconds holdFor{0}; //!< above the limit for so long before it is raised
    std::chrono::seconds quietFor{900}; //!< none again for the same queue (and group) after one ended
    std::optional<QuietHours> quietHours = std::nullopt; //!< it is listed then, and told afterwards if it still lasts
    bool notify = true; //!< by the desktop
    AlertCommand command = {};
    AlertWebhook webhook = {};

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

//! Has it a limit, hysteresis and a time to hold? A new error and what died again are events.
[[nodiscard]] bool hasLimit(AlertKind kind);
//! At or below this an alert ends.
[[nodiscard]] qint64 clearLevel(const AlertRule &rule);
//! Would both ask the same of the same queues? Name, switch, and who is told how, do not matter.
[[nodiscard]] bool sameQuestion(const AlertRule &one, const AlertRule &other);
[[nodiscard]] bool matches(const AlertRule &rule, const QString &connection, const QString &queue,
                           const QString &group);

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
