// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/brokercheck.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

void BrokerCheck::add(const CheckedMessage &message)
{
    ActionPreview *preview = context().preview.get();
    if (!preview)
        return;
    if (message.isSent())
        preview->addRoute(message.row, message.letter().home(), message.verdict.to);
    if (plan().action != RedriveAction::Push)
        preview->addRemoval(message.letter().address.queue);
    m_rows.push_back(message.row);
}

QCoro::Task<> BrokerCheck::findConsumed()
{
    auto groups = context().preview->dlqConsumers();
    if (groups.empty())
        co_return;
    auto counting = QtConcurrent::run([this, &groups] {
        Finding::Rows passed;
        for (const quint32 row : m_rows) {
            const DeadLetter letter = plan().letters[row];
            for (ConsumerGroup &group : groups) {
                if (!hasPassed(group, letter))
                    continue;
                group.deadLetters = group.deadLetters.value_or(0) + 1;
                passed.push_back(row);
            }
        }
        return passed;
    });
    auto passed = co_await qCoro(counting).takeResult();
    QMap<QString, qsizetype> counts;
    for (const ConsumerGroup &group : groups) {
        if (!group.deadLetters)
            continue;
        counts[group.name] += *group.deadLetters;
        // Spring's @RetryableTopic adds such a group, whose default handler only logs.
        if (!group.name.endsWith(QLatin1StringView("-dlt"), Qt::CaseInsensitive) && !isConsoleConsumer(group.name))
            report().passedBy.push_back(group);
    }
    if (!passed.empty())
        findings().add(Finding::about(finding::alreadyConsumed, std::move(passed), {namelist::ofGroups(counts)})
                           .harmsIf(!report().passedBy.empty()));
}

QCoro::Task<> BrokerCheck::finish()
{
    const auto preview = context().preview;
    if (!preview)
        co_return;
    const ActionPreview::Pace pace{plan().pace.perSecond, plan().pace.canary.has_value()};
    const Findings found = co_await preview->finish(pace);
    for (Finding each : found) {
        each.setArray(FindingArray::Notes);
        findings().add(std::move(each));
    }
    report().differences = preview->differences();
    co_await findConsumed();
}

} // namespace dlo
