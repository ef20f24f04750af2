// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/values.h"
#include "journal/verdict.h"
#include "redrive/plannedletters.h"

#include <optional>
#include <vector>
#include <map>

namespace dlo {

/*! The fidelity report: in what the message that consumers get will differ from the dead letter,
   and why. Who else is touched is the other half of it: PreflightReport. As codes for a view to say; pure, any thread.

   What a broker does is in Capabilities::replayed and pushed; for Queen the facts are those of queen-http.md sections 3
   (replay), 4 (push), 8 (retries) and 11 (surprises), and of queen-cpp-0.15-observed.md ("Payload fidelity", "Push",
   "Dead-lettering"), which outranks it. */
struct Difference
{
    Trait what = Trait::Payload;
    Fate fate = Fate::Unknown;
    FateReason why = FateReason::NotEstablished;

    bool operator==(const Difference &) const = default;
};

//! One a trait at most, in the order of Trait; what is kept is told too. A trait of which the letter has none is left
//! out.
using Fidelity = std::vector<Difference>;

struct PreflightReport;

//! What is known of an action before it is carried out.
struct FidelityQuestion
{
    RedriveAction action = RedriveAction::Replay;
    bool editsPayload = false; //!< what is sent is not what came
    //! Headers to be sent in place of the letter's own.
    std::optional<std::vector<Header>> headers = std::nullopt;
    //! Where a broker may rewrite what it stores: whether it does with this payload. Empty: not looked at.
    std::optional<bool> storedOtherwise = std::nullopt;
    bool unwraps = false; //!< RepublishCounts::unwrapped
    bool stripsHeaders = false; //!< RepublishCounts::strippedHeaders
    std::map<Trait, CopyRules::Rule> observed = {}; //!< in the prepared messages; these replace the broker's rules

    //! With what \a report, which may be null, says of the prepared messages.
    [[nodiscard]] FidelityQuestion with(const PreflightReport *report) const;
};

//! What the broker does to the payload of \a letter, apart from any edit.
[[nodiscard]] CopyRules::Rule payloadRuleOf(const DeadLetter &letter, RedriveAction action, const Capabilities &can);

//! Empty for Remove, after which there is no message.
[[nodiscard]] Fidelity fidelityOf(const DeadLetter &letter, const FidelityQuestion &question,
                                  const Capabilities &capabilities);

//! Of the same done to each of \a letters: of each trait the worst, Lost before Changed, New, Unknown and Kept.
[[nodiscard]] Fidelity fidelityOfMany(const std::vector<DeadLetter> &letters, const FidelityQuestion &question,
                                      const Capabilities &capabilities);

//! A handful of \a letters, of which fidelityOfMany() says the same as of all, as long as no headers are edited.
[[nodiscard]] std::vector<DeadLetter> unlikeInFidelity(const PlannedLetters &letters, const HeaderRules &rules);

} // namespace dlo
