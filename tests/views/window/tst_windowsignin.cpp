// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/namedsecrets.h"
#include "practice/practicebroker.h"
#include "support/await.h"
#include "views/connections/connectiondialog.h"
#include "views/connections/connectionform.h"
#include "views/connections/credentialdialog.h"
#include "windowfixture.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Secret headers, secret commands and store passwords in the window, with nginx in front of the practice broker.
class TestWindowSignIn : public QObject
{
    Q_OBJECT

    practice::PracticeBroker m_broker{practice::Options{.letters = 20, .consumers = false}};
    QProcess m_nginx;
    QString m_url;
    QDir m_folder;
    std::unique_ptr<test::WindowFixture> m_fixture;

    void type(const char *field, const QString &text) { m_fixture->find<QLineEdit>(field)->setText(text); }
    void click(const char *button) { m_fixture->find<QPushButton>(button)->click(); }
    QString label(const char *name) { return m_fixture->find<QLabel>(name)->text(); }
    Session *session() { return m_fixture->workspace.current(); }
    bool isListed()
    {
        return session() && session()->isReady() && !session()->error() && session()->letters().total() > 0;
    }
    QByteArray saved(const QString &id, const QString &name)
    {
        const auto read = test::await(m_fixture->secrets.read(namedsecrets::keychainEntry(id, name)));
        return read.value_or(Secret()).reveal().toByteArray();
    }
    //! Ends the gateway's other sessions. The file "token" has the new one.
    void signIn(const QString &value)
    {
        for (const QString &old : m_folder.entryList({u"other-*"_s}))
            QVERIFY(m_folder.remove(old));
        for (const QString &name : {u"other-%1"_s.arg(value), u"token"_s}) {
            QFile file(m_folder.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(value.toUtf8());
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QVERIFY(m_broker.start());
        m_nginx.start(u"python3"_s,
                      {u"-B"_s, QStringLiteral(DLO_TEST_DATA "/../support/nginx_server.py"), u"serve"_s,
                       m_broker.url().toString(QUrl::RemovePath)});
        while (!m_nginx.canReadLine())
            QVERIFY2(m_nginx.waitForReadyRead(240'000), m_nginx.readAllStandardError().constData());
        const QString line = QString::fromUtf8(m_nginx.readLine()).trimmed();
        m_url = line.section(u' ', 0, 0);
        m_folder.setPath(line.section(u' ', 1));
    }
    void cleanupTestCase()
    {
        m_nginx.closeWriteChannel();
        QVERIFY(m_nginx.waitForFinished());
    }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->show();
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->find<QAction>("actionNewConnection")->trigger();
        type("connectionUrl", m_url + "/session"_L1);
        signIn(u"first-value"_s);
    }
    void cleanup() { m_fixture.reset(); }

    void anExpiredCookieIsAskedForAgain()
    {
        click("connectionTest");
        QTRY_VERIFY(label("connectionTestResult").contains(m_url + "/signin"_L1));
        type("signIn.secretHeaders", u"Cookie"_s);
        QCOMPARE(label("connectionProblem"), u"Enter the value of the header Cookie."_s);
        type("secret.header/Cookie", u"session=first-value"_s);
        click("connectionSave");
        QTRY_VERIFY(isListed());
        QTRY_VERIFY(!m_fixture->window->findChild<ConnectionDialog *>());
        const QString id = session()->profile().id;
        QCOMPARE(saved(id, u"header/Cookie"_s), "session=first-value");
        QFile stored(m_fixture->dir.filePath(u"connections.json"_s));
        QVERIFY(stored.open(QIODevice::ReadOnly));
        QVERIFY(!stored.readAll().contains("first-value"));

        signIn(u"second-value"_s);
        session()->refresh();
        QTRY_VERIFY(m_fixture->window->findChild<CredentialDialog *>());
        QVERIFY(label("credentialWhy").contains("asks for a sign-in"_L1));
        QVERIFY(!m_fixture->find<QLineEdit>("credentialSecret")->isVisible());
        type("secret.header/Cookie", u"session=second-value"_s);
        click("credentialConfirm");
        QTRY_VERIFY(isListed());

        QVERIFY(m_fixture->workspace.remove(id));
        QCOMPARE(saved(id, u"header/Cookie"_s), QByteArray());
    }

    void aHeaderComesFromTheKeychain()
    {
        const ConnectionProfile profile{.id = u"shop"_s,
                                        .url = QUrl(m_url + "/session"_L1),
                                        .options = {{namedsecrets::headersOption, u"Cookie"_s}}};
        QVERIFY(m_fixture->profiles.put(profile));
        m_fixture->workspace.open(profile.id);
        QTRY_VERIFY(m_fixture->window->findChild<CredentialDialog *>());
        QVERIFY(!session());
        QVERIFY(test::await(m_fixture->secrets.write(u"header/Cookie/shop"_s, Secret("session=first-value"))));
        click("credentialConfirm");
        QTRY_VERIFY(isListed());
    }

    void aCommandRenewsTheTokenWithoutAsking()
    {
        type("signIn.secretCommand", u"cat '%1'"_s.arg(m_folder.filePath(u"token"_s)));
        QVERIFY(label("connectionProblem").contains("password or token"_L1));
        auto *kind = m_fixture->find<QComboBox>("connectionCredential");
        kind->setCurrentIndex(kind->findData(int(CredentialKind::Token)));
        QVERIFY(!m_fixture->find<QLineEdit>("connectionSecret")->isVisible());
        click("connectionSave");
        QTRY_VERIFY(isListed());
        QTRY_COMPARE(session()->loader().state(), LetterLoader::State::Complete);

        signIn(u"second-value"_s);
        const int before = session()->letters().total();
        m_broker.addDeadLetter(u"orders"_s, u"p"_s, u"billing"_s, u"added"_s, "{}", u"boom"_s);
        session()->refresh();
        QTRY_COMPARE(session()->letters().total(), before + 1);
        QVERIFY(!m_fixture->window->findChild<CredentialDialog *>());
    }

    void disconnectingEndsTheCommand_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("scheme");
        QTest::newRow("Queen") << u"queen"_s << u"http"_s;
        QTest::newRow("EZGH") << u"ezgh"_s << u"http"_s;
        QTest::newRow("RabbitMQ") << u"rabbitmq"_s << u"amqp"_s;
        QTest::newRow("Kafka") << u"kafka"_s << u"kafka"_s;
    }

    void disconnectingEndsTheCommand()
    {
        QFETCH(QString, kind);
        QFETCH(QString, scheme);
        QFile pid(m_fixture->dir.filePath(u"pid"_s));
        ConnectionProfile profile{
            .id = kind,
            .kind = kind,
            .url = QUrl(scheme == "http"_L1 ? QString(m_url + "/basic"_L1) : m_url),
            .credentialKind = CredentialKind::UserLogin,
            .user = u"ann"_s,
            .options = {{u"managementUrl"_s, m_url},
                        {u"secretCommand"_s, u"sh -c 'echo $$ > \"$0\"; exec sleep 600' '%1'"_s.arg(pid.fileName())}}};
        profile.url.setScheme(scheme);
        QVERIFY(m_fixture->profiles.put(profile));
        m_fixture->workspace.open(profile.id);
        QTRY_VERIFY(pid.size() > 0);
        QVERIFY(pid.open(QIODevice::ReadOnly));
        const QString process = u"/proc/%1"_s.arg(pid.readAll().trimmed().toInt());
        QVERIFY(QFile::exists(process));
        QVERIFY(m_fixture->workspace.close(profile.id));
        QTRY_VERIFY(!QFile::exists(process));
    }

    void aStorePasswordStaysWithItsFile()
    {
        type("connectionCa", m_folder.filePath(u"token"_s));
        type("secret.trustStorePassword", u"changeit"_s);
        click("connectionSave");
        const ConnectionProfile profile = m_fixture->profiles.profiles().at(0);
        QCOMPARE(saved(profile.id, namedsecrets::trustStorePassword), "changeit");

        ConnectionForm form;
        form.setProfile(profile);
        QCOMPARE(form.profile(), profile);
        form.findChild<QLineEdit *>(u"connectionCa"_s)->clear();
        QVERIFY(m_fixture->workspace.save(form.profile(), std::nullopt, false));
        QCOMPARE(saved(profile.id, namedsecrets::trustStorePassword), QByteArray());
    }
};

QTEST_MAIN(TestWindowSignIn)
#include "tst_windowsignin.moc"
