// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/samemessage.h"

#include "command/counted.h"
#include "redrive/plantotals.h"

using namespace Qt::StringLiterals;

namespace dlo::samemessage {

namespace {

QString sentenceOf(const Found &found, bool copies)
{
    const QString are = counted(found.letters, u"dead letter belongs", u"dead letters belong")
        + u" to a message that is already selected: it failed twice, or in another consumer group. "_s;
    if (!copies)
        return are
            + u"Deleting one consumer group's dead letter also deletes the others, which are reported as gone."_s;
    const QString each = u"Each dead letter produces its own copy, and every consumer group receives every copy"_s;
    return found.leftOut > 0 ? are + each
            + u", so only one dead letter of each message is included. The others are not sent. Use "
              "--all-copies to include them all."_s
                             : are + each + u'.';
}

} // namespace

CommandOption option()
{
    return {u"all-copies"_s,
            {},
            u"Send a message once for each consumer group in which it failed. Every "
            "consumer group receives every copy."_s};
}

Found choose(CommandContext &context, const CommandConnection &connection, SavedPlan &plan)
{
    if (plan.head.action == RedriveAction::Remove
        && connection.broker->info().capabilities.removal == RemovalReach::RowOnly)
        return {};
    const auto rules = RepublishRules::of(connection.broker.get(), plan.head.ids);
    const PlanTotals totals = totalsOf(plan.letters, rules, plan.whole);
    Found found{.letters = totals.ofSameMessage};
    if (found.letters == 0)
        return found;
    const bool copies
        = copiesEachLetter(plan.head.action, plan.head.removeOriginal, connection.broker->info().capabilities);
    if (copies && !context.arguments().has(u"all-copies"_s)) {
        plan.letters = totals.onePerMessage;
        found.leftOut = found.letters;
    }
    if (copies)
        context.out().warn(u"same-message"_s, sentenceOf(found, copies));
    else
        context.out().remark(u"same-message"_s, sentenceOf(found, copies));
    return found;
}

} // namespace dlo::samemessage
