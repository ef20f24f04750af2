// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <utility>
#include <vector>

namespace dlo {

/*! What a command of a rule may be, and what it is started with. In its arguments stand {queue}, {group}, {connection},
   {rule}, {value} and {limit}. Each argument stays one argument whatever is put into it, as no shell sees it; so that
   names of a queue, which anybody who may write to the broker chooses, cannot become more than text either:
     - {queue}, {group}, {connection} and {rule} must not stand first in an argument, where a name like "-rf" would be
       an option; "queue={queue}" is fine;
     - they must not stand in the arguments of a shell or of another interpreter that is given its program there. The
       same values are in the environment as DLO_QUEUE and so on, which a shell quotes as "$DLO_QUEUE".
   Pure functions, any thread. */
namespace alertcommand {

enum class Fault : std::uint8_t
{
    NoProgram,
    RelativePath, //!< it would depend on where the program was started
    BatchFile, //!< of Windows: its arguments are read by a shell
    PlaceholderFirst,
    PlaceholderInShell,
    TooLarge,
};

[[nodiscard]] std::optional<Fault> fault(const AlertCommand &command);
//! More or longer arguments than a rule may have.
[[nodiscard]] bool isTooLarge(const AlertCommand &command);

//! The arguments with the placeholders replaced, once: what is put in is not looked at again. A character that ends
//! every argument, U+0000, is put in as U+FFFD.
[[nodiscard]] QStringList arguments(const AlertCommand &command, const AlertRecord &alert);
//! The same values for the environment, by name: "DLO_QUEUE" and so on, and "DLO_KIND".
[[nodiscard]] std::vector<std::pair<QString, QString>> environment(const AlertRecord &alert);
//! "depth", "arrivals", "new-error", "oldest", "died-again", "unreachable": for programs and files.
[[nodiscard]] QString kindName(AlertKind kind);
[[nodiscard]] std::optional<AlertKind> kindOf(const QString &name);

} // namespace alertcommand

} // namespace dlo
