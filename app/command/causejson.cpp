// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/causejson.h"

#include "views/common/text/conditiontexts.h"

namespace dlo {

namespace {

//! An array of alternatives, each an array of conditions. Null for a decision that needs none.
QByteArray conditionsJson(const Decision &decision)
{
    if (!decision.hasConditions())
        return "null";
    QByteArrayList alternatives;
    for (const Likeness &likeness : decision.conditions().likenesses) {
        QList<conditiontexts::Shown> shown = conditiontexts::of(likeness);
        if (!decision.conditions().removed.contains(Conditions::structure))
            shown += {Conditions::structure, conditiontexts::structure()};
        QByteArrayList records;
        for (const auto &[name, text] : std::as_const(shown))
            records += JsonRecord().text("name", name).text("text", text).take();
        alternatives += '[' + records.join(',') + ']';
    }
    return '[' + alternatives.join(',') + ']';
}

} // namespace

void describeCause(JsonRecord &json, const QString &title, FailureClass failureClass, bool looksValid)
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

QByteArray decisionJson(const Decision &decision)
{
    return JsonRecord()
        .text("kind", decision.unreadable.isEmpty() ? QString(storedName(decision.kind)) : QStringLiteral("unreadable"))
        .textOrNull("label", decision.label)
        .texts("eventTypes", decision.eventTypes)
        .textOrNull("filter", decision.filter)
        .number("untilMs", decision.until)
        .flag("awaitsRecovery", decision.awaitsRecovery)
        .raw("conditions", conditionsJson(decision))
        .take();
}

} // namespace dlo
