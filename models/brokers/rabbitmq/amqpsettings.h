// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/clusternames.h"
#include "base/core/dialer.h"
#include "base/core/httpclient.h"
#include "base/core/secret.h"

#include <QString>

#include <chrono>
#include <memory>

namespace dlo {
class SecretCommand;
}

namespace dlo::rabbitmq {

struct AmqpSettings
{
    QString host = {};
    quint16 port = 5672;
    bool encrypted = false;
    TlsOptions tls = {};
    Dialer dialer = Dialer();
    QString vhost = QStringLiteral("/");
    QString user = {}; //!< empty: SASL EXTERNAL, with the client certificate
    Secret password = {};
    std::weak_ptr<SecretCommand> passwordCommand = {}; //!< if there is one, it replaces \c password
    std::chrono::milliseconds timeout = std::chrono::seconds(30); //!< of silence while a response is due
    std::shared_ptr<ClusterNames> clusterNames = std::make_shared<ClusterNames>(); //!< checked after each login
};

} // namespace dlo::rabbitmq
