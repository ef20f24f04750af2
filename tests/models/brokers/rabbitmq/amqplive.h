// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "support/await.h"
#include "support/rabbitserver.h"

namespace dlo::test {

//! For a timeout that must fire. It also limits the login, which has to survive a stall of the machine.
inline constexpr std::chrono::seconds amqpShortestTimeout(15);

inline rabbitmq::AmqpSettings amqpSettingsOf(const RabbitServer &server)
{
    return {.host = server.setting(u"host"),
            .port = server.port(u"amqpPort"),
            .vhost = server.vhost(),
            .user = server.user(),
            .password = Secret(server.password().toUtf8())};
}

//! "ok", or the error's code, followed by "?" if the outcome is unknown.
template <typename T>
QString amqpOutcome(QCoro::Task<Result<T>> task)
{
    const Result<T> result = await(std::move(task));
    if (result)
        return QStringLiteral("ok");
    return result.error().mayHaveHappened ? QString(result.error().code + u'?') : result.error().code.text();
}

inline std::vector<rabbitmq::Delivery> amqpTake(rabbitmq::AmqpHolder &holder, const rabbitmq::TakeRequest &request)
{
    auto taken = await(holder.take(request));
    [&] { QVERIFY2(taken, qPrintable(taken ? QString() : taken.error().code + u' ' + taken.error().serverText)); }();
    return std::move(taken).value_or(std::vector<rabbitmq::Delivery>());
}

} // namespace dlo::test
