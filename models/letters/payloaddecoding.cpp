// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/payloaddecoding.h"

#include "change/chain/queuedecoders.h"

namespace dlo {

bool PayloadDecoding::hasChain(const LetterEntry &letter) const
{
    const auto payload = letter.payload();
    return decoders && payload && decoders->chainFor(letter.queue(), letter.sourceQueue(), *payload);
}

bool PayloadDecoding::hasDecrypted() const
{
    return decoders && decoders->hasDecrypted();
}

std::optional<ReadablePayload> PayloadDecoding::read(const LetterEntry &letter, bool hasChain) const
{
    const auto stored = letter.payload();
    if (!stored || (!hasChain && letter.protection() == Protection::Envelope))
        return std::nullopt;
    if (decode && (hasChain || mayWait || mayUnwrap))
        return decode(letter.letter());
    return readPayload(QByteArray::fromRawData(stored->data(), stored->size()));
}

std::optional<ReadablePayload> PayloadDecoding::byChain(const DeadLetter &letter) const
{
    if (!decoders || !letter.payload.isPresent()
        || !decoders->chainFor(letter.address.queue, letter.sourceQueue, letter.payload.view()))
        return std::nullopt;
    auto read = decode(letter);
    if (read)
        read->isDecrypted |= letter.protection != Protection::Plain;
    return read;
}

LetterEntry PayloadDecoding::decoded(const LetterEntry &letter) const
{
    if (!hasChain(letter))
        return letter;
    DeadLetter copy = letter.letter();
    const auto read = byChain(copy);
    if (!read)
        return letter;
    copy.payload = Slice::of(read->text);
    copy.protection = read->isDecrypted ? Protection::DecryptedHere : Protection::Plain;
    return LetterEntry::of(std::move(copy));
}

std::optional<QByteArray> PayloadDecoding::forExport(const DeadLetter &letter, bool withDecrypted) const
{
    const auto chain
        = decoders ? decoders->chainFor(letter.address.queue, letter.sourceQueue, letter.payload.view()) : nullptr;
    const auto read = chain && (withDecrypted || !chain->mayDecrypt()) ? byChain(letter) : std::nullopt;
    return read && (withDecrypted || !read->isDecrypted) ? std::optional(read->text) : std::nullopt;
}

} // namespace dlo
