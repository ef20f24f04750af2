// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionstore.h"
#include "payload/masking/displaymask.h"
#include "views/common/plainlabel.h"
#include "views/overview/causes/causespane.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/causescontroller.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/list/letterspane.h"
#include "session/trashchoice.h"
#include "windowfixture.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The causes on Summary and in the drop-down of the message list.
class TestGroupsFlow : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    QTableView *groups() const { return m_fixture->find<QTableView>("groupsTable"); }
    LetterTableView *letters() const { return m_fixture->find<LetterTableView>("letterTable"); }
    QString line() const { return m_fixture->find<LettersPane>("lettersPane")->filterBar().text(); }
    QString typed() const { return m_fixture->find<QLineEdit>("letterFilter")->text(); }
    QComboBox *choice() const { return m_fixture->find<QComboBox>("lettersCause"); }
    void chooseAllCauses() const { QTest::keyClick(choice(), Qt::Key_Home); }
    void showSummary() const { m_fixture->window->showPane(Pane::Causes); }
    static std::vector<DeadLetter> made(int count)
    {
        auto result = test::sampleLetters(count);
        for (size_t i = 0; i < result.size(); ++i)
            result[i].error = i % 4 == 0 ? u"time-out"_s : u"unknown currency"_s;
        return result;
    }
    void openWith(int count)
    {
        m_session = m_fixture->openQueue(m_fixture->addProfile(u"payments"_s), made(count));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
    }
    void select(int row)
    {
        showSummary();
        groups()->setFocus();
        groups()->setCurrentIndex(groups()->model()->index(row, 0));
    }
    void click(int row) const
    {
        showSummary();
        QTest::mouseClick(groups()->viewport(), Qt::LeftButton, {},
                          groups()->visualRect(groups()->model()->index(row, 0)).center());
    }
    int highlighted() const
    {
        const auto rows = groups()->selectionModel()->selectedRows();
        return rows.isEmpty() ? -1 : rows.first().row();
    }
    void type(const QString &text) const
    {
        m_fixture->find<QLineEdit>("letterFilter")->setText(text);
        QTRY_VERIFY(m_session->letters().filter() == line() && line().contains(text));
    }
    QString note(int row) const { return m_fixture->find<CausesPane>("groupsPane")->rows().noteAt(row).text; }
    void setNote(int row, const QString &text)
    {
        select(row);
        QTest::keyClick(groups(), Qt::Key_F2);
        auto *field = m_fixture->find<QLineEdit>("causeNote");
        field->setText(text);
        QTest::keyClick(field, Qt::Key_Return);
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

    void theReviewShowsTheNoteOfTheCause()
    {
        openWith(8);
        m_fixture->workspace.decisions().setNotes(
            m_session->decisionScope(),
            {{{GroupBy().id(), GroupValue::ofText(u"time-out"_s).key}, {.owner = u"Ana"_s}}});
        click(1);
        QTRY_COMPARE(letters()->model()->rowCount(), 2);
        for (const int count : {1, 2}) {
            if (count > 1)
                letters()->selectAll();
            QTRY_COMPARE(letters()->selectedCount(), count);
            QTRY_COMPARE(m_fixture->find<QWidget>("letterTabs")->isVisible(), count == 1);
            QTRY_VERIFY(m_fixture->find<QAction>("actionDelete")->isEnabled());
            m_fixture->find<QAction>("actionDelete")->trigger();
            const auto line = [this] { return m_fixture->window->findChild<PlainLabel *>(u"causeNote"_s); };
            QTRY_VERIFY(line());
            QCOMPARE(line()->fullText(), u"time-out (%1): Not tied to a queue · Owner: Ana"_s.arg(count));
            line()->window()->close();
            QTRY_VERIFY(!line());
        }
    }

    void aChosenCauseShowsItsField()
    {
        auto messages = made(4);
        for (size_t i = 1; i < messages.size(); ++i) {
            messages[i].error
                = u"1 validation error for Order\nitems.1.qty\n  Input should be a valid integer [type=int_type, input_value='2', input_type=str]"_s;
            messages[i].payload = Slice::of(R"({"items":[{"qty":1},{"qty":"2"}]})"_ba);
        }
        m_session = m_fixture->open(m_fixture->addProfile(u"payments"_s), messages);
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        const LetterTableModel &list = m_session->letters();
        const auto title = [&] { return list.headerData(LetterTableModel::Error, Qt::Horizontal, Qt::DisplayRole); };
        const auto cell = [&] { return list.index(list.rowOf(messages[1].key()), LetterTableModel::Error); };
        const QString cause = u"/items/*/qty: expected integer, got string"_s;
        QCOMPARE(groups()->model()->index(0, 0).data(), cause);
        QCOMPARE(cell().data(), cause);
        QVERIFY(cell().data(Qt::ToolTipRole).toString().contains(u"1 validation error"));

        click(0);
        QTRY_COMPARE(title(), u"/items/*/qty"_s);
        QCOMPARE(cell().data(), u"\"2\""_s);
        QCOMPARE(letters()->selectedCount(), 1);
        QVERIFY(list.payloadPaths().empty());
        letters()->setFixedWidth(480);
        QTRY_VERIFY(letters()->isColumnHidden(LetterTableModel::Preview));
        DisplayMask::instance().setRules({{m_session->profile().id, MaskRules({u"$..qty"_s}, {})}});
        const QString masked = cell().data().toString();
        DisplayMask::instance().setRules({});
        QVERIFY2(masked.contains(u"MASKED"), qPrintable(masked));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        click(1);
        QTRY_COMPARE(title(), u"Error"_s);
        click(0);
        QTRY_COMPARE(title(), u"/items/*/qty"_s);
        chooseAllCauses();
        QTRY_COMPARE(cell().data(), cause);
        QVERIFY(!letters()->isColumnHidden(LetterTableModel::Preview));
    }

    void oneClickFiltersAndSelectsTheOldestMessage_data() { selectsAllOfAGroup_data(); }
    void oneClickFiltersAndSelectsTheOldestMessage()
    {
        QFETCH(int, count);
        openWith(count);
        groups()->setFocus();
        QCOMPARE(highlighted(), -1);
        click(1);
        QCOMPARE(highlighted(), 1);
        QTRY_COMPARE(letters()->model()->rowCount(), count / 4);
        QTRY_COMPARE(letters()->selectedCount(), 1);
        QCOMPARE(letters()->currentIndex().row(), count / 4 - 1);
        QVERIFY(letters()->isVisible());
        QTRY_VERIFY(letters()->hasFocus());
        showSummary();
        QTest::keyClick(groups(), Qt::Key_Up);
        QCOMPARE(highlighted(), 0);
        QTRY_COMPARE(letters()->model()->rowCount(), count * 3 / 4);
        QTRY_COMPARE(letters()->selectedCount(), 1);
        QVERIFY(groups()->isVisible());
        QTest::keyClick(groups(), Qt::Key_Escape);
        QCOMPARE(highlighted(), -1);
        QTRY_COMPARE(letters()->model()->rowCount(), count);
        QTest::keyClick(groups(), Qt::Key_Down);
        QCOMPARE(highlighted(), 0);
        QTest::keyClick(groups(), Qt::Key_Escape);
        QCOMPARE(highlighted(), -1);
        QCOMPARE(line(), QString());
    }

    void theHighlightFollowsTheFilterText()
    {
        openWith(40);
        click(1);
        type(u"retries:>0"_s);
        QCOMPARE(highlighted(), 1);
        click(0);
        QCOMPARE(line(), u"retries:>0 and cause:=\"unknown currency\""_s);
        chooseAllCauses();
        QCOMPARE(line(), u"retries:>0"_s);
        type(u"cause:=\"time-out\""_s);
        QCOMPARE(highlighted(), 1);
        type(u"not cause:=\"time-out\""_s);
        QCOMPARE(highlighted(), -1);
        type(u"cause:=\"unknown currency\""_s);
        QCOMPARE(highlighted(), 0);
        type({});
        QCOMPARE(highlighted(), -1);
    }

    void aChosenCauseIsInTheDropDownBesideWhatIsTyped()
    {
        openWith(40);
        click(1);
        QCOMPARE(choice()->currentText(), u"time-out (10)"_s);
        QCOMPARE(typed(), QString());
        QCOMPARE(m_session->letters().filter(), u"cause:=\"time-out\""_s);
        type(u"partition:1 or partition:2"_s);
        QCOMPARE(line(), u"(partition:1 or partition:2) and cause:=\"time-out\""_s);
        const int shown = letters()->model()->rowCount();
        type(u"(partition:1"_s); // half typed: the rows and the cause stay
        QVERIFY(m_session->letters().filterError() && choice()->currentIndex() == 2);
        QCOMPARE(letters()->model()->rowCount(), shown);
        type(u"retries:0"_s);
        QCOMPARE(line(), u"retries:0 and cause:=\"time-out\""_s);
        chooseAllCauses();
        QCOMPARE(m_session->letters().filter(), u"retries:0"_s);
        QCOMPARE(highlighted(), -1);
        QCOMPARE(choice()->currentIndex(), 0);

        click(0);
        m_fixture->find<LettersPane>("lettersPane")->clearFilter();
        QCOMPARE(choice()->currentIndex(), 0);
        QCOMPARE(letters()->model()->rowCount(), 40);
    }

    void onlyATermThatWasNotTypedIsHidden()
    {
        openWith(40);
        const QString filter = u"cause:=\"time-out\" retries:0"_s;
        type(filter);
        QCOMPARE(highlighted(), 1);
        QCOMPARE(typed(), filter);
        type({});
        m_fixture->find<LettersPane>("lettersPane")->filterBy(filter);
        QVERIFY(choice()->currentIndex() == 2);
        QCOMPARE(typed(), u"retries:0"_s);
        QCOMPARE(line(), filter);
    }

    void theDropDownFiltersTheList()
    {
        openWith(40);
        QCOMPARE(choice()->currentText(), u"All causes (40)"_s);
        QVERIFY(choice()->isVisible() && (choice()->focusPolicy() & Qt::TabFocus));
        QVERIFY(!m_fixture->find<QAction>("groupsNote")->isEnabled());
        QTest::keyClick(choice(), Qt::Key_End);
        QCOMPARE(letters()->model()->rowCount(), 10);
        QCOMPARE(letters()->currentIndex().row(), 9);
        QCOMPARE(typed(), QString());
        QVERIFY(m_fixture->find<QToolButton>("lettersCauseActions")->isVisible());
        m_fixture->find<QAction>("groupsNote")->trigger();
        QCOMPARE(m_fixture->find<PlainLabel>("causeNoteTitle")->fullText(), u"time-out"_s);
        QVERIFY(m_fixture->find<QDialog>("causeNoteDialog")->isVisible());
    }

    void aCauseWithoutMessagesKeepsItsName()
    {
        openWith(40);
        click(1);
        const EpochMs other = test::sampleLetter(39).failedAt.value();
        m_session->letters().setFailedBetween(std::pair(other, other));
        QTRY_COMPARE(choice()->currentText(), u"time-out (0)"_s);
        m_fixture->open(m_fixture->addProfile(u"other"_s), made(4));
        QTRY_COMPARE(choice()->currentText(), u"All causes (4)"_s);
        m_fixture->workspace.setCurrent(m_session);
        QTRY_COMPARE(choice()->currentText(), u"time-out (0)"_s);
        QCOMPARE(typed(), QString());
    }

    void anotherGroupingHidesNoTerm()
    {
        openWith(40);
        click(1);
        m_fixture->find<QComboBox>("groupByKind")->setCurrentIndex(int(GroupBy::Kind::Queue));
        QTRY_COMPARE(choice()->currentText(), u"Queue: all (40)"_s);
        QCOMPARE(typed(), u"cause:=\"time-out\""_s);
    }

    void aNewCauseDoesNotSlipIntoTheFilter()
    {
        openWith(40);
        click(1);
        DeadLetter letter = test::sampleLetter(99);
        letter.error = u"time-out elsewhere"_s;
        m_session->letters().append({letter});
        QTRY_COMPARE(groups()->model()->rowCount(), 3);
        QCOMPARE(letters()->model()->rowCount(), 10);
        QCOMPARE(highlighted(), 1);
    }

    void anEmptiedCauseClearsItsFilter()
    {
        auto all = made(80);
        for (size_t i = 0; i < all.size(); i += 2) // more causes than fit the pane
            all[i].error = i < 10 ? u"time-out"_s : QString(u"rare "_s + QString(qsizetype(i), u'x'));
        m_session = m_fixture->openQueue(m_fixture->addProfile(u"payments"_s), all);
        QTRY_COMPARE(groups()->model()->rowCount(), 37);
        type(u"queue:orders"_s);
        click(0);
        std::vector<LetterKey> keys;
        for (const auto &letter : letters()->shownLetters())
            keys.push_back(letter.key());
        QCOMPARE(keys.size(), 40U);
        m_session->letters().removeLetters(keys);
        QTRY_COMPARE(line(), u"queue:orders"_s);
        QCOMPARE(letters()->model()->rowCount(), 40);
        QCOMPARE(highlighted(), -1);
        const QModelIndex largest = groups()->model()->index(0, CauseListModel::Value);
        QCOMPARE(largest.data().toString(), u"time-out"_s);
        QVERIFY(groups()->viewport()->rect().contains(groups()->visualRect(largest)));
    }

    void redrivesTheMessagesOfACause()
    {
        openWith(40);
        auto *flow = m_fixture->window->findChild<CausesController *>();
        flow->disconnect(); // no review opens
        QSignalSpy requested(flow, &CausesController::redriveRequested);
        QVERIFY(!m_fixture->find<QAction>("groupsDelete")->isEnabled());
        QVERIFY(m_fixture->find<QAction>("groupsDelete")->toolTip().contains(u"Select a failure cause"_s));
        click(1);
        for (const auto &[name, action] :
             {std::pair("groupsRedrive", RedriveAction::Replay), std::pair("groupsDelete", RedriveAction::Remove)}) {
            m_fixture->find<QAction>(name)->trigger();
            QTRY_COMPARE(requested.size(), 1);
            const auto arguments = requested.takeFirst();
            QCOMPARE(arguments.at(0).value<RedriveAction>(), action);
            const auto chosen = arguments.at(1).value<LetterList>();
            QCOMPARE(chosen.size(), 10U);
            for (const auto &letter : chosen)
                QCOMPARE(letter.error(), u"time-out"_s);
        }
    }

    //! Whatever the list shows or has selected.
    void exportFirstTakesTheMessagesUnderReview()
    {
        auto all = made(40);
        for (DeadLetter &letter : all)
            letter.protection = Protection::DecryptedByBroker;
        const QString id = m_fixture->addProfile(u"payments"_s);
        QVERIFY(m_fixture->profiles.changeOptions(
            id, [](QMap<QString, QString> &options) { options.insert(encryptTrashOption, u"no"_s); }));
        m_session = m_fixture->open(id, all);
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        click(1);
        QTRY_COMPARE(letters()->selectedCount(), 1);
        QTest::keyClick(letters(), Qt::Key_Up, Qt::ShiftModifier);
        QCOMPARE(letters()->selectedCount(), 2);
        m_fixture->find<QAction>("groupsDelete")->trigger();
        QTRY_VERIFY(m_fixture->window->findChild<QDialog *>(u"planDialog"_s));
        QTRY_VERIFY(m_fixture->find<QPushButton>("preflightExport")->isVisible());
        m_fixture->find<QPushButton>("preflightExport")->click();
        const auto *scope = m_fixture->find<QRadioButton>("exportShown");
        QVERIFY(scope->isChecked());
        QCOMPARE(scope->text(), u"&All dead letters of this review (10)"_s);
    }

    void aReadOnlyConnectionSaysWhyNot()
    {
        m_session = m_fixture->open(m_fixture->addProfile(u"shop"_s, Environment::Production), made(40));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        click(0);
        const auto *remove = m_fixture->find<QAction>("groupsDelete");
        QVERIFY(!remove->isEnabled());
        QVERIFY2(remove->toolTip().contains(u"read-only"_s), qPrintable(remove->toolTip()));
        QVERIFY(m_session->writeLock().unlock(u"shop"_s));
        QVERIFY(remove->isEnabled());
    }

    void notesOfTheFirstReleaseStay()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        m_fixture->workspace.decisions().setNotes(
            {{id}},
            {{{u"signature"_s, "tHTTP <n>"}, {.text = u"gateway"_s}},
             {{u"signature"_s, "tno user a@example.org"}, {.text = u"first"_s}},
             {{u"signature"_s, "tno user b@example.org"}, {.text = u"second"_s}}});
        auto all = test::sampleLetters(6);
        const QStringList errors{u"no user a@example.org"_s,
                                 u"no user b@example.org"_s,
                                 u"no user c@example.org"_s,
                                 u"HTTP 503"_s,
                                 u"HTTP 503"_s,
                                 u"HTTP 404"_s};
        for (size_t i = 0; i < all.size(); ++i)
            all[i].error = errors[qsizetype(i)];
        m_fixture->openQueue(id, all);
        QTRY_COMPARE(note(0), u"first · second"_s);
        QCOMPARE(note(1), u"gateway"_s);
        QCOMPARE(note(2), u"gateway"_s);
        setNote(1, {});
        setNote(0, u"both"_s);
        const auto stored = [&](const QString &queue) {
            return test::loadedStore(m_fixture->dir.path())->causeNotes({{id}}).ofQueue(queue);
        };
        const CauseNotes expected{{"tv2|no user <*>", {.text = u"both"_s}},
                                  {"tv2|HTTP 404", {.text = u"gateway"_s, .isUntied = true}}};
        QTRY_VERIFY(stored(u"orders"_s) == expected);
        QCOMPARE(stored(u"mail"_s).size(), 3);
        QTRY_COMPARE(note(0), u"both"_s);
        QCOMPARE(note(1), QString());
        QCOMPARE(note(2), u"gateway"_s);
    }

    void aNoteBelongsToItsQueue()
    {
        std::vector all{test::sampleLetter(1, u"customs"_s), test::sampleLetter(2, u"payments"_s)};
        all[0].error = all[1].error = u"Rejected"_s;
        m_session = m_fixture->open(m_fixture->addProfile(u"shop"_s), all);
        m_fixture->find<QAction>("groupsOf")->setChecked(true); // or all queues would have the overview's table
        QTRY_COMPARE(groups()->model()->rowCount(), 1);
        select(0);
        QTest::keyClick(groups(), Qt::Key_F2);
        const QPointer field(m_fixture->find<QLineEdit>("causeNote"));
        m_fixture->find<QComboBox>("causeQueue")->setCurrentText(u"payments"_s);
        field->setText(u"safe to delete"_s);
        m_fixture->find<QComboBox>("causeQueue")->setCurrentText(u"customs"_s);
        QCOMPARE(field->text(), QString());
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_VERIFY(!field);
        QCOMPARE(note(0), u"payments: safe to delete"_s);

        m_fixture->window->showPane(Pane::Messages);
        letters()->selectAll();
        QTRY_VERIFY(!m_fixture->find<QWidget>("letterTabs")->isVisible());
        QTRY_VERIFY(m_fixture->find<QAction>("actionDelete")->isEnabled());
        m_fixture->find<QAction>("actionDelete")->trigger();
        const auto lines = [this] { return m_fixture->window->findChildren<PlainLabel *>(u"causeNote"_s); };
        QTRY_COMPARE(lines().size(), 1);
        QCOMPARE(lines().constFirst()->fullText(), u"payments › Rejected (1): safe to delete"_s);
        lines().constFirst()->window()->close();

        m_session->loader().load({.queue = u"payments"_s});
        QTRY_COMPARE(note(0), u"safe to delete"_s);
        m_session->loader().load({.queue = u"customs"_s});
        QTRY_VERIFY(groups()->model()->rowCount() == 1 && note(0).isEmpty());
    }

    void enterFiltersTheList()
    {
        openWith(40);
        select(0);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"cause:=\"unknown currency\""_s);
        QTRY_COMPARE(letters()->model()->rowCount(), 30);
        QVERIFY(letters()->hasFocus());
        QCOMPARE(groups()->model()->rowCount(), 2); // the others are still there to choose
        select(1);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"cause:=\"time-out\""_s);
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
        QCOMPARE(line(), u"(partition:1 or partition:2) and cause:=\"unknown currency\""_s);
        select(1);
        QTest::keyClick(groups(), Qt::Key_Return);
        QCOMPARE(line(), u"(partition:1 or partition:2) and cause:=\"time-out\""_s);
    }

    void selectsAllOfAGroup_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("at once") << 40;
        QTest::newRow("by the worker") << int(4 * LetterTableModel::inlineRows);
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

    void notesStay()
    {
        openWith(40);
        setNote(0, u"see JIRA-7"_s);
        QTRY_VERIFY(!test::loadedStore(m_fixture->dir.path())->causeNotes(m_session->decisionScope()).isEmpty());
        m_fixture->makeWindow();
        showSummary();
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        QTRY_COMPARE(note(0), u"see JIRA-7"_s);
        // Another connection has its own.
        m_fixture->open(m_fixture->addProfile(u"other"_s), made(40));
        QTRY_COMPARE(groups()->model()->rowCount(), 2);
        QTRY_COMPARE(note(0), QString());
    }

    void outlivesItsSession()
    {
        openWith(40);
        QVERIFY(m_fixture->workspace.close(m_session->profile().id));
        QTRY_COMPARE(groups()->model()->rowCount(), 0);
    }
};

QTEST_MAIN(TestGroupsFlow)
#include "tst_groupsflow.moc"
#include "support/loadedstore.h"
