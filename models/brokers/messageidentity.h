// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <optional>

// Which dead letters belong together. Pure, any thread.
namespace dlo {

//! Queue, partition and transaction id: what a broker deletes by where RemovalReach is not RowOnly. A letter without a
//! transaction id shares its address with no other.
[[nodiscard]] std::optional<LetterKey> addressOf(const LetterKey &letter);
[[nodiscard]] bool shareAddress(const LetterKey &one, const LetterKey &other);

//! Dead letters of one message. The address alone does not tell: a transaction id can be used again once the
//! deduplication window has passed. In doubt they are different messages.
[[nodiscard]] bool isSameMessage(const DeadLetter &one, const DeadLetter &other);

//! When \a id was made, if it is a UUID of version 7. Queen's brokers and clients generate those.
[[nodiscard]] std::optional<EpochMs> timeInId(const QString &id);
//! Equal for the dead letters of one record of a log, whichever group failed it. Empty if its position is unknown.
//! \a payload, the original's, tells apart the records of a topic that was created again.
[[nodiscard]] QByteArray recordIdentity(const DeadLetter &letter, QByteArrayView payload);

} // namespace dlo
