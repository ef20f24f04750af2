// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriverequest.h"

namespace dlo {

RedriveRequest RedriveRequest::replay(DeadLetter letter, std::optional<Destination> to, bool knowsSentBefore)
{
    return {.letter = std::move(letter),
            .to = std::move(to),
            .overrides = knowsSentBefore ? Overrides::sendingAgain() : Overrides()};
}

RedriveRequest RedriveRequest::republish(DeadLetter letter, QByteArray payload, Destination to, bool removeOriginal,
                                         bool knowsSentBefore, std::optional<std::vector<Header>> headers)
{
    return {.action = RedriveAction::Republish,
            .letter = std::move(letter),
            .to = std::move(to),
            .removeOriginal = removeOriginal,
            .payload = std::move(payload),
            .headers = std::move(headers),
            .overrides = knowsSentBefore ? Overrides::sendingAgain() : Overrides()};
}

RedriveRequest RedriveRequest::remove(DeadLetter letter, QString reason)
{
    return {.action = RedriveAction::Remove, .letter = std::move(letter), .reason = std::move(reason)};
}

Destination RedriveRequest::destination() const
{
    return action == RedriveAction::Remove ? Destination() : to.value_or(letter.home());
}

bool RedriveRequest::mayPark(const Capabilities &can) const
{
    return can.deadLetterQueues && pushes() && to && to->queue != letter.address.queue
        && to->queue != letter.sourceQueue;
}

bool RedriveRequest::staysDeadLetter() const
{
    return isParking || (action == RedriveAction::Push && destination().queue == letter.address.queue);
}

Verdict RedriveRequest::verdict() const
{
    return {.action = action, .letter = letter.key(), .to = destination(), .name = letter.name()};
}

} // namespace dlo
