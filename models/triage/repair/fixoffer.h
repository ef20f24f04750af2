// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterlist.h"
#include "redrive/republishrules.h"
#include "triage/repair/evidence.h"
#include "triage/repair/messageedit.h"
#include "redrive/plan/savedfix.h"

#include <atomic>
#include <optional>
#include <vector>

namespace dlo {

//! The first part of a message that a fix changes, on one line. Message text: show it as plain text, and masked.
struct FixExample
{
    QString pointer = {}; //!< or "header:NAME"; empty for the whole payload and for broken JSON
    QString before = {}; //!< empty if it is added
    QString after = {}; //!< empty if it is removed; equal to \c before if it stays
};

//! Several fixes fit, and they differ on \c message.
struct FixQuestion
{
    struct Answer
    {
        Change change = {};
        FixExample example = {}; //!< for \c message
    };
    LetterEntry message = {};
    std::vector<Answer> answers = {};
};

//! The messages that a fix does not repair.
struct Leftovers
{
    qsizetype count = 0; //!< it changes them, but they would still break the rule
    LetterEntry first = {}; //!< of those
    qsizetype unneeded = 0; //!< these two as in FixEffect
    qsizetype spared = 0;
};

//! A fix together with the messages that it could be applied to.
struct FixOffer
{
    enum class Source : std::uint8_t
    {
        Edit, //!< of the shown message, not sent yet
        SentEdit,
        Saved,
        Held, //!< it repaired this cause before
        Suggested
    };
    Source source = Source::Edit;
    std::optional<NoFix> noFix = std::nullopt; //!< there are similar messages, but the edit gives no fix
    QStringList individualFields = {}; //!< of NoFix::IndividualValue, for the CSV template
    //! If set, \c fix has no change yet. Also for a suggestion that lacks the order of day and month, or the time zone.
    std::optional<FixQuestion> question = std::nullopt;
    SavedFix fix = {}; //!< has a name only if it is saved
    std::optional<Evidence> evidence = std::nullopt; //!< of a suggestion
    std::optional<FixExample> example = std::nullopt; //!< for the shown message, if the fix changes it
    LetterList candidates = {}; //!< the similar messages and, unless it was sent, the shown one
    bool includesShown = false;
    //! Candidates that the fix repairs, without an edited message. Nothing if they are many: see countMatching().
    std::optional<qsizetype> matching = 0;
    Leftovers leftovers = {}; //!< counted with \c matching
};

//! What an offer can come from, in order of precedence. A suggestion comes last.
struct FixSources
{
    std::optional<MessageEdit> edit = std::nullopt;
    std::optional<MessageEdit> sent = std::nullopt;
    LetterEntry shown = {}; //!< as listed; null if no listed message is shown
    std::vector<SavedFix> saved = {}; //!< for any failure cause, oldest first
    RepublishRules rules = {};
    std::vector<SavedFix> held = {}; //!< like \c saved
    std::optional<DeadLetter> opened = std::nullopt; //!< \c shown with its plain text, if the list has only cipher text
    std::optional<Change> answer
        = std::nullopt; //!< to an earlier offer's question; ignored unless it is one of its answers
};

//! For the messages with the same failure cause; it has no name. For a worker.
[[nodiscard]] std::expected<SavedFix, NoFix> fixOfEdit(const MessageEdit &edit, const MessageDecoder &decoder);
//! The offer to make for the messages in \a all, if any. For a worker.
[[nodiscard]] std::optional<FixOffer> findFixOffer(const FixSources &sources, const EntryList &all,
                                                   const std::atomic_bool &cancelled);
//! FixOffer::matching and FixOffer::leftovers. For a worker.
[[nodiscard]] std::pair<qsizetype, Leftovers> countMatching(const FixOffer &offer, const RepublishRules &rules,
                                                            const std::atomic_bool &cancelled);

} // namespace dlo
