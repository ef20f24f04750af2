// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/consumergroupcheck.h"

#include "brokers/brokerregistry.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

void ConsumerGroupCheck::add(const CheckedMessage &message)
{
    if (!message.isSent() || can().deadLetterQueues)
        return;
    Target &target = m_targets[message.queue()];
    target.rows.push_back(message.row);
    const DeadLetter &letter = message.letter();
    const size_t id = qHash(letter.messageId.isEmpty() ? letter.rowId : letter.messageId);
    target.messages.push_back(id);
    target.partitions.insert(message.verdict.to.partition);
    const Address &from = letter.address;
    // A broker may list other failures, such as those of its timers, under a name of its own.
    if (from.queue != message.queue() || from.group.isEmpty() || from.group == u"__timer__")
        return;
    target.rowsOfGroup[from.group].push_back(message.row);
    target.failedIn[from.group].push_back(id);
    const auto &unlisted = context().unlistedSiblings;
    for (const QString &group : message.otherFailedGroups + (unlisted ? unlisted(letter.key()) : QStringList()))
        target.failedIn[group].push_back(id);
}

void ConsumerGroupCheck::checkTarget(const QString &queue, const Target &target,
                                     const std::vector<ConsumerGroup> &groups)
{
    QSet<QString> readers;
    QMap<QString, qsizetype> duplicates; // by group
    for (const ConsumerGroup &group : groups) {
        if (group.queue != queue)
            continue;
        readers.insert(group.name);
        // In another queue, the copy is new to every group.
        const auto failed = target.failedIn.constFind(group.name);
        if (const auto processed
            = std::ssize(target.messages) - (failed == target.failedIn.cend() ? 0 : std::ssize(*failed));
            processed > 0 && !target.failedIn.isEmpty())
            duplicates.insert(group.name, processed);
    }
    const QString detail = tr("These groups did not fail the original, so they process it twice: %1.");
    findings().add(Finding(finding::allGroups, std::ssize(target.rows), {queue})
                       .because(duplicates.isEmpty() ? QString() : detail.arg(namelist::ofGroups(duplicates)))
                       .harmsIf(!duplicates.isEmpty()));
    for (const auto &[group, rows] : target.rowsOfGroup.asKeyValueRange()) {
        if (!readers.contains(group))
            findings().add(Finding::about(finding::groupMissing, rows, {groupDisplayName(group), queue}));
    }
}

//! A single copy hides nothing in a partition where the group has caught up.
QCoro::Task<> ConsumerGroupCheck::checkConflation(const Target *target, ConsumerGroup group)
{
    std::vector<PartitionLag> lags;
    if (broker() && target->partitions.size() == std::ssize(target->messages))
        lags = (co_await broker()->partitionLags(group.queue, group.name)).value_or(lags);
    const auto caughtUp = std::ranges::count_if(lags, [target](const PartitionLag &each) {
        return each.lag == 0 && target->partitions.contains(each.partition);
    });
    findings().add(Finding::about(finding::conflatingGroup, target->rows, {groupDisplayName(group.name)})
                       .harmsIf(caughtUp < target->partitions.size()));
}

QCoro::Task<> ConsumerGroupCheck::finish()
{
    if (m_targets.isEmpty())
        co_return;
    auto counting = QtConcurrent::run([targets = std::move(m_targets)] mutable {
        const auto removeRepeats = [](Messages &messages) {
            std::ranges::sort(messages);
            messages.erase(std::ranges::unique(messages).begin(), messages.end());
        };
        for (Target &target : targets) {
            removeRepeats(target.messages);
            std::ranges::for_each(target.failedIn, removeRepeats);
        }
        return targets;
    });
    auto &groups = context().readings->groups;
    if (!groups && broker() && can().can(Ability::ListGroups)) {
        if (auto listed = co_await broker()->groups())
            groups = *std::move(listed);
    }
    m_targets = co_await qCoro(counting).takeResult();
    for (const auto &[queue, target] : std::as_const(m_targets).asKeyValueRange()) {
        if (groups) {
            checkTarget(queue, target, *groups);
            for (const std::vector<ConsumerGroup> all = *groups; const ConsumerGroup &group : all) {
                if (group.conflates && group.queue == queue)
                    co_await checkConflation(&target, group);
            }
        } else {
            findings().add(Finding(finding::allGroups, std::ssize(target.rows), {queue}).harmsIf(false));
            findings().add({finding::groupsUnchecked, 0, {queue}});
        }
    }
}

} // namespace dlo
