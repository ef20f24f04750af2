// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journalfile.h"

//! The key of the transaction ids, see Journal::idKey().
namespace dlo::journalkey {

//! The stored key. A file without one first gets JournalFile::idKey() or, if that is empty, a random key.
[[nodiscard]] Result<Secret> load(JournalFile &file);
/*! The key of an unusable file, if it can still be read; otherwise empty. With the same key the broker can still
    deduplicate a push that the journal has forgotten. The file is not changed. */
[[nodiscard]] Secret salvage(const QString &path);

} // namespace dlo::journalkey
