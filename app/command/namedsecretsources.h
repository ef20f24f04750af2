// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/signin/namedsecrets.h"
#include "command/commandcontext.h"

// Where a command gets Credential::named from.
namespace dlo {

//! Those of the environment that \a profile has a use for, and those of --client-config.
[[nodiscard]] NamedSecrets givenNamedSecrets(const CommandContext &context, const ConnectionProfile &profile);

//! The given ones, then the keychain's. Reports one that is missing or unusable.
QCoro::Task<std::expected<NamedSecrets, ExitCode>> namedSecretsFor(CommandContext *context, ConnectionProfile profile,
                                                                   CommandContext::Credentials which);

} // namespace dlo
