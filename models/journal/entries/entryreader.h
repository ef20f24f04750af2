// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"
#include "journal/trash/trashkey.h"

//! Reads entries and what is stored with them. See the functions of Journal.
namespace dlo::entryreader {

//! \a where is the SQL after WHERE.
[[nodiscard]] Result<std::vector<JournalEntry>> select(JournalFile &file, const QString &where,
                                                       const QVariantList &values = {});
[[nodiscard]] Result<JournalEntry> entry(JournalFile &file, qint64 id);
[[nodiscard]] Result<DeadLetter> kept(JournalFile &file, TrashKeyring &keyring, qint64 id);
[[nodiscard]] Result<bool> sentBefore(JournalFile &file, qint64 id);
[[nodiscard]] Result<bool> followsUnsent(JournalFile &file, qint64 id);
[[nodiscard]] Result<bool> storedBefore(JournalFile &file, qint64 id, const QString &messageId);
[[nodiscard]] Result<std::optional<QByteArray>> sentPayload(JournalFile &file, TrashKeyring &keyring, qint64 id);
[[nodiscard]] Result<std::optional<std::vector<Header>>> sentHeaders(JournalFile &file, TrashKeyring &keyring,
                                                                     qint64 id);

} // namespace dlo::entryreader
