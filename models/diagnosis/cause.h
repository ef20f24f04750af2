// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"

/* The failure cause of a message: a stable, untranslated text without payload values or array indexes, such as
   "/insuredValue: expected number, got null". These functions may decode, so they belong on a worker. */
namespace dlo {

//! The cause with its aliases. Cached in the block of \a letter, and lives as long as that.
[[nodiscard]] const ErrorSignatures &signaturesOf(const LetterEntry &letter, const MessageDecoder &decoder);
[[nodiscard]] ErrorSignatures signaturesOf(const DeadLetter &letter, const MessageDecoder &decoder);

[[nodiscard]] QString causeOf(const LetterEntry &letter, const MessageDecoder &decoder);
[[nodiscard]] QString causeOf(const DeadLetter &letter, const MessageDecoder &decoder);

//! Whether \a stored is the cause of \a letter, or was in an earlier release.
[[nodiscard]] bool hasCause(const LetterEntry &letter, const QString &stored, const MessageDecoder &decoder);
[[nodiscard]] bool hasCause(const DeadLetter &letter, const QString &stored, const MessageDecoder &decoder);

//! DeadLetter::error, or the message's stack trace if only that has the validator's text.
[[nodiscard]] QString errorTextOf(const DeadLetter &letter, const MessageDecoder &decoder);

//! Drops the cached causes that depend on payloads, after keys or decoders have changed. Any thread.
void forgetCauses();

} // namespace dlo
