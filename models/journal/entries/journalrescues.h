// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rescuelog.h"
#include "journal/journal.h"

#include <QMap>

#include <functional>
#include <memory>
#include <span>

namespace dlo {

/*! A RescueLog that stores each message as a delete in progress, so that an interrupted rescue appears among the
    unfinished actions and in the trash. A renewed message leaves no entry. \a origin supplies the broker and
    connection of an entry. Errors are those of Journal, and Cancelled once it is destroyed. GUI thread. */
[[nodiscard]] std::shared_ptr<RescueLog> journalRescues(Journal &journal, std::function<JournalEntry()> origin,
                                                        std::function<bool()> mayRenew);

//! RescueUnknown, RescueFailed or RescueDoubled; None if \a entry is not a rescue.
[[nodiscard]] VerdictCode rescueCodeOf(const JournalEntry &entry);
//! By queue of \a broker, how many of \a entries saved a message that was released on its last delivery.
[[nodiscard]] QMap<QString, int> countDropped(std::span<const JournalEntry> entries, const QString &broker);

} // namespace dlo
