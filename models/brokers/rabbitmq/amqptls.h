// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpsettings.h"
#include "base/core/result.h"

#include <rabbitmq-c/amqp.h>

#include <functional>

namespace dlo::rabbitmq {

/*! Makes librabbitmq's TLS socket trust the same CAs as HTTPS and verify the host name or IP address. It must outlive
    the socket, because OpenSSL reports to it. */
struct AmqpTls
{
    [[nodiscard]] Result<void> configure(amqp_socket_t *socket, const AmqpSettings &settings);

    std::function<void(int socket)> onHandshake = {};
    QByteArray serverName = {}; //!< for SNI; empty for an IP address
    std::optional<Error> failure = std::nullopt; //!< why either side refused the handshake
};

} // namespace dlo::rabbitmq
