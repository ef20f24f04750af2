// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/diagnosis.h"

namespace dlo {

/*! A rule that \a letter was rejected for, and that \a repaired, its new payload, still breaks. Nothing if the repair
    concerns none of the faults, because the consumer may have changed instead. For a worker. */
[[nodiscard]] std::optional<PayloadFault> remainingFault(const LetterEntry &letter, const QByteArray &repaired,
                                                         const MessageDecoder &decoder);
/*! The same for a message whose cause is FailureClass::BadData, from its readableText() after the repair.
    \a diagnosis is that of \a letter, or null if the caller has none. */
[[nodiscard]] std::optional<PayloadFault> remainingFaultInText(const LetterEntry &letter, const QByteArray &repaired,
                                                               const MessageDecoder &decoder,
                                                               const Diagnosis *diagnosis);
//! That of readPayload(), or nothing.
[[nodiscard]] QByteArray readableText(const DeadLetter &letter, const MessageDecoder &decoder);

} // namespace dlo
