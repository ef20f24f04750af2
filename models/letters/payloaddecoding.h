// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "change/readablepayload.h"

namespace dlo {

class QueueDecoders;

//! How a connection decodes payloads for filters, columns, groups and exports. Cheap to copy; any thread.
struct PayloadDecoding
{
    //! See readPayload(), which is used if this is empty.
    std::function<std::optional<ReadablePayload>(const DeadLetter &)> decode = {};
    bool mayWait = false; //!< for a registry
    bool mayUnwrap = false;
    std::shared_ptr<const QueueDecoders> decoders = nullptr;

    //! The stored bytes say nothing, and decoding them may wait.
    [[nodiscard]] bool hasChain(const LetterEntry &letter) const;
    [[nodiscard]] bool hasDecrypted() const; //!< QueueDecoders::hasDecrypted()

    // For a worker:
    [[nodiscard]] std::optional<ReadablePayload> read(const LetterEntry &letter, bool hasChain) const;
    //! Nothing if the message has no chain, or it fails.
    [[nodiscard]] std::optional<ReadablePayload> byChain(const DeadLetter &letter) const;
    //! Its text, unless that is decrypted and was not asked for.
    [[nodiscard]] std::optional<QByteArray> forExport(const DeadLetter &letter, bool withDecrypted) const;
    //! For display only: with the payload of byChain(), if there is one.
    [[nodiscard]] LetterEntry decoded(const LetterEntry &letter) const;
};

} // namespace dlo
