// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "redrive/redrivelanes.h"

#include <QHash>

#include <optional>
#include <vector>

namespace dlo {

/*! Lets the dead letters of one message, one for each consumer group that gave up on it, act one after the other: where
   the removal of one takes the others along (queen-http.md 3.1, 3.4), what becomes of those is known only after it has
   ended. Letters without a transaction id are of a message of their own. */
class SiblingLine
{
public:
    using Row = RedriveLanes::Row;
    //! False: another letter of its message is under way, and \a row waits for it.
    [[nodiscard]] bool enter(const LetterKey &letter, Row row);
    //! A letter that entered is under way no more: gives those that waited for it, in order.
    [[nodiscard]] std::vector<Row> leave(const LetterKey &letter);

private:
    QHash<LetterKey, std::vector<Row>> m_underWay; //!< by message
};

} // namespace dlo
