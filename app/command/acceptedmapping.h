// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/mappingproposal.h"
#include "base/core/result.h"

namespace dlo {

class CommandContext;
struct ConnectionProfile;

//! The failure mapping that `mapping --accept` keeps for a broker that is reached without a saved connection.
namespace acceptedmapping {

[[nodiscard]] QString read(const QString &journalFile, const ConnectionProfile &profile);
//! An empty \a mapping removes it.
[[nodiscard]] Result<void> write(const QString &journalFile, const ConnectionProfile &profile, const QString &mapping);
//! Prints the command that accepts \a proposal, if it changes the copies.
void printHint(CommandContext &context, const MappingProposal &proposal, const QString &queue);

} // namespace acceptedmapping

} // namespace dlo
