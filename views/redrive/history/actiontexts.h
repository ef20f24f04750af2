// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/actionhistory.h"
#include "views/common/pill.h"
#include "triage/find/messagelabels.h"
#include "views/redrive/runstatus.h"

namespace dlo {

//! An action with what its samples say about it.
struct ActionRow
{
    actionhistory::Action action = {};
    JournalEntry first = {}; //!< its ID is 0 if no message was started
    TrashKept kept = TrashKept::NoPayload; //!< of that message
    bool isRecovered = false; //!< see actionhistory::areAllRecovered()
    std::vector<MessageLabel> labels = {}; //!< of the samples
    QStringList duplicateNames = {}; //!< of the first few RedriveSummary::possibleDuplicates

    [[nodiscard]] const RunRecord &run() const { return action.summary.run; }
    [[nodiscard]] bool isInterrupted() const { return run().state == RunRecord::State::Open && !run().isWorkedOn; }
};

//! An action on the History page. Translated plain text; GUI thread.
namespace actiontexts {

[[nodiscard]] QString title(const ActionRow &row); //!< "Redrove 5 of 38", "Deleted ORD-8812"
[[nodiscard]] QString givenReason(const JournalEntry &entry); //!< as the user typed it; may be empty
[[nodiscard]] QString reason(const JournalEntry &entry); //!< that in quotes, or the reason of a side effect
[[nodiscard]] QString causeOrReason(const ActionRow &row);
[[nodiscard]] QString place(const ActionRow &row); //!< "Shop › orders", "Shop › 4 queues"
[[nodiscard]] QString when(EpochMs at); //!< "09:04", "Yesterday 16:20", or with the date
//! The run that a filter text such as "Run 12" names, in English or the user's language.
[[nodiscard]] std::optional<qint64> namedRun(const QString &filter);

struct ResultLabel
{
    QString text = {};
    pill::Tone tone = pill::Tone::Neutral;
};
[[nodiscard]] ResultLabel result(const ActionRow &row);
[[nodiscard]] pill::Tone toneOf(RunStatus::Kind kind);
//! Names the messages that may have arrived twice. Empty if there are none.
[[nodiscard]] QString possibleDuplicates(const ActionRow &row);

} // namespace actiontexts

} // namespace dlo
