// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/consumergroupcheck.h"

#include "base/core/job.h"
#include "brokers/brokerregistry.h"
#include "brokers/dlqscan.h"
#include "messages/list/entrylist.h"
#include "redrive/preflight/pastactions.h"
#include "redrive/redriver.h"

#include <QSet>

namespace dlo {

namespace {

//! The same for the dead letters that several groups have of one message.
size_t identityOf(const QString &messageId, const QString &partitionId, const QString &transactionId)
{
    return messageId.isEmpty() ? qHashMulti(0, partitionId, transactionId) : qHash(messageId);
}

size_t identityOf(const DeadLetter &letter)
{
    return identityOf(letter.messageId, letter.address.partitionId, letter.transactionId);
}

} // namespace

void ConsumerGroupCheck::add(const CheckedMessage &message)
{
    if (!message.isSent() || can().deadLetterQueues)
        return;
    Target &target = m_targets[message.queue()];
    const DeadLetter &letter = message.letter();
    const size_t id = identityOf(letter);
    const Address &from = letter.address;
    // A broker may list other failures, such as those of its timers, under a name of its own.
    const auto &preview = context().preview;
    const bool isFed = preview ? preview->isFedBy(from.queue, message.queue()) : from.queue == message.queue();
    const bool goesBack = isFed && !from.group.isEmpty() && from.group != u"__timer__";
    target.copies.push_back({message.row, id, qHash(message.verdict.to.partition), goesBack});
    if (!goesBack)
        return;
    m_isRouted = m_isRouted || from.queue != message.queue();
    target.rowsOfGroup[{from.queue, from.group}].push_back(message.row);
    target.failedIn[{from.queue, from.group}].push_back(id);
    const auto &unlisted = context().unlistedSiblings;
    for (const QString &group : message.otherFailedGroups + (unlisted ? unlisted(letter.key()) : QStringList()))
        target.failedIn[{from.queue, group}].push_back(id);
}

//! Nothing was looked up for a plan that relies on the loaded list. For a worker.
void ConsumerGroupCheck::addListedFailures(const EntryList &listed)
{
    for (const LetterEntry &entry : listed) {
        if (const auto target = m_targets.find(entry.queue()); target != m_targets.end())
            target->failedIn[{entry.queue(), entry.group()}].push_back(
                identityOf(entry.messageId(), entry.partitionId(), entry.transactionId()));
    }
}

//! A filtered group has its dead letters in partitions of its own, so no lookup by address has found them.
QCoro::Task<> ConsumerGroupCheck::readFailures(QString queue, Target *target)
{
    const auto past = co_await context().pastActions();
    for (const PastActions::Action &action : past->actions) {
        if (action.letter.address.queue == queue) // checkEarlierCopies() reports those that were sent
            target->failedIn[{queue, action.letter.address.group}].push_back(identityOf(action.letter));
    }
    const bool hasWholeList = m_targets.contains(queue) && !m_isRouted && context().usesLoadedList()
        && context().listed.coverage == LoadedList::Coverage::Queues;
    if (!broker() || (hasWholeList && plan().action != RedriveAction::Push))
        co_return;
    DlqScan scan(broker(),
                 {.query = {.queue = queue},
                  .ahead = ReadAhead::Allowed,
                  .budget = {.deadline = QDeadlineTimer(Redriver::listTimeout)},
                  .isWanted = [stop = context().stop.get_token()] { return !stop.stop_requested(); }});
    while (scan.outcome().end == DlqScan::End::NotReached) {
        const auto rows = co_await scan.next();
        if (!rows)
            break;
        for (const DeadLetter &row : *rows)
            target->failedIn[{queue, row.address.group}].push_back(identityOf(row));
    }
}

//! Nor does the journal refuse a message that was sent for a group with another partition.
QCoro::Task<> ConsumerGroupCheck::checkEarlierCopies(QString queue, const Target *target)
{
    const auto past = co_await context().pastActions();
    auto comparing = onWorker([&] {
        QMultiHash<size_t, QString> partitions; // by message
        for (const PastActions::Action &action : past->actions) {
            if (!action.copy.transactionId.isEmpty() && action.destination == queue
                && !action.letter.messageId.isEmpty())
                partitions.insert(identityOf(action.letter), action.letter.address.partitionId);
        }
        Finding::Rows rows;
        for (const Copy &copy : target->copies) {
            if (copy.goesBack && partitions.contains(copy.message)
                && !partitions.contains(copy.message, plan().letters.columns(copy.row).partitionId))
                rows.push_back(copy.row);
        }
        return rows;
    });
    if (Finding::Rows rows = co_await comparing; !rows.empty())
        findings().add(Finding::about(finding::originalAndCopy, std::move(rows))
                           .because(tr("A copy was sent for another consumer group, and it reaches them all.")));
}

//! For a worker.
Finding ConsumerGroupCheck::repeatsIn(const QString &queue, const Target &target, Receivers receivers)
{
    Finding::Rows rows;
    QMap<QString, qsizetype> counts; // by group
    for (const auto &[reader, received] : receivers.asKeyValueRange()) {
        Messages failed = target.failedIn.value(reader);
        std::ranges::sort(failed);
        if (received)
            std::ranges::sort(*received);
        QSet<size_t> repeated;
        for (const Copy &copy : target.copies) {
            if (copy.goesBack && !std::ranges::binary_search(failed, copy.message)
                && (!received || std::ranges::binary_search(*received, copy.row))) {
                rows.push_back(copy.row);
                repeated.insert(copy.message);
            }
        }
        // A reading queue answers for all its groups.
        if (const QString &name = reader.first == queue ? reader.second : reader.first; !repeated.isEmpty())
            counts.insert(name, std::max(counts.value(name), repeated.size()));
    }
    if (rows.empty())
        return Finding(finding::allGroups, std::ssize(target.copies), {queue}).harmsIf(false);
    return Finding::about(finding::allGroups, std::move(rows), {queue})
        .because(tr("These groups did not fail the original, so they would process it twice: %1.")
                     .arg(namelist::ofGroups(counts)))
        .concerning(queue, counts.keys());
}

//! A single copy hides nothing in a partition where the group has caught up.
QCoro::Task<> ConsumerGroupCheck::checkConflation(const Target *target, ConsumerGroup group)
{
    std::vector<PartitionLag> lags;
    if (broker())
        lags = (co_await broker()->partitionLags(group.queue, group.name)).value_or(lags);
    const Finding::Rows rows = co_await onWorker([&] {
        QHash<size_t, QSet<size_t>> caughtUp; // the messages of each such partition
        for (const PartitionLag &each : lags) {
            if (each.lag == 0)
                caughtUp.insert(qHash(each.partition), {});
        }
        for (const Copy &copy : target->copies) {
            if (const auto messages = caughtUp.find(copy.partition); messages != caughtUp.end())
                messages->insert(copy.message);
        }
        Finding::Rows shared;
        for (const Copy &copy : target->copies) {
            if (caughtUp.value(copy.partition).size() != 1)
                shared.push_back(copy.row);
        }
        return shared;
    });
    const QStringList name{groupDisplayName(group.name)};
    findings().add(rows.empty() ? Finding(finding::conflatingGroup, std::ssize(target->copies), name).harmsIf(false)
                                : Finding::about(finding::conflatingGroup, rows, name).concerning(group.queue));
}

QCoro::Task<> ConsumerGroupCheck::checkTarget(QString queue, Target *target, std::vector<ConsumerGroup> groups)
{
    bool hasGroups = false;
    Receivers receivers;
    for (const ConsumerGroup &group : groups) {
        if (group.queue != queue)
            continue;
        hasGroups = true;
        receivers.insert({queue, group.name}, std::nullopt);
        if (group.conflates)
            co_await checkConflation(target, group);
    }
    bool hasFilters = false;
    const auto compare = [&, preview = context().preview] {
        const auto filtered = preview ? preview->filteredReceivers(queue) : QMap<Reader, Finding::Rows>();
        hasFilters = !filtered.isEmpty();
        for (const auto &[name, rows] : filtered.asKeyValueRange())
            receivers.insert(name, rows);
        return repeatsIn(queue, *target, receivers);
    };
    Finding repeats = co_await onWorker(compare);
    if (hasFilters && repeats.isHarm()) {
        QSet<QString> queues;
        for (const auto readers = receivers.keys(); const Reader &reader : readers)
            queues.insert(reader.first);
        for (const QString &each : std::as_const(queues))
            co_await readFailures(each, target);
        repeats = co_await onWorker(compare);
    }
    findings().add(std::move(repeats));
    if (hasFilters && !plan().overrides.sendsAgain())
        co_await checkEarlierCopies(queue, target);
    // A group is listed for its position in a partition, so a queue without any shows none.
    bool showsGroups = hasGroups || !broker() || !broker()->info().listGap();
    if (const QStringList names{queue};
        showsGroups && !hasGroups && !m_isRouted && !target->rowsOfGroup.isEmpty() && broker()) {
        const auto found = co_await broker()->queuesNamed(names);
        showsGroups = !found || found->empty() || found->front().partitions != 0;
    }
    for (const auto &[reader, rows] : target->rowsOfGroup.asKeyValueRange()) {
        if (!receivers.contains(reader))
            findings().add(showsGroups ? Finding::about(finding::groupMissing, rows,
                                                        {groupDisplayName(reader.second), reader.first})
                                       : Finding(finding::groupsUnchecked, 0, {queue}));
    }
}

QCoro::Task<> ConsumerGroupCheck::finish()
{
    if (m_targets.isEmpty())
        co_return;
    auto &groups = context().readings->groups;
    bool hasFailed = false;
    if (!groups && broker() && can().can(Ability::ListGroups)) {
        if (auto listed = co_await broker()->groups())
            groups = *std::move(listed);
        else
            hasFailed = isTransient(listed.error());
    }
    if (groups && groups->size() > 1 && context().usesLoadedList()) {
        co_await onWorker([this] { addListedFailures(*context().listed.entries); });
    }
    for (auto [queue, target] : m_targets.asKeyValueRange()) {
        if (groups) {
            co_await checkTarget(queue, &target, *groups);
        } else {
            findings().add(Finding(finding::allGroups, std::ssize(target.copies), {queue}).harmsIf(false));
            findings().add({finding::groupsUnchecked, 0, {queue}});
        }
        if (hasFailed)
            findings().addRows(finding::checkFailed,
                               target.rowsOfGroup | std::views::join | std::ranges::to<Finding::Rows>(), {queue});
    }
}

} // namespace dlo
