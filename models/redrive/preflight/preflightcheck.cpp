// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflightcheck.h"

#include "brokers/messageidentity.h"
#include "redrive/preflight/pastactions.h"
#include "brokers/failures/failureformats.h"
#include "messages/list/statedredrive.h"

#include <algorithm>

namespace dlo {

std::shared_ptr<PreflightReadings> PreflightReadings::narrowedTo(const Finding::Rows &rows)
{
    if (!narrowed || narrowedRows != rows) {
        narrowed = nullptr; // or else the copy would keep it
        narrowed = std::make_shared<PreflightReadings>(*this);
        narrowed->presence = std::make_shared<PresenceCheck>();
        narrowed->overtakesListed.reset();
        narrowedRows = rows;
    }
    return narrowed;
}

QCoro::Task<std::shared_ptr<const PastActions>> PreflightContext::pastActions() const
{
    const auto shared = readings;
    if (!shared->pastActions) {
        const FailureRules rules = broker ? broker->failureRules() : FailureRules();
        auto past = co_await PastActions::read(journal, origin.broker, rules);
        shared->pastActions = std::make_shared<const PastActions>(std::move(past));
    }
    co_return shared->pastActions;
}

std::optional<DeadLetter> PreflightContext::decryptedLetter(const CheckedMessage &message) const
{
    const DeadLetter &letter = message.letter();
    if (letter.protection == Protection::Plain || plan->letters.columns(message.row).payloadSize > 0)
        return std::nullopt;
    if (letter.payload.size() > 0)
        return letter;
    return readings->presence->lookedUp(broker, letter, readingAge).value_or(LetterLookup()).current;
}

bool PreflightContext::isCopy(const CheckedMessage &message) const
{
    const DeadLetter &letter = message.letter();
    const LetterKey &key = message.verdict.letter;
    if (places.contains(key) || (readings->redrives && readings->redrives->contains(addressOf(key).value_or(key))))
        return true;
    // A parked message has the ID of a redrive too, but no consumer has seen it.
    const bool isParked
        = letter.redrives == 0 && std::ranges::contains(letter.headers, failures::keptSourceHeader, &Header::name);
    return redrivesOf(message) > 0 && !isParked && StatedRedrive::of(letter);
}

int PreflightContext::redrivesOf(const CheckedMessage &message) const
{
    const LetterKey &key = message.verdict.letter;
    int redrives = knownRedrives(message.letter());
    if (readings->redrives && !readings->redrives->isEmpty())
        redrives = std::max(redrives, readings->redrives->value(addressOf(key).value_or(key)));
    for (const Header &header : message.message.content.ownHeaders) { // a file may have only this
        if (header.value && header.name == QLatin1StringView("x-dlo-redrives"))
            redrives = std::max(redrives, header.value->toInt());
    }
    return redrives;
}

} // namespace dlo
