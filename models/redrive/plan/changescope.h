// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "redrive/redriveplan.h"

#include <stop_token>

// What a payload change does to the messages of a plan. These may wait for a Schema Registry: call them on a worker.
namespace dlo {

//! False if \a fix does not change the payload. True for one that cannot be read yet: the dry run decrypts and checks
//! it.
[[nodiscard]] bool fixMayMatch(const Change &fix, const DeadLetter &letter, const RepublishRules &rules);

enum class FixEffect : std::uint8_t
{
    None, //!< not fixMayMatch()
    StillInvalid, //!< see remainingFault()
    Repaired,
    // The payload looks valid:
    Unneeded, //!< the fix leaves it as it is
    Spared //!< the fix does not fit it, or would change a value that keeps the rule
};
[[nodiscard]] FixEffect effectOfFix(const Change &fix, const LetterEntry &letter, const RepublishRules &rules);
/*! The same for \a count messages, on all cores. \a entryAt is called on several threads, and gives a null entry for a
    message that is to have no result. If the messages are those of a \a plan, its later stages reuse the work. */
[[nodiscard]] std::vector<std::optional<FixEffect>> effectsOfFix(const Change &fix, size_t count,
                                                                 const std::function<LetterEntry(size_t)> &entryAt,
                                                                 const RepublishRules &rules,
                                                                 const PlannedLetters *plan = nullptr);

//! Whether \a plan changes any payload for which DecodedMessage::rewrites().
[[nodiscard]] bool rewritesUneditedFields(const RedrivePlan &plan, const RepublishRules &rules,
                                          const std::stop_token &stop);

//! For Change::marked().
struct DecoderUse
{
    bool mayDecrypt = false; //!< for any message
    bool hasQueueDecoders = false; //!< for all
    Spelling spelling = {}; //!< of their queue

    [[nodiscard]] static DecoderUse of(const PlannedLetters &letters, const RepublishRules &rules);
};

} // namespace dlo
