// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/signin/namedsecrets.h"

/*! The TLS settings that a connection keeps in its options and in Credential::named. A service beside the broker has
    its own under a prefix: "registryCaPem". Pure; any thread. */
namespace dlo::tlssettings {

// Options. The broker's own files are fields of the connection instead.
inline constexpr QLatin1StringView caFile("caFile");
inline constexpr QLatin1StringView certificateFile("certificateFile");
inline constexpr QLatin1StringView keyFile("keyFile");
inline constexpr QLatin1StringView caPem("caPem");
inline constexpr QLatin1StringView certificatePem("certificatePem");

inline constexpr QLatin1StringView registryService("registry");
inline constexpr QLatin1StringView tokenService("token");

//! \a service is empty for the broker.
[[nodiscard]] QString nameFor(QLatin1StringView service, QLatin1StringView setting);
//! The names of the secrets that the certificates of \a endpoint and its services may need.
[[nodiscard]] QStringList possibleSecrets(const BrokerEndpoint &endpoint);
//! BrokerEndpoint::tls with its passwords and inline PEM.
[[nodiscard]] TlsOptions ofBroker(const BrokerEndpoint &endpoint);
//! The broker's, except for a CA or a client certificate that \a service has of its own.
[[nodiscard]] TlsOptions ofService(const BrokerEndpoint &endpoint, QLatin1StringView service);

} // namespace dlo::tlssettings
