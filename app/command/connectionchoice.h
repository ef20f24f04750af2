// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "brokers/clientconfig.h"
#include "command/commandarguments.h"
#include "command/environmentcredential.h"
#include "session/connectionprofile.h"

#include <QStringList>

#include <expected>
#include <optional>
#include <vector>

namespace dlo {

//! Which broker is meant, and what holds for it. Pure.
namespace connectionchoice {

//! --url, --kind or --client-config describes a connection that is not saved.
[[nodiscard]] bool isUnsaved(const CommandArguments &arguments);
//! The broker of such a connection. The error is a sentence.
[[nodiscard]] std::expected<const BrokerDescriptor *, QString> unsavedBroker(const CommandArguments &arguments);
//! By ID or name. The error is a sentence with the names there are.
[[nodiscard]] std::expected<ConnectionProfile, QString> choose(const QString &typed,
                                                               const std::vector<ConnectionProfile> &saved);
//! What was ignored or assumed in --url. Empty: nothing.
[[nodiscard]] QString addressNote(const CommandArguments &arguments, const ConnectionProfile &profile);
//! For a failed connection: which broker was assumed for a --url without a scheme. Empty: none was.
[[nodiscard]] QString kindNote(const CommandArguments &arguments, const ConnectionProfile &profile);
//! isUnsaved(), or --connection names a saved one.
[[nodiscard]] bool isNamed(const CommandArguments &arguments);

//! By --url and --kind, or by --connection (name or id) among \a saved. The error is a sentence with the names there
//! are. \a config is the content of --client-config.
[[nodiscard]] std::expected<ConnectionProfile, QString> choose(const CommandArguments &arguments,
                                                               const std::vector<ConnectionProfile> &saved,
                                                               const ClientConfig &config = {});

//! Where only the API key says whose queues an address serves, an unsaved \a profile gets an ID derived from the key.
//! Plans and journal entries of one account are then not applied to another.
[[nodiscard]] ConnectionProfile withKeyIdentity(ConnectionProfile profile, const EnvironmentCredential &environment);

/*! Why nothing may be sent to \a profile, as a sentence; nothing when it may. A read-only connection never sends from
    the command line. Production sends when \a unlocked has its exact name. See BrokerMatcher::inheritedLocks(). */
[[nodiscard]] std::optional<QString> lockOf(const ConnectionProfile &profile,
                                            const std::vector<ConnectionProfile> &saved, const QStringList &unlocked,
                                            const std::optional<BrokerIdentity> &found = std::nullopt);

//! The saved connection for an entry of the journal: the one it was begun with, or another to the same broker.
[[nodiscard]] const ConnectionProfile *forBroker(const std::vector<ConnectionProfile> &saved, const QString &broker,
                                                 const QString &profileId, const QString &identity = {});

} // namespace connectionchoice

} // namespace dlo
