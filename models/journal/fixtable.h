// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/journalfile.h"

//! The journal's table "applied_fixes". For the journal's worker.
namespace dlo::fixtable {

enum class Retention : std::uint8_t
{
    Permanent,
    WithTrash, //!< it quotes values, so it is erased with the payloads of its messages
    InMemory //!< it quotes decrypted values
};

//! A fix that was sent to the messages of one failure cause.
struct Row
{
    qint64 run = 0;
    qint64 entry = 0; //!< if there is no run
    QString queue = {};
    QString cause = {};
    QByteArray change = {}; //!< Change::toJson()
};

[[nodiscard]] Result<void> add(JournalFile &file, const QString &broker, const Row &row, Retention retention);
//! The most recent ones, newest first.
[[nodiscard]] Result<std::vector<Row>> newest(JournalFile &file, const QString &broker);
//! The fix of a run or a single redrive, as far as it is on disk.
struct StoredFix
{
    QByteArray change = {}; //!< Change::toJson(); may be empty
    QString summary = {}; //!< RunNote::patch, if there is no \c change
    bool hasValues = true;
};
[[nodiscard]] Result<StoredFix> find(JournalFile &file, qint64 run, qint64 entry);
//! Erases the rows with Retention::WithTrash of the journal's \a entries and their runs.
[[nodiscard]] Result<void> eraseValues(JournalFile &file, const std::vector<qint64> &entries);

} // namespace dlo::fixtable
