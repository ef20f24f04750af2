// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/savedplan.h"

namespace dlo {

//! The broker's list begins with the oldest dead letter.
[[nodiscard]] bool listsOldestFirst(const Capabilities &can);
//! Replay where the broker has it, otherwise republish.
[[nodiscard]] RedriveAction preferredRedrive(const Capabilities &can);

//! Keeps every limit and safeguard of both.
[[nodiscard]] RunOptions strictestOf(RunOptions one, const RunOptions &other);

//! What the user has chosen for a plan, in the review or with options. PlanDraft has the defaults of what is unset.
struct PlanChoices
{
    //! Decides whether a change counts as containing decrypted values.
    enum class ChangeSource : std::uint8_t
    {
        Typed, //!< beside decrypted payloads, which it may quote
        File, //!< only the values of a lookup are as secret as the payloads
        Plan, //!< it keeps the marks that it has
    };

    std::optional<RedriveAction> action = std::nullopt;
    QString name = {};
    QString reason = {};

    Change change = {};
    ChangeSource changeSource = ChangeSource::Typed;
    bool onlyRepaired = false; //!< leaves out the messages that \c change does not repair
    std::optional<QString> cause = std::nullopt; //!< with \c onlyRepaired: and those with another failure cause
    std::optional<qsizetype> limit = std::nullopt; //!< of the rest, only so many of the oldest
    bool sendsAllCopies = false; //!< also of a message that has dead letters in several consumer groups

    std::optional<Destination> to = std::nullopt;
    std::optional<bool> keepsOriginals = std::nullopt;
    Overrides overrides = {};
    bool sendsEnvelope = false; //!< see PlanDraft::Message::isEnvelope
    CopyOptions copy = {};
    std::optional<RunOptions> pace = std::nullopt;
    bool addsDefaultOrder = false; //!< \c pace was chosen for other messages, which may have needed no order
    std::optional<RunOptions> paceLimits = std::nullopt; //!< the default pace is at least as strict
    PlanParts parts = {};
    bool followsDecisions = false;

    [[nodiscard]] static PlanChoices of(const PlanHead &head);
    //! Without \c action, preferredRedrive() unless a choice needs a republish.
    [[nodiscard]] RedriveAction actionOn(const Capabilities &can) const;
};

} // namespace dlo
