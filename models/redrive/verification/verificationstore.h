// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journalfile.h"
#include "redrive/verification/trackedprogress.h"
#include "redrive/verification/verification.h"

#include <map>

//! The journal's table "verifications". For the journal's worker.
namespace dlo::verificationstore {

struct Record
{
    RedriveId redrive = {};
    Verification result = {};
    EpochMs covers = 0; //!< the result says nothing about a copy that was sent later
    //! A repeat failure may have gone unseen, so no later check can replace the result.
    bool isInDoubt = false;
    std::map<QString, TrackedProgress> progress = {}; //!< by destination
    bool withdrawsEstimate = false; //!< so it may replace a stored Held. Not stored.
    //! When the DLQs were last found to hold every repeat failure. write() derives it from the result.
    std::optional<EpochMs> checkedAt = std::nullopt;
};

//! Reason::NotChecked if there is none.
[[nodiscard]] Result<Record> read(JournalFile &file, RedriveId redrive);
[[nodiscard]] Result<void> write(JournalFile &file, const Record &record);

//! The latest entry that purged or moved all messages of one of \a dlqs, or 0.
[[nodiscard]] Result<qint64> lastEmptied(JournalFile &file, const QString &broker, const QStringList &dlqs);

struct Original
{
    qint64 entry = 0;
    DeadLetter letter = {};
    QString toPartition = {};
    QByteArray sentPayload = {};
    QStringList otherGroups = {}; //!< whose dead letters of this message the copy stands for too
};
//! Payloads are read only \a withPayloads, and only where the journal has kept them.
[[nodiscard]] Result<std::vector<Original>> originals(JournalFile &file, const QList<qint64> &entries,
                                                      bool withPayloads);

} // namespace dlo::verificationstore
