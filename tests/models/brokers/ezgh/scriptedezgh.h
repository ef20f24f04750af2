// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "models/brokers/ezgh/ezghanswers.h"
#include "support/await.h"
#include "support/rawserver.h"

#include "brokers/ezgh/ezghclient.h"
#include "base/core/requestthrottle.h"

#include <QTest>

namespace dlo::test {

//! A server that answers each request, in order, as it was told to, and a client of it whose waits take no time.
class ScriptedEzgh
{
public:
    explicit ScriptedEzgh(const QMap<QString, QString> &options = {},
                          Credential credential = {.kind = CredentialKind::Token, .secret = Secret("key-12345")})
    {
        const auto routes = ezgh::EzghRoutes::from(options);
        if (!routes)
            qFatal("no routes");
        m_client = std::make_unique<ezgh::EzghClient>(BrokerEndpoint{.kind = u"ezgh"_s,
                                                                     .url = m_server.url("/base"),
                                                                     .credential = std::move(credential),
                                                                     .options = options},
                                                      *routes);
        m_client->throttle()->setPatience({}); // or a repeated request would take the next response
        m_client->setClock(
            {.now = [now = m_now] { return *now; },
             .wait = [now = m_now](std::chrono::milliseconds duration) { return waited(now, duration); }});
    }

    //! An answer of tests/data/ezgh.
    ScriptedEzgh &then(const QString &name) { return thenBytes(ezghAnswer(name)); }
    ScriptedEzgh &thenBytes(const QByteArray &body, const QByteArray &status = "200 OK", const QByteArray &fields = {})
    {
        m_server.then({RawStep::read(),
                       RawStep::write(RawServer::answer(body, status, fields + "Connection: close\r\n")),
                       RawStep::close()});
        return *this;
    }
    //! Reads the request and cuts the connection.
    ScriptedEzgh &thenCut()
    {
        m_server.then({RawStep::read(), RawStep::abort()});
        return *this;
    }
    //! Probed, with the request for it out of sight.
    ScriptedEzgh &probed()
    {
        then(u"queues"_s);
        if (!await(m_client->probe()))
            qFatal("no probe");
        m_seen = m_server.requests().size();
        return *this;
    }

    RawServer &server() { return m_server; }
    ezgh::EzghClient &client() { return *m_client; }
    void destroyClient() { m_client.reset(); }

    //! "VERB target body" of the requests so far.
    [[nodiscard]] QStringList asked() const
    {
        QStringList lines;
        for (size_t i = m_seen; i < m_server.requests().size(); ++i) {
            const auto &request = m_server.requests()[i];
            lines += QString::fromUtf8(request.verb + ' ' + request.target + ' ' + request.body).trimmed();
        }
        return lines;
    }

private:
    static QCoro::Task<bool> waited(std::shared_ptr<std::chrono::milliseconds> now, std::chrono::milliseconds duration)
    {
        *now += duration;
        co_return true;
    }

    std::shared_ptr<std::chrono::milliseconds> m_now = std::make_shared<std::chrono::milliseconds>(0);
    RawServer m_server;
    std::unique_ptr<ezgh::EzghClient> m_client;
    size_t m_seen = 0;
};

inline const QMap<QString, QString> allConfirmed{
    {u"confirmed.purge"_s, u"yes"_s}, {u"confirmed.receive"_s, u"yes"_s}, {u"confirmed.delete"_s, u"yes"_s}};

inline DeadLetter scriptedLetter()
{
    DeadLetter letter;
    letter.rowId = letter.messageId = u"m-1"_s;
    letter.address = {.queue = u"dead"_s, .partition = QString(u""_s), .partitionId = ezghId(u"d1"_s)};
    letter.sourceQueue = u"orders"_s;
    letter.payload = Slice::of("1");
    return letter;
}

} // namespace dlo::test
