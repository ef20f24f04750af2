// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "messages/exchange/lettersfile.h"

namespace dlo {

//! Says why the broker or the credential cannot do something.
ExitCode refuse(CommandContext &context, Permission why);
//! Done unless --state asks for what the broker does not keep, or --since and --until for nothing.
[[nodiscard]] ExitCode mayReadRange(CommandContext &context, const CommandConnection &connection);
//! Done when dead letters can be listed at \a connection; otherwise it has been said why not.
[[nodiscard]] ExitCode mayList(CommandContext &context, const CommandConnection &connection);

/*! \a typed without the quotes, white space or invisible characters that came with it, but only if the broker confirms
   that it has no queue named \a typed and has that one. Else \a typed. */
QCoro::Task<QString> meantQueue(Broker *broker, QString typed);
/*! For a list that came out empty: NotFound, and it has been said, when the broker knows no such queue, because a queue
   that is spelled wrong has no dead letters either. Done when it does, or when that cannot be found out. Warns if
   the queue has no group of the name given with --group. */
QCoro::Task<ExitCode> checkQueue(CommandContext *context, Broker *broker, QString queue);
//! Before an action on \a all dead letters of a queue or group: refuses while an earlier one there is unfinished.
QCoro::Task<ExitCode> checkUnfinished(CommandContext *context, const CommandConnection *connection, LetterKey all);

// What queryOf() reads.
[[nodiscard]] std::vector<CommandOption> queryOptions(); //!< with timeOptions()
[[nodiscard]] std::vector<CommandOption> timeOptions();
[[nodiscard]] std::vector<CommandOption> stateOptions();
//! By the arguments: the first word is a queue, --group a group. Durations count back from \a clock.
[[nodiscard]] LetterQuery queryOf(const CommandArguments &arguments, const BrokerClock &clock);
//! For the head of a file.
[[nodiscard]] LettersSource sourceOf(const CommandConnection &connection);

} // namespace dlo
