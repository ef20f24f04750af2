// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/lettersfile.h"

#include <QByteArray>
#include <QByteArrayView>

#include <array>
#include <expected>

class QUrl;

namespace dlo {

class JsonObject;

/*! One line of a letters file (lettersfile.h) ↔ a value. Lines here have no line feed at their end. Pure, any thread.

    A letter: {"rowId":"…","messageId":"…","transactionId":"…","queue":"…","partition":"…","partitionId":"…",
   "group":"…","failedAtMs":1795942800123,"enqueuedAtMs":null,"retries":3,"error":"…","producer":"…","traceId":"…",
   "headers":[{"name":"…","type":"…","value":"…"}],"protection":"plain","payloadSha256":"…","payload":"…"}

    null is *unknown*, or *told none*, and never zero or empty. What a JSON string cannot hold stands in a member of
   another name: bytes that are no valid UTF-8 as "valueBase64" and "payloadBase64", a text with half a surrogate pair
   as "<name>Utf16Base64" (its units, little-endian, in base64). */
namespace letterline {

//! In the order of Protection.
inline constexpr std::array<QByteArrayView, 4> protectionWords{"plain", "decryptedByBroker", "decryptedHere",
                                                               "envelope"};

enum class PayloadUse : std::uint8_t
{
    Written,
    LeftOut //!< "payload":null,"payloadLeftOut":"decrypted"
};

[[nodiscard]] QByteArray write(const DeadLetter &letter, PayloadUse use = PayloadUse::Written);
//! Appends what write() returns.
void append(QByteArray &out, const DeadLetter &letter, PayloadUse use);
//! Adds the member "decodedPayload" to the object that \a line ends with.
void addDecoded(QByteArray &line, QByteArrayView text);
void appendHeaders(QByteArray &out, QByteArrayView name, const std::vector<Header> &headers);
//! The member "broker" of a head, here and in plan files.
void appendSource(QByteArray &out, const LettersSource &source);
[[nodiscard]] LettersSource readSource(JsonObject &of);
[[nodiscard]] QByteArray writeHead(const LettersHead &head);
[[nodiscard]] QByteArray writeEnd(const LettersEnd &end);

enum class Checksum : std::uint8_t
{
    Required,
    Reported //!< in ReadLetter::payloadChanged
};
[[nodiscard]] std::expected<ReadLetter, LineProblem> read(QByteArrayView line, Checksum checksum = Checksum::Required);

enum class HeadFault : std::uint8_t
{
    NoHead, //!< not a line of this format
    Newer //!< of a version that is not known here
};
[[nodiscard]] std::expected<LettersHead, HeadFault> readHead(QByteArrayView line);
//! Looks like the beginning of a head as it is written here.
[[nodiscard]] bool beginsHead(QByteArrayView line);
//! Nothing when \a line is no such line.
[[nodiscard]] std::optional<LettersEnd> readEnd(QByteArrayView line);

} // namespace letterline

//! Such a payload is written to a file only on request.
[[nodiscard]] constexpr bool isDecrypted(Protection protection)
{
    return protection == Protection::DecryptedByBroker || protection == Protection::DecryptedHere;
}

//! For LettersSource::address: scheme, host, port and path; a user's name, a password, a query and a fragment are not
//! told.
[[nodiscard]] QString addressWithoutSecrets(const QUrl &url);

} // namespace dlo
