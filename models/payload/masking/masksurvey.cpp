// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/masksurvey.h"

#include "payload/masking/messagemasker.h"

namespace dlo {

void MaskSurvey::add(const MaskScan &scan, const MessageDecoder &decoder, bool withDecrypted)
{
    constexpr std::size_t mostSuspects = 100;
    constexpr qsizetype longestExample = 60;
    static const MaskRules suspicious = MaskRules::suspicious();
    ++messages;
    hiddenPayloads += scan.isHidden() && scan.state() != MaskState::Missing ? 1 : 0;
    for (const auto &[rule, values] : scan.hits())
        hidden[rule] += values.size();
    DeadLetter masked = MessageMasker(scan).letter();
    if (masked.protection == Protection::Envelope || (masked.protection != Protection::Plain && !withDecrypted))
        masked.payload = {};
    const MaskScan rest(suspicious, masked, decoder.forPortable());
    for (const auto &[rule, values] : rest.hits()) {
        if (suspects.size() >= mostSuspects && !rule.isPattern() && !suspects.contains(rule))
            continue;
        Suspect &suspect = suspects[rule];
        suspect.values += values.size();
        if (suspect.example.isEmpty())
            suspect.example = std::ranges::min(values).left(longestExample);
    }
}

} // namespace dlo
