// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/fixoffer.h"

// Trying fixes on messages, through their decoders. These may wait, so they belong on a worker.
namespace dlo {

//! At most \a most of \a letters, evenly spaced, with no more than a few megabytes of payload.
[[nodiscard]] std::vector<LetterEntry> sampleOf(const LetterList &letters, size_t most);

/*! sampleOf() those of \a letters that their error blames, wherever they are. In a failed batch, the others say nothing
    about the fix. */
[[nodiscard]] std::vector<LetterEntry> culpritsAmong(const LetterList &letters, size_t most,
                                                     const MessageDecoder &decoder, const std::atomic_bool &cancelled);

//! Nothing unless \a fix changes \a letter.
[[nodiscard]] std::optional<FixExample> exampleOf(const Change &fix, const DeadLetter &letter,
                                                  const RepublishRules &rules);

/*! Those of \a readings that differ on \a letters, which is not empty, with the message that shows it best. A reading
    that cannot convert a value is ruled out by one that can. */
[[nodiscard]] FixQuestion distinctReadings(const std::vector<Change> &readings, const std::vector<LetterEntry> &letters,
                                           const RepublishRules &rules, const std::atomic_bool &cancelled);

} // namespace dlo
