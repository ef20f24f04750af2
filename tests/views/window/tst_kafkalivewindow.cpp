// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "refreshchecks.h"
#include "support/kafkaserver.h"
#include "triage/sharing/deeplink.h"
#include "views/messages/message/historyview.h"

#include <QAbstractButton>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QLineEdit>
#include <QTabWidget>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! A repair through the whole window, on the real Kafka.
class TestKafkaLiveWindow : public QObject
{
    Q_OBJECT

    KafkaServer m_server;
    std::unique_ptr<FullWindow> m_window;
    Session *m_session = nullptr;
    const QString m_source = m_server.name(u"orders"_s);
    const QString m_dlq = m_server.name(u"orders.DLT"_s);

    void expectRows(int count)
    {
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(m_session->letters().rowCount(), count);
    }

    void openQueue(const QString &dlq, const QString &ledger = {})
    {
        BrokerEndpoint endpoint = m_server.restrictedEndpoint();
        if (!ledger.isEmpty())
            endpoint.options.insert(u"ledgerTopic"_s, ledger);
        QVERIFY(m_window->profiles.put({.id = u"kafka"_s,
                                        .name = u"shop"_s,
                                        .kind = endpoint.kind,
                                        .url = endpoint.url,
                                        .credentialKind = endpoint.credential.kind,
                                        .user = endpoint.credential.user,
                                        .caFile = endpoint.tls.caFile,
                                        .options = endpoint.options}));
        m_window->window->showPane(Pane::Messages);
        m_window->workspace.open(u"kafka"_s, endpoint.credential, false);
        m_session = m_window->workspace.session(u"kafka"_s);
        QTRY_VERIFY(!m_session->queues().empty());
        m_session->loader().load({.queue = dlq});
    }

    //! With a journal of its own.
    void openAsAnotherPerson(const QString &dlq, const QString &ledger = {})
    {
        m_window.reset();
        m_window = std::make_unique<FullWindow>();
        m_window->window->resize(1366, 740);
        m_window->window->show();
        openQueue(dlq, ledger);
    }

    void select(int row)
    {
        m_window->table()->selectRow(row);
        const auto *pane = m_window->find<LetterPane>("letterPane");
        QTRY_VERIFY(pane->letter() && pane->letter()->key() == m_session->letters().entry(row).key());
    }

    void confirm(const char *action, const char *button)
    {
        QTRY_VERIFY2(m_window->find<QAction>(action)->isEnabled(), action);
        m_window->trigger(action);
        if (auto *reason = m_window->window->findChild<QLineEdit *>(u"deleteReason"_s))
            reason->setText(u"obsolete"_s);
        QTRY_VERIFY2(m_window->find<QAbstractButton>(button)->isEnabled(), button);
        m_window->find<QAbstractButton>(button)->click();
        QTRY_VERIFY(!m_window->window->findChild<QAbstractButton *>(QLatin1StringView(button)));
    }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QVERIFY(m_server.isRunning());
        m_window = std::make_unique<FullWindow>();
        m_window->window->resize(1366, 740);
        m_window->window->show();
    }

    void cleanupTestCase() { m_window.reset(); }

    void aRepairedRecordShowsAsHandledAndCanBeReopened()
    {
        m_server.createTopic(m_source, 3);
        m_server.createTopic(m_dlq);
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        std::vector<kafka::Record> dead;
        for (const int n : {0, 1, 2}) {
            dead.push_back({.partition = 0,
                            .timestamp = now - 3000 + qint64(n) * 1000,
                            .key = QByteArray("\xff\0", 2) + QByteArray::number(n),
                            .value = "{\"v\":7,\"price\":1.10,\"n\":" + QByteArray::number(n) + '}',
                            .headers = {{"kafka_dlt-original-topic", m_source.toUtf8()},
                                        {"kafka_dlt-original-partition", QByteArray::fromHex("00000002")},
                                        {"kafka_dlt-exception-message", "unknown version 7"},
                                        {"tenant", "acme"}}});
        }
        m_server.produce(m_dlq, dead);
        const auto before = m_server.records(m_dlq);
        // Another test's error topic may look like a shared DLQ, which prevents a check for repeat failures.
        m_server.allow(m_server.prefix(), {u"ALL"_s});
        openQueue(m_dlq);
        expectRows(3);

        select(1);
        QPlainTextEdit *editor = m_window->editor();
        QTRY_VERIFY(!editor->isReadOnly() && editor->toPlainText().contains(u"\"v\": 7"_s));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->find(u"\"v\": 7"_s));
        editor->insertPlainText(u"\"v\": 3"_s);
        confirm("actionRepublish", "sendConfirm");
        expectRows(2);
        const auto arrived = m_server.records(m_source);
        QCOMPARE(arrived.size(), 1U);
        QCOMPARE(arrived[0].value, QByteArray("{\"v\":3,\"price\":1.10,\"n\":1}"));
        QCOMPARE(arrived[0].key, dead[1].key);
        QCOMPARE(arrived[0].partition, 2);
        QVERIFY(std::ranges::contains(arrived[0].headers, dead[1].headers.back()));
        QVERIFY(m_server.records(m_dlq) == before);
        expectRefreshToCheck(*m_session, 2);

        m_window->trigger("rangeAll");
        expectRows(3);
        QTRY_COMPARE(m_window->table()->horizontalScrollBar()->maximum(), 0); // the state is in view
        m_window->trigger("rangeHandled");
        expectRows(1);
        const DeadLetter handled = m_session->letters().entry(0).letter();
        QCOMPARE(handled.messageId, u"0:1"_s);
        QCOMPARE(handled.handling.state, HandledState::Redriven);
        QVERIFY(!handled.handling.who.isEmpty() && handled.handling.at >= now);
        select(0);
        QCOMPARE(m_session->policy().draftRule(m_session->letters().entry(0).letter(), Protection::Plain),
                 DraftRule::Keep);
        QVERIFY(!m_window->find<QAction>("actionRepublish")->isEnabled());

        confirm("actionReopen", "reopenConfirm");
        expectRows(0);
        m_window->trigger("rangeOpen");
        expectRows(3);
        select(1);
        confirm("actionRepublish", "sendConfirm");
        expectRows(2);
        QCOMPARE(m_server.records(m_source).size(), 2U);

        // A repeat failure counts even if it is handled before any check has seen it.
        m_server.produce(m_dlq, {{.partition = 0, .value = arrived[0].value, .headers = arrived[0].headers}});
        m_session->refresh();
        expectRows(3);
        select(0);
        confirm("actionDelete", "deleteConfirm");
        expectRows(2);
        const RepeatFailureTracker tracker(*m_session, m_session->journal(), {});
        QTRY_VERIFY(!m_session->isBusy() && tracker.isIdle());
        const QSignalSpy failedAgain(&tracker, &RepeatFailureTracker::diedAgain);
        m_session->refresh();
        QTRY_VERIFY(!failedAgain.isEmpty());
    }

    void aFailedTrialWarnsWithoutARefresh()
    {
        const QString source = m_server.name(u"parcels"_s);
        const QString dlq = m_server.name(u"parcels.DLT"_s);
        m_server.createTopic(source);
        m_server.createTopic(dlq);
        const auto deadLetter = [&](kafka::Record record) {
            record.headers.push_back({"kafka_dlt-original-topic", source.toUtf8()});
            record.headers.push_back({"kafka_dlt-exception-message", "timeout"});
            m_server.produce(dlq, {{.partition = 0, .value = record.value, .headers = record.headers}});
        };
        deadLetter({.value = "1"_ba});
        deadLetter({.value = "2"_ba});
        m_server.allow(m_server.prefix(), {u"ALL"_s});
        openAsAnotherPerson(dlq);
        expectRows(2);
        select(1);
        confirm("actionRepublish", "sendConfirm");
        expectRows(1);
        select(0);
        deadLetter(m_server.records(source).at(0));
        QTRY_VERIFY(m_window->find<QAction>("actionRepublish")->isEnabled());
        m_window->trigger("actionRepublish");
        QTRY_VERIFY(showsLabelWith(*m_window->window, u"same cause as 1 unchanged"_s));
    }

    void aColleaguesRedriveIsInTheHistory_data()
    {
        QTest::addColumn<bool>("sharesLedger");
        QTest::addColumn<QString>("expected");
        QTest::newRow("default") << false << u"Redriven by someone else: its copy is in"_s;
        QTest::newRow("ledger") << true << u"The message was redriven."_s;
    }
    void aColleaguesRedriveIsInTheHistory()
    {
        QFETCH(bool, sharesLedger);
        QFETCH(QString, expected);
        const QString source = m_server.name(sharesLedger ? u"mails"_s : u"faxes"_s);
        const QString dlq = source + ".DLT"_L1;
        const QString ledger = sharesLedger ? m_server.name(u"ledger"_s) : QString();
        m_server.createTopic(source);
        m_server.createTopic(dlq);
        if (sharesLedger)
            m_server.createTopic(ledger, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        m_server.produce(
            dlq,
            {{.partition = 0,
              .value = "1"_ba,
              .headers = {{"kafka_dlt-original-topic", source.toUtf8()}, {"kafka_dlt-exception-message", "timeout"}}}});
        m_server.allow(m_server.prefix(), {u"ALL"_s});
        openAsAnotherPerson(dlq, ledger);
        expectRows(1);
        DeepLink link = DeepLink::to(m_session->profile());
        link.queue = dlq;
        link.message = m_session->letters().entry(0).rowId();
        const auto expectInHistory = [&](const QString &text) {
            m_window->window->openLinkOrFile(link.toString());
            QTRY_COMPARE(m_window->table()->selectedCount(), 1);
            auto *history = m_window->find<HistoryView>("historyView");
            qobject_cast<QTabWidget *>(history->parentWidget()->parentWidget())->setCurrentWidget(history);
            QTRY_VERIFY(showsLabelWith(*history, text));
        };
        select(0);
        confirm("actionRepublish", "sendConfirm");
        expectRows(0);
        expectInHistory(u"Redrive ID"_s);
        QVERIFY(!showsLabelWith(*m_window->find<HistoryView>("historyView"), expected));
        QVERIFY(showsLabelWith(*m_window->find<QWidget>("windowNotice"), u"The message was redriven."_s));

        openAsAnotherPerson(dlq, ledger);
        expectInHistory(expected);
        QCOMPARE(m_server.records(source).size(), 1U);
    }

    void aColleaguesRedriveIsRepeatedOnlyOnPurpose()
    {
        const QString source = m_server.name(u"refunds"_s);
        const QString dlq = m_server.name(u"refunds.DLT"_s);
        m_server.createTopic(source);
        m_server.createTopic(dlq);
        for (const QByteArray &value : {"1"_ba, "2"_ba}) {
            m_server.produce(dlq,
                             {{.partition = 0,
                               .value = value,
                               .headers = {{"kafka_dlt-original-topic", source.toUtf8()},
                                           {"kafka_dlt-exception-message", "timeout"}}}});
        }
        const auto delivered = [&] {
            QByteArray values;
            for (const kafka::Record &record : m_server.records(source))
                values += record.value.value_or(QByteArray());
            return values;
        };
        const auto isShown = [this](const QString &text) {
            return std::ranges::any_of(m_window->window->findChildren<QLabel *>(), [&text](const QLabel *label) {
                return label->isVisible() && label->text().contains(text);
            });
        };
        m_server.allow(m_server.prefix(), {u"ALL"_s});
        openAsAnotherPerson(dlq);
        expectRows(2);
        select(1);
        confirm("actionRepublish", "sendConfirm");
        expectRows(1);
        QCOMPARE(delivered(), "1"_ba);

        openAsAnotherPerson(dlq);
        expectRows(2);
        m_window->table()->selectAll();
        QTRY_VERIFY(m_window->find<QAction>("actionRedrive")->isEnabled());
        m_window->trigger("actionRedrive");
        QTRY_VERIFY(isShown(u"Someone else has redriven 1 message"_s));
        QTRY_VERIFY(m_window->find<QAbstractButton>("planConfirm")->isEnabled());
        m_window->find<QAbstractButton>("planConfirm")->click();
        expectRows(1);
        QTRY_VERIFY(!m_session->isBusy());
        QCOMPARE(delivered(), "12"_ba);

        select(0);
        QTRY_VERIFY(m_window->find<QAction>("actionRepublish")->isEnabled());
        m_window->trigger("actionRepublish");
        QTRY_VERIFY(isShown(u"1 refused"_s));
        QVERIFY(!m_window->find<QAbstractButton>("sendConfirm")->isEnabled());
        QTRY_VERIFY(m_window->window->findChild<QAbstractButton *>(u"allow:sent-before"_s));
        m_window->find<QAbstractButton>("allow:sent-before")->click();
        QTRY_VERIFY(m_window->find<QAbstractButton>("sendConfirm")->isEnabled());
        m_window->find<QAbstractButton>("sendConfirm")->click();
        expectRows(0);
        QCOMPARE(delivered(), "121"_ba);
    }
};

QTEST_MAIN(TestKafkaLiveWindow)
#include "tst_kafkalivewindow.moc"
