// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflightreport.h"

#include <algorithm>

namespace dlo {

void RepublishCounts::add(const OutgoingMessage &message, const QString &queue)
{
    if (message.isUnwrapped) {
        if (unwrapped++ == 0)
            emptyMappedFields = message.emptyMappedFields;
        emptyMappedFields.removeIf(
            [&message](const QString &name) { return !message.emptyMappedFields.contains(name); });
    }
    for (const QString &name : message.stripped)
        ++strippedHeaders[name];
    for (const QString &name : message.resetInHeaders + message.resetInPayload)
        ++resetRetryState[name];
    for (const QString &name : message.notReset)
        ++keptRetryState[name];
    restoredKeys += message.restoresKey ? 1 : 0;
    resetsPayloads = resetsPayloads || !message.resetInPayload.isEmpty();
    if (message.usesDefaultDestination)
        ++defaultDestinations[queue];
}

void RepublishCounts::describe(Findings &findings, bool isKeptByChoice) const
{
    const auto listing = [](const FindingType &type, const QMap<QString, qsizetype> &counts) {
        return Finding(type, counts.isEmpty() ? 0 : std::ranges::max(counts), {namelist::withCounts(counts)});
    };
    const bool isInPayload = std::ranges::all_of(
        keptRetryState.keys(), [](const QString &at) { return at.startsWith(u'/') || at.endsWith(u"Stamp"); });
    findings.addIf(!keptRetryState.isEmpty(),
                   listing(finding::keepsRetryState, keptRetryState).advisesIf(!isKeptByChoice || !isInPayload));
    findings.addCount(finding::unwrapped, unwrapped);
    findings.addCount(finding::keyRestored, restoredKeys);
    findings.addIf(!strippedHeaders.isEmpty(), listing(finding::stripsHeaders, strippedHeaders));
    findings.addIf(!resetRetryState.isEmpty(), listing(finding::resetsRetryState, resetRetryState));
    findings.addIf(!defaultDestinations.isEmpty(), listing(finding::defaultDestination, defaultDestinations));
}

} // namespace dlo
