// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/rawserver.h"

#include <QHostAddress>
#include <QTcpSocket>
#include <QTest>

using namespace dlo::test;

class RawServerTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void spareConnectionGetsTheCurrentScript()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::write("old")});
        QTcpSocket spare;
        spare.connectToHost(QHostAddress::LocalHost, server.port());
        QTRY_COMPARE(server.connections(), 1);

        server.then({RawStep::read(), RawStep::write("new")});
        spare.write("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE(spare.peek(3), "new");
    }

    void unusedConnectionTakesNoScript()
    {
        RawServer server;
        server.then({RawStep::read(), RawStep::write("one")});
        QTcpSocket unused;
        unused.connectToHost(QHostAddress::LocalHost, server.port());
        QTRY_COMPARE(server.connections(), 1);

        QTcpSocket used;
        used.connectToHost(QHostAddress::LocalHost, server.port());
        used.write("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE(used.peek(3), "one");
    }
};

QTEST_GUILESS_MAIN(RawServerTest)
#include "tst_rawserver.moc"
