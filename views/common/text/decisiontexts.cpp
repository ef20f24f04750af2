// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/decisiontexts.h"

#include "base/core/displaytime.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/visibletext.h"
#include "payload/fix/stepvalues.h"
#include "payload/masking/displaymask.h"
#include "views/common/text/conditiontexts.h"
#include "triage/decisions/coverage.h"
#include "views/common/text/sentences.h"

#include <QCoreApplication>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo::decisiontexts {

namespace {
struct DecisionTexts
{
    Q_DECLARE_TR_FUNCTIONS(DecisionTexts)
};

QString actionOf(const Decision &decision)
{
    switch (decision.kind) {
    case Decision::Kind::Redrive:
        return DecisionTexts::tr("Redrive");
    case Decision::Kind::Fix:
        return visible(decision.label);
    case Decision::Kind::Delete:
        return DecisionTexts::tr("Delete");
    case Decision::Kind::Wait:
        break;
    }
    return {};
}

QString typeName(const QString &type)
{
    if (type.isEmpty())
        return DecisionTexts::tr("(none)", "event type");
    return type.startsWith(u'#') ? DecisionTexts::tr("(encrypted)", "event type") : visible(type); // see eventTypeOf()
}
} // namespace

QString summary(const Decision &decision)
{
    if (!decision.unreadable.isEmpty())
        return DecisionTexts::tr("A decision that cannot be read");
    const QString action = actionOf(decision);
    if (decision.until && (action.isEmpty() || decision.until > QDateTime::currentMSecsSinceEpoch())) {
        const QString time = DisplayTime::dateAndMinute(*decision.until);
        return action.isEmpty() ? DecisionTexts::tr("Until %1", "a time, or an event such as a release").arg(time)
                                : DecisionTexts::tr("%1 after %2", "an action and a time").arg(action, time);
    }
    if (decision.awaitsRecovery)
        return action.isEmpty() ? DecisionTexts::tr("Until it recovers")
                                : DecisionTexts::tr("%1 when it recovers", "an action").arg(action);
    return action.isEmpty()
        ? DecisionTexts::tr("Until %1", "a time, or an event such as a release").arg(visible(decision.label))
        : action;
}

QString author(const QString &colleague)
{
    return colleague.isEmpty() ? QString() : DecisionTexts::tr("by %1", "a colleague").arg(visible(colleague));
}

QString detail(const Decision &decision, int heldRuns, int judgedRuns)
{
    QStringList parts{decision.needsReview() && !decision.by.isEmpty()
                          ? DecisionTexts::tr("by %1, not yet reviewed by you").arg(visible(decision.by))
                          : author(decision.by)};
    if (decision.kind == Decision::Kind::Delete)
        parts += DecisionTexts::tr("“%1”", "a quoted reason").arg(visible(decision.label));
    else if (judgedRuns > 0)
        parts += DecisionTexts::tr("held %1 of %Ln time(s)", nullptr, judgedRuns).arg(heldRuns);
    return sentences::dotted(parts);
}

QString line(const Decision &decision)
{
    const QString more = detail(decision);
    return more.isEmpty() ? summary(decision) : QString(summary(decision) + u" · "_s + more);
}

QString scope(const Decision &decision)
{
    constexpr qsizetype mostTypes = 5;
    QStringList types;
    for (const QString &type : decision.eventTypes.mid(0, mostTypes))
        types += typeName(type);
    types.removeDuplicates();
    if (decision.eventTypes.size() > mostTypes)
        types += u"…"_s;
    QStringList parts;
    if (!types.isEmpty() && decision.eventTypes != QStringList{QString()})
        parts += DecisionTexts::tr("Event types: %1").arg(types.join(u", "_s));
    if (!decision.filter.isEmpty())
        parts += DecisionTexts::tr("Filter: %1").arg(visible(decision.filter));
    // Masking rules may have been added since the values were stored.
    const bool showsValues = !DisplayMask::instance().hasRules() || DisplayMask::instance().isRevealed();
    if (decision.needsReview())
        parts += decision.by.isEmpty() ? DecisionTexts::tr("Covers nothing until it is reviewed again")
                                       : DecisionTexts::tr("Covers nothing until you have reviewed it");
    else if (decision.hasConditions())
        parts += DecisionTexts::tr("Conditions: %1").arg(conditiontexts::line(decision.conditions(), showsValues));
    return parts.join(u" · "_s);
}

QString label(CauseShare::Reason reason)
{
    switch (reason) {
    case CauseShare::Reason::OtherType:
        return DecisionTexts::tr("New type");
    case CauseShare::Reason::OutsideFilter:
        return DecisionTexts::tr("Not covered");
    case CauseShare::Reason::NotReviewed:
        return DecisionTexts::tr("Not reviewed");
    case CauseShare::Reason::NotChecked:
        return DecisionTexts::tr("Not checked");
    case CauseShare::Reason::FixDoesNotFit:
        return DecisionTexts::tr("Fix does not fit");
    case CauseShare::Reason::FailedAgain:
        return DecisionTexts::tr("Failed again");
    case CauseShare::Reason::Surge:
        return DecisionTexts::tr("Unusually many");
    case CauseShare::Reason::Expiring:
        return DecisionTexts::tr("About to expire");
    case CauseShare::Reason::WaitIsOver:
        return DecisionTexts::tr("Wait is over");
    case CauseShare::Reason::Recovered:
        return DecisionTexts::tr("Has stopped");
    case CauseShare::Reason::LeftBehind:
        return DecisionTexts::tr("Left behind");
    case CauseShare::Reason::Unreadable:
        return DecisionTexts::tr("Decision unreadable");
    case CauseShare::Reason::None:
        break;
    }
    return {};
}

QString explanation(const CauseShare &share)
{
    switch (share.reason) {
    case CauseShare::Reason::OtherType:
        return DecisionTexts::tr("The decision for this cause does not cover this event type.");
    case CauseShare::Reason::OutsideFilter:
        return DecisionTexts::tr("These messages do not match the filter of the decision for this cause.");
    case CauseShare::Reason::NotReviewed:
        if (share.decision)
            return DecisionTexts::tr(
                       "%1 has decided on “%2”. That applies to you once you have reviewed and remembered it.")
                .arg(visible(share.decision->by), summary(*share.decision));
        return DecisionTexts::tr(
            "These messages differ from the reviewed ones in their consumer group, routing key or content.");
    case CauseShare::Reason::NotChecked:
        return DecisionTexts::tr("These messages have not been read since the decision for this cause was made.");
    case CauseShare::Reason::FixDoesNotFit:
        return DecisionTexts::tr("The remembered fix does not repair these messages.");
    case CauseShare::Reason::FailedAgain:
        return DecisionTexts::tr("These messages have been redriven, and have failed again.");
    case CauseShare::Reason::Surge:
        return DecisionTexts::tr("%1 failed within a day. The usual number is %2.")
            .arg(QLocale().toString(share.perDay),
                 QLocale().toString(share.decision.and_then(&Decision::usualPerDay).value_or(0)));
    case CauseShare::Reason::Expiring:
        return DecisionTexts::tr("Some of the waiting messages expire within a day.");
    case CauseShare::Reason::WaitIsOver:
        return DecisionTexts::tr("The time that it waited for has passed.");
    case CauseShare::Reason::Recovered:
        return DecisionTexts::tr("No message has failed with this cause for an hour.");
    case CauseShare::Reason::LeftBehind:
        return DecisionTexts::tr("The last run of the decision left these messages in the DLQ. Its review says why.");
    case CauseShare::Reason::Unreadable:
        if (share.decision && !share.decision->filter.isEmpty())
            return DecisionTexts::tr("A decision for this cause filters by \"signature:\", so none is carried out. "
                                     "Forget it in the overview, and decide again with \"cause:\".");
        return DecisionTexts::tr("A decision for this cause is damaged or from a newer version, so none is carried "
                                 "out. Upgrade, or forget it in the overview.");
    case CauseShare::Reason::None:
        break;
    }
    return {};
}

QString obstacle(RememberObstacle obstacle)
{
    switch (obstacle) {
    case RememberObstacle::PartOfCause:
        return DecisionTexts::tr("The decision would cover messages that are not in this review. Select all messages "
                                 "of the cause, or all that match a filter.");
    case RememberObstacle::Unidentified:
        return DecisionTexts::tr("Some of these messages have neither an error text nor an event type, so later ones "
                                 "could not be told from valid messages.");
    case RememberObstacle::IndividualValues:
        return DecisionTexts::tr("This change has values for individual messages, and would fit no later ones.");
    case RememberObstacle::KeepsOriginals:
        return DecisionTexts::tr("The originals stay in the DLQ, so the decision would send them again.");
    case RememberObstacle::TooManyCauses:
        return DecisionTexts::tr("These messages have more than 100 causes.");
    case RememberObstacle::DecryptedCause:
        break;
    }
    return DecisionTexts::tr("The text of the cause may contain decrypted values, which are not written to disk.");
}

PlanHead named(PlanHead head)
{
    if (!head.name.isEmpty() || head.change.isNone())
        return head;
    // A name is shown unmasked, so it must not quote a value.
    const ChangeSpecification &change = head.change.specification();
    const bool isDescribed = change.steps.size() == 1 && !change.decrypted && !containPayloadValues(change.steps);
    head.name = isDescribed ? describeChange(head.change).section(u'\n', 0, 0) : DecisionTexts::tr("Fix and redrive");
    return head;
}

} // namespace dlo::decisiontexts
