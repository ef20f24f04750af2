// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/rabbitmq/amqpsettings.h"
#include "brokers/rabbitmq/rabbitmanagement.h"
#include "brokers/urlinput.h"

// The two addresses of a RabbitMQ connection. Pure; any thread.
namespace dlo::rabbitmq {

inline constexpr QLatin1StringView managementUrlOption("managementUrl");

[[nodiscard]] QList<UrlScheme> amqpSchemes();
/*! An AMQP URI, whose query is dropped, or a URL of the management UI, which becomes managementUrlOption and gives the
    host and the vhost. */
[[nodiscard]] UrlInput parseRabbitAddress(const QString &typed);
//! "/" if the path is empty or only slashes. The management API cannot address a vhost with an empty name.
[[nodiscard]] QString vhostOf(const QUrl &url);
//! The same for every spelling of one vhost. Stored, so it must never change.
[[nodiscard]] QString rabbitAddressKey(const QUrl &url);
//! The same vhost, and a host in common for AMQP or the management API, whatever the schemes and ports.
[[nodiscard]] bool mayBeSameVhost(const BrokerEndpoint &one, const BrokerEndpoint &other);
[[nodiscard]] AmqpSettings amqpSettingsOf(const BrokerEndpoint &endpoint,
                                          const std::shared_ptr<SecretCommand> &command = {});

//! What is wrong with a value of managementUrlOption. Empty: nothing.
[[nodiscard]] QString managementUrlProblem(const QString &text);
//! Without "/api" and without a final slash. By default the same host, on port 15672, or 15671 with TLS.
[[nodiscard]] QUrl managementUrlOf(const BrokerEndpoint &endpoint);
[[nodiscard]] ManagementSettings managementSettingsOf(const BrokerEndpoint &endpoint,
                                                      const std::shared_ptr<HttpSignIn> &signIn = {});
//! Why the management API must not be asked at all.
[[nodiscard]] std::optional<Error> managementRefusal(const BrokerEndpoint &endpoint);
//! The management URL is the default although the AMQP port is not, so it may well belong to another broker.
[[nodiscard]] bool isManagementUrlDoubtful(const BrokerEndpoint &endpoint);

} // namespace dlo::rabbitmq
