// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/lettersummary.h"

#include "diagnosis/cause.h"
#include "letters/groups/maskedgroups.h"
#include "watch/oldestletters.h"

#include <QHash>

#include <algorithm>

namespace dlo {

std::map<DepthKey, LetterSummary> summarise(const EntryList &letters, const MessageDecoder &decoder,
                                            const MaskRules &masks)
{
    QHash<DepthKey, QHash<QString, SeenError>> collected; // then by signature
    const auto take = [&collected](const DepthKey &key, const ErrorSignatures &of, std::optional<EpochMs> failedAt) {
        SeenError &seen = collected[key][of.current];
        seen.signature = of.current;
        seen.newest = std::max(seen.newest, failedAt);
        for (const QString &alias : of.aliases)
            seen.legacySignatures.insert(alias);
    };
    for (const auto &letter : letters) {
        const ErrorSignatures &cause = signaturesOf(letter, decoder);
        // Only the broker's time: a send time or a wrong stated time could make a new error look old.
        take({letter.queue(), {}}, cause, letter.failedAt());
        if (!letter.group().isEmpty())
            take({letter.queue(), letter.group()}, cause, letter.failedAt());
    }
    const OldestLetters::Table oldest = OldestLetters::of(letters, {});
    std::map<DepthKey, LetterSummary> result;
    for (const auto &[key, errors] : collected.asKeyValueRange()) {
        auto &summary = result[key] = {{errors.cbegin(), errors.cend()}, oldest[key].oldest};
        std::ranges::sort(summary.errors, std::ranges::greater(),
                          [](const SeenError &error) { return std::pair(error.newest, error.signature); });
    }
    const auto masked = maskCauses(letters, masks, decoder);
    for (const auto &[queue, causes] : masked.asKeyValueRange())
        result[{queue, {}}].maskedCauses = causes;
    return result;
}

} // namespace dlo
