// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rderrors.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestBrokerHealth : public QObject
{
    Q_OBJECT

    static void refuse(kafka::BrokerHealth &health, const QByteArray &broker, const QByteArray &address)
    {
        const QByteArray line = broker + "/bootstrap: Connect to " + address
            + " failed: Connection refused (after 0ms in state CONNECT) (_TRANSPORT)";
        health.noteLog(7, "FAIL", line.constData());
    }

private Q_SLOTS:
    void aHostIsDownOnlyAfterAllItsAddresses()
    {
        kafka::BrokerHealth health({.bootstrap = {u"broker:9092"_s}});
        for (const char *address : {"ipv6#[2001:db8::1]:9092", "ipv6#[2001:db8::2]:9092", "ipv4#192.0.2.1:9092"}) {
            refuse(health, "broker:9092", address);
            QVERIFY2(!health.outage({}), address);
        }
        refuse(health, "broker:9092", "ipv6#[2001:db8::1]:9092");
        QCOMPARE(health.outage({}).value_or(Error()).code, kafka::errors::unreachable);
    }

    void aClosedAddressDoesNotHideWhatAnotherAnswered()
    {
        kafka::BrokerHealth health({.bootstrap = {u"broker:9092"_s}, .encrypted = true});
        const auto code = [&] { return health.outage({}).value_or(Error()).code; };
        for (int round = 0; round < 3; ++round) {
            health.noteRefusal(u"broker:9092"_s, kafka::transportError(ErrorKind::Tls, kafka::errors::tlsHostName));
            health.noteLog(7, "FAIL", "ssl://broker:9092/bootstrap: SSL handshake failed");
            refuse(health, "ssl://broker:9092", "ipv6#[2001:db8::1]:9092");
            QCOMPARE(code(), kafka::errors::tlsHostName);
        }
        // The broker stops.
        refuse(health, "ssl://broker:9092", "ipv4#192.0.2.1:9092");
        refuse(health, "ssl://broker:9092", "ipv6#[2001:db8::1]:9092");
        QCOMPARE(code(), kafka::errors::unreachable);
    }

    void anIpAddressIsDownAtOnce()
    {
        kafka::BrokerHealth health({.bootstrap = {u"192.0.2.1:9092"_s}});
        refuse(health, "192.0.2.1:9092", "ipv4#192.0.2.1:9092");
        QCOMPARE(health.outage({}).value_or(Error()).code, kafka::errors::unreachable);
    }
};

QTEST_GUILESS_MAIN(TestBrokerHealth)
#include "tst_brokerhealth.moc"
