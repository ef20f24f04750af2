// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/canarycheck.h"

#include "verification/verifier.h"

#include <ranges>

namespace dlo {

void CanaryCheck::add(const CheckedMessage &message)
{
    if (!plan().pace.canary || !message.isSent())
        return;
    ++m_sent;
    m_isPolled |= message.isPolled;
    DestinationCopies &copies = m_destinations[message.queue()];
    copies.queue = message.queue();
    copies.origins.insert(message.letter().address.queue);
    copies.addOriginal(message.letter(), message.verdict.to.partition);
    copies.dropsSecondFailure = copies.dropsSecondFailure || message.dropsSecondFailure;
}

QCoro::Task<> CanaryCheck::finish()
{
    const auto canary = plan().pace.canary;
    if (!canary || canary->look || m_sent <= canary->letters || !broker())
        co_return;
    const auto all = m_destinations | std::views::values;
    const std::vector copies(all.begin(), all.end());
    const auto predicted = co_await Verifier::predict(broker(), copies);
    const Verification obstacle
        = predicted.value_or(Verification{.reason = Verification::Reason::ReadFailed, .queue = copies.front().queue});
    if (obstacle.reason != Verification::Reason::None
        && !(m_isPolled && obstacle.reason == Verification::Reason::NoConsumer))
        findings().add(Finding(finding::canaryUnverifiable, 0, {obstacle.reasonText()}).because(obstacle.advice()));
}

} // namespace dlo
