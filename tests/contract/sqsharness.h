// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsclient.h"
#include "contract/harness.h"

#include <QJsonObject>

namespace dlo::test::contract {

//! What the harnesses of the SQS stub and of moto share.
class SqsHarness : public Harness
{
protected:
    [[nodiscard]] static BrokerEndpoint endpointAt(const QUrl &url)
    {
        return {.kind = QStringLiteral("sqs"),
                .url = url,
                .credential = {.kind = CredentialKind::AccessKey,
                               .user = QStringLiteral("AKIDEXAMPLE"),
                               .secret = Secret("secret-key")}};
    }

    //! The client lingers for an hour, so that only the end or the destruction of a reader or lease releases anything.
    void connectTo(const QUrl &url)
    {
        auto client = std::make_unique<sqs::SqsClient>(endpointAt(url), sqs::AwsEnvironment{});
        client->setPatience({.poll = std::chrono::seconds(0), .linger = std::chrono::hours(1)});
        client->setPageRows(4);
        broker = std::move(client);
        headerType = QStringLiteral("String");
    }

    [[nodiscard]] static Stored stored(const QString &body, const QJsonObject &attributes)
    {
        Stored message{.payload = body.toUtf8()};
        for (auto it = attributes.begin(); it != attributes.end(); ++it)
            message.headers.insert(it.key(), it->toObject().value(u"StringValue").toString().toUtf8());
        return message;
    }
};

} // namespace dlo::test::contract
