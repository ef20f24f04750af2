// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/text/sentences.h"

//! Pieces of sentences::ofVerdict(), which is in several files.
namespace dlo::sentences {

[[nodiscard]] QString placeOf(const Verdict &verdict);
//! Why, without "it may have been carried out": that is said in words of the action's own. Begins with a blank.
[[nodiscard]] QString because(const Verdict &verdict);
//! What to do when it is not known whether it arrived.
[[nodiscard]] QString lookThere(const Verdict &verdict);

[[nodiscard]] Message ofQueueAction(const Verdict &verdict); //!< Purge and MoveAll
[[nodiscard]] Message ofDone(const Verdict &verdict);
[[nodiscard]] Message ofGone(const Verdict &verdict);
//! For GoneMeanwhile and GoneUnproven, whatever the outcome. Nothing for any other code.
[[nodiscard]] std::optional<Message> ofVanished(const Verdict &verdict);

} // namespace dlo::sentences
