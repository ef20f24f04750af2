// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/grouptexts.h"

#include "views/common/text/causetexts.h"
#include "views/common/text/diagnosistexts.h"
#include "views/common/text/fixtexts.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::grouptexts {

namespace {

// Where translators find the texts of this file.
struct Groups
{
    Q_DECLARE_TR_FUNCTIONS(dlo::Groups)
};

using plantexts::number;

//! A string of a payload that would be taken for something else without its quotes.
bool needsQuotes(const QString &text)
{
    bool isNumber = false;
    text.toDouble(&isNumber);
    return isNumber || text.isEmpty() || text != text.trimmed() || text == "true"_L1 || text == "false"_L1
        || text == "null"_L1 || text.startsWith(u'(');
}

//! Of those that are no text: what there is instead.
QString inBrackets(GroupValue::Kind kind)
{
    switch (kind) {
    case GroupValue::Kind::Object:
        return Groups::tr("(object)");
    case GroupValue::Kind::Array:
        return Groups::tr("(array)");
    case GroupValue::Kind::Missing:
        return Groups::tr("(missing)");
    case GroupValue::Kind::Several:
        return Groups::tr("(multiple values)");
    case GroupValue::Kind::NotJson:
        return Groups::tr("(not JSON)");
    case GroupValue::Kind::NoPayload:
        return Groups::tr("(no payload)");
    default:
        return Groups::tr("(unknown)");
    }
}

bool isText(GroupValue::Kind kind)
{
    return kind == GroupValue::Kind::Text || kind == GroupValue::Kind::Number || kind == GroupValue::Kind::Literal;
}

QString ofPayload(const GroupValue &value)
{
    if (!isText(value.kind))
        return inBrackets(value.kind);
    const QString text = visible(value.text);
    if (value.kind == GroupValue::Kind::Text && needsQuotes(value.text))
        return u'"' + text + u'"';
    return value.isWhole ? text : text + u'…';
}

} // namespace

QString by(const GroupBy &by)
{
    switch (by.kind) {
    case GroupBy::Kind::Signature:
        return Groups::tr("Failure cause");
    case GroupBy::Kind::Queue:
        return Groups::tr("Queue");
    case GroupBy::Kind::Group:
        return Groups::tr("Consumer group");
    case GroupBy::Kind::Partition:
        return Groups::tr("Partition");
    case GroupBy::Kind::Field:
        break;
    }
    return visible(by.field.text());
}

QString value(const GroupBy &by, const GroupValue &value)
{
    if (by.kind == GroupBy::Kind::Field)
        return ofPayload(value);
    if (value.kind == GroupValue::Kind::Unknown && by.kind == GroupBy::Kind::Signature)
        return Groups::tr("(no error text)");
    if (!isText(value.kind))
        return inBrackets(value.kind);
    return by.kind == GroupBy::Kind::Group ? sentences::groupName(value.text) : visible(value.text);
}

QString title(const GroupBy &by, const LetterGroup &group)
{
    const QString text = group.maskedText.isEmpty() ? value(by, group.value) : visible(group.maskedText);
    return by.kind == GroupBy::Kind::Signature ? causetexts::title(text) : text;
}

QString share(double share)
{
    const double percent = share * 100;
    if (percent > 0 && percent < 1)
        return Groups::tr("< 1%");
    if (percent < 100 && percent > 99)
        return Groups::tr("> 99%");
    return Groups::tr("%1%", "percent").arg(number(std::lround(percent)));
}

QString amount(const GroupBy &by, qint64 groups, qint64 messages)
{
    const QString counted = Groups::tr("%Ln message(s)", nullptr, int(messages));
    return by.kind == GroupBy::Kind::Signature
        ? Groups::tr("%Ln cause(s), %1", "%1 is a count of messages", int(groups)).arg(counted)
        : Groups::tr("%Ln value(s), %1", "%1 is a count of messages", int(groups)).arg(counted);
}

QString amount(const LetterGroups &groups)
{
    QString all = amount(groups.by, qint64(groups.groups.size()) + groups.untoldGroups, groups.letters);
    if (groups.untoldGroups == 0)
        return all;
    return Groups::tr("%1 (top %2 shown; %Ln message(s) in the rest)", nullptr, int(groups.untoldLetters))
        .arg(all, number(qint64(groups.groups.size())));
}

QString stepText(const CauseStep &step)
{
    switch (step.kind) {
    case CauseStep::Kind::ReviewFix: {
        const QStringList lines = describeChange(step.fix.change).split(u'\n');
        QString summary = lines.size() > 1 ? QString(lines.first() + u", …"_s) : lines.first();
        const QString pattern = Groups::tr("Review fix: %1");
        if (pattern == u"Review fix: %1") // A translated step may begin with a noun that keeps its capital.
            summary.replace(0, 1, summary.left(1).toLower());
        return pattern.arg(step.fix.name.isEmpty() ? summary : visible(step.fix.name));
    }
    case CauseStep::Kind::FillIn:
        return Groups::tr("Fill in from CSV…");
    case CauseStep::Kind::EditOne:
        return Groups::tr("Edit one message");
    case CauseStep::Kind::Redrive:
        return Groups::tr("Redrive…");
    case CauseStep::Kind::RedriveValid:
        return Groups::tr("Redrive %Ln valid message(s)…", nullptr, int(step.valid));
    case CauseStep::Kind::RedriveAfterDeploy:
        return Groups::tr("Redrive after a deploy…");
    case CauseStep::Kind::FailsAgain:
        return Groups::tr("Will probably fail again");
    case CauseStep::Kind::Decided:
        return Groups::tr("Review decision…");
    case CauseStep::Kind::ShowMessages:
        break;
    }
    return Groups::tr("Show messages");
}

QString stepReason(const CauseStep &step)
{
    switch (step.kind) {
    case CauseStep::Kind::ReviewFix: {
        QString reason = step.evidence ? fixtexts::evidence(*step.evidence) : describeChange(step.fix.change);
        if (step.source == FixOffer::Source::Held)
            reason = Groups::tr("This fix has held for the same cause before.");
        return step.valid > 0 ? QString(reason + u' ' + describeVerdicts(step.valid)) : reason;
    }
    case CauseStep::Kind::FillIn:
        return Groups::tr("Each message needs its own value.");
    case CauseStep::Kind::EditOne:
        return Groups::tr("The payload is at fault. Your edit of one message becomes a fix for the others.");
    case CauseStep::Kind::Redrive:
        return causetexts::advice(FailureClass::Outage);
    case CauseStep::Kind::RedriveValid:
        return describeVerdicts(step.valid);
    case CauseStep::Kind::RedriveAfterDeploy:
        return causetexts::advice(FailureClass::Bug);
    case CauseStep::Kind::FailsAgain:
        return causetexts::advice(FailureClass::Permanent);
    case CauseStep::Kind::Decided:
    case CauseStep::Kind::ShowMessages:
        break;
    }
    return {};
}

} // namespace dlo::grouptexts
