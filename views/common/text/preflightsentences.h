// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/verification.h"
#include "redrive/preflight/preflightreport.h"

namespace dlo {
class Preflight;
} // namespace dlo

//! What a preflight found, in words. For the window and the commands; plain text, translated.
namespace dlo::sentences {

//! With its remedy, unless it is a note.
[[nodiscard]] QString ofFinding(const Finding &finding);
[[nodiscard]] QString ofStoppedCheck(const Preflight &check); //!< why it could not finish
//! Why a letter is left alone, fit for before and after a run. Empty for a code that only a verdict can explain.
[[nodiscard]] QString ofRefusal(const LetterRefusal &refusal);
//! The same for one of PreflightReport::refusals; never empty.
[[nodiscard]] QString ofRefusal(const LetterRefusal &refusal, const PreflightReport &report);
//! "audit (24), search (3)"
[[nodiscard]] QString groupCounts(const QMap<QString, qsizetype> &counts);
//! "Destination: orders (68)"; empty when nothing is sent.
[[nodiscard]] QString destinations(const PreflightReport &report);
//! What a run did besides its letters; empty: nothing.
[[nodiscard]] QString sideEffects(const RedriveCounts &counts, const QMap<QString, qsizetype> &alsoRemoved);

//! RedriveLanes::overtaken()
[[nodiscard]] QString overtaken(qsizetype count);
[[nodiscard]] QString canaryProgress(const std::optional<Verification> &status); //!< while the run waits for it
[[nodiscard]] QString finishedWithinCanary();

//! The start of \a payload, on one line.
[[nodiscard]] QString payloadExcerpt(QByteArrayView payload);

} // namespace dlo::sentences
