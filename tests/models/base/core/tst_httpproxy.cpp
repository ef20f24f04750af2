// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxyresolver.h"
#include "httphelpers.h"
#include "loopbackproxy.h"
#include "support/system.h"

#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

class tst_HttpProxy : public QObject
{
    Q_OBJECT

    static constexpr auto password = "p@ss:w0rd";
    QTemporaryDir m_dir;
    QSslConfiguration m_serverTls = QSslConfiguration::defaultConfiguration();
    std::unique_ptr<RawServer> m_server;
    std::unique_ptr<LoopbackProxy> m_proxy;
    std::unique_ptr<HttpClient> m_client;

    static void addRoutes()
    {
        QTest::addColumn<QByteArray>("prefix");
        QTest::addColumn<bool>("tls");
        QTest::addColumn<QByteArray>("verb");
        for (const char *verb : {"GET", "POST", "DELETE"}) {
            QTest::addRow("plain %s", verb) << "http://ann@"_ba << false << QByteArray(verb);
            QTest::addRow("CONNECT %s", verb) << "http://ann@"_ba << true << QByteArray(verb);
            QTest::addRow("SOCKS5 %s", verb) << "socks5://ann@"_ba << false << QByteArray(verb);
        }
    }
    void use(const QString &setting, const char *secret = password)
    {
        const bool tls = m_server && m_server->url().scheme() == "https"_L1; // loading authorities is slow
        QVERIFY(m_client->setTls({.caFile = tls ? m_dir.filePath(u"cert.pem"_s) : QString(),
                                  .proxy = {setting, fixedProxyPassword(Secret(secret))}}));
    }
    void prepare(const char *secret = password)
    {
        QFETCH(const QByteArray, prefix);
        QFETCH(const bool, tls);
        m_server = std::make_unique<RawServer>(tls ? std::optional(m_serverTls) : std::nullopt);
        m_server->always(answeringAndClosing(RawServer::answer("ok", "200 OK", "Connection: close\r\n")));
        use(m_proxy->setting(prefix.constData()), secret);
    }
    Result<HttpResponse> send(std::chrono::milliseconds timeout = 30s)
    {
        QFETCH(const QByteArray, verb);
        return sendNow(*m_client,
                       {.verb = verb,
                        .url = m_server->url(),
                        .body = verb == "POST" ? "x" : "",
                        .timeout = timeout,
                        .idempotent = verb == "GET"});
    }
    void verifyStoppedAtProxy(const Result<HttpResponse> &response, const QString &code = {})
    {
        QVERIFY(!response);
        QVERIFY2(isProxyError(response.error()), why(response).constData());
        if (!code.isEmpty())
            QCOMPARE(response.error().code, code);
        QVERIFY(response.error().serverText.startsWith("127.0.0.1:"_L1));
        QVERIFY(!response.error().mayHaveHappened);
        QCOMPARE(m_server->connections(), 0);
    }

private Q_SLOTS:
    void initTestCase()
    {
        QProcess openssl;
        openssl.setWorkingDirectory(m_dir.path());
        openssl.startCommand(u"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 "
                             "-keyout key.pem -out cert.pem -subj /CN=test -addext subjectAltName=IP:127.0.0.1"_s);
        QVERIFY(openssl.waitForFinished() && openssl.exitCode() == 0);
        QFile key(m_dir.filePath(u"key.pem"_s));
        QVERIFY(key.open(QIODevice::ReadOnly));
        m_serverTls.setPrivateKey(QSslKey(&key, QSsl::Ec));
        m_serverTls.setLocalCertificateChain(QSslCertificate::fromPath(m_dir.filePath(u"cert.pem"_s)));
        m_serverTls.setPeerVerifyMode(QSslSocket::VerifyNone);
    }
    void init()
    {
        m_proxy = std::make_unique<LoopbackProxy>("ann:"_ba + password);
        m_client = std::make_unique<HttpClient>();
    }
    void cleanup()
    {
        m_client.reset();
        m_proxy.reset();
        m_server.reset();
    }

    void settingsRoundTrip()
    {
        for (const QString &text : {QString(), u"none"_s, u"http://proxy.example:3128"_s, u"socks5://[::1]:1080"_s,
                                    u"http://CORP%5Cann%40example@proxy.example:80"_s})
            QCOMPARE(ProxySettings::parse(text).transform(&ProxySettings::toString), text);
        for (const QString &text : {u"proxy"_s, u"http://proxy"_s, u"https://proxy:1"_s, u"http://a:b@proxy:1"_s,
                                    u"http://proxy:1/wpad.dat"_s, u"http://proxy:70000"_s}) {
            const auto set = m_client->setTls({.proxy = {text}});
            QVERIFY2(!set && set.error().code == "bad-proxy"_L1, qPrintable(text));
        }
        QCOMPARE(withoutProxyPassword(u"http://ann:p@s/s@proxy:1"_s), u"http://ann@proxy:1"_s);
        QCOMPARE(withoutProxyPassword(u"ann:pass@proxy:1"_s), u"ann@proxy:1"_s);
        QCOMPARE(withoutProxyPassword(u"http://ann@proxy:1"_s), u"http://ann@proxy:1"_s);
    }

    void loginReachesOnlyTheProxy_data() { addRoutes(); }
    void loginReachesOnlyTheProxy()
    {
        prepare();
        const auto response = send();
        QVERIFY2(response, why(response).constData());
        QCOMPARE(response->body, "ok");
        QCOMPARE(m_proxy->passed, 1);
        QCOMPARE(m_server->requests().size(), size_t(1));
        QVERIFY(!m_server->requests().front().has("proxy-authorization"));
    }

    void wrongPasswordIsTriedOnce_data() { addRoutes(); }
    void wrongPasswordIsTriedOnce()
    {
        prepare("outdated");
        verifyStoppedAtProxy(send(), u"proxy-authentication"_s);
        verifyStoppedAtProxy(send(), u"proxy-authentication"_s);
        QCOMPARE(m_proxy->rejectedLogins, 1);
        prepare();
        QVERIFY(send());
    }

    void missingLoginIsNamed_data() { addRoutes(); }
    void missingLoginIsNamed()
    {
        prepare();
        QFETCH(const QByteArray, prefix);
        use(m_proxy->setting(prefix.chopped(4).constData()));
        verifyStoppedAtProxy(send(), u"proxy-authentication"_s);
    }

    void deadProxyIsNotBypassed_data() { addRoutes(); }
    void deadProxyIsNotBypassed()
    {
        prepare();
        m_proxy.reset();
        verifyStoppedAtProxy(send(), u"proxy-refused"_s);
    }

    void failedTunnelSendsNothing_data() { addRoutes(); }
    void failedTunnelSendsNothing()
    {
        prepare();
        m_proxy->behaviour = LoopbackProxy::Behaviour::Deny;
        const auto denied = send();
        m_proxy->behaviour = LoopbackProxy::Behaviour::Close;
        const bool isPlain = QByteArrayView(QTest::currentDataTag()).startsWith("plain");
        const auto closed = isPlain ? send() : send(200ms); // Qt does not report a closed tunnel, so that times out
        QFETCH(const QByteArray, verb);
        if (isPlain) {
            // No tunnel: the proxy has the request, and may have passed it on.
            QVERIFY(denied && denied->status == 403);
            QVERIFY(!closed);
            QCOMPARE(closed.error().mayHaveHappened, verb != "GET");
            return;
        }
        verifyStoppedAtProxy(denied, u"proxy-tunnel"_s);
        QVERIFY(!closed);
        if (verb != "DELETE") // without a body, a timeout cannot prove that nothing was sent
            verifyStoppedAtProxy(closed);
    }

    void lostResponseIsUnknownAndNotResent_data() { addRoutes(); }
    void lostResponseIsUnknownAndNotResent()
    {
        prepare();
        m_server->always({RawStep::read(), RawStep::close()});
        const auto response = send();
        QVERIFY(!response);
        QVERIFY2(!isProxyError(response.error()), why(response).constData());
        QFETCH(const QByteArray, verb);
        QCOMPARE(response.error().mayHaveHappened, verb != "GET");
        QVERIFY(verb == "GET" || m_server->requests().size() == 1);
    }

    void silentProxyTimesOut()
    {
        m_server = std::make_unique<RawServer>(m_serverTls);
        m_proxy->behaviour = LoopbackProxy::Behaviour::Silent;
        use(m_proxy->setting());
        verifyStoppedAtProxy(
            sendNow(*m_client,
                    {.verb = "POST", .url = m_server->url(), .body = "x", .timeout = 200ms, .idempotent = false}),
            u"proxy-timeout"_s);
    }

    void certificateIsVerifiedInTheTunnel()
    {
        m_server = std::make_unique<RawServer>(m_serverTls);
        m_server->always(answering(RawServer::answer("never")));
        QVERIFY(m_client->setTls({.proxy = {m_proxy->setting("http://ann@"), fixedProxyPassword(Secret(password))}}));
        const auto response = sendNow(*m_client, {.url = m_server->url()});
        QVERIFY(!response);
        QCOMPARE(response.error().code, u"certificate"_s);
    }

    void echoedPasswordIsRedacted()
    {
        RawServer proxy;
        proxy.always(
            answering(RawServer::answer("Basic " + ("ann:"_ba + password).toBase64() + ' ' + password, "502 No")));
        use(u"http://ann@127.0.0.1:%1"_s.arg(proxy.port()));
        const QSignalSpy exchanged(m_client.get(), &HttpClient::exchanged);
        QVERIFY(sendNow(*m_client, {.url = proxy.url()}));
        QCOMPARE(exchanged.value(0).value(0).value<HttpExchange>().receivedPreview.count("[secret]"), 2);
    }

    void closingWhileThePasswordIsReadSendsNothing()
    {
        const RawServer server;
        std::function<void(const Secret &)> receiver;
        QVERIFY(m_client->setTls(
            {.proxy = {m_proxy->setting("http://ann@"), [&receiver](auto given) { receiver = std::move(given); }}}));
        auto pending = m_client->send({.verb = "DELETE", .url = server.url(), .idempotent = false});
        m_client.reset();
        const auto response = await(std::move(pending));
        QVERIFY(!response && receiver);
        QCOMPARE(response.error().kind, ErrorKind::Cancelled);
        QVERIFY(!response.error().mayHaveHappened);
        receiver(Secret(password));
    }

    // The remaining tests only choose a proxy. They connect to nothing.
    void systemLookupRunsOnceOnAWorker()
    {
        const QNetworkProxy office(QNetworkProxy::HttpProxy, u"127.0.0.1"_s, 3128);
        QSemaphore gate;
        std::atomic<int> lookups = 0;
        ProxyResolver resolver([&](const QNetworkProxyQuery &) {
            ++lookups;
            return gate.tryAcquire(1, tryTimeout()) ? QList{office} : QList<QNetworkProxy>();
        });
        QList<QNetworkProxy> chosen;
        const auto resolve = [&](const QString &url) {
            resolver.resolve(QUrl(url), [&chosen](const QNetworkProxy &proxy) { chosen << proxy; });
        };
        resolve(u"https://broker.invalid/a"_s);
        resolve(u"https://broker.invalid/b"_s);
        const bool waited = !chosen.isEmpty();
        gate.release();
        QTRY_COMPARE(chosen, (QList{office, office}));
        QVERIFY(!waited);
        resolve(u"https://broker.invalid/c"_s);
        resolve(u"http://127.0.0.1:1"_s);
        QVERIFY(resolver.setOptions({u"none"_s}));
        resolve(u"https://broker.invalid"_s);
        const QNetworkProxy direct(QNetworkProxy::NoProxy);
        QCOMPARE(chosen, (QList{office, office, office, direct, direct}));
        QCOMPARE(lookups.load(), 1);
    }

    void loginComesFromTheEnvironment()
    {
        DLO_SKIP_ON_WINDOWS("Only the system settings name a proxy");
        const QByteArray before = qgetenv("https_proxy");
        const auto restore = qScopeGuard([&before] { qputenv("https_proxy", before); });
        qputenv("https_proxy", "http://ann:p%40ss@127.0.0.1:3128");
        ProxyResolver resolver;
        QNetworkProxy chosen;
        resolver.resolve(QUrl(u"https://broker.invalid"_s), [&chosen](const QNetworkProxy &proxy) { chosen = proxy; });
        QTRY_COMPARE(chosen.type(), QNetworkProxy::HttpProxy);
        QCOMPARE(chosen.port(), 3128);
        QCOMPARE(chosen.user(), u"ann"_s);
        QCOMPARE(chosen.password(), u"p@ss"_s);
    }
};

QTEST_GUILESS_MAIN(tst_HttpProxy)
#include "tst_httpproxy.moc"
