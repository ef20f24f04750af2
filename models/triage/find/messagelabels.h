// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "messages/names/namecache.h"

namespace dlo {

class JournalArchive;

//! What a table shows of a message's content. Masked values are hidden.
struct MessageLabel
{
    //! A larger payload is not read for a label.
    static constexpr qint64 largestPayload = 1 << 20;

    QString name = {}; //!< the identifying field, or else the broker's ID
    QString error = {}; //!< shortFailureText(), on one line
    QString cause = {}; //!< what it shares with similar messages, on one line
};

//! One for each of \a messages, derived on a worker. \a load supplies payloads that they lack.
QCoro::Task<std::vector<MessageLabel>> labelMessages(const JournalArchive *archive, std::vector<TrashedLetter> messages,
                                                     NameCache::PayloadLoader load = {});

} // namespace dlo
