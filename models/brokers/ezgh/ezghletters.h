// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghqueues.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <vector>

namespace dlo::ezgh {

//! Attributes that the broker itself gives a dead letter (brokers-http.md 1.3), and how all of its own begin.
inline constexpr char sourceQueueAttribute[] = "ezgh.sourceQueue";
inline constexpr char deadLetteredAtAttribute[] = "ezgh.deadLetteredAt";
inline constexpr char reservedAttributes[] = "ezgh.*";

struct PeekedRows
{
    std::vector<DeadLetter> letters = {};
    std::vector<LetterKey> unreadable = {}; //!< see LetterPage
    QString next = {}; //!< cursor; empty: the end
};

/*! Reads an answer of PeekMessages (brokers-http.md 1.3, 1.4). \a queueId: the queue that was asked; \a directory:
   where names and retentions are looked up.

    The payload is the characters of "body", whose escapes are undone, as UTF-8. Attributes are the letter's headers, in
   the order of the answer; the two that say whence and when it came are read out, and stay headers only where they
   cannot be understood. Error Malformed ("wrong-member" and those of JsonAnswer). */
[[nodiscard]] Result<PeekedRows> readPeek(QByteArray body, const QString &queueId, const Directory &directory);

} // namespace dlo::ezgh
