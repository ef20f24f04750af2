// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "support/await.h"
#include "support/rawserver.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;

class TestAmqpConnection : public QObject
{
    Q_OBJECT

    static AmqpSettings settingsFor(const RawServer &server)
    {
        return {.host = u"127.0.0.1"_s, .port = server.port(), .user = u"ops"_s, .password = Secret("hunter2")};
    }

    template <typename T>
    static Error errorOf(QCoro::Task<Result<T>> task)
    {
        return await(std::move(task)).error_or(Error{.code = u"no error"_s});
    }

private Q_SLOTS:
    void reportsAServerThatMisbehaves_data()
    {
        QTest::addColumn<QString>("behavior");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("encrypted");
        QTest::addColumn<QString>("code");
        const QByteArray http = RawServer::answer("no", "400 Bad Request");
        QTest::newRow("refused") << u"refuse"_s << QByteArray() << false << QString(amqperror::unreachable);
        QTest::newRow("refused, TLS") << u"refuse"_s << QByteArray() << true << QString(amqperror::unreachable);
        QTest::newRow("silent") << u"silent"_s << QByteArray() << false << QString(amqperror::timeout);
        QTest::newRow("silent, TLS") << u"silent"_s << QByteArray() << true << QString(amqperror::timeout);
        QTest::newRow("closes") << u"close"_s << QByteArray() << false << QString(amqperror::connectionLost);
        QTest::newRow("HTTP") << u"write"_s << http << false << QString(amqperror::notAmqp);
        QTest::newRow("HTTP, TLS") << u"write"_s << http << true << QString(amqperror::tlsHandshake);
        QTest::newRow("AMQP 1.0") << u"write"_s << QByteArray("AMQP\0\1\0\0", 8) << false
                                  << QString(amqperror::notAmqp);
    }

    void reportsAServerThatMisbehaves()
    {
        QFETCH(QString, behavior);
        QFETCH(QByteArray, bytes);
        QFETCH(bool, encrypted);
        QFETCH(QString, code);
        RawServer server;
        AmqpSettings settings = settingsFor(server);
        settings.encrypted = encrypted;
        if (behavior == "refuse"_L1)
            server.stopListening();
        else if (behavior != "close"_L1)
            server.always({RawStep::write(bytes), RawStep::wait()});
        if (behavior == "silent"_L1)
            settings.timeout = 100ms;

        AmqpHolder holder(settings);
        QCOMPARE(errorOf(holder.open()).code, code);
        QVERIFY(!holder.isLost());
        AmqpPublisher publisher(settings);
        const Error error = errorOf(publisher.publish({.routingKey = u"work"_s}));
        QCOMPARE(error.code, code);
        QVERIFY(!error.mayHaveHappened);
        QVERIFY(!error.serverText.contains("hunter2"_L1));
    }

    void refusesAMessageOverTheSizeLimits_data()
    {
        QTest::addColumn<QByteArray>("frame");
        // A frame is its type, channel, size, content and 0xce.
        QTest::newRow("body") << QByteArray::fromHex("02 0001 0000000e 003c 0000 0000000020000001 0000 ce");
        QTest::newRow("headers") << QByteArray::fromHex("02 0001 00100001 003c 0000");
    }

    void refusesAMessageOverTheSizeLimits()
    {
        QFETCH(QByteArray, frame);
        const QByteArray startTuneOpenDeliver
            = QByteArray::fromHex("01 0000 00000017 000a000a 0009 00000000 00000005 504c41494e 00000000 ce"
                                  "01 0000 0000000c 000a001e 07ff 00020000 0000 ce"
                                  "01 0000 00000005 000a0029 00 ce"
                                  "01 0001 00000010 003c003c 00 0000000000000001 00 00 00 ce");
        RawServer server;
        server.always({RawStep::write(startTuneOpenDeliver + frame), RawStep::wait()});
        AmqpHolder holder(settingsFor(server));
        QCOMPARE(errorOf(holder.take({.queue = u"dlq"_s})).code, amqperror::unreadableFrame);
    }

    void destructionCancelsAndDisconnects()
    {
        RawServer server;
        server.always({RawStep::wait()});
        AmqpSettings settings = settingsFor(server);
        settings.timeout = 1h;
        auto holder = std::make_unique<AmqpHolder>(settings);
        auto publisher = std::make_unique<AmqpPublisher>(settings);
        auto taking = holder->take({.queue = u"dlq"_s});
        auto publishing = publisher->publish({.routingKey = u"work"_s});
        QTRY_COMPARE(server.connections(), 2);

        holder.reset();
        publisher.reset();
        QVERIFY(taking.isReady());
        QVERIFY(publishing.isReady());
        QCOMPARE(errorOf(std::move(taking)).kind, ErrorKind::Cancelled);
        QVERIFY(!errorOf(std::move(publishing)).mayHaveHappened);
        QTRY_COMPARE(server.gone(), 2);
    }

    void refusesBeforeConnecting()
    {
        const RawServer server;
        AmqpPublisher publisher(settingsFor(server));
        QCOMPARE(errorOf(publisher.publish({.routingKey = QString(128, u'ä')})).code, amqperror::nameTooLong);
        publisher.close();
        QCOMPARE(errorOf(publisher.publish({})).kind, ErrorKind::Cancelled);

        AmqpSettings settings = settingsFor(server);
        settings.encrypted = true;
        settings.tls.caFile = u"missing.pem"_s;
        AmqpHolder holder(settings);
        QCOMPARE(errorOf(holder.open()).code, "tls-file"_L1);
        QCOMPARE(errorOf(holder.take({.queue = u"dlq"_s, .count = 0})).code, amqperror::refused);
        QCOMPARE(errorOf(holder.acknowledge({.channel = 1, .number = 1})).code, "lease-lost"_L1);
        QVERIFY(await(holder.giveBack()));
        QCOMPARE(server.connections(), 0);
    }

    void namesTheCauseOfAClose_data()
    {
        QTest::addColumn<int>("reply");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("code");
        const auto row = [](int reply, const char *text, QLatin1StringView code) {
            QTest::newRow(text) << reply << QByteArray(text) << QString(code);
        };
        row(320, "broker forced connection closure with reason 'shutdown'", amqperror::connectionForced);
        row(403, "queue 'q' in vhost 'v' in exclusive use", amqperror::queueLocked);
        row(403, "read access to queue 'exclusive' in vhost 'v' refused for user 'u'", amqperror::accessRefused);
        row(404, "no queue 'q' in vhost 'v'", amqperror::notFound);
        row(404, "home node 'n' of durable queue 'q' in vhost 'v' is down or inaccessible", amqperror::brokerFailed);
        row(406, "delivery acknowledgement on channel 1 timed out", amqperror::consumerTimeout);
        row(406, "message size 20 is larger than configured max size 10", amqperror::bodyTooLarge);
        row(406, "invalid expiration 'abc'", amqperror::refused);
        row(530, "access to vhost 'v' refused for user 'u': connection limit (1) is reached", amqperror::limitReached);
        row(530, "access to vhost 'limits' refused for user 'u'", amqperror::vhostRefused);
    }

    void namesTheCauseOfAClose()
    {
        QFETCH(int, reply);
        QFETCH(QByteArray, text);
        QTEST(errorOfReply(reply, text).code.text(), "code");
    }
};

QTEST_GUILESS_MAIN(TestAmqpConnection)
#include "tst_amqpconnection.moc"
