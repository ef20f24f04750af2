// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/heldtimeout.h"

#include "httphelpers.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! HttpRequest::timeout limits silence, not the transfer. The timer is stopped whenever it is due, so only
//! progress can start it again.
class tst_HttpIdle : public QObject
{
    Q_OBJECT

    //! \a pieces bytes, each after the timeout has been due. Then the timeout is let through if the download \a stalls.
    static Result<HttpResponse> download(const QByteArray &head, int pieces, HttpRequest request, bool stalls = false)
    {
        RawScript script = answering("HTTP/1.1 200 OK\r\n" + head + "\r\n");
        for (int i = 0; i < pieces; ++i)
            script.insert(script.end(), {RawStep::wait(), RawStep::write("x")});
        RawServer server;
        server.always(script);
        const HeldTimeout held([&](QTimer &timer) {
            if (stalls && !server.requests().empty() && server.waiting() == 0)
                return true;
            timer.stop();
            server.release();
            return false;
        });
        HttpClient client;
        request.url = server.url();
        request.timeout = HeldTimeout::interval;
        return sendNow(client, std::move(request));
    }

private Q_SLOTS:
    void slowDownloadSucceeds()
    {
        const auto response = download("Content-Length: 30\r\n", 30, {});
        QVERIFY2(response, why(response).constData());
        QCOMPARE(response->body, QByteArray(30, 'x'));
    }

    void stalledDownloadFails()
    {
        const auto response = download("Content-Length: 30\r\n", 2, {}, true);
        QVERIFY(!response);
        QCOMPARE(response.error().kind, ErrorKind::Timeout);
    }

    void sizeLimitEndsADrip()
    {
        const auto response = download("Connection: close\r\n", 30, {.maxBody = 3});
        QVERIFY(!response);
        QCOMPARE(response.error().kind, ErrorKind::TooLarge);
    }

    void upload_data()
    {
        QTest::addColumn<bool>("stalls");
        QTest::newRow("slow") << false;
        QTest::newRow("stalled") << true;
    }
    void upload()
    {
        QFETCH(const bool, stalls);
        constexpr qint64 piece = qint64(512) * 1024;
        constexpr qint64 size = 80 * piece; // far more than the kernel buffers
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QTcpSocket *socket = nullptr;
        qint64 received = 0;
        QTimer pace;
        connect(&server, &QTcpServer::newConnection, &pace, [&] {
            socket = server.nextPendingConnection();
            socket->setSocketOption(QAbstractSocket::ReceiveBufferSizeSocketOption, int(piece / 2));
            socket->setReadBufferSize(piece);
            if (!stalls)
                pace.start(20ms);
        });
        connect(&pace, &QTimer::timeout, &pace, [&] {
            received += socket->read(piece).size();
            if (received > size) {
                socket->write(RawServer::answer("stored"));
                pace.stop();
            }
        });
        int restarts = 0;
        const HeldTimeout held([&](QTimer &timer) {
            if (stalls)
                return socket != nullptr;
            timer.stop();
            restarts += received > 0 && received < size / 2 ? 1 : 0;
            return false;
        });
        HttpClient client;
        const auto response = sendNow(client,
                                      {.verb = "POST",
                                       .url = QUrl(u"http://127.0.0.1:%1"_s.arg(server.serverPort())),
                                       .body = QByteArray(size, 'x'),
                                       .timeout = HeldTimeout::interval,
                                       .idempotent = false});
        QVERIFY2(response.has_value() != stalls, why(response).constData());
        if (stalls) {
            QCOMPARE(response.error().kind, ErrorKind::Timeout);
        } else {
            QCOMPARE(response->body, "stored");
            QCOMPARE_GT(restarts, 1); // one may be left from connecting
        }
    }
};

QTEST_GUILESS_MAIN(tst_HttpIdle)
#include "tst_httpidle.moc"
