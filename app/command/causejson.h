// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/jsonrecord.h"
#include "brokers/failures/failurecause.h"
#include "triage/notes/decision.h"

namespace dlo {

//! Adds "title" and "nextStep".
void describeCause(JsonRecord &json, const QString &title, FailureClass failureClass, bool looksValid);

[[nodiscard]] QByteArray decisionJson(const Decision &decision);

} // namespace dlo
