// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/secret.h"
#include "redrive/redriverequest.h"

#include <QByteArrayView>
#include <QString>

#include <optional>
#include <vector>

namespace dlo {

/*! The transaction id under which \a payload is pushed for \a letter: "fix-<row id>-<16 hex digits>". It is the same on
    every desktop, so that the broker's deduplication stops a second operator. Everybody who may list messages sees the
    id, and a short secret could be guessed from its hash: for an encrypted letter it therefore depends on the row
   alone.
    \a headers and the form of the id: see derivedTransactionId(). Any thread. */
[[nodiscard]] QString sharedTransactionId(const DeadLetter &letter, QByteArrayView payload,
                                          const std::optional<std::vector<Header>> &headers = std::nullopt);

/*! The id of IdScheme::PerJournal: its digits are an HMAC-SHA-256 of row id and payload under \a key
    (Journal::idKey()).

    Only letters, digits, '-', '_', '.' and at most 255 characters (a C++ 0.15 column): a row id that does not fit goes
   in hashed. With \a headers, which are other ones than the letter's own (Redriver::changedHeaders()), it is another
   message. Where one row id stands for the rows of several groups (C++ 0.15) they share the id: a copy reaches all
   groups of the queue anyway, a second would be one too many. Null without a key. Any thread; a long payload takes its
   time. */
[[nodiscard]] QString derivedTransactionId(const DeadLetter &letter, QByteArrayView payload, const Secret &key,
                                           const std::optional<std::vector<Header>> &headers = std::nullopt);

//! What journals before version 4 hold, also of decrypted payloads. Only to compare: it would let a payload be guessed.
[[nodiscard]] QString legacyTransactionId(const DeadLetter &letter, QByteArrayView payload);

//! "fix-<row id>-", with which all of these begin.
[[nodiscard]] QString transactionIdPrefix(const DeadLetter &letter);

} // namespace dlo
