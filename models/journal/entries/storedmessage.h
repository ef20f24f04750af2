// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "journal/trash/trashquery.h"

#include <QSet>

namespace dlo {

class JournalFile;
struct TrashKeyring;

//! The messages of a journal entry as they are stored, to be unpacked on a worker.
struct StoredMessage
{
    qint64 entry = 0;
    QString broker = {};
    QString connection = {};
    QString connectionName = {};
    RedriveAction action = RedriveAction::Replay;
    TrashKept kept = TrashKept::Whole;
    QByteArray record = {};
    QByteArray payload = {};
    std::optional<QByteArray> editedPayload = std::nullopt;
    QByteArray sentHeaders = {};
    SentAs sentAs = {};
    bool isCopyDecrypted = false; //!< what was sent is stored encrypted
    bool isCopyLocked = false; //!< and could not be decrypted
    bool isColleagues = false; //!< so only its IDs, name and cause are known

    //! Nothing if the record is damaged.
    [[nodiscard]] std::optional<DeadLetter> original(const MessageDecoder &decoder) const;
    //! What was sent for \a original, if anything. It has a payload only if that was edited.
    [[nodiscard]] std::optional<DeadLetter> copyOf(DeadLetter original) const;
};

//! The entries with IDs greater than \c after, up to and including \c last.
struct EntryRange
{
    qint64 after = 0;
    qint64 last = 0;

    [[nodiscard]] bool isEmpty() const { return last <= after; }
};

struct StoredPage
{
    std::vector<StoredMessage> messages = {}; //!< newest first, without refused and failed actions
    EntryRange rest = {};
};

//! Reads our own entries from the end of \a range for a few milliseconds. For the journal's worker.
[[nodiscard]] Result<StoredPage> readStoredPage(JournalFile &file, TrashKeyring &keyring, EntryRange range,
                                                const std::optional<QSet<QString>> &brokers);

//! The colleagues' entries in \a range that have one of these sharedname::termsOf(). For the journal's worker.
[[nodiscard]] Result<StoredPage> readTeamMessages(JournalFile &file, EntryRange range, const QStringList &terms,
                                                  const std::optional<QSet<QString>> &brokers);

//! Adds the failure details that a list has and the journal does not store. It may parse the payload.
void restoreFailureDetails(DeadLetter &letter, const MessageDecoder &decoder);

} // namespace dlo
