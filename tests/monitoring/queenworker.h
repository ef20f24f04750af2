// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "base/core/httpclient.h"
#include "support/await.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace dlo::test::monitoring {

using namespace Qt::StringLiterals;

//! A producer and consumer in the partition "berlin" of a real or practice Queen. Its leases last an hour.
class QueenWorker
{
public:
    QueenWorker(BrokerEndpoint endpoint, QString queue)
        : m_endpoint(std::move(endpoint))
        , m_queue(std::move(queue))
    {
        api(u"configure"_s, {{u"queue"_s, m_queue}, {u"options"_s, QJsonObject{{u"leaseTime"_s, 3600}}}});
    }

    //! The payloads are {"n":0}, {"n":1}…, and the transaction IDs "berlin-0"…
    void push(int count)
    {
        QJsonArray items;
        for (; count > 0; --count, ++m_pushed) {
            items.append(QJsonObject{{u"queue"_s, m_queue},
                                     {u"partition"_s, u"berlin"_s},
                                     {u"transactionId"_s, u"berlin-%1"_s.arg(m_pushed)},
                                     {u"payload"_s, QJsonObject{{u"n"_s, m_pushed}}}});
        }
        api(u"push"_s, {{u"items"_s, items}});
    }
    void receive(const QString &group)
    {
        const QString path
            = u"pop/queue/%1/partition/berlin?consumerGroup=%2&subscriptionMode=all&batch=1&wait=false"_s;
        m_held[group] = api(path.arg(m_queue, group)).value(u"messages")[0].toObject();
        QVERIFY(!m_held[group].isEmpty());
    }
    void complete(const QString &group)
    {
        QJsonObject request{{u"consumerGroup"_s, group}, {u"status"_s, u"completed"_s}};
        for (const QString &key : {u"transactionId"_s, u"partitionId"_s, u"leaseId"_s})
            request[key] = m_held[group].value(key);
        api(u"ack"_s, request);
    }
    void process(const QString &group, int count)
    {
        for (; count > 0; --count) {
            receive(group);
            complete(group);
        }
    }
    //! Queen lists lag from the age of one second.
    void awaitLag() { QTRY_VERIFY(send(u"consumer-groups/lagging?minLagSeconds=0"_s, {}).contains("berlin")); }
    //! Without its age.
    [[nodiscard]] QJsonObject cursor(const QString &group)
    {
        QJsonObject found = api(u"consumer-groups/"_s + group).value(m_queue)[u"partitions"][0].toObject();
        found.remove(u"timeLagSeconds");
        return found;
    }

private:
    QJsonObject api(const QString &path, const QJsonObject &body = {})
    {
        return QJsonDocument::fromJson(send(path, body)).object();
    }
    QByteArray send(const QString &path, const QJsonObject &body)
    {
        HttpRequest request{.url = m_endpoint.url.resolved(QUrl(u"/api/v1/"_s + path))};
        if (const QString tenant = m_endpoint.options.value(u"tenant"_s); !tenant.isEmpty())
            request.headers.push_back({"x-queen-tenant", tenant.toUtf8()});
        if (!body.isEmpty()) {
            request.verb = "POST";
            request.headers.push_back({"Content-Type", "application/json"});
            request.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
        }
        return await(m_http.send(request)).value().body;
    }

    BrokerEndpoint m_endpoint;
    QString m_queue;
    HttpClient m_http;
    QHash<QString, QJsonObject> m_held;
    int m_pushed = 0;
};

} // namespace dlo::test::monitoring
