// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettergroups.h"
#include "payload/masking/displaymask.h"

namespace dlo {

//! The failure cause of \a letter, without the values that \a rules mask in it. For a worker.
[[nodiscard]] QString maskedCause(const LetterEntry &letter, const MaskRules &rules, const MessageDecoder &decoder);
//! Whether \a cause, that of \a letter, may have words from its payload or its headers. Any thread.
[[nodiscard]] bool hasWordsBeyondError(const LetterEntry &letter, const QString &cause);

//! Sets LetterGroup::maskedText wherever \a rules mask the group's value in its first readable message. For a worker.
void maskGroups(LetterGroups &groups, const LetterSnapshot &snapshot, const MaskRules &rules,
                const std::atomic_bool &cancelled);

//! The causes of \a letters by queue, each masked as in its first few messages. Empty without rules. For a worker.
[[nodiscard]] QHash<QString, MaskedCauses> maskCauses(const EntryList &letters, const MaskRules &rules,
                                                      const MessageDecoder &decoder);

//! A regular expression for the causes that maskedCause() turns into \a cause. Empty if nothing is masked in it.
[[nodiscard]] QString maskedCausePattern(const QString &cause);

} // namespace dlo
