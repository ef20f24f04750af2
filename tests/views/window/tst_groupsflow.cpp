// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/groups/failurebars.h"
#include "views/groups/grouprows.h"
#include "views/groups/groupspane.h"
#include "views/list/lettertableview.h"
#include "windowfixture.h"

#include <QAction>
#include <QDialog>
#include <QDockWidget>
#include <QFile>
#include <QLineEdit>
#include <QTableView>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Groups and histogram in the window.
class TestGroupsFlow : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    QTableView *groups() const { return m_fixture->find<QTableView>("groupsTable"); }
    LetterTableView *letters() const { return m_fixture->find<LetterTableView>("letterTable"); }
    QString line() const { return m_fixture->find<QLineEdit>("letterFilter")->text(); }
    static std::vector<DeadLetter> made(int count)
    {
        auto result = test::sampleLetters(count);
        for (size_t i = 0; i < result.size(); ++i)
            result[i].error = i % 4 == 0 ? u"time-out"_s : u"unknown currency"_s;
        return result;
    }
    void openWith(int count)
    {
        m_session = m_fixture->open(m_fixture->addProfile(u"payments"_s), made(count));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
    }
    void select(int row)
    {
        groups()->setFocus();
        groups()->setCurrentIndex(groups()->model()->index(row, 0));
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1400, 900);
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
    }
    void cleanup() { m_fixture.reset(); }

    void isAPaneOfItsOwn()
    {
        auto *dock = m_fixture->find<QDockWidget>("dockGroups");
        openWith(40);
        QVERIFY(dock->isVisible());
        auto *toggle = m_fixture->find<QAction>("toggledockGroups");
        QVERIFY(!toggle->shortcut().isEmpty());
        for (const QAction *other : m_fixture->window->findChildren<QAction *>())
            QVERIFY2(other == toggle || other->shortcut() != toggle->shortcut(), qPrintable(other->text()));
        toggle->trigger();
        QVERIFY(!dock->isVisible());
        toggle->trigger();
        QVERIFY(dock->isVisible());
    }

    void enterFiltersTheList()
    {
        openWith(40);
        select(0);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"signature:\"unknown currency\""_s);
        QTRY_COMPARE(letters()->model()->rowCount(), 30);
        QVERIFY(letters()->hasFocus());
        QCOMPARE(groups()->model()->rowCount(), 2); // the others are still there to choose
        select(1);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"signature:\"time-out\""_s);
        QTRY_COMPARE(letters()->model()->rowCount(), 10);
    }

    void addsToWhatWasTyped()
    {
        openWith(40);
        auto *filter = m_fixture->find<QLineEdit>("letterFilter");
        filter->setText(u"partition:1 or partition:2"_s);
        QTRY_COMPARE(m_session->letters().filter(), filter->text());
        select(0);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"(partition:1 or partition:2) and signature:\"unknown currency\""_s);
        select(1);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"(partition:1 or partition:2) and signature:\"time-out\""_s);
    }

    void selectsAllOfAGroup_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("at once") << 40;
        QTest::newRow("by the worker") << 4000;
    }
    void selectsAllOfAGroup()
    {
        QFETCH(int, count);
        openWith(count);
        select(0);
        m_fixture->find<QAction>("groupsSelect")->trigger();
        QTRY_COMPARE(letters()->model()->rowCount(), count * 3 / 4);
        QTRY_COMPARE(letters()->selectedCount(), count * 3 / 4);
        for (const auto &letter : letters()->selectedLetters())
            QCOMPARE(letter.error(), u"unknown currency"_s);
        // And once more, with the line as it is.
        letters()->clearSelection();
        m_fixture->find<QAction>("groupsSelect")->trigger();
        QTRY_COMPARE(letters()->selectedCount(), count * 3 / 4);
    }

    void asksAboutTheSelected()
    {
        openWith(40);
        letters()->selectRow(0);
        m_fixture->find<QAction>("groupsCommonSelected")->trigger();
        QVERIFY(m_fixture->window->findChild<QDialog *>(u"commonDialog"_s));
    }

    void notesStay()
    {
        openWith(40);
        QVERIFY(
            groups()->model()->setData(groups()->model()->index(0, GroupRows::Note), u"see JIRA-7"_s, Qt::EditRole));
        const QString file = m_fixture->dir.filePath(u"group-notes.json"_s);
        QTRY_VERIFY(QFile::exists(file));
        m_fixture->makeWindow();
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        QTRY_COMPARE(groups()->model()->index(0, GroupRows::Note).data().toString(), u"see JIRA-7"_s);
        // Another connection has its own.
        m_fixture->open(m_fixture->addProfile(u"other"_s), made(40));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        QTRY_COMPARE(groups()->model()->index(0, GroupRows::Note).data().toString(), QString());
    }

    void theHistogramFiltersTheList()
    {
        openWith(60);
        auto *bars = m_fixture->find<FailureBars>("failureBars");
        QTRY_VERIFY(bars->bars().count() > 0);
        const auto at = [bars](size_t bar) { return bars->bars().column(bar).translated(4, 4).center().toPoint(); };
        QTest::mousePress(bars, Qt::LeftButton, {}, at(3));
        QTest::mouseMove(bars, at(7));
        QTest::mouseRelease(bars, Qt::LeftButton, {}, at(7));
        QTRY_COMPARE(qint64(letters()->model()->rowCount()), bars->bars().sum(3, 7));
        auto *chip = m_fixture->find<QToolButton>("lettersFailedBetween");
        QVERIFY(chip->isVisible());
        chip->click();
        QCOMPARE(letters()->model()->rowCount(), 60);
        QTRY_VERIFY(!bars->range());
    }

    void outlivesItsSession()
    {
        openWith(40);
        m_fixture->workspace.close(m_session->profile().id);
        QTRY_COMPARE(groups()->model()->rowCount(), 0);
        QVERIFY(m_fixture->find<QWidget>("failureStrip")->isHidden());
    }
};

QTEST_MAIN(TestGroupsFlow)
#include "tst_groupsflow.moc"
