// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/duplicatecheck.h"

#include "journal/entries/twinremovals.h"
#include "brokers/progress/failurefinder.h"

#include <algorithm>

namespace dlo {

void DuplicateCheck::add(const CheckedMessage &message)
{
    if (plan().action != RedriveAction::Republish || !message.isKnown || !broker())
        return;
    const auto twins = broker()->twinsOf(message.verdict.letter);
    if (!twins || (twins->count == 1 && !message.message.mayRecur))
        return;
    m_twins[twins->content].rows.push_back(message.row);
    m_twins[twins->content].mayRecur = message.message.mayRecur;
}

QCoro::Task<bool> DuplicateCheck::mayHaveRestartedSince(EpochMs time)
{
    constexpr EpochMs second = 1000;
    time -= time % second; // one question for the messages of a batch
    if (const auto earlier = m_restarts.upperBound(time); earlier != m_restarts.begin() && !*std::prev(earlier))
        co_return false;
    if (const auto later = m_restarts.lowerBound(time); later != m_restarts.end() && *later)
        co_return true;
    const auto finder = broker() ? broker()->failureFinder() : nullptr;
    DestinationCopies sent;
    sent.firstSentAt = time;
    sent.hasTransient = true;
    auto restart = FailureFinder::Restart::Unknown;
    if (finder)
        restart = co_await finder->restartSince(&sent);
    m_restarts.insert(time, restart != FailureFinder::Restart::NothingLost);
    co_return m_restarts.value(time);
}

//! Identical messages are renumbered, so only their count shows that a broker crash has brought some back.
QCoro::Task<> DuplicateCheck::finish()
{
    const auto countOf = [this](const LetterKey &key) {
        return broker() ? broker()->twinsOf(key).value_or(Broker::Twins()).count : 0;
    };
    Finding::Rows returned;
    for (const auto &[content, twins] : std::as_const(m_twins).asKeyValueRange()) {
        const Finding::Rows &rows = twins.rows;
        if (!context().journal)
            co_return;
        const LetterKey key = plan().letters.key(rows.back());
        const JournalEntry entry{.broker = context().origin.broker, .letter = key};
        const auto removed = co_await twinRemovals(context().journal, entry, content);
        const auto accountsForAll
            = [&](const TwinRemoval &each) { return countOf(each.letter) >= std::ssize(*removed) + countOf(key); };
        bool mayBeBack = !removed || (!removed->empty() && std::ranges::none_of(*removed, accountsForAll));
        if (mayBeBack && removed && twins.mayRecur && std::ranges::all_of(*removed, &TwinRemoval::isDone))
            mayBeBack
                = co_await mayHaveRestartedSince(std::ranges::max(*removed, {}, &TwinRemoval::changedAt).changedAt);
        if (mayBeBack)
            std::ranges::copy(rows, std::back_inserter(returned));
    }
    findings().addRows(finding::identicalSent, std::move(returned));
}

} // namespace dlo
