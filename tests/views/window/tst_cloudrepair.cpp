// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "windowfixture.h"

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
namespace names = practice::ezghnames;

//! One letter through the whole window with the real clients of SQS and EZGH, whose letters have no consumer group and
//! mostly no partition.
class TestCloudRepair : public QObject
{
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    Session *m_session = nullptr;

    QTableView *table() { return m_fixture->find<QTableView>("letterTable"); }
    QLabel *label(const char *name) { return m_fixture->find<QLabel>(name); }
    QPushButton *confirm()
    {
        test::waitForPreflights(&*m_fixture->window);
        return m_fixture->window->findChild<QPushButton *>(u"sendConfirm"_s);
    }

    void askToRepublish(std::unique_ptr<Broker> client, const char *queue)
    {
        m_session->open(std::move(client));
        QTRY_VERIFY(!m_session->queues().empty());
        m_session->loader().load({.queue = QString::fromLatin1(queue)});
        m_session->loader().readAllTheSame();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_VERIFY(table()->model()->rowCount() > 0);
        table()->selectRow(0);
        auto *republish = m_fixture->find<QAction>("actionRepublish");
        QTRY_VERIFY2(republish->isEnabled(), qPrintable(republish->toolTip()));
        republish->trigger();
        QTRY_VERIFY(confirm());
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->show();
        m_session = m_fixture->open(m_fixture->addProfile(u"cloud"_s), {});
    }
    void cleanup() { m_fixture.reset(); }

    void ofAStandardQueue()
    {
        StubbedSqs sqs(1);
        const auto trace = u"Root=1-5f000000-0123456789abcdef01234567"_s;
        sqs.stub.queue(u"orders-dlq"_s).messages.front().trace = trace;
        askToRepublish(std::move(sqs.client), "orders-dlq");
        QVERIFY(confirm());
        QVERIFY(label("details_partition")->isHidden() && label("details_group")->isHidden());
        QCOMPARE(label("details_retries")->accessibleDescription(), u"Receives"_s);
        QCOMPARE(label("sendWhyNot")->text(), QString());
        confirm()->click();
        QTRY_VERIFY(sqs.stub.queue(u"orders-dlq"_s).messages.empty());
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1U);
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.front().group, QString());
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.front().trace, trace);
    }

    void withoutThePermissionToRelease()
    {
        StubbedSqs sqs(2);
        sqs.stub.denied = {u"ChangeMessageVisibility"_s};
        askToRepublish(std::move(sqs.client), "orders-dlq");
        const auto *banner = m_fixture->find<QWidget>("lettersReading");
        QVERIFY(banner->isVisible());
        QVERIFY(banner->findChild<QLabel *>(u"bannerText"_s)->text().startsWith(u"2 messages could not be released"_s));
        confirm()->click();
        QTRY_COMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.size(), 1U);
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1U);
    }

    void ofAFifoQueue()
    {
        EzghPractice ezgh({.letters = 30, .options = everythingConfirmed});
        const auto before = ezgh.lying(names::paymentsDead).size();
        askToRepublish(std::move(ezgh.client), names::paymentsDead);
        QVERIFY(confirm());
        for (const char *row : {"details_fifoGroup", "details_sequence", "details_state"})
            QVERIFY2(!label(row)->isHidden() && !label(row)->text().contains(u"Not reported"_s), row);
        auto *field = m_fixture->find<QComboBox>("sendPartition");
        const auto group = field->currentText();
        field->setEditText({});
        QVERIFY(!confirm()->isEnabled());
        field->setEditText(group);
        confirm()->click();
        QTRY_COMPARE(ezgh.lying(names::paymentsDead).size(), before - 1);
        QCOMPARE(ezgh.lying(names::payments).at(0).group, group.toUtf8());
    }

    void eachKindOfBrokerKeepsItsColumns()
    {
        table()->setColumnWidth(LetterTableModel::TransactionId, 123);
        ConnectionProfile profile = m_session->profile();
        profile.id = profile.kind = u"ezgh"_s;
        QVERIFY(m_fixture->profiles.put(profile));
        EzghPractice ezgh({.letters = 0}); // A name would take the place of the ID.
        m_fixture->open(profile.id, {})->open(std::move(ezgh.client));
        QTRY_VERIFY(table()->isColumnHidden(LetterTableModel::TransactionId));
        QTRY_VERIFY(!table()->isColumnHidden(LetterTableModel::MessageId));
        m_fixture->open(m_fixture->addProfile(u"queen"_s), {});
        QCOMPARE(table()->columnWidth(LetterTableModel::TransactionId), 123);
        QVERIFY(table()->isColumnHidden(LetterTableModel::MessageId));
    }

    void theOnlySourceIsOfferedWhereNoneIsTold()
    {
        StubbedSqs sqs(2);
        for (auto &message : sqs.stub.queue(u"orders-dlq"_s).messages)
            message.source.clear();
        askToRepublish(std::move(sqs.client), "orders-dlq");
        QCOMPARE(m_fixture->find<QComboBox>("sendQueue")->currentText(), u"orders"_s);
        m_fixture->find<QPushButton>("sendCancel")->click();
        table()->selectAll();
        QTRY_VERIFY(label("letterEmpty")->isVisible());
        m_fixture->find<QAction>("actionRepublish")->trigger();
        QTRY_VERIFY(m_fixture->find<QPushButton>("planConfirm")->isEnabled());
        m_fixture->find<QPushButton>("planConfirm")->click();
        QTRY_COMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 2U);
    }
};

QTEST_MAIN(TestCloudRepair)
#include "tst_cloudrepair.moc"
