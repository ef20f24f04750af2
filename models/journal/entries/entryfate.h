// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/fate.h"
#include "journal/journal.h"

#include <QPointer>

namespace dlo {

class JournalFile;

//! What a journal entry says about its dead letter, given the entries and reopens that followed it.
struct EntryFate
{
    qint64 entry = 0;
    //! Nothing: the action has had no effect so far, or the deleted message was published again.
    std::optional<LetterFate> fate = std::nullopt;
    bool isOutcomeUnknown = false;
    bool isInProgress = false; //!< the outcome is unknown only because a running program awaits the response
    bool isInTrash = false;
    bool isBackInDlq = false; //!< it was deleted, and then restored or reopened
    EpochMs at = 0;
    QString who = {};
    QString computer = {}; //!< JournalEntry::computer
    qint64 run = 0;
    QString reason = {};
    QString destination = {};
    qint64 sendingEntry = 0; //!< that sent its copy for certain: this one, that of another consumer group, or 0
    bool isEdited = false;
    std::optional<LetterKey> failedAgainAs = std::nullopt;

    bool operator==(const EntryFate &) const = default;
};

//! What the journal knows about a message that is no longer listed.
struct MissingMessage
{
    std::optional<EntryFate> action = std::nullopt; //!< the latest one that has a fate
    //! Without an action: the latest purge or server-side redrive of its queue, which may have taken it.
    std::optional<JournalEntry> queueAction = std::nullopt;
};

//! One for each of \a entries, in their order. For the journal's worker; pass about a hundred.
[[nodiscard]] Result<std::vector<EntryFate>> readFates(JournalFile &file, const QList<qint64> &entries);

//! \a id is a row ID or a transaction ID. An empty \a group means any.
QCoro::Task<Result<MissingMessage>> lookUpMissing(QPointer<Journal> journal, QString broker, QString queue,
                                                  QString group, QString id);

} // namespace dlo
