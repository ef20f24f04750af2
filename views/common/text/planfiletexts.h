// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/lettersimport.h"
#include "redrive/plan/planfault.h"
#include "redrive/plan/planwriter.h"
#include "views/common/text/sentences.h"

#include <QString>

/*! Plans in files, in words: what happened, what did not, what to do next. Plain text, translated; GUI thread. */
namespace dlo::planfiletexts {

//! Why a plan was not opened.
[[nodiscard]] sentences::Message ofFault(const PlanFault &fault);
[[nodiscard]] sentences::Message ofWritten(const PlanWritten &written);
//! That decrypted payloads are left out unless asked for.
[[nodiscard]] QString ofDecrypted(qint64 payloads);
//! That a plan whose change has decrypted values is saved only together with them.
[[nodiscard]] QString decryptedChange();

//! "“new currency”, made by kim on 2026-11-30 for payments (https://queen.example:6632)."
[[nodiscard]] QString origin(const PlanHead &head);
//! What is to be known before a plan from a file is carried out; \a isElsewhere: it was made for another broker.
[[nodiscard]] QString noticeOfPlan(const SavedPlan &plan, bool isElsewhere);
//! The same of letters; \a address: of the connection into which they are imported.
[[nodiscard]] QString noticeOfImport(const ImportedLetters &imported, bool acceptsChanges, const QString &address);
//! What was skipped or changed, in sums.
[[nodiscard]] QStringList warningsOfImport(const ImportedLetters &imported, bool acceptsChanges);
//! The same, with a line of text for each line of the file.
[[nodiscard]] QString linesOfImport(const ImportedLetters &imported);
//! It is to remove letters that are at another broker.
[[nodiscard]] sentences::Message nothingToDoHere(const PlanHead &head);
[[nodiscard]] sentences::Message noLetters();

} // namespace dlo::planfiletexts
