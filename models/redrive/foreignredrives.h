// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "brokers/broker.h"

#include <QHash>
#include <QPointer>

namespace dlo {

class Journal;

struct ForeignRedrive
{
    EpochMs at = 0; //!< by the sender's clock
    QString destination = {};

    bool operator==(const ForeignRedrive &) const = default;
};

//! Whether someone else's redrive on \a broker shows only in its destination.
[[nodiscard]] bool hidesForeignRedrives(Broker *broker);

/*! Looks for other people's copies of \a letters in the queues that they came from, as a review does. It only reads,
    within the limits of one RedriveSearch, so it can miss a copy. GUI thread. */
QCoro::Task<QHash<LetterKey, ForeignRedrive>> findForeignRedrives(QPointer<Broker> broker, Journal *journal,
                                                                  QString brokerKey, std::vector<LetterEntry> letters,
                                                                  std::stop_token stop = {});

} // namespace dlo
