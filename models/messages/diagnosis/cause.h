// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/cause/causekey.h"

// The failure cause of a message. These functions may decode, so they belong on a worker.
namespace dlo {

/*! It depends on the message alone; only without an error text, healthy messages may narrow it. Cached in the block of
    \a letter, and lives as long as that. */
[[nodiscard]] const FailureCause &failureCauseOf(const LetterEntry &letter, const MessageDecoder &decoder);
//! FailureCause::key
[[nodiscard]] QString causeOf(const LetterEntry &letter, const MessageDecoder &decoder);
[[nodiscard]] QString causeOf(const DeadLetter &letter, const MessageDecoder &decoder);
//! As far as an error text alone tells it. Never waits.
[[nodiscard]] FailureCause causeOfError(const QString &error);
//! The same, cached in the block of \a letter.
[[nodiscard]] const FailureCause &causeOfError(const LetterEntry &letter);
//! From the payload, a header or an envelope. Empty if it has none. A decrypted one is replaced by its digest.
[[nodiscard]] QString eventTypeOf(const LetterEntry &letter, const MessageDecoder &decoder);

//! causeOf() with the event type, which a key otherwise has only where there is no error text.
[[nodiscard]] QString typedCauseOf(const LetterEntry &letter, const MessageDecoder &decoder);

//! Whether a message with \a cause has that key once its payload is gone, as in the journal.
[[nodiscard]] bool mayHaveCause(const FailureCause &cause, const QString &keyWithoutPayload);

//! Nothing says why either failed, so an edit of one may repair the other.
[[nodiscard]] bool differsOnlyInEventType(const FailureCause &one, const FailureCause &other);

//! The versioned key, for what is stored about the cause.
[[nodiscard]] QString storedCauseOf(const DeadLetter &letter, const MessageDecoder &decoder);
//! The other names under which something about the cause may have been stored: its aliases, and its signatures
//! while there is a SignatureNeed.
[[nodiscard]] QStringList otherNamesOf(const LetterEntry &letter, const MessageDecoder &decoder);
//! Whether \a stored is the versioned key, an alias or a signature.
[[nodiscard]] bool hasCause(const LetterEntry &letter, const QString &stored, const MessageDecoder &decoder);

} // namespace dlo
