// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "windowfixture.h"

#include "payload/chain/queuedecoders.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectiontreepane.h"
#include "views/messages/message/letterpane.h"
#include "views/connections/queuesettings/marksection.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTableView>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class QueueMarkFlowTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<StubbedSqs> m_sqs;
    std::unique_ptr<WindowFixture> m_fixture;
    const QString m_id = u"cloud"_s;

    [[nodiscard]] Session *session() const { return m_fixture->workspace.session(m_id); }
    [[nodiscard]] ConnectionTreePane *tree() const { return m_fixture->window->findChild<ConnectionTreePane *>(); }
    [[nodiscard]] QAction *action(const char *name) const { return m_fixture->find<QAction>(name); }
    [[nodiscard]] QString status() const { return m_fixture->find<PlainLabel>("queueStatus")->text(); }
    [[nodiscard]] bool hasDialog() const { return m_fixture->window->findChild<QPushButton *>(u"queueConfirm"_s); }
    [[nodiscard]] QString stored(const QString &option) const
    {
        ProfileStore store(m_fixture->dir.filePath(u"connections.json"_s));
        return store.load() ? store.find(m_id)->options.value(option) : u"unreadable"_s;
    }
    void open() const
    {
        const Secret secret("hush-hush-hush");
        QVERIFY(m_fixture->workspace.save({.id = m_id,
                                           .name = m_id,
                                           .kind = u"sqs"_s,
                                           .url = m_sqs->stub.url(),
                                           .credentialKind = CredentialKind::AccessKey,
                                           .user = u"OWN"_s,
                                           .readOnly = true},
                                          secret, true));
        m_fixture->workspace.open(m_id, {CredentialKind::AccessKey, u"OWN"_s, secret}, false);
        QTRY_VERIFY(session() && session()->isReady());
    }
    void select(const QString &queue) const { QTRY_VERIFY(tree()->selectPlace(m_id, queue, {})); }
    void openSettings(const QString &tab) const
    {
        action("actionQueueSettings")->trigger();
        m_fixture->find<QTabWidget>("queueTabs")->setCurrentIndex(int(tabTitles().indexOf(tab)));
    }
    [[nodiscard]] QStringList tabTitles() const
    {
        const auto *tabs = m_fixture->find<QTabWidget>("queueTabs");
        QStringList titles;
        for (int i = 0; i < tabs->count(); ++i)
            titles.append(tabs->tabText(i));
        return titles;
    }
    void chooseMark(MarkSection::Mark mark) const
    {
        openSettings(u"DLQ mark"_s);
        m_fixture->find<QComboBox>("markKind")->setCurrentIndex(int(mark));
    }
    void confirmDestination(const QString &queue) const
    {
        m_fixture->find<QComboBox>("markDestination")->setEditText(queue);
        m_fixture->find<QPushButton>("queueConfirm")->click();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_sqs = std::make_unique<StubbedSqs>(1);
        m_sqs->stub.add(u"failures"_s);
        m_sqs->stub.put(u"failures"_s, u"m"_s, u"{}"_s);
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->show();
    }
    void cleanup() { m_fixture.reset(); }

    void markFromTheWarningThenEditAndUnmark()
    {
        open();
        const Broker *broker = session()->client();
        select(u"failures"_s);
        QCOMPARE(session()->loader().held(), LetterLoader::Held::Live);
        action("lettersMarkQueue")->trigger();
        QCOMPARE(m_fixture->find<Banner>("markWarning")->kind(), Banner::Kind::Warning);
        confirmDestination(u"nope"_s);
        QTRY_VERIFY2(status().contains(u"no queue named nope"_s), qPrintable(status()));
        confirmDestination(SqsStub::arn(u"failures"_s));
        QTRY_VERIFY2(status().contains(u"its own"_s), qPrintable(status()));
        QCOMPARE(stored(deadLetterQueuesOption), QString());
        confirmDestination(u"orders"_s);
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), u"failures\torders"_s);
        QCOMPARE(session()->client(), broker);
        QCOMPARE(session()->loader().held(), LetterLoader::Held::Received);
        QTRY_VERIFY(session()->depth().series(u"failures"_s, {}));
        QCOMPARE(session()->counts().of(u"failures"_s), 1);
        const auto *view = m_fixture->find<QTreeView>("connectionTree");
        QVERIFY(view->currentIndex().data(Qt::AccessibleTextRole).toString().contains(u"destination: orders"_s));

        chooseMark(MarkSection::Mark::DeadLetters);
        QCOMPARE(m_fixture->find<QComboBox>("markDestination")->currentText(), u"orders"_s);
        confirmDestination({});
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), u"failures"_s);

        chooseMark(MarkSection::Mark::Live);
        confirmDestination({});
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(liveQueuesOption), u"failures"_s);

        chooseMark(MarkSection::Mark::None);
        confirmDestination({});
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), QString());
        QCOMPARE(session()->loader().held(), LetterLoader::Held::Live);
        QVERIFY(!session()->counts().of(u"failures"_s));
        QCOMPARE(stored(liveQueuesOption), QString());
        QCOMPARE(m_sqs->stub.count(u"ReceiveMessage"_s), 0);
    }

    void queueWithPolicyDefaultsToCancel()
    {
        open();
        select(u"orders"_s);
        chooseMark(MarkSection::Mark::DeadLetters);
        QCOMPARE(m_fixture->find<Banner>("markWarning")->kind(), Banner::Kind::Error);
        QTest::keyClick(m_fixture->find<QComboBox>("markDestination"), Qt::Key_Return);
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), QString());
    }

    void markingKeepsTheOpenList()
    {
        open();
        select(u"orders-dlq"_s);
        action("lettersReadAllTheSame")->trigger();
        QTRY_COMPARE(session()->loader().state(), LetterLoader::State::Complete);
        const QSignalSpy reloaded(&session()->loader(), &LetterLoader::changed);
        chooseMark(MarkSection::Mark::DeadLetters);
        QVERIFY(m_fixture->find<Banner>("markWarning")->isHidden());
        confirmDestination(u"orders"_s);
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), u"orders-dlq\torders"_s);
        QCOMPARE(session()->letters().total(), 1);
        QVERIFY(reloaded.isEmpty());
    }

    void markOfAnotherProcessSurvivesTheConnectionDialog()
    {
        open();
        select({});
        action("actionEditConnection")->trigger();
        ProfileStore other(m_fixture->dir.filePath(u"connections.json"_s));
        QVERIFY(other.load());
        QVERIFY(other.changeOptions(m_id, [](auto &options) { setDeadLetterMarks(options, {{u"failures"_s, {}}}); }));
        m_fixture->find<QPushButton>("connectionSave")->click();
        QTRY_VERIFY(session() && session()->isReady() && session()->counts().of(u"failures"_s) == 1);
        QCOMPARE(stored(deadLetterQueuesOption), u"failures"_s);
    }

    void addAndRemoveWithoutListing()
    {
        m_sqs->stub.denied = {u"ListQueues"_s};
        open();
        QTRY_VERIFY(m_fixture->find<QPushButton>("addQueue")->isVisible());
        m_fixture->find<QPushButton>("addQueue")->click();
        auto *confirm = m_fixture->find<QPushButton>("queueConfirm");
        confirm->click();
        QCOMPARE(status(), u"Enter a queue."_s);
        m_fixture->find<QLineEdit>("addQueueName")->setText(u"nope"_s);
        confirm->click();
        QTRY_VERIFY2(status().contains(u"no queue named nope"_s), qPrintable(status()));
        m_fixture->find<QLineEdit>("addQueueName")->setText(u"failures"_s);
        confirm->click();
        QTRY_VERIFY2(!hasDialog(), qPrintable(hasDialog() ? status() : QString()));
        QCOMPARE(stored(queuesOption), u"failures"_s);
        QTRY_COMPARE(tree()->currentQueue(), u"failures"_s);

        chooseMark(MarkSection::Mark::DeadLetters);
        confirmDestination({});
        QTRY_COMPARE(session()->counts().of(u"failures"_s), 1);

        action("actionRemoveQueue")->trigger();
        QTRY_VERIFY(session()->queues().empty());
        QVERIFY(!tree()->selectPlace(m_id, u"failures"_s, {}));
        QCOMPARE(stored(queuesOption) + stored(deadLetterQueuesOption), QString());
        QVERIFY(!session()->error());
    }

    void retryTimeAppliesAtOnceAndSurvivesAnEdit()
    {
        open();
        const Broker *broker = session()->client();
        select(u"orders-dlq"_s);
        openSettings(u"Retry time"_s);
        QCOMPARE(m_fixture->find<QComboBox>("retryTimeQueue")->currentText(), u"orders"_s);
        const QPointer field(m_fixture->find<QLineEdit>("retryTime"));
        field->setText(u"soon"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(status().startsWith(u"Enter a duration"_s));
        field->setText(u"600"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_VERIFY(!field);
        QCOMPARE(session()->client(), broker);
        QCOMPARE(retryTimeMsOf(broker->retryTimes(), u"orders"_s), 600'000);

        QVERIFY(m_fixture->workspace.close(m_id));
        open(); // saves the connection without options
        QCOMPARE(retryTimeMsOf(session()->client()->retryTimes(), u"orders"_s), 600'000);
        select(u"orders-dlq"_s);
        openSettings(u"Retry time"_s);
        auto *again = m_fixture->find<QLineEdit>("retryTime");
        QCOMPARE(again->text(), u"10m"_s);
        again->clear();
        QTest::keyClick(again, Qt::Key_Return);
        QCOMPARE(stored(retryTimesOption), QString());
        QVERIFY(session()->client()->retryTimes().isEmpty());
    }

    void oneSaveStoresEveryChangedTab()
    {
        open();
        select(u"failures"_s);
        chooseMark(MarkSection::Mark::DeadLetters);
        QCOMPARE(tabTitles().join(u'|'), u"DLQ mark|Retry time|Redrive policy|Decoders|Schema"_s);
        QVERIFY(!m_fixture->find<QComboBox>("policyDeadLetters")->isEnabled()); // the connection is read-only
        m_fixture->find<QComboBox>("retryTimeQueue")->setCurrentText(u"All queues without a time of their own"_s);
        m_fixture->find<QLineEdit>("retryTime")->setText(u"soon"_s);
        m_fixture->find<QAction>("decodersAdd_gzip")->trigger();
        confirmDestination(u"orders"_s);
        QTRY_VERIFY2(status().endsWith(u"Already saved: DLQ mark."_s), qPrintable(status()));
        QVERIFY(m_fixture->find<QLineEdit>("retryTime")->isVisible());
        QVERIFY(!session()->client()->decoders()->chainOf(u"failures"_s));
        m_fixture->find<QLineEdit>("retryTime")->setText(u"90s"_s);
        m_fixture->find<QPushButton>("queueConfirm")->click();
        QTRY_VERIFY(!hasDialog());
        QCOMPARE(stored(deadLetterQueuesOption), u"failures\torders"_s);
        QCOMPARE(retryTimeMsOf(session()->client()->retryTimes(), u"orders"_s), 90'000);
        QVERIFY(session()->client()->decoders()->chainOf(u"failures"_s)->settings().has(DecoderId::Gzip));
        QCOMPARE(m_sqs->stub.count(u"SetQueueAttributes"_s), 0);
    }

    void theDecodeMenuOpensTheDecoders()
    {
        open();
        select(u"orders-dlq"_s);
        m_fixture->window->showPane(Pane::Messages);
        action("lettersReadAllTheSame")->trigger();
        QTRY_COMPARE(session()->letters().total(), 1);
        m_fixture->find<QTableView>("letterTable")->selectRow(0);
        QTRY_VERIFY(m_fixture->window->letterPane()->letter());
        action("decodeQueue")->trigger();
        QVERIFY(m_fixture->find<QLineEdit>("decodersCommand")->isVisible());
    }

    void aLockedConnectionKeepsItsPolicy()
    {
        open();
        select(u"orders"_s);
        openSettings(u"Redrive policy"_s);
        m_fixture->find<QComboBox>("policyDeadLetters")->setCurrentText(u"failures"_s);
        m_fixture->find<QPushButton>("queueConfirm")->click();
        QVERIFY(!status().isEmpty());
        QCOMPARE(status(), m_fixture->find<PlainLabel>("policyNote")->text());
        QCOMPARE(m_sqs->stub.count(u"SetQueueAttributes"_s), 0);
    }

    void unavailableWhereDeadLettersStayWithTheirQueue()
    {
        const QString id = m_fixture->addProfile(u"queen"_s);
        m_fixture->open(id, sampleLetters(1));
        QTRY_VERIFY(tree()->selectPlace(id, u"orders"_s, {}));
        for (const char *name : {"actionAddQueue", "actionRemoveQueue"})
            QVERIFY2(!action(name)->isEnabled(), name);
        openSettings(u"Retry time"_s);
        QVERIFY(!tabTitles().contains(u"DLQ mark"_s));
    }
};

QTEST_MAIN(QueueMarkFlowTest)
#include "tst_queuemarkflow.moc"
