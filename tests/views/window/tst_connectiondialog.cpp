// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/base/core/loopbackproxy.h"
#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "brokers/failures/failurerules.h"
#include "practice/practicebroker.h"
#include "support/await.h"
#include "views/connections/connectiondialog.h"
#include "views/connections/connectionform.h"
#include "windowfixture.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSpinBox>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {
constexpr auto secretText = "hunter2-secret";
}

class TestConnectionDialog : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    ConnectionDialog *m_dialog = nullptr;

    template <typename T>
    T *part(const char *name)
    {
        T *found = m_dialog->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString label(const char *name) { return part<QLabel>(name)->text(); }

    void select(const char *name, const QVariant &data)
    {
        part<QComboBox>(name)->setCurrentIndex(part<QComboBox>(name)->findData(data));
    }
    void edit(const ConnectionProfile &profile)
    {
        m_dialog = new ConnectionDialog(m_fixture->workspace, profile, m_fixture->window.get());
        m_dialog->open();
    }
    Result<Secret> savedProxyPassword(const QString &id)
    {
        return test::await(m_fixture->workspace.secrets().read(ProxyPasswords::keychainEntry(id)));
    }
    QColor resultColour() { return part<QLabel>("connectionTestResult")->palette().color(QPalette::Window); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->show();
        m_fixture->find<QAction>("actionNewConnection")->trigger();
        m_dialog = m_fixture->window->findChild<ConnectionDialog *>(u"connectionDialog"_s);
        QVERIFY(m_dialog);
    }
    void cleanup() { m_fixture.reset(); }

    void nothingCanBeSavedBeforeItIsComplete()
    {
        QVERIFY(!part<QPushButton>("connectionSave")->isEnabled());
        QVERIFY(!part<QPushButton>("connectionTest")->isEnabled());
        QTest::keyClicks(part<QLineEdit>("connectionUrl"), u"ftp://broker.example"_s);
        QVERIFY(!part<QPushButton>("connectionSave")->isEnabled());
        QVERIFY(label("connectionUrlNote").contains(u"http://"_s));
        part<QLineEdit>("connectionUrl")->clear();
        QTest::keyClicks(part<QLineEdit>("connectionUrl"), u"http://127.0.0.1:1"_s);
        QVERIFY(part<QPushButton>("connectionSave")->isEnabled());
    }

    void whatIsTooLongIsNotCut()
    {
        const QString url = u"https://broker.example"_s;
        part<QLineEdit>("connectionUrl")->setText(url);
        part<QComboBox>("connectionCredential")->setCurrentIndex(3);
        part<QLineEdit>("connectionUser")->setText(u"me"_s);
        for (const char *field : {"connectionUrl", "connectionName", "connectionUser", "connectionSecret"}) {
            auto *edit = part<QLineEdit>(field);
            const QString before = edit->text();
            QVERIFY2(part<QPushButton>("connectionSave")->isEnabled(), field);
            edit->setText(url + u'/' + QString(40'000, u'x'));
            QVERIFY2(!part<QPushButton>("connectionSave")->isEnabled(), field);
            QVERIFY2(label("connectionProblem").contains(u"exceeds the 32,767-character limit"_s), field);
            edit->setText(before);
        }
        QVERIFY(part<QPushButton>("connectionSave")->isEnabled());
    }

    void pastedUserInfoMovesToItsFields()
    {
        auto *url = part<QLineEdit>("connectionUrl");
        QGuiApplication::clipboard()->setText(
            u"https://ann:%1@broker.example:6632"_s.arg(QLatin1StringView(secretText)));
        url->paste();
        QCOMPARE(url->text(), u"https://broker.example:6632"_s);
        QVERIFY(!url->isUndoAvailable());
        QCOMPARE(part<QLineEdit>("connectionUser")->text(), u"ann"_s);
        QCOMPARE(part<QLineEdit>("connectionSecret")->text(), QLatin1StringView(secretText));
        QCOMPARE(part<QLineEdit>("connectionSecret")->echoMode(), QLineEdit::Password);
        QCOMPARE(part<QComboBox>("connectionCredential")->currentData().toInt(), int(CredentialKind::UserLogin));
    }

    void warnsWhenACredentialCanBeRead()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://broker.example"_s);
        QVERIFY(!part<QLabel>("connectionUrlNote")->isVisible());
        auto *kind = part<QComboBox>("connectionCredential");
        kind->setCurrentIndex(kind->findData(int(CredentialKind::Token)));
        QVERIFY(part<QLabel>("connectionUrlNote")->isVisible());
        part<QLineEdit>("connectionUrl")->setText(u"https://broker.example"_s);
        QVERIFY(!part<QLabel>("connectionUrlNote")->isVisible());
    }

    void productionSuggestsReadOnly()
    {
        auto *environment = part<QComboBox>("connectionEnvironment");
        environment->setFocus();
        QTest::keyClick(environment,
                        Qt::Key_End); // as a person does it: suggestions follow a choice, not a loaded profile
        QCOMPARE(environment->currentData().toInt(), int(Environment::Production));
        QVERIFY(part<QCheckBox>("connectionReadOnly")->isChecked());
    }

    void thePaceIsKeptWithTheConnection()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        auto *pace = part<QSpinBox>("connectionPace");
        QCOMPARE(pace->value(), ConnectionProfile().samplePace);
        pace->setFocus();
        pace->selectAll();
        QTest::keyClicks(pace, u"45"_s);
        QTest::mouseClick(part<QPushButton>("connectionSave"), Qt::LeftButton);
        const auto profiles = m_fixture->profiles.profiles();
        QCOMPARE(profiles.size(), size_t(1));
        QCOMPARE(profiles.front().samplePace, 45);
        QCOMPARE(m_fixture->workspace.session(profiles.front().id)->depth().interval(), std::chrono::seconds(45));
    }

    void theTrashIsEncryptedUnlessThatIsSwitchedOff()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        const auto save = [this] {
            QTest::mouseClick(part<QPushButton>("connectionSave"), Qt::LeftButton);
            return m_fixture->profiles.profiles().front().options.value(u"encryptTrash"_s);
        };
        QVERIFY(part<QCheckBox>("connectionEncryptTrash")->isChecked());
        QCOMPARE(save(), QString());
        for (const QString &expected : {u"no"_s, u"yes"_s}) {
            edit(m_fixture->profiles.profiles().front());
            part<QCheckBox>("connectionEncryptTrash")->click();
            QCOMPARE(save(), expected);
        }
    }

    void theBrokerProposesThePollingInterval()
    {
        auto *pace = part<QSpinBox>("connectionPace");
        select("connectionKind", u"sqs"_s);
        QCOMPARE(pace->value(), 60);
        QVERIFY(label("connectionPaceCost").contains(QLocale().toString(1440)));
        select("connectionKind", u"queen"_s);
        QCOMPARE(pace->value(), 10);
        QCOMPARE(label("connectionPaceCost"), QString());
        pace->setValue(45);
        select("connectionKind", u"sqs"_s);
        QCOMPARE(pace->value(), 45);
        edit({.id = u"saved"_s, .kind = u"sqs"_s});
        QCOMPARE(part<QSpinBox>("connectionPace")->value(), 10);
    }

    void theProxyPasswordIsInTheKeychainOnly()
    {
        practice::Options options;
        options.consumers = false;
        practice::PracticeBroker broker(options);
        QVERIFY(broker.start());
        const test::LoopbackProxy proxy("ann:"_ba + secretText);
        part<QLineEdit>("connectionUrl")->setText(broker.url().toString());
        select("connectionProxyMode", int(ProxySettings::Mode::Http));
        QVERIFY(label("connectionProblem").contains(u"proxy's host"_s));
        part<QLineEdit>("connectionProxyHost")->setText(proxy.setting("socks5://ann:hunter2-secret@"));
        QCOMPARE(part<QLineEdit>("connectionProxyHost")->text(), u"127.0.0.1"_s);
        part<QPushButton>("connectionTest")->click();
        QTRY_VERIFY2(label("connectionTestResult").contains(u"Connected to"_s),
                     qPrintable(label("connectionTestResult")));
        QCOMPARE(resultColour(), colours::state(colours::State::Success, {}).background);
        part<QLineEdit>("connectionName")->setText(u"changed since the test"_s);
        QCOMPARE(resultColour(), colours::state(colours::State::Info, {}).background);
        const int tested = proxy.passed;
        QCOMPARE_GT(tested, 0);

        part<QPushButton>("connectionSave")->click();
        const ConnectionProfile saved = m_fixture->profiles.profiles().at(0);
        QCOMPARE(saved.proxy, proxy.setting("socks5://ann@"));
        QTRY_VERIFY(m_fixture->workspace.session(saved.id)->isReady());
        QCOMPARE_GT(proxy.passed, tested);
        QFile file(m_fixture->dir.filePath(u"connections.json"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray stored = file.readAll();
        QVERIFY(stored.contains("socks5://ann@") && !stored.contains(secretText));

        edit(saved); // an empty field keeps the password, also for the next start
        part<QPushButton>("connectionSave")->click();
        ProxyPasswords restarted(m_fixture->workspace.secrets());
        Secret read;
        restarted.of(saved)([&read](const Secret &password) { read = password; });
        QTRY_COMPARE(read.reveal(), secretText);
        QVERIFY(m_fixture->workspace.remove(saved.id));
        QVERIFY(!savedProxyPassword(saved.id));
    }

    void removingTheProxyRemovesItsPassword()
    {
        const ConnectionProfile profile{
            .id = u"a"_s, .url = QUrl(u"http://127.0.0.1:1"_s), .proxy = u"http://ann@127.0.0.1:1"_s};
        QVERIFY(m_fixture->profiles.put(profile));
        m_fixture->workspace.proxyPasswords().set(profile.id, Secret(secretText));
        QVERIFY(savedProxyPassword(profile.id));
        edit(profile);
        select("connectionProxyMode", int(ProxySettings::Mode::None));
        part<QPushButton>("connectionSave")->click();
        QCOMPARE(m_fixture->profiles.profiles().at(0).proxy, u"none"_s);
        QVERIFY(!savedProxyPassword(profile.id));
    }

    void aClientConfigurationFillsTheForm()
    {
        QVERIFY(!part<QPushButton>("connectionImport")->isVisible());
        part<QLineEdit>("connectionUrl")->setText(u"SASL_PLAINTEXT://127.0.0.1:1,127.0.0.1:2"_s);
        QVERIFY(part<QPushButton>("connectionImport")->isVisible());
        QFile file(m_fixture->dir.filePath(u"client.properties"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\nsasl.username=ann\nsasl.password=first\n"
                   "schema.registry.url=http://127.0.0.1:1\nbasic.auth.user.info=bob:second\nlinger.ms=1\n");
        file.close();
        m_dialog->findChild<ConnectionForm *>()->importClientConfig(file.fileName());
        QTRY_VERIFY(label("connectionTestResult").endsWith(u"Ignored: linger.ms"_s));
        QCOMPARE(part<QLineEdit>("connectionUrl")->text(), u"kafkas://127.0.0.1:1,127.0.0.1:2"_s);
        QCOMPARE(part<QLineEdit>("connectionSecret")->text(), u"first"_s);
        QVERIFY(!part<QLineEdit>("kafka.tokenUrl")->isVisible());
        part<QPushButton>("connectionSave")->click();
        const ConnectionProfile saved = m_fixture->profiles.profiles().back();
        QCOMPARE(saved.user, u"ann"_s);
        QCOMPARE(saved.options.values(), QStringList({u"http://127.0.0.1:1"_s, u"bob"_s, u"SCRAM-SHA-256"_s}));
        const QString entry = ProxyPasswords::keychainEntry(saved.id, ProxyPasswords::Service::Registry);
        QCOMPARE(test::await(m_fixture->workspace.secrets().read(entry)).value_or(Secret()).reveal(), "second");
        QVERIFY(m_fixture->workspace.remove(saved.id));
        QVERIFY(!test::await(m_fixture->workspace.secrets().read(entry)));
    }

    void editingKeepsOptionsWithoutARow()
    {
        for (const BrokerDescriptor *broker : brokerDescriptors()) {
            ConnectionProfile profile{.id = broker->id(),
                                      .kind = broker->id(),
                                      .url
                                      = QUrl(broker->addressFormat().schemes.constFirst().name + u"://127.0.0.1:1"_s),
                                      .credentialKind = broker->credentialKinds().constFirst(),
                                      .user = u"ann"_s,
                                      .options = {{deadLetterQueuesOption, u"a-dlq\ta\nb-dlq"_s},
                                                  {failureMappingOption, u"error = x-error"_s},
                                                  {u"route.purge"_s, u"x"_s}}};
            if (std::ranges::contains(broker->options(), u"region"_s, &BrokerOption::key))
                profile.options.insert(u"region"_s, u"eu-west-1"_s);
            QVERIFY(m_fixture->profiles.put(profile));
            edit(profile);
            auto *mapping = part<QPlainTextEdit>("connectionFailureMapping");
            mapping->appendPlainText(u"colour = x-colour"_s);
            QVERIFY(!part<QPushButton>("connectionSave")->isEnabled());
            QVERIFY(label("connectionProblem").startsWith(u"Failure mapping: "_s));
            mapping->setPlainText(u"error = x-error\ntime = /failedAt"_s);
            part<QCheckBox>("connectionKeepFailureData")->setChecked(true);
            part<QPushButton>("connectionSave")->click();
            profile.options.insert(failureMappingOption, u"error = x-error\ntime = /failedAt"_s);
            profile.options.insert(keepFailureDataOption, u"yes"_s);
            QCOMPARE(m_fixture->profiles.find(profile.id)->options, profile.options);
        }
    }

    void linkTemplatesAreCheckedAndSaved()
    {
        m_dialog->reject();
        const ConnectionProfile profile{.id = u"linked"_s,
                                        .name = u"linked"_s,
                                        .url = QUrl(u"http://127.0.0.1:1"_s),
                                        .options = {{u"links"_s, u"Trace = https://a.example/{trace}"_s}}};
        QVERIFY(m_fixture->profiles.put(profile));
        edit(profile);
        auto *links = part<QPlainTextEdit>("connectionLinks");
        QCOMPARE(links->toPlainText(), profile.options.first());
        links->appendPlainText(u"Logs = ftp://b.example/"_s);
        QVERIFY(!part<QPushButton>("connectionSave")->isEnabled());
        QVERIFY(label("connectionProblem").startsWith(u"Links: Line 2: "_s));
        links->setPlainText(u"Logs = https://b.example/{time}"_s);
        part<QPushButton>("connectionSave")->click();
        QCOMPARE(m_fixture->profiles.find(profile.id)->options.value(u"links"_s), u"Logs = https://b.example/{time}"_s);
    }

    void aClientCertificateNeedsItsKey()
    {
        part<QLineEdit>("connectionUrl")->setText(u"https://broker.example"_s);
        QFile file(m_fixture->dir.filePath(u"client.pem"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        part<QLineEdit>("connectionClientCertificate")->setText(file.fileName());
        QVERIFY(!part<QPushButton>("connectionSave")->isEnabled());
        QVERIFY(label("connectionProblem").contains(u"key"_s));
        part<QLineEdit>("connectionClientKey")->setText(u"/no/such/<b>file</b>"_s);
        QVERIFY(label("connectionProblem").contains(u"/no/such/<b>file</b>"_s));
    }

    void aFileMayBeQuoted()
    {
        part<QLineEdit>("connectionUrl")->setText(u"https://broker.example"_s);
        part<QLineEdit>("connectionCa")->setText(u"/no/such file"_s);
        const QString plain = label("connectionProblem");
        QVERIFY(plain.contains(u"/no/such file"_s));
        part<QLineEdit>("connectionCa")->setText(u"\"/no/such file\""_s);
        QCOMPARE(label("connectionProblem"), plain);
    }

    void theTestSaysWhyItFailed()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        QTest::mouseClick(part<QPushButton>("connectionTest"), Qt::LeftButton);
        QVERIFY(part<QLabel>("connectionTestResult")->isVisible());
        QTRY_VERIFY(part<QPushButton>("connectionTest")->isEnabled());
        QVERIFY(!label("connectionTestResult").isEmpty());
        QVERIFY(!label("connectionTestResult").contains(u"Connected to"_s));
        QCOMPARE(resultColour(), colours::state(colours::State::Error, {}).background);
    }

    void fitsTheFormOfEachBroker()
    {
        auto *kind = part<QComboBox>("connectionKind");
        const auto *scroll = kind->window()->findChild<QScrollArea *>();
        QCOMPARE_LT(kind->window()->height(), 600);
        for (int row = 0; row < kind->count(); ++row) {
            kind->setCurrentIndex(row);
            QCoreApplication::sendPostedEvents();
            QTRY_COMPARE(scroll->verticalScrollBar()->maximum(), 0);
        }
    }

    void enterAfterATestSaves()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_dialog));
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        part<QPushButton>("connectionTest")->setFocus();
        QTest::mouseClick(part<QPushButton>("connectionTest"), Qt::LeftButton);
        QTRY_VERIFY(part<QPushButton>("connectionTest")->isEnabled());
        QTest::keyClick(m_dialog->focusWidget(), Qt::Key_Return);
        QCOMPARE(m_fixture->profiles.profiles().size(), size_t(1));
        QVERIFY(m_fixture->workspace.session(m_fixture->profiles.profiles().front().id));
    }

    void closingWhileTheTestRunsIsHarmless()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        QTest::mouseClick(part<QPushButton>("connectionTest"), Qt::LeftButton);
        QPointer<ConnectionDialog> dialog = m_dialog;
        QTest::mouseClick(part<QPushButton>("connectionCancel"), Qt::LeftButton);
        QTRY_VERIFY(!dialog);
    }

    void secretsAreInNoFile()
    {
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:1"_s);
        part<QLineEdit>("connectionName")->setText(u"payments"_s);
        auto *kind = part<QComboBox>("connectionCredential");
        kind->setCurrentIndex(kind->findData(int(CredentialKind::Token)));
        part<QLineEdit>("connectionSecret")->setText(QLatin1StringView(secretText));
        part<QCheckBox>("connectionRemember")->setChecked(true);
        QSignalSpy saved(m_dialog, &ConnectionDialog::saved);
        QTest::mouseClick(part<QPushButton>("connectionSave"), Qt::LeftButton);
        QCOMPARE(saved.size(), 1);
        QCOMPARE(m_fixture->profiles.profiles().size(), size_t(1));
        QCOMPARE(m_fixture->profiles.profiles().front().name, u"payments"_s);
        QVERIFY(m_fixture->workspace.session(m_fixture->profiles.profiles().front().id));
        m_fixture->window->close();
        m_fixture->settings.sync();
        QDir folder(m_fixture->dir.path());
        int files = 0;
        for (const QString &name : folder.entryList(QDir::Files)) {
            QFile file(folder.filePath(name));
            if (!file.open(QIODevice::ReadOnly)) {
                QVERIFY2(!file.exists(), qPrintable(name)); // a database takes its own files away when it is closed
                continue;
            }
            QVERIFY2(!file.readAll().contains(secretText), qPrintable(name));
            ++files;
        }
        QVERIFY(files >= 2);
    }
};

QTEST_MAIN(TestConnectionDialog)
#include "tst_connectiondialog.moc"
