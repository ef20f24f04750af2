// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/searchline.h"
#include "views/overview/causes/causespane.h"
#include "views/common/plainlabel.h"
#include "views/overview/depth/depthchartview.h"
#include "views/editor/text/texteditor.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/lettertableview.h"
#include "windowfixture.h"

#include <QAbstractButton>
#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QTabWidget>
#include <QMenu>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Rows that differ, the Redrive action, the History window and the editor's typing aids.
class TestEverydayWork : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    QString label(const char *name) { return m_fixture->find<PlainLabel>(name)->fullText(); }
    void trigger(const char *name) { m_fixture->find<QAction>(name)->trigger(); }
    LetterTableView *table() { return m_fixture->find<LetterTableView>("letterTable"); }
    TextEditor *editor() { return m_fixture->find<TextEditor>("payloadEditor"); }
    const LetterGroups &causes() { return m_fixture->find<CausesPane>("groupsPane")->groups().groups(); }
    void edit(const char *typed)
    {
        table()->selectRow(0);
        QTRY_VERIFY(editor()->isVisible() && !editor()->isReadOnly());
        editor()->select(editor()->typedText().indexOf(u"true"), 4);
        QTest::keyClick(editor(), Qt::Key_Delete);
        QTest::keyClicks(editor(), QLatin1StringView(typed));
    }

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
        auto letters = test::sampleLetters(3);
        for (DeadLetter &letter : letters) {
            letter.error = u"unavailable"_s;
            letter.payload = Slice::of("{\"id\":\"a:b\",\"paid\":true}");
        }
        letters[0].headers = {{u"tenant"_s, {}, "acme"}};
        letters[1].headers = {{u"tenant"_s, {}, "acme2"}};
        m_session = m_fixture->open(m_fixture->addProfile(u"shop"_s), letters);
    }
    void cleanup() { m_fixture.reset(); }

    void listSaysThatTheQueueHasChanged()
    {
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(m_session->loader().tellsAll());
        auto *broker = dynamic_cast<test::FakeBroker *>(m_session->client());
        broker->setLetters(test::sampleLetters(9));
        m_session->depth().setInterval(std::chrono::milliseconds(100));
        const auto *news = m_fixture->find<QAbstractButton>("lettersNews");
        QTRY_COMPARE(news->text(), u"6 new messages (F5)"_s);
        broker->setLetters(test::sampleLetters(2));
        QTRY_COMPARE(news->text(), u"Now 2 in the DLQ (F5)"_s);
        broker->setLetters(test::sampleLetters(3));
        QTRY_VERIFY(news->text().contains(u"may have changed"));
    }

    void rowsShowPayloadAndHeaders()
    {
        const LetterTableModel &rows = m_session->letters();
        QCOMPARE(rows.index(0, LetterTableModel::Preview).data().toString(), u"id: a:b · paid: true"_s);
        table()->columns().addPath(FieldPath::parse(u"header:tenant"_s).value());
        QCOMPARE(rows.index(1, LetterTableModel::ColumnCount).data().toString(), u"acme2"_s);
        QCOMPARE(rows.index(2, LetterTableModel::ColumnCount).data().toString(), u"–"_s);
        QCOMPARE(payloadStart("\x1f\x8b"), "1f 8b");
    }

    void eachHeaderGroupFiltersItsOwnMessages()
    {
        m_fixture->find<QLineEdit>("groupByField")->setText(u"header:tenant"_s);
        m_fixture->find<QComboBox>("groupByKind")->setCurrentIndex(int(GroupBy::Kind::Field));
        QTRY_COMPARE(causes().groups.size(), 3U);
        for (const LetterGroups all = causes(); const LetterGroup &group : all.groups) {
            m_session->letters().setFilter(searchline::ofGroup(all, group.value).value().line);
            QCOMPARE(m_session->letters().rowCount(), 1);
            QCOMPARE(headerValue(m_session->letters().entry(0).headers(), u"tenant"_s).value_or(""),
                     group.value.text.toUtf8());
        }
    }

    void causesFollowTheTimeRange()
    {
        const EpochMs at = test::sampleLetter(2).failedAt.value();
        m_session->letters().setFailedBetween(std::pair(at, at));
        QTRY_COMPARE(causes().letters, 1);
    }

    void headersAreOfferedOnlyWhereTheyExist()
    {
        QVERIFY(!m_session->info().capabilities.headers.carried);
        QCOMPARE(m_fixture->find<QComboBox>("groupByKind")->itemText(int(GroupBy::Kind::Field)), u"By field…"_s);
        table()->columns().addPath(FieldPath::parse(u"header:tenant"_s).value());
        for (const bool has : {false, true}) {
            auto info = m_session->info();
            info.capabilities.headers.carried = has;
            dynamic_cast<test::FakeBroker *>(m_session->client())->setInfo(info);
            if (has)
                table()->columns().setHasHeaders(true);
            QCOMPARE(table()->isColumnHidden(LetterTableModel::ColumnCount), !has);
            Q_EMIT m_fixture->find<QMenu>("columnMenu")->aboutToShow();
            QCOMPARE(m_fixture->find<QAction>("addPayloadColumn")->text().contains(u"header"), has);
            trigger("addPayloadColumn");
            QCOMPARE(m_fixture->find<QLineEdit>("payloadColumnPath")->placeholderText().contains(u"header"), has);
            delete m_fixture->find<QDialog>("payloadColumnDialog");
            trigger("actionMaskingRules");
            QCOMPARE(m_fixture->find<QWidget>("maskHeaders")->isVisible(), has);
            delete m_fixture->find<QDialog>("maskRulesDialog");
        }
    }

    void aConnectionThatIsReadByQueueAsksForOne()
    {
        auto info = m_session->info();
        info.capabilities.reading = ReadEffect::Received;
        info.capabilities.hasExchanges = true;
        dynamic_cast<test::FakeBroker *>(m_session->client())->setInfo(info);
        LetterLoader &loader = m_session->loader();
        loader.load({.queue = u"orders"_s});
        loader.readAllTheSame();
        QTRY_COMPARE(loader.state(), LetterLoader::State::Complete);
        loader.load({});
        QCOMPARE(loader.state(), LetterLoader::State::Held);
    }

    void aDraggedRangeFiltersUntilItIsCleared()
    {
        const EpochMs at = test::sampleLetter(2).failedAt.value();
        auto *chart = m_fixture->find<DepthChartView>("depthChart");
        chart->setBrush(DepthSpan{at, at + 1});
        Q_EMIT chart->brushDragged();
        QTRY_VERIFY(label("lettersSummary").startsWith(u"1 of 3"));
        QVERIFY(!label("lettersSummary").contains(u"no failure time"));
        QVERIFY(chart->brush());
        m_fixture->find<QAbstractButton>("lettersFailedBetween")->click();
        QTRY_VERIFY(!chart->brush());

        chart->setBrush(DepthSpan{at, at + 1});
        Q_EMIT chart->brushDragged();
        QTRY_VERIFY(label("lettersSummary").startsWith(u"1 of 3"));
        m_fixture->find<QAbstractButton>("depthBrushClose")->click();
        QTRY_VERIFY(label("lettersSummary").startsWith(u"3 of 3"));
    }

    void redriveReplaysAndCanSwitch_data()
    {
        QTest::addColumn<bool>("several");
        QTest::newRow("one") << false;
        QTest::newRow("several") << true;
    }
    void redriveReplaysAndCanSwitch()
    {
        QFETCH(bool, several);
        several ? table()->selectAll() : table()->selectRow(0);
        QTRY_VERIFY(m_fixture->find<QAction>("actionRepublish")->isEnabled());
        trigger("actionRedrive");
        QVERIFY(label("redriveMethod").startsWith(u"Replay"));
        if (several) {
            auto *order = m_fixture->find<QAbstractButton>("paceStopPartition");
            order->toggle();
            QVERIFY(!m_fixture->find<QAbstractButton>("switchMethod")->isEnabled());
            order->toggle();
        }
        m_fixture->find<QAbstractButton>("switchMethod")->click();
        QTRY_VERIFY(label("redriveMethod").startsWith(u"Republish"));
    }

    void aQueuedShortcutActsOnTheNewSelection()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_fixture->window.get()));
        table()->selectRow(0);
        QTRY_VERIFY(editor()->isVisible());
        table()->setFocus();
        table()->selectAll();
        QTest::keyClick(table(), Qt::Key_F9); // without a turn of the event loop
        QTRY_VERIFY(QApplication::activeModalWidget());
        QTRY_COMPARE(QApplication::activeModalWidget()->windowTitle(), u"Replay 3 messages"_s);
    }

    void redriveRepublishesAnEdit()
    {
        edit("1");
        trigger("actionRedrive");
        QCOMPARE(label("redriveMethod"), u"Republish: a replay cannot carry edits."_s);
    }

    void bracketsCloseAndEditedLinesAreMarked()
    {
        edit("[{\"a\":\"{\"},[");
        QVERIFY(editor()->typedText().contains(u"[{\"a\":\"{\"},[]]"));
        QTest::keyClick(editor(), Qt::Key_Backspace);
        QTest::keyClicks(editor(), u"2]"_s);
        QVERIFY(editor()->typedText().endsWith(u",2]\n}"));
        QTRY_VERIFY(editor()->isLineEdited(2));
        QVERIFY(!editor()->isLineEdited(1) && !editor()->isLineEdited(3));
        QTest::keyClick(editor(), Qt::Key_F, Qt::AltModifier | Qt::ShiftModifier);
        QTRY_VERIFY(editor()->typedText().endsWith(u",\n    2\n  ]\n}"));
    }
};

QTEST_MAIN(TestEverydayWork)
#include "tst_everydaywork.moc"
