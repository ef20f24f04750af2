// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/destinationcheck.h"

#include <algorithm>

namespace dlo {

void DestinationCheck::add(const CheckedMessage &message)
{
    const DeadLetter &letter = message.letter();
    if (can().deadLetterQueues && (plan().action != RedriveAction::Push || plan().copy.restores))
        m_dlqs[letter.address.queue].push_back(message.row);
    if (!message.isSent())
        return;
    const RedrivePlan &part = plan().partFor(message.row);
    ++report().destinations[{message.queue(), part.to ? part.to->partition : QString()}];
    Target &target = m_targets[message.queue()];
    if (!can().deadLetterQueues && (plan().action == RedriveAction::Push || message.queue() != letter.address.queue))
        target.elsewhere.push_back(message.row);
    if (message.isPlainText)
        target.plainTexts.push_back(message.row);
    if (message.isPlainText && message.queue() != letter.home().queue)
        target.movedPlainTexts.push_back(message.row);
    target.isPlainTextAskedFor &= !message.isPlainText || part.copy.sendsPlainText;
    m_restoresWithoutSource
        |= !plan().copy.restores && !part.to && message.request.pushes() && context().isRestore(message);
    m_withoutFailureData += message.message.content.losesFailureData ? 1 : 0;
}

QCoro::Task<QueueRole> DestinationCheck::roleOf(QString queue)
{
    QHash<QString, QueueRole> &roles = context().readings->roles;
    if (broker() && !roles.contains(queue)) {
        const auto role = co_await broker()->role(queue);
        roles.insert(queue, role.value_or(QueueRole::Unknown));
    }
    co_return roles.value(queue, QueueRole::Unknown);
}

QCoro::Task<> DestinationCheck::checkRoles()
{
    std::vector<QCoro::Task<QueueRole>> ofDestinations;
    if (can().deadLetterQueues && plan().action == RedriveAction::Republish) {
        for (const QStringList queues = m_targets.keys(); const QString &queue : queues)
            ofDestinations.push_back(roleOf(queue));
    }
    for (const auto &[dlq, rows] : std::as_const(m_dlqs).asKeyValueRange()) {
        const QueueRole role = co_await roleOf(dlq);
        if (role != QueueRole::DeadLetter)
            findings().add(Finding::about(finding::liveQueue, rows).harmsIf(role != QueueRole::Unknown));
    }
    findings().addIf(m_restoresWithoutSource, finding::destinationIsOtherDlq);
    for (const auto &lookup : ofDestinations)
        findings().addIf(co_await lookup == QueueRole::DeadLetter, finding::destinationIsOtherDlq);
}

void DestinationCheck::checkTarget(const QString &queue, const Target &target)
{
    const auto &queues = context().readings->queues;
    const Queue *known = nullptr;
    if (queues) {
        const auto found = std::ranges::find(*queues, queue, &Queue::name);
        known = found == queues->cend() ? nullptr : &*found;
    }
    // A push creates a queue, unless dead letters have queues of their own.
    if (!target.elsewhere.empty() && !known && queues) {
        report().newQueues.append(queue);
        findings().addRows(finding::newQueue, target.elsewhere, {namelist::quoted({queue})});
    } else if (!target.elsewhere.empty() && !known) {
        findings().add(
            Finding(finding::destinationUnchecked, 0, {queue}).because(tr("If it does not, sending creates it.")));
    }
    if (target.plainTexts.empty())
        return;
    const auto encrypts = known ? known->encrypted : std::nullopt;
    const QString detail = !encrypts ? tr("It is unknown whether the destination queue encrypts them at rest.")
        : *encrypts ? tr("The destination queue encrypts them again, but only if the broker has a key.")
                    : tr("The destination queue stores them unencrypted.");
    // A message's own queue has encrypted it before.
    const Finding::Rows &rows = encrypts || target.movedPlainTexts.empty() ? target.plainTexts : target.movedPlainTexts;
    findings().add(Finding::about(finding::plainText, rows)
                       .because(detail)
                       .concerning(queue)
                       .harmsIf(!encrypts.value_or(target.movedPlainTexts.empty()) && !target.isPlainTextAskedFor));
}

QCoro::Task<> DestinationCheck::finish()
{
    co_await checkRoles();
    // Where dead letters have queues of their own, Broker::accepts() refuses a destination that does not exist.
    if (!context().readings->queues && !can().deadLetterQueues && can().can(Ability::ListQueues) && broker()
        && !m_targets.isEmpty() && (plan().to || plan().parts || plan().pushes())) {
        if (auto queues = co_await broker()->queues())
            context().readings->queues = *std::move(queues);
    }
    for (const auto &[queue, target] : std::as_const(m_targets).asKeyValueRange())
        checkTarget(queue, target);
    findings().addCount(finding::sourceNotKept, m_withoutFailureData);
}

} // namespace dlo
