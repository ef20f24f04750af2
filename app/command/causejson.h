// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/jsonrecord.h"
#include "brokers/failures/failurecause.h"
#include "triage/notes/decision.h"

namespace dlo {

//! Adds "title" and "nextStep".
inline void describeCause(JsonRecord &json, const QString &title, FailureClass failureClass, bool looksValid)
{
    const auto nextStep = [failureClass, looksValid] -> QString {
        if (looksValid)
            return QStringLiteral("redrive");
        switch (failureClass) {
        case FailureClass::Outage:
            return QStringLiteral("redrive");
        case FailureClass::BadData:
            return QStringLiteral("fix-data");
        case FailureClass::Bug:
            return QStringLiteral("await-deploy");
        case FailureClass::Permanent:
            return QStringLiteral("will-fail-again");
        case FailureClass::Unclassified:
            break;
        }
        return {};
    };
    json.text("title", title).textOrNull("nextStep", nextStep());
}

[[nodiscard]] QByteArray decisionJson(const Decision &decision);

} // namespace dlo
