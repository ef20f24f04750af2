// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/list/letterlist.h"

namespace dlo {

enum class Similarity : std::uint8_t
{
    SameCause,
    AnyEventType //!< also where differsOnlyInEventType()
};

//! The other messages in \a all (a LetterStore::snapshot()) with the queue, consumer group and failure cause
//! (causeOf()) of \a letter, in the order of \a all. \a letter need not be in the list any more. Pure; reads
//! every message, so call it on a worker.
[[nodiscard]] LetterList similarLetters(const EntryList &all, const DeadLetter &letter, const MessageDecoder &decoder,
                                        Similarity similarity = Similarity::SameCause);

} // namespace dlo
