// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {
class PlanDraft;
struct Destination;
struct PreparedMessage;
} // namespace dlo

//! What a review says of a PlanDraft. Plain text, translated.
namespace dlo::drafttexts {

[[nodiscard]] QString title(const PlanDraft &draft, qsizetype messages);
//! For the confirming button. \a messages: of a run, those that it would process.
[[nodiscard]] QString confirm(const PlanDraft &draft, qsizetype messages);
[[nodiscard]] QString keepOriginals(const PlanDraft &draft); //!< for the checkbox
[[nodiscard]] QString liveMessages(); //!< PlanDraft::deletesLiveMessages()
//! Of the payloads; empty if it is not known. \a prepared: the copy of a single message, or null.
[[nodiscard]] QString size(const PlanDraft &draft, const PreparedMessage *prepared);
[[nodiscard]] QString deleteNotice(const PlanDraft &draft, const QString &name); //!< for a single message
[[nodiscard]] QString wayBack(const PlanDraft &draft); //!< of a delete
[[nodiscard]] QString hiddenCharacters(const Destination &to); //!< empty: it has none
[[nodiscard]] QString problem(const PlanDraft &draft); //!< empty: it has none

} // namespace dlo::drafttexts
