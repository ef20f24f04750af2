// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"
#include "base/core/error.h"
#include "views/common/text/sentences.h"

#include <QString>

#include <optional>

namespace dlo {

struct RuleObstacle;

/*! Alerts and their rules as words for a person, translated. Plain text with what comes from outside as visible() shows
   it; never to be shown as rich text. GUI thread. */
namespace alerttexts {

//! "orders / billing", "orders".
[[nodiscard]] QString place(const QString &queue, const QString &group);
//! "2 minutes", "36 hours".
[[nodiscard]] QString duration(qint64 seconds);
//! What was seen, and what the rule allows: "117 dead letters, more than 100".
[[nodiscard]] QString what(const AlertRecord &alert);
//! AlertRecord::detail, or the mask marker in place of a failure cause while its connection is masked.
[[nodiscard]] QString shownDetail(const AlertRecord &alert);
//! "now", "ended 09:41", "acknowledged by ann".
[[nodiscard]] QString state(const AlertRecord &alert);
//! The rule as a sentence: "Alert me when orders has more than 100 dead letters for 2 minutes." \a connection: the name
//! of its connection, empty for all.
[[nodiscard]] QString sentence(const AlertRule &rule, const QString &connection);
//! A name for a rule that has none.
[[nodiscard]] QString usualName(const AlertRule &rule);
//! What is wrong with a rule, for the field it concerns.
[[nodiscard]] QString fault(const AlertRule &rule, alertrules::Fault fault);
//! Why the rule cannot fire, or not everywhere.
[[nodiscard]] QString obstacle(const AlertRule &rule, const RuleObstacle &obstacle);
//! How a command or webhook has failed; see AlertWatch::told().
[[nodiscard]] sentences::Message failure(const AlertRecord &alert, const QString &code, const QString &detail);
//! Why rules could not be read or saved, or alerts not be kept.
[[nodiscard]] sentences::Message ofError(const Error &error);
//! Of a message of the desktop: title and text.
[[nodiscard]] sentences::Message notification(const AlertRecord &alert, bool test);

} // namespace alerttexts

} // namespace dlo
