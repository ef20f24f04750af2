// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/plannedmessage.h"

#include "payload/fields/maskmarker.h"
#include "payload/masking/omittedpayload.h"

namespace dlo::plannedmessage {

bool mask(DeadLetter &letter, RedriveAction action, const MessageDecoder &decoder)
{
    if (letter.error.isEmpty() && letter.headers.empty())
        return false;
    DeadLetter masked = OmittedPayload::ofEncrypted(letter, decoder).removedFrom(letter);
    // These are sent as the plan has them.
    if ((action == RedriveAction::Push && letter.protection == Protection::Plain)
        || letter.protection == Protection::Envelope)
        masked.headers = letter.headers;
    const bool keepsHeaders = masked.headers == letter.headers;
    if (keepsHeaders && masked.error == letter.error)
        return false;
    if (!keepsHeaders && action == RedriveAction::Republish && letter.protection == Protection::Plain)
        masked.payload = {};
    letter = std::move(masked);
    return true;
}

bool needsRereading(const DeadLetter &letter)
{
    return !letter.payload.isPresent() && maskmarker::isIntroduced({}, {}, letter.headers);
}

} // namespace dlo::plannedmessage
