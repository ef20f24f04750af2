// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "windowfixture.h"

#include "brokers/endpointoptions.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectiontreepane.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
namespace names = practice::ezghnames;

//! Account binding, and connections that cannot list their queues, in the window.
class TestCloudConnection : public QObject
{
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    const QString m_id = u"cloud"_s;

    [[nodiscard]] Session *session() const { return m_fixture->workspace.session(m_id); }
    [[nodiscard]] bool isIn(Session::State state) const { return session() && session()->state() == state; }
    [[nodiscard]] QString storedOption(const QString &name) const
    {
        ProfileStore store(m_fixture->dir.filePath(u"connections.json"_s));
        return store.load() ? store.find(m_id)->options.value(name) : QString();
    }
    [[nodiscard]] ConnectionProfile sqsProfile(const SqsStub &stub, const QString &keyId) const
    {
        return {.id = m_id,
                .name = m_id,
                .kind = u"sqs"_s,
                .url = stub.url(),
                .credentialKind = CredentialKind::AccessKey,
                .user = keyId};
    }
    void open(const ConnectionProfile &profile, const QByteArray &secret = "hush-hush-hush") const
    {
        QVERIFY(m_fixture->workspace.save(profile, Secret(secret), true));
        m_fixture->workspace.open(m_id, {profile.credentialKind, profile.user, Secret(secret)}, false);
    }
    //! Selects the queue in the tree, and agrees to what reading does on this broker.
    void select(const QString &queue) const
    {
        QTRY_VERIFY(m_fixture->window->findChild<ConnectionTreePane *>()->selectPlace(m_id, queue, {}));
        if (session()->loader().state() == LetterLoader::State::Held)
            m_fixture->find<QAction>("lettersReadAllTheSame")->trigger();
        QTRY_VERIFY(session()->loader().state() != LetterLoader::State::Loading);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->show();
    }
    void cleanup() { m_fixture.reset(); }

    void anotherAccountIsRefusedUntilRebound()
    {
        StubbedSqs sqs;
        sqs.stub.accounts.insert("OTHER", u"444455556666"_s);
        open(sqsProfile(sqs.stub, u"OWN"_s));
        QTRY_VERIFY(isIn(Session::State::Ready));
        QCOMPARE(storedOption(accountOption), u"111122223333"_s);
        QVERIFY(m_fixture->find<PlainLabel>("bandText")->fullText().contains(u"111122223333"_s));

        open(sqsProfile(sqs.stub, u"OTHER"_s));
        QTRY_VERIFY(isIn(Session::State::Failed));
        QCOMPARE(session()->error().value_or(Error()).code, u"other-account"_s);
        QCOMPARE(storedOption(accountOption), u"111122223333"_s);

        m_fixture->find<QAction>("actionEditConnection")->trigger();
        QCOMPARE(m_fixture->find<PlainLabel>("sqs.account")->text(), u"111122223333"_s);
        for (auto *rebind : m_fixture->window->findChildren<QCheckBox *>(u"connectionRebind"_s))
            rebind->setChecked(rebind->isVisible());
        m_fixture->find<QPushButton>("connectionSave")->click();
        QTRY_VERIFY(isIn(Session::State::Ready));
        QCOMPARE(storedOption(accountOption), u"444455556666"_s);
    }

    void bindingByAnotherProcessHolds()
    {
        const StubbedSqs sqs;
        QVERIFY(m_fixture->profiles.put(sqsProfile(sqs.stub, u"OWN"_s)));
        ProfileStore other(m_fixture->dir.filePath(u"connections.json"_s));
        QVERIFY(other.load() && other.bind(m_id, {.identity = {.id = u"444455556666"_s}, .isAccount = true}));
        const QSignalSpy refused(&m_fixture->workspace, &Workspace::accountNotBound);
        m_fixture->workspace.open(m_id, {CredentialKind::AccessKey, u"OWN"_s, Secret("hush-hush-hush")}, false);
        QTRY_COMPARE(refused.size(), 1);
        QVERIFY(!session());
        QCOMPARE(storedOption(accountOption), u"444455556666"_s);
    }

    void unlistedSqsQueueIsGuarded_data()
    {
        QTest::addColumn<bool>("mayLookUp");
        QTest::newRow("live") << true;
        QTest::newRow("unknown") << false;
    }
    void unlistedSqsQueueIsGuarded()
    {
        QFETCH(const bool, mayLookUp);
        StubbedSqs sqs;
        sqs.stub.add(u"live"_s);
        sqs.stub.put(u"live"_s, u"m"_s, u"{}"_s);
        sqs.stub.denied = {u"ListQueues"_s};
        if (!mayLookUp)
            sqs.stub.denied += u"ListDeadLetterSourceQueues"_s;
        open(sqsProfile(sqs.stub, u"OWN"_s));
        QTRY_VERIFY(isIn(Session::State::Ready));
        LetterLoader &loader = session()->loader();
        loader.load({.queue = u"live"_s});
        loader.readAllTheSame();
        QTRY_COMPARE(loader.state(), LetterLoader::State::Held);
        QCOMPARE(loader.held(), mayLookUp ? LetterLoader::Held::Live : LetterLoader::Held::UnknownRole);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
        loader.readAllTheSame();
        QTRY_COMPARE(session()->letters().total(), 1);
        QCOMPARE(session()->policy().mayPurge(u"live"_s).reason, Reason::LiveQueue);
        QCOMPARE(session()->policy().mayMoveAll(u"live"_s).reason, Reason::LiveQueue);
    }

    void ezghWorksFromEnteredIds()
    {
        EzghPractice ezgh({.service = practice::Service::EzghDocumented, .letters = 5});
        const QString dead = QString::fromLatin1(ezgh.idOf(names::dead));
        const QString orders = QString::fromLatin1(ezgh.idOf(names::orders));
        open({.id = m_id,
              .name = m_id,
              .kind = u"ezgh"_s,
              .url = ezgh.broker.url(),
              .credentialKind = CredentialKind::ApiKey},
             practice::ezghKey);
        QTRY_VERIFY(m_fixture->find<QPushButton>("addQueue")->isVisible());
        m_fixture->find<QAction>("actionEditConnection")->trigger();
        m_fixture->find<QLineEdit>("ezgh.queues")->setText(dead + u", "_s + orders);
        m_fixture->find<QPushButton>("connectionSave")->click();
        QTRY_VERIFY(session() && session()->isReady() && session()->queues().size() == 2);
        QCOMPARE(storedOption(queuesOption), dead + u' ' + orders);
        QCOMPARE(ezgh.audits(), 0);
        QCOMPARE(session()->policy().mayMoveAll(dead).reason, Reason::LiveQueue);

        select(orders);
        QCOMPARE(session()->loader().state(), LetterLoader::State::Held);
        QCOMPARE(session()->loader().held(), LetterLoader::Held::UnknownRole);
        select(dead);
        const auto lying = std::ssize(ezgh.lying(names::dead));
        QTRY_COMPARE(session()->letters().total(), lying);
        select({});
        QTRY_COMPARE(session()->letters().total(), lying);

        QTRY_VERIFY(session()->policy().mayMoveAll(dead));
        QCOMPARE(await(session()->redriver().moveAll({.queue = dead})).outcome, Outcome::Done);
        ezgh.pass(std::chrono::seconds(5));
        QTRY_COMPARE(std::ssize(ezgh.lying(names::orders)) + std::ssize(ezgh.lying(names::emails)), lying);
        QTRY_VERIFY(!session()->moves().isRunning(dead));

        select(dead);
        m_fixture->find<QAction>("actionQueueSettings")->trigger();
        m_fixture->find<QComboBox>("policyQueue")->setCurrentText(orders);
        m_fixture->find<QComboBox>("policyDeadLetters")->setCurrentText(dead);
        QVERIFY(m_fixture->find<PlainLabel>("policyNow")->text().contains(u"unknown"_s));
        m_fixture->find<QPushButton>("queueConfirm")->click();
        const auto receiveCount = [&ezgh] {
            int count = 0;
            ezgh.broker.with([&count](practice::EzghWorld &world) {
                count = world.named(names::orders)->policy.value_or(practice::EzghPolicy()).maxReceiveCount;
            });
            return count;
        };
        QTRY_COMPARE(receiveCount(), 1);
    }
};

QTEST_MAIN(TestCloudConnection)
#include "tst_cloudconnection.moc"
