// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/groupcontinuation.h"

#include "command/counted.h"
#include "command/letterstream.h"
#include "command/readwarnings.h"
#include "journal/verdict.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isLaterSequence(const QString &one, const QString &other)
{
    return std::pair(one.size(), one) > std::pair(other.size(), other);
}

} // namespace

GroupContinuation::GroupContinuation(const SavedPlan &plan)
    : m_head(plan.head)
    , m_queue(plan.letters.anyKey().queue)
{
    m_head.pace.canary.reset(); // the first run has had it
    for (const DeadLetter &letter : plan.letters)
        notePlanned(letter);
}

CommandOption GroupContinuation::option()
{
    return {u"whole-groups"_s,
            {},
            u"With --run on an SQS FIFO queue: then do the same to the later messages of the same groups, in further "
            "runs, until a message is not done."_s};
}

ExitCode GroupContinuation::check(CommandContext &context, const Capabilities &can, const SavedPlan &plan)
{
    const bool hidesGroups = can.reading == ReadEffect::Received && can.settlement == Settlement::Delete;
    const auto isInGroup = [queue = plan.letters.anyKey().queue](const DeadLetter &letter) {
        return !letter.sequence.isEmpty() && letter.address.queue == queue;
    };
    if (hidesGroups && removesLetter(plan.head.action, plan.head.removeOriginal)
        && std::ranges::all_of(plan.letters, isInGroup)) {
        context.out().note(u"With --whole-groups, the later messages of these groups follow, whatever their failure "
                           "cause. They cannot be counted or previewed until the earlier ones are gone."_s);
        return ExitCode::Done;
    }
    return context.out().failUsage(u"--whole-groups needs a plan that removes messages from one SQS FIFO queue."_s);
}

void GroupContinuation::reportEnd(CommandOutput &out, ExitCode code) const
{
    if (code != ExitCode::Done) {
        out.note(u"The later messages of these groups are still in the DLQ. After this run has ended, make a new plan "
                 "and run it with --whole-groups."_s);
        return;
    }
    out.note(u"%1 done in all."_s.arg(counted(m_planned, u"message", u"messages")));
    if (m_groupsLeft > 0)
        out.note(u"%1 stopped at a message that the plan left out, that is newer than the plan, or that failed "
                 "again."_s.arg(counted(m_groupsLeft, u"group", u"groups")));
}

void GroupContinuation::notePlanned(const DeadLetter &letter)
{
    ++m_planned;
    QString &last = m_lastSequences[letter.address.partition.value_or(QString())];
    if (isLaterSequence(letter.sequence, last))
        last = letter.sequence;
}

QCoro::Task<std::expected<SavedPlan, ExitCode>> GroupContinuation::next(CommandContext *context, Broker *broker,
                                                                        QSet<QString> copies)
{
    m_copies.unite(copies);
    LetterStream stream(*context, *broker, {.queue = m_queue, .whateverItDoes = broker->acceptsReadRisks()},
                        ReadAhead::Allowed);
    std::vector<DeadLetter> followers;
    QSet<QString> ended;
    for (;;) {
        const auto page = co_await stream.next();
        if (!page)
            co_return std::unexpected(context->out().fail(page.error()));
        if (page->empty())
            break;
        for (const DeadLetter &letter : *page) {
            const QString group = letter.address.partition.value_or(QString());
            // A group ends at a message that the plan left out, that is newer than the plan, or that failed again.
            if (!m_lastSequences.contains(group) || !isLaterSequence(letter.sequence, m_lastSequences.value(group))
                || letter.enqueuedAt > broker->clock().fromLocal(m_head.madeAt) || m_copies.contains(letter.messageId))
                ended.insert(group);
            if (!ended.contains(group))
                followers.push_back(letter);
        }
    }
    m_groupsLeft += m_lastSequences.removeIf([&ended](const auto &entry) { return ended.contains(entry.key()); });
    for (const DeadLetter &letter : followers)
        notePlanned(letter);
    if (!followers.empty())
        context->out().note(
            u"Continuing with %1 of the same groups."_s.arg(counted(std::ssize(followers), u"message", u"messages")));
    else if ((!stream.report().areUnseenBehindGroups || stream.unreadable() > 0) && warnOfRead(*context, stream))
        co_return std::unexpected(ExitCode::Incomplete);
    co_return SavedPlan{.head = m_head, .letters = std::move(followers)};
}

} // namespace dlo
