// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"
#include "redrive/redriverequest.h"

// What must hold before a request is sent, and what follows from a broker's capabilities. Redriver enforces these
// rules; the preflight and the menus ask the same functions. No request is made.
namespace dlo::preconditions {

//! May this broker and credential do such an action at all? \a elsewhere: a destination is named.
[[nodiscard]] Permission ability(const Capabilities &can, RedriveAction action, bool elsewhere, bool removeOriginal);
//! Why \a request cannot be sent to \a broker, whatever its payload; None: it can. GUI thread.
[[nodiscard]] VerdictCode refusal(const RedriveRequest &request, const Broker &broker);
//! What the action removes besides its letter. RowOnly also when it removes nothing.
[[nodiscard]] RemovalReach reach(const Capabilities &can, RedriveAction action, bool removeOriginal);
//! After a lost response the broker can usually be asked what happened. Otherwise that is left to a person.
[[nodiscard]] bool isDoubtResolvable(const Capabilities &can, RedriveAction action);
//! What the journal is asked before the request is sent, without where it was begun and what is pushed.
[[nodiscard]] JournalEntry claim(const RedriveRequest &request, const BrokerInfo &info);

//! Whether \a name, which is not the letter's \a own, has blanks around it or a control character. Queen would create
//! such a queue or partition, and no consumer would read it.
[[nodiscard]] bool isMistyped(const QString &name, const QString &own);

} // namespace dlo::preconditions
