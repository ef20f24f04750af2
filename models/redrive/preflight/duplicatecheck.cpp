// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/duplicatecheck.h"

#include "journal/entries/twinremovals.h"

#include <algorithm>

namespace dlo {

void DuplicateCheck::add(const CheckedMessage &message)
{
    if (plan().action != RedriveAction::Republish || !message.isKnown || !broker())
        return;
    if (const auto twins = broker()->twinsOf(message.verdict.letter); twins && twins->count > 1)
        m_twins[twins->content].push_back(message.row);
}

//! Identical messages are renumbered, so only their count shows that a broker crash has brought some back.
QCoro::Task<> DuplicateCheck::finish()
{
    const auto countOf = [this](const LetterKey &key) {
        return broker() ? broker()->twinsOf(key).value_or(Broker::Twins()).count : 0;
    };
    Finding::Rows returned;
    for (const auto &[content, rows] : std::as_const(m_twins).asKeyValueRange()) {
        if (!context().journal)
            co_return;
        const LetterKey key = plan().letters.key(rows.back());
        const JournalEntry entry{.broker = context().origin.broker, .letter = key};
        const auto removed = co_await twinRemovals(context().journal, entry, content);
        const auto accountsForAll
            = [&](const TwinRemoval &each) { return countOf(each.letter) >= std::ssize(*removed) + countOf(key); };
        if (!removed || (!removed->empty() && std::ranges::none_of(*removed, accountsForAll)))
            std::ranges::copy(rows, std::back_inserter(returned));
    }
    findings().addRows(finding::identicalSent, std::move(returned));
}

} // namespace dlo
