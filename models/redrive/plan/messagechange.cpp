// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/messagechange.h"

#include "payload/fields/headerchanges.h"
#include "redrive/plan/envelopeheaders.h"
#include "redrive/plan/headerowners.h"

namespace dlo {

std::expected<Changed, Refusal> applyChange(const Change &change, const DeadLetter &letter, const RepublishRules &rules,
                                            const QString &destination)
{
    const auto envelope = change.changesHeaders() ? EnvelopeHeaders::of(letter) : std::nullopt;
    auto changed = change.apply(letter.payload.bytes(), rules.changeContextOf(letter, destination),
                                envelope ? envelope->all() : letter.headers, rules.decoder().settings().headerTypes);
    if (changed && envelope)
        changed = envelope->repack(*std::move(changed));
    if (!changed || !changed->headers)
        return changed;
    if (const auto name = HeaderOwners(letter.headers, *changed->headers, rules.decoder()).firstProtected())
        return std::unexpected(Refusal{.code = Refusal::Code::InvalidField, .pointer = headerPlace(*name)});
    return changed;
}

} // namespace dlo
