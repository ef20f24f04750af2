// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/text/sentences.h"

#include <optional>

namespace dlo::sentences {

//! Of the file with the rules for alerts (AlertRuleStore), translated; nothing for any other error. ofError() knows it
//! too.
[[nodiscard]] std::optional<Message> ofAlertRules(const Error &error);

} // namespace dlo::sentences
