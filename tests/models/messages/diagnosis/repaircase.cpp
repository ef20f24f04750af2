// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repaircase.h"

#include "support/fakebroker.h"

using namespace Qt::StringLiterals;

namespace dlo::test {

std::optional<FixOffer> RepairCase::offer() const
{
    std::vector<LetterEntry> entries;
    for (const QByteArray &payload : payloads) {
        DeadLetter letter;
        letter.address.queue = u"orders"_s;
        letter.transactionId = QString::number(entries.size());
        letter.payload = Slice::of(requoted(payload));
        letter.error = error;
        entries.push_back(LetterEntry::of(letter));
    }
    FakeBroker broker;
    broker.setExpectations(std::make_shared<QueueExpectations>());
    broker.expectations()->set(u"orders"_s, expected);
    FixSources sources{.shown = entries.front(), .rules = RepublishRules::of(&broker), .held = held, .answer = answer};
    if (!edited.isEmpty())
        sources.edit = MessageEdit{entries.front().letter(), {requoted(payloads.front()), requoted(edited)}};
    return findFixOffer(sources, EntryList(entries), false);
}

QByteArray RepairCase::outcome() const
{
    const auto found = offer();
    if (!found || found->noFix)
        return found && found->noFix == NoFix::IndividualValue ? "individual" : "none";
    if (found->question)
        return "question";
    QByteArrayList results;
    for (const QByteArray &payload : payloads.mid(edited.isEmpty() ? 0 : 1)) {
        auto changed = found->fix.change.apply(requoted(payload));
        results += changed && !changed->unchanged ? changed->bytes.replace('"', '\'') : "-";
    }
    return results.join(' ');
}

} // namespace dlo::test
