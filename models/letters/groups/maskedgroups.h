// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroups.h"
#include "masking/maskrules.h"

namespace dlo {

//! \a cause, or that of \a maskedError if it would repeat a value that is masked in \a error. Any thread.
[[nodiscard]] QString maskedCause(const QString &cause, const QString &error, const QString &maskedError);

//! Sets LetterGroup::maskedText wherever \a rules mask the group's value in its first readable message. For a worker.
void maskGroups(LetterGroups &groups, const LetterSnapshot &snapshot, const MaskRules &rules,
                const std::atomic_bool &cancelled);

//! A regular expression for the causes that maskedCause() turns into \a cause. Empty if nothing is masked in it.
[[nodiscard]] QString maskedCausePattern(const QString &cause);

} // namespace dlo
