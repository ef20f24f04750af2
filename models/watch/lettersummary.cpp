// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/lettersummary.h"

#include "letters/errorsignature.h"

#include <QHash>

#include <algorithm>

namespace dlo {

namespace {

struct Collected
{
    QHash<QString, SeenError> errors; //!< by signature
    std::optional<EpochMs> oldest;
    bool allTell = true;

    void take(const ErrorSignatures &signatures, std::optional<EpochMs> failedAt)
    {
        SeenError &seen = errors[signatures.current];
        seen.signature = signatures.current;
        seen.newest = std::max(seen.newest, failedAt);
        if (signatures.legacy)
            seen.legacySignatures.insert(*signatures.legacy);
        if (!failedAt)
            allTell = false;
        else
            oldest = std::min(oldest.value_or(*failedAt), *failedAt);
    }
};

} // namespace

std::map<DepthKey, LetterSummary> summarise(const EntryList &letters)
{
    QHash<QString, ErrorSignatures> signatures; // most letters died of the same few errors
    QHash<DepthKey, Collected> collected;
    for (const auto &letter : letters) {
        const QString error = letter.error();
        auto signature = signatures.constFind(error);
        if (signature == signatures.cend())
            signature = signatures.insert(error, errorSignatures(error));
        collected[{letter.queue(), {}}].take(*signature, letter.failedAt());
        if (!letter.group().isEmpty())
            collected[{letter.queue(), letter.group()}].take(*signature, letter.failedAt());
    }
    std::map<DepthKey, LetterSummary> result;
    for (auto each = collected.cbegin(); each != collected.cend(); ++each) {
        auto &summary = result[each.key()];
        summary.oldest = each->allTell ? each->oldest : std::nullopt;
        summary.errors.assign(each->errors.cbegin(), each->errors.cend());
        std::ranges::sort(summary.errors, std::ranges::greater(),
                          [](const SeenError &error) { return std::pair(error.newest, error.signature); });
    }
    return result;
}

} // namespace dlo
