// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterlist.h"
#include "redrive/republishrules.h"
#include "session/savedfixesfile.h"
#include "views/letter/messageedit.h"

#include <atomic>
#include <optional>
#include <vector>

namespace dlo {

//! A fix together with the messages that it could be applied to.
struct FixOffer
{
    enum class Source : std::uint8_t
    {
        Edit, //!< of the shown message, not sent yet
        SentEdit,
        Saved
    };
    Source source = Source::Edit;
    std::optional<NoFix> noFix = std::nullopt; //!< there are similar messages, but the edit gives no fix
    SavedFix fix = {}; //!< has a name only if it is saved
    bool headersEdited = false;
    LetterList candidates = {}; //!< the similar messages and, unless it was sent, the shown one
    bool includesShown = false;
    qsizetype matching = 0; //!< candidates that the fix may match, without an edited message
};

//! What an offer can come from, in order of precedence.
struct FixSources
{
    std::optional<MessageEdit> edit = std::nullopt;
    std::optional<MessageEdit> sent = std::nullopt;
    LetterEntry shown = {}; //!< as listed; null if no listed message is shown
    std::vector<SavedFix> saved = {}; //!< for any failure cause, oldest first
    RepublishRules rules = {};
};

//! For the messages with the same failure cause; it has no name. For a worker.
[[nodiscard]] std::expected<SavedFix, NoFix> fixOfEdit(const MessageEdit &edit);
//! The offer to make for the messages in \a all, if any. For a worker.
[[nodiscard]] std::optional<FixOffer> findFixOffer(const FixSources &sources, const EntryList &all,
                                                   const std::atomic_bool &cancelled);

} // namespace dlo
