// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/storage/database.h"

//! The journal's tables and their history. Every index on `entries` is paid for with each message of a redrive.
namespace dlo::journalschema {

[[nodiscard]] const DatabaseFormat &format();

//! Creates the indexes of the trash and the history unless they exist, which takes some seconds for a million entries.
//! They belong to no version, so that a journal in which nobody browses does not maintain them.
[[nodiscard]] Result<void> createBrowsingIndexes(Database &database);

//! One of the browsing indexes, which a claim with JournalEntry::originPrefix needs too.
inline constexpr QLatin1StringView sentAsIndex(
    "archive_sent_as ON entries(broker, new_transaction_id) WHERE new_transaction_id<>''");

} // namespace dlo::journalschema
