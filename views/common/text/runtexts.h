// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "redrive/redriverunner.h"
#include "journal/runrecord.h"
#include "views/common/text/sentences.h"

#include <QString>

#include <chrono>

namespace dlo {
class Session;
struct RunNote;
} // namespace dlo

/*! What is done to many dead letters, in words. Plain text, translated; GUI thread. */
namespace dlo::runtexts {

[[nodiscard]] Settlement settlement(const RedriveRunner &run);
//! "Replay 12 dead letters", for a title.
[[nodiscard]] QString title(RedriveAction action, qsizetype letters, Settlement settlement);
//! "&Replay 12 dead letters", on the button that does it.
[[nodiscard]] QString confirm(RedriveAction action, qsizetype letters, Settlement settlement);
//! "Replaying", "Paused", "Ended".
[[nodiscard]] QString state(const RedriveRunner &run);
//! "in 2 h 10 min", for what is more than nothing.
[[nodiscard]] QString away(std::chrono::milliseconds time);
//! "9 done · 1 refused · 2 not started": they add up to all.
[[nodiscard]] QString counts(const RedriveCounts &counts, Settlement settlement);
//! The same, naming the action: "9 republished · 1 refused".
[[nodiscard]] QString results(const RedriveCounts &counts, RedriveAction action,
                              Settlement settlement = Settlement::Delete, bool isRestore = false);
//! counts(), and "2 failed again" if any did.
[[nodiscard]] QString counts(const RedriveCounts &counts, qint64 diedAgain, Settlement settlement);
//! "12 a second · about 3 s left"; empty when there is nothing to say.
[[nodiscard]] QString pace(const RedriveRunner &run);
//! Where one of them stands: "Done", "Failed".
[[nodiscard]] QString outcome(RowState state, Settlement settlement);
//! "9 would be done · 1 refused", of a dry run.
[[nodiscard]] QString prospects(RedriveCounts counts, Settlement settlement, const RedriveCounts &withOthers = {});
//! Why it stands there; empty when there is no more to say.
[[nodiscard]] QString reason(const RedriveRow &row);
//! The same of one that the journal knows: "Interrupted", "Under way", "Ended".
[[nodiscard]] QString state(const RunRecord &run);
//! "orders, emails".
[[nodiscard]] QString queues(const RunNote &note);
//! "/version: 7 → 3", or the kind of change; empty if that was not recorded.
[[nodiscard]] QString patch(const RunNote &note);
//! Why an interrupted run cannot be gone on with by \a session (may be null) now; empty: it can.
[[nodiscard]] QString whyNotResume(const RunRecord &run, const Session *session);
//! Why \a session, which may be null, cannot run \a action now; empty when it can.
[[nodiscard]] QString whyNotRun(const Session *session, RedriveAction action);
//! sentences::whyNot(), unless \a session shows a file.
[[nodiscard]] QString whyNot(const Session *session, Reason reason);
//! Why what is left of a run could not be had, or it could not be given up.
[[nodiscard]] sentences::Message runError(const Error &error);
//! Why a run did not begin: what it is to do could not be written down.
[[nodiscard]] sentences::Message notBegun(const Error &error);
//! Why a run stands still although nobody asked for it; empty "what" when it does not.
[[nodiscard]] sentences::Message halt(const RedriveRunner &run);
//! How it ended, with what to do next.
[[nodiscard]] sentences::Message ending(const RedriveRunner &run);
[[nodiscard]] QString resolveHint(int messages);
[[nodiscard]] QString outlastsUnlock(); //!< for a question whose yes gives that permission

} // namespace dlo::runtexts
