// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dlqscan.h"
#include "support/await.h"

namespace dlo::test {

inline std::vector<LetterEntry> scanToEnd(DlqScan &scan)
{
    std::vector<LetterEntry> all;
    while (const auto page = await(scan.nextEntries()))
        all.insert(all.end(), page->begin(), page->end());
    return all;
}

inline DlqScan::Filter scanFilter(LetterPredicate matches)
{
    return [matches = std::move(matches)](const LetterEntry &entry) {
        return matches(entry) ? DlqScan::Match::Yes : DlqScan::Match::No;
    };
}

inline DlqScan::Filter payloadFilter(const QByteArray &part)
{
    return scanFilter([part](const LetterEntry &entry) { return entry.payload().value_or("").contains(part); });
}

} // namespace dlo::test
