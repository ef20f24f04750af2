// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettergroups.h"
#include "triage/repair/causestep.h"

#include <QString>

//! What groups of letters are called. Translated; everything returned is plain text.
namespace dlo::grouptexts {

//! By what they are grouped: "Failure cause", or the field as it was written.
[[nodiscard]] QString by(const GroupBy &by);
//! A value as it is to be shown in one line, see visible().
[[nodiscard]] QString value(const GroupBy &by, const GroupValue &value);
[[nodiscard]] QString title(const GroupBy &by, const LetterGroup &group); //!< masked
//! "31 %"; less than one is said so, and nearly all is not all.
[[nodiscard]] QString share(double share);
//! "12 groups of 3,400 letters."
[[nodiscard]] QString amount(const LetterGroups &groups);
[[nodiscard]] QString amount(const GroupBy &by, qint64 groups, qint64 messages);
[[nodiscard]] QString stepText(const CauseStep &step);
[[nodiscard]] QString stepReason(const CauseStep &step);

} // namespace dlo::grouptexts
