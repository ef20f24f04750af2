// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "redrive/plan/savedplan.h"

#include <atomic>
#include <optional>
#include <stop_token>

class QIODevice;

namespace dlo {

//! What is to be written. A value.
struct PlanWriting
{
    QString file = {};
    bool replace = false; //!< a file that is there
    bool decrypted = false; //!< write payloads that were decrypted; otherwise these are left out
    SavedPlan plan = {};
    MessageDecoder decoder = {}; //!< finds the decrypted values that errors quote, which are masked unless \c decrypted
    qsizetype longestLine = lettersfile::longestLine;
};

//! What became of it.
struct PlanWritten
{
    //! Nothing: the file is there and whole, on disk. Otherwise no file was left, and one that was there is as it was.
    std::optional<Error> error = std::nullopt;
    qint64 letters = 0; //!< written so far
    qint64 bytes = 0; //!< of the file
    qint64 leftOut = 0; //!< decrypted payloads that were not wanted; their letters are in the file
    qint64 masked = 0; //!< messages whose failure is masked
    QString rowId = {}; //!< of the letter that error is about
};

/*! Writes a plan file (FORMAT.md); blocks, so on a worker. Blocks of letters are encoded on other workers. Counts the
   letters written in
   \a done; a stop is looked for before each and before the file takes its place (Cancelled "stopped"). The file is
   written beside its place and renamed, with exportAccess().

    Errors: Conflict "file-exists", "plan-file-in-use" (the plan's letters are read from that file: another name is
   needed); Rejected "change-decrypted" (the change contains decrypted values, and these were not asked for);
   Unavailable "file-is-folder", "file-not-written" with the operating system's words; TooLarge "head-too-large",
   "letter-too-large", "plan-too-many-letters"; and, as Unavailable, the codes of RedrivePlan::LetterFor. A letter is
   never left out of a plan. */
[[nodiscard]] PlanWritten writePlan(const PlanWriting &what, const std::stop_token &stop = {},
                                    std::atomic<qint64> *done = nullptr);
//! The same to an open \a device instead of PlanWriting::file. After an error, what was written lacks its last line.
[[nodiscard]] PlanWritten streamPlan(QIODevice &device, const PlanWriting &what, const std::stop_token &stop = {},
                                     std::atomic<qint64> *done = nullptr);

} // namespace dlo
