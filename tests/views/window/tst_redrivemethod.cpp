// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/practicebroker.h"
#include "windowfixture.h"

#include <QAction>
#include <QDialog>
#include <QPushButton>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Whether Redrive replays or republishes, on a Queen that can do both.
class TestRedriveMethod : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void retryStateIsRepublished_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("retries");
        QTest::addColumn<QString>("title");
        QTest::newRow("one") << 1 << 5 << u"Republish message"_s;
        QTest::newRow("several") << 2 << 5 << u"Republish 2 messages"_s;
        QTest::newRow("no retry state") << 1 << 0 << u"Replay message"_s;
    }
    void retryStateIsRepublished()
    {
        QFETCH(int, count);
        QFETCH(int, retries);
        QFETCH(QString, title);
        const auto task = [](int number, int tries) {
            return uR"({"actor_name":"pay","args":[%1],"message_timestamp":1,"options":{"retries":%2},"queue_name":"q"})"_s
                .arg(number)
                .arg(tries)
                .toUtf8();
        };
        practice::PracticeBroker broker({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        QVERIFY(broker.start());
        for (int number = 0; number < count; ++number)
            broker.addDeadLetter(u"jobs"_s, u"p"_s, u"worker"_s, QString::number(number), task(number, retries),
                                 u"no"_s);
        test::WindowFixture fixture;
        QVERIFY(fixture.profiles.put({.id = u"practice"_s, .name = u"practice"_s, .url = broker.url()}));
        fixture.window->show();
        fixture.workspace.open(u"practice"_s, Credential{}, false);
        Session *session = fixture.workspace.session(u"practice"_s);
        fixture.workspace.setCurrent(session);
        QTRY_VERIFY(session->isReady());
        session->select({.queue = u"jobs"_s});
        fixture.window->showPane(Pane::Messages);
        QTRY_VERIFY(session->loader().state() == LetterLoader::State::Complete
                    && session->letters().rowCount() == count);
        fixture.find<QTableView>("letterTable")->selectAll();
        auto *redrive = fixture.find<QAction>("actionRedrive");
        QTRY_VERIFY(redrive->isEnabled());
        redrive->trigger();

        QTRY_VERIFY(QApplication::activeModalWidget());
        QTRY_COMPARE(QApplication::activeModalWidget()->windowTitle(), title);
        auto *confirm
            = QApplication::activeModalWidget()->findChild<QPushButton *>(count == 1 ? "sendConfirm" : "planConfirm");
        QTRY_VERIFY(confirm->isEnabled());
        confirm->click();
        QTRY_COMPARE(broker.deadLetters(u"jobs"_s), 0);
        const auto arrived = broker.messages(u"jobs"_s);
        QCOMPARE(std::ssize(arrived), count);
        for (int number = 0; number < count; ++number)
            QCOMPARE(arrived[size_t(number)].payload, task(number, 0));
    }
};

QTEST_MAIN(TestRedriveMethod)
#include "tst_redrivemethod.moc"
