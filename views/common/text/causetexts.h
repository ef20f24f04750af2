// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurecause.h"
#include "triage/notes/causenote.h"

#include <QString>

//! The text for a failure cause and its note. Translated plain text on one line, with hidden characters made visible.
namespace dlo::causetexts {

//! CauseKey::title(). Hidden characters stay.
[[nodiscard]] QString title(const QString &cause);
//! The next step, as a sentence. Empty for an unclassified failure.
[[nodiscard]] QString advice(FailureClass failureClass, const QString &function = {});

//! "Investigating", "Fix ready"; "No status" for None.
//! "Fix ready · Owner: Ana · https://jira.example.com/PAY-7 · Deploys at noon", without the empty parts.
[[nodiscard]] QString line(const CauseNote &note);
[[nodiscard]] QString untied(); //!< marks CauseNote::isUntied; line() starts with it
//! The note that all the queues share, or else only a text that names the queue of each: "orders: Resolved; mail: …".
[[nodiscard]] CauseNote combined(const NotesByQueue &notes);

} // namespace dlo::causetexts
