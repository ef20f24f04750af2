// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QJsonObject>

#include <optional>

namespace dlo::alertrules {

[[nodiscard]] QJsonObject toJson(const AlertRule &rule);
//! Nothing when a member is of another kind than it should be, or the rule has faults().
[[nodiscard]] std::optional<AlertRule> fromJson(const QJsonObject &object);

//! The members of the rule \a object that fromJson() ignores, as sentences. Empty: none.
[[nodiscard]] QString unknownSettings(const QJsonObject &object);

} // namespace dlo::alertrules
