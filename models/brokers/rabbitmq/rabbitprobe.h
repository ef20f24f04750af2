// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/capabilities.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/managementvalues.h"

// What the responses of the two ports mean for a connection. Pure; any thread.
namespace dlo::rabbitmq {

struct ProbeResponses
{
    Result<ServerFacts> amqp = {};
    Result<Overview> overview = {};
    std::optional<QStringList> vhosts = std::nullopt; //!< those that the user can see; empty: unknown
    BrokerIdentity identity = {}; //!< by the management API
};

struct ProbeOutcome
{
    BrokerInfo info = {};
    std::optional<Error> amqpError = std::nullopt;
    std::optional<Error> managementError = std::nullopt;
};

//! Fails if neither port can be used, or if the login or the vhost is wrong.
[[nodiscard]] Result<ProbeOutcome> judgeProbe(const BrokerEndpoint &endpoint, const ProbeResponses &responses);

} // namespace dlo::rabbitmq
