// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/expectations.h"

namespace dlo {

//! A payload as the consumer's JSON parser gets it. JSON that was encoded twice keeps its quotes, which may be the
//! fault.
struct ReadablePayload
{
    QByteArray text = {};
    std::vector<DecoderId> decoders = {}; //!< the detected ones, for ChangeSpecification::decoders
    bool isDecrypted = false;
};

//! May wait, so it belongs on a worker.
[[nodiscard]] std::optional<ReadablePayload> readPayload(const DeadLetter &letter, const MessageDecoder &decoder);
//! Its stored bytes can be searched in place of that.
[[nodiscard]] bool isStoredAsJson(const LetterEntry &letter, const MessageDecoder &decoder);
//! Those of the queue that it failed in.
[[nodiscard]] Expectations expectationsFor(const DeadLetter &letter, const MessageDecoder &decoder);
[[nodiscard]] Expectations expectationsFor(const LetterEntry &letter, const MessageDecoder &decoder);

} // namespace dlo
