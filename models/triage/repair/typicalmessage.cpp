// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/typicalmessage.h"

#include "base/core/messagememo.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/readablepayload.h"
#include "triage/repair/fixtrial.h"
#include "triage/repair/suggestion.h"

#include <algorithm>

namespace dlo {

namespace {

//! What would be suggested for \a message alone; empty if nothing. No value if its payload is not at fault.
std::optional<Readings> readingsOfMessage(const LetterEntry &message, const MessageDecoder &decoder)
{
    const MessageMemo memo;
    const Diagnosis diagnosis = diagnose(message, decoder);
    if (diagnosis.verdict != Diagnosis::Verdict::Blamed)
        return std::nullopt;
    const auto payload = readPayload(message.letter(), decoder);
    if (!payload)
        return Readings();
    if (!diagnosis.isBrokenJson() && diagnosis.faults.empty())
        return std::nullopt;
    const auto suggestion = suggestFix(payload->text, diagnosis, {}, expectationsFor(message, decoder));
    return suggestion ? suggestion->readings : Readings();
}

} // namespace

LetterEntry typicalMessage(const LetterEntry &first, const LetterList &messages, const MessageDecoder &decoder)
{
    constexpr size_t sampled = 24;
    const auto own = messages.size() > 1 ? readingsOfMessage(first, decoder) : std::nullopt;
    if (!own)
        return first;
    std::vector<LetterEntry> fixable;
    std::vector<Readings> fixes;
    for (const LetterEntry &message : sampleOf(messages, sampled)) {
        if (!message.handling().isOpen() || message.queue() != first.queue() || message.group() != first.group())
            continue;
        if (auto readings = readingsOfMessage(message, decoder); readings && !readings->empty()) {
            fixable.push_back(message);
            fixes.push_back(*std::move(readings));
        }
    }
    const auto countOf = [&fixes](const Readings &readings) { return std::ranges::count(fixes, readings); };
    const auto commonest = std::ranges::max_element(fixes, {}, countOf);
    if (commonest == fixes.end() || countOf(*commonest) <= (own->empty() ? 0 : 2 * std::max(countOf(*own), 1Z)))
        return first;
    return fixable[size_t(commonest - fixes.begin())];
}

} // namespace dlo
