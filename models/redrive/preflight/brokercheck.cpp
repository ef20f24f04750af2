// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/brokercheck.h"

#include "base/core/job.h"

#include <ranges>

namespace dlo {

void BrokerCheck::add(const CheckedMessage &message)
{
    ActionPreview *preview = context().preview.get();
    if (!preview)
        return;
    if (message.isSent())
        preview->addRoute(message.row, message.letter().address);
    if (plan().action != RedriveAction::Push)
        preview->addRemoval(message.letter().address.queue);
    if (!context().isRestore(message))
        m_rows.push_back(message.row);
}

QCoro::Task<> BrokerCheck::findConsumed()
{
    auto groups = context().preview->dlqConsumers();
    if (groups.empty())
        co_return;
    const auto passed = co_await onWorker([this, &groups] {
        std::vector<Finding::Rows> byGroup(groups.size());
        for (const quint32 row : m_rows) {
            const DeadLetter letter = plan().letters[row];
            for (const auto &[group, rows] : std::views::zip(groups, byGroup)) {
                if (hasPassed(group, letter))
                    rows.push_back(row);
            }
        }
        return byGroup;
    });
    for (const auto &[group, rows] : std::views::zip(groups, passed)) {
        if (rows.empty() || isConsoleConsumer(group.name))
            continue;
        group.deadLetters = std::ssize(rows);
        // Spring's @RetryableTopic adds such a group, whose default handler only logs.
        const bool mayProcess = !group.name.endsWith(QLatin1StringView("-dlt"), Qt::CaseInsensitive);
        if (mayProcess)
            report().passedBy.push_back(group);
        findings().add(Finding::about(finding::alreadyConsumed, rows, {namelist::quoted({group.name})})
                           .harmsIf(mayProcess)
                           .concerning(group.queue, {group.name}));
    }
}

QCoro::Task<> BrokerCheck::finish()
{
    const auto preview = context().preview;
    if (!preview)
        co_return;
    const ActionPreview::Pace pace{plan().pace.perSecond, plan().pace.canary.has_value()};
    const Findings found = co_await preview->finish(pace);
    for (const Finding &each : found)
        findings().add(each);
    report().differences.insert(preview->differences().cbegin(), preview->differences().cend());
    co_await findConsumed();
}

} // namespace dlo
