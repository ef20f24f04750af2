// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"

#include <memory>

namespace dlo {

class Journal;

//! JournalEntry::broker of a connection, which is final only once the broker has identified itself.
using SharedBrokerKey = std::shared_ptr<const QString>;

/*! The handled marks of the broker \a brokerKey (JournalEntry::broker), stored in \a journal with the user and the
    time. Emptying the trash keeps them. Errors are those of Journal, and Cancelled once it is destroyed. GUI thread. */
[[nodiscard]] std::shared_ptr<HandledMarks> handledMarks(Journal &journal, SharedBrokerKey brokerKey);
[[nodiscard]] std::shared_ptr<HandledMarks> handledMarks(Journal &journal, const QString &brokerKey);

/*! Like handledMarks(), but the journal \a file is not created, migrated or locked, and every write is refused,
    including the pruning that a depth poll does. A missing file has no marks. */
[[nodiscard]] std::shared_ptr<HandledMarks> readOnlyMarks(const QString &file, SharedBrokerKey brokerKey);

} // namespace dlo
