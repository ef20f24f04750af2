// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/liststatus.h"
#include "windowfixture.h"

#include <QHeaderView>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QTimer>
#include <QToolTip>

#include <limits>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestLettersPane : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;
    LetterTableView *m_table = nullptr;

    void openWith(const std::vector<DeadLetter> &letters)
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        m_session = m_fixture->open(id, letters);
        m_table = m_fixture->find<LetterTableView>("letterTable");
        [&] { QTRY_COMPARE(m_table->model()->rowCount(), int(letters.size())); }();
    }
    LetterKey currentKey() const
    {
        const auto letter = m_session->letters().letter(m_table->currentIndex().row());
        return letter ? letter->key() : LetterKey();
    }
    QString summary() const { return m_fixture->find<PlainLabel>("lettersSummary")->fullText(); }
    void key(int key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(m_table, Qt::Key(key), modifiers);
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

    void showsWhatFailedInATime()
    {
        auto letters = test::sampleLetters(30);
        letters.back().failedAt = std::nullopt;
        openWith(letters);
        auto *pane = m_fixture->find<LettersPane>("lettersPane");
        auto *chip = m_fixture->find<QToolButton>("lettersFailedBetween");
        QVERIFY(!chip->isVisible());
        const EpochMs from = *test::sampleLetter(10).failedAt;
        pane->showFailedBetween(from, from + 4000);
        QCOMPARE(m_table->model()->rowCount(), 5);
        QVERIFY(chip->isVisible());
        QVERIFY2(chip->text().startsWith(u"Failed "_s) && chip->text().contains(u" to "_s), qPrintable(chip->text()));
        QTRY_VERIFY2(summary().startsWith(u"5 of 30"_s) && summary().contains(u"no failure time"_s),
                     qPrintable(summary()));
        pane->showFailedBetween(0, 1);
        QTRY_VERIFY(m_fixture->find<QLabel>("lettersEmpty")->text().contains(u"in this time range"_s));
        chip->click();
        QVERIFY(!chip->isVisible());
        QCOMPARE(m_table->model()->rowCount(), 30);
        QVERIFY(m_table->hasFocus());
    }

    void readsAgainForANewerPeriod()
    {
        openWith(test::sampleLetters(3));
        m_fixture->broker->setLetters(test::sampleLetters(5));
        m_fixture->find<LettersPane>("lettersPane")->showFailedBetween(0, m_session->loader().readAt() + 1);
        QTRY_COMPARE(m_session->letters().total(), 5);
    }

    void walksByKeys()
    {
        openWith(test::sampleLetters(300));
        m_table->setFocus();
        key(Qt::Key_J);
        QCOMPARE(m_table->currentIndex().row(), 0);
        key(Qt::Key_J);
        key(Qt::Key_J);
        key(Qt::Key_K);
        QCOMPARE(m_table->currentIndex().row(), 1);
        QCOMPARE(m_table->selectedCount(), 1);
        key(Qt::Key_End);
        QCOMPARE(m_table->currentIndex().row(), 299);
        key(Qt::Key_J);
        QCOMPARE(m_table->currentIndex().row(), 299);
        key(Qt::Key_Home);
        QCOMPARE(m_table->currentIndex().row(), 0);
        key(Qt::Key_K);
        QCOMPARE(m_table->currentIndex().row(), 0);
        key(Qt::Key_PageDown);
        QVERIFY(m_table->currentIndex().row() > 3);
        key(Qt::Key_A, Qt::ControlModifier);
        QCOMPARE(m_table->selectedCount(), 300);
        QTRY_VERIFY(summary().contains(u"300 selected"_s));
        QTest::keyClicks(m_table, u"/"_s);
        QVERIFY(m_fixture->find<QLineEdit>("letterFilter")->hasFocus());
    }

    void aRefreshKeepsPlaceSelectionAndFilter()
    {
        openWith(test::sampleLetters(300));
        m_table->setFocus();
        m_table->selectRow(150);
        m_table->verticalScrollBar()->setValue(140);
        const LetterKey before = currentKey();
        const int scroll = m_table->verticalScrollBar()->value();
        auto *filter = m_fixture->find<QLineEdit>("letterFilter");
        filter->setFocus();
        QTest::keyClicks(filter, u"o"_s);
        QTRY_COMPARE(m_session->letters().filter(), u"o"_s);

        std::vector<DeadLetter> now = test::sampleLetters(300);
        now.erase(now.begin() + 10); // gone
        m_fixture->broker->setLetters(now);
        QTest::keyClicks(filter, u"r"_s); // half typed while the answer is on its way
        m_fixture->find<QAction>("actionRefresh")->trigger();
        QTRY_COMPARE(m_session->letters().total(), 299);
        QTRY_COMPARE(m_session->letters().filter(), u"or"_s);
        QCOMPARE(filter->text(), u"or"_s);
        QVERIFY(filter->hasFocus());
        QTRY_COMPARE(currentKey(), before);
        QCOMPARE(m_table->selectedCount(), 1);
        QVERIFY(qAbs(m_table->verticalScrollBar()->value() - scroll) <= 1);
    }

    void aVanishedLetterLeavesNothingSelected()
    {
        openWith(test::sampleLetters(30));
        m_table->setFocus();
        m_table->selectRow(10);
        auto *pane = m_fixture->window->letterPane();
        QTRY_VERIFY(pane->letter().has_value());
        const LetterKey chosen = currentKey();
        QTRY_COMPARE(pane->letter()->key(), chosen);
        auto *editor = pane->findChild<QPlainTextEdit *>(u"payloadEditor"_s);
        QTRY_VERIFY(!editor->toPlainText().isEmpty());
        QTest::keyClicks(editor, u"x"_s);
        const QString typed = editor->toPlainText();

        std::vector<DeadLetter> now = test::sampleLetters(30);
        std::erase_if(now, [&chosen](const DeadLetter &letter) { return letter.key() == chosen; });
        now.erase(now.begin()); // and another one, elsewhere
        m_fixture->broker->setLetters(now);
        m_fixture->find<QAction>("actionRefresh")->trigger();
        QTRY_COMPARE(m_session->letters().total(), 28);
        QTRY_VERIFY(!m_table->selectionModel()->hasSelection());
        QVERIFY(m_table->hasVanished());
        QTRY_VERIFY(pane->findChild<QWidget *>(u"letterNotice"_s)->isVisible()); // says that it is gone
        QCOMPARE(editor->toPlainText(), typed);
        m_table->selectRow(3);
        QVERIFY(!m_table->hasVanished());
        QTRY_COMPARE(pane->letter()->key(), currentKey());
    }

    void anErrorKeepsTheRows()
    {
        openWith(test::sampleLetters(20));
        m_fixture->broker->pages.failNext(
            {.kind = ErrorKind::Unavailable, .httpStatus = 503, .serverText = u"<b>down</b>"_s});
        m_session->loader().refresh();
        auto *banner = m_fixture->find<QWidget>("lettersBanner");
        QTRY_VERIFY(banner->isVisible());
        QCOMPARE(m_table->model()->rowCount(), 20);
        for (const QLabel *label : banner->findChildren<QLabel *>())
            QCOMPARE(label->textFormat(), Qt::PlainText);
        // Retry, as the banner offers it, and the error goes.
        QTest::mouseClick(banner->findChild<QToolButton *>(u"bannerAction"_s), Qt::LeftButton);
        QTRY_VERIFY(!banner->isVisible());
        QCOMPARE(m_table->model()->rowCount(), 20);
    }

    void theErrorGoesWhenTheConnectionIsBack_data()
    {
        QTest::addColumn<bool>("readingIsHarmless");
        QTest::newRow("reloads") << true;
        QTest::newRow("reading counts as a delivery") << false;
    }
    void theErrorGoesWhenTheConnectionIsBack()
    {
        QFETCH(bool, readingIsHarmless);
        openWith(test::sampleLetters(20));
        if (!readingIsHarmless) {
            auto broker = std::make_unique<test::FakeBroker>();
            BrokerInfo info = m_session->info();
            info.capabilities.reading = ReadEffect::Received;
            broker->setInfo(info);
            broker->setLetters(test::sampleLetters(20));
            m_fixture->broker = broker.get();
            m_session->open(std::move(broker));
            QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Held);
            m_session->loader().readAllTheSame();
            QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        }
        auto *banner = m_fixture->find<Banner>("lettersBanner");
        m_session->depth().setInterval(std::chrono::hours(1)); // a poll would end the outage
        m_fixture->broker->pages.failNext({.kind = ErrorKind::Network});
        m_fixture->broker->depths.failNext({.kind = ErrorKind::Network});
        m_session->refresh();
        QTRY_VERIFY(m_session->isUnreachable() && banner->isVisible());
        QCOMPARE(banner->kind(), Banner::Kind::Error);
        m_fixture->broker->setLetters(test::sampleLetters(25));
        m_session->depth().sampleNow();
        if (!readingIsHarmless) {
            QTRY_COMPARE(banner->kind(), Banner::Kind::Info);
            QCOMPARE(m_table->model()->rowCount(), 20);
            banner->findChild<QToolButton *>(u"bannerAction"_s)->click();
        }
        QTRY_COMPARE(m_table->model()->rowCount(), 25);
        QVERIFY(!banner->isVisible());
    }

    void fifteenRowsFitAboveABanner()
    {
        openWith(test::sampleLetters(40));
        LettersPane pane(m_fixture->settings);
        pane.setSession(m_session);
        pane.status()->hide(); // It belongs in the status bar.
        pane.setFixedSize(524, 604); // Its size in a window of 1366×768.
        pane.show();
        const int top = pane.table()->y();
        m_fixture->broker->pages.failNext({.kind = ErrorKind::Network});
        m_session->loader().refresh();
        const auto *banner = pane.findChild<Banner *>(u"lettersBanner"_s);
        QTRY_VERIFY(banner->isVisible() && banner->mapTo(&pane, QPoint()).y() > pane.table()->geometry().bottom());
        QCOMPARE(pane.table()->y(), top);
        QCOMPARE_GE(pane.table()->viewport()->height() / pane.table()->rowHeight(0), 15);
        QVERIFY(!pane.table()->horizontalScrollBar()->isVisible());
    }

    void noMatchesOffersToClearTheFilter()
    {
        openWith(test::sampleLetters(20));
        LettersPane pane(m_fixture->settings);
        pane.setSession(m_session);
        pane.resize(400, 10);
        pane.show();
        pane.filterBar().setText(u"no-such-words-anywhere"_s);
        pane.showFailedBetween(0, 1);
        auto *clear = pane.findChild<QPushButton *>(u"lettersClearFilter"_s);
        const auto *text = pane.findChild<QLabel *>(u"lettersEmpty"_s);
        const QWidget *viewport = pane.table()->viewport();
        QVERIFY(!pane.table()->isAncestorOf(clear)); // screen readers see only the cells of a table
        QTRY_VERIFY(clear->isVisible());
        QTRY_VERIFY(viewport->geometry().translated(pane.table()->pos()).contains(clear->geometry())
                    && clear->y() > text->geometry().bottom());
        QCOMPARE_GE(text->height(), text->heightForWidth(text->width()));
        QTest::mouseClick(clear, Qt::LeftButton);
        QCOMPARE(m_table->model()->rowCount(), 20);
        QTRY_VERIFY(!clear->isVisible());
    }

    void unreadableRowsAreSaid()
    {
        openWith(test::sampleLetters(20));
        QVERIFY(!summary().contains(u"unreadable"_s));
        LetterPage page{.letters = test::sampleLetters(5), .total = 7};
        page.unreadable = {LetterKey{.rowId = u"unreadable-1"_s}, LetterKey{.rowId = u"unreadable-2"_s}};
        m_fixture->broker->pages.answer(page);
        m_session->loader().refresh();
        QTRY_VERIFY(summary().contains(u"2 unreadable rows not shown"_s));
        QVERIFY2(summary().startsWith(u"5 of 5"_s), qPrintable(summary()));
        page.letters.clear();
        page.unreadable.pop_back();
        m_fixture->broker->pages.answer(page);
        m_session->loader().refresh();
        QTRY_VERIFY(summary().contains(u"1 unreadable row not shown"_s));
        QTRY_VERIFY(m_fixture->find<QLabel>("lettersEmpty")->text().contains(u"none of them is readable"_s));
    }

    void aFilterIsSaidAndCanBeTakenBack()
    {
        openWith(test::sampleLetters(20));
        auto *filter = m_fixture->find<QLineEdit>("letterFilter");
        filter->setFocus();
        QTest::keyClicks(filter, u"no-such-words-anywhere"_s);
        QTRY_COMPARE(m_table->model()->rowCount(), 0);
        QTRY_VERIFY(m_fixture->find<QLabel>("lettersEmpty")->isVisible());
        QVERIFY(summary().startsWith(u"0 of 20"_s));
        QTest::keyClick(filter, Qt::Key_Escape);
        QTRY_COMPARE(m_table->model()->rowCount(), 20);
        QTRY_VERIFY(!m_fixture->find<QLabel>("lettersEmpty")->isVisible());
        QVERIFY(m_table->hasFocus());
    }

    void aFilterThatCannotBeReadSaysWhere()
    {
        openWith(test::sampleLetters(20));
        auto *filter = m_fixture->find<QLineEdit>("letterFilter");
        auto *problem = m_fixture->find<QLabel>("filterProblem");
        filter->setFocus();
        QTest::keyClicks(filter, u"tx-7 or retries:many"_s);
        QTest::keyClick(filter, Qt::Key_Return);
        QTRY_VERIFY(problem->isVisible());
        QVERIFY(problem->text().startsWith(u"Expected a number"_s));
        QVERIFY(filter->hasFocus()); // there is something to be mended
        const int before = m_table->model()->rowCount();
        QTest::keyClicks(filter, u"!"_s);
        QTRY_COMPARE(m_session->letters().filter(), u"tx-7 or retries:many!"_s);
        QCOMPARE(m_table->model()->rowCount(), before);
        QCOMPARE(filter->text(), u"tx-7 or retries:many!"_s);
        filter->setText(u"queue:orders and not queue:orders"_s);
        QTRY_COMPARE(m_table->model()->rowCount(), 0);
        QTRY_VERIFY(!problem->isVisible());
        QTest::keyClick(filter, Qt::Key_Escape);
        QTRY_COMPARE(m_table->model()->rowCount(), 20);
    }

    void columnsAreRemembered()
    {
        openWith(test::sampleLetters(5));
        QHeaderView *header = m_table->horizontalHeader();
        QVERIFY(!header->isSectionHidden(LetterTableModel::Error));
        QTRY_VERIFY(header->isSectionHidden(LetterTableModel::TransactionId)); // the name takes its place
        QTRY_VERIFY(header->isSectionHidden(LetterTableModel::Queue));
        header->moveSection(header->visualIndex(LetterTableModel::Retries), 0);
        auto *menu = m_table->findChild<QMenu *>(u"columnMenu"_s);
        Q_EMIT menu->aboutToShow();
        menu->actions().at(LetterTableModel::TransactionId)->trigger();
        menu->actions().at(LetterTableModel::FailedAt)->trigger();
        menu->actions().at(LetterTableModel::Queue)->trigger();
        m_table->setColumnWidth(LetterTableModel::Queue, 171);
        m_table->sortByColumn(LetterTableModel::Queue, Qt::AscendingOrder);
        m_fixture->window->close();
        m_fixture->makeWindow();
        m_fixture->window->show();
        m_table = m_fixture->find<LetterTableView>("letterTable");
        header = m_table->horizontalHeader();
        QCOMPARE(header->visualIndex(LetterTableModel::Retries), 0);
        QVERIFY(header->isSectionHidden(LetterTableModel::FailedAt));
        QTRY_VERIFY(!header->isSectionHidden(LetterTableModel::Name));
        QVERIFY(!header->isSectionHidden(LetterTableModel::TransactionId));
        QCOMPARE(m_table->columnWidth(LetterTableModel::Queue), 171);
        QCOMPARE(header->sortIndicatorSection(), int(LetterTableModel::Queue));
    }

    void columnsCanBeChosen()
    {
        openWith(test::sampleLetters(5));
        QHeaderView *header = m_table->horizontalHeader();
        Q_EMIT header->customContextMenuRequested(QPoint(5, 5));
        auto *menu = m_table->findChild<QMenu *>(u"columnMenu"_s);
        QVERIFY(menu);
        QAction *messageId = menu->actions().at(LetterTableModel::MessageId);
        QVERIFY(!messageId->isChecked());
        messageId->trigger();
        QVERIFY(!header->isSectionHidden(LetterTableModel::MessageId));
        menu->close();
    }

    void markupIsShownLiterally()
    {
        std::vector<DeadLetter> letters = test::sampleLetters(1);
        const QString markup = u"<h1>boom</h1><img src=x>"_s + QString(600, u'x');
        letters.front().error = markup;
        openWith(letters);
        const QModelIndex cell = m_table->model()->index(0, LetterTableModel::Error);
        const QRect rect = m_table->visualRect(cell);
        QHelpEvent help(QEvent::ToolTip, rect.center(), m_table->viewport()->mapToGlobal(rect.center()));
        QCoreApplication::sendEvent(m_table->viewport(), &help);
        QVERIFY2(QToolTip::text().contains(u"&lt;h1&gt;boom"_s), qPrintable(QToolTip::text()));
        QVERIFY(!QToolTip::text().isEmpty());
        QVERIFY(!QToolTip::text().contains(u"<img"_s));
        QToolTip::hideText();
    }

    void doubleClickGoesToTheEditorAndSendsNothing()
    {
        openWith(test::sampleLetters(3));
        const QPoint where = m_table->visualRect(m_table->model()->index(1, LetterTableModel::Error)).center();
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, Qt::NoModifier, where);
        QTest::mouseDClick(m_table->viewport(), Qt::LeftButton, Qt::NoModifier, where);
        QTRY_VERIFY(!m_table->hasFocus());
        QCOMPARE(m_fixture->broker->pushes.count(), 0);
        QCOMPARE(m_fixture->broker->replays.count(), 0);
        QCOMPARE(m_fixture->broker->removes.count(), 0);
    }

    void theNextLetterIsSelectedWhenOneGoes()
    {
        openWith(test::sampleLetters(5));
        m_table->selectRow(2);
        const LetterKey next = m_session->letters().letter(3)->key();
        m_session->letters().removeLetters({currentKey()});
        QCOMPARE(m_table->selectedCount(), 1);
        QCOMPARE(currentKey().rowId, next.rowId);
    }

    //! Its sibling, which goes with it, stands right below it.
    void theNextLetterIsSelectedInAListOfAllGroupsToo()
    {
        auto letters = test::sampleLetters(5);
        DeadLetter sibling = letters[1];
        sibling.rowId += u"-audit"_s;
        sibling.address.group = u"audit"_s;
        sibling.failedAt = *sibling.failedAt - 1;
        letters.insert(letters.begin() + 2, sibling);
        openWith(letters);
        m_table->selectRow(1);
        const LetterKey repaired = currentKey();
        const LetterKey next = m_session->letters().letter(3)->key();
        auto *broker = m_fixture->broker;
        broker->removes.answerWith([broker, letters](const DeadLetter &) {
            auto left = letters;
            left.erase(left.begin() + 1, left.begin() + 3);
            broker->setLetters(left);
            return RemoveReceipt{.status = RemoveStatus::Removed};
        });
        const auto verdict = test::await(
            m_session->redriver().execute(RedriveRequest::republish(letters[1], "{}", {u"orders"_s, u"1"_s}, true)));
        QCOMPARE(verdict.outcome, Outcome::Done);
        QCOMPARE(verdict.otherGroups, QStringList{u"audit"_s});
        QTRY_COMPARE(m_session->letters().total(), 4);
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QVERIFY(m_session->letters().rowOf(repaired) < 0);
        QCOMPARE(m_table->selectedCount(), 1);
        QCOMPARE(currentKey().rowId, next.rowId);
        QVERIFY(!m_table->hasVanished());
    }

    void newLettersAreSaidAndRefreshShowsThem()
    {
        openWith(test::sampleLetters(3));
        auto *news = m_fixture->find<QToolButton>("lettersNews");
        const auto there = m_fixture->broker->lettersThere();
        QCOMPARE(test::await(m_session->redriver().execute(RedriveRequest::replay(there[0], std::nullopt))).outcome,
                 Outcome::Done);
        QTRY_COMPARE(m_session->letters().total(), 2);
        const auto sample = [this] {
            QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
            m_session->depth().sampleNow();
            QTRY_VERIFY(sampled.count() > 0);
        };
        sample();
        QVERIFY(!news->isVisible());
        auto letters = m_fixture->broker->lettersThere();
        letters.insert(letters.begin(), test::sampleLetter(9));
        m_fixture->broker->setLetters(letters);
        m_table->selectRow(1);
        const auto selected = currentKey();
        const auto rows = [this] { return std::pair(m_table->mapToGlobal(QPoint()).y(), m_table->height()); };
        const auto before = rows();
        sample();
        QTRY_VERIFY(news->isVisible());
        QCoreApplication::sendPostedEvents();
        QCOMPARE(rows(), before);
        QCOMPARE(news->text(), u"1 new message (F5)"_s);
        QTest::mouseClick(news, Qt::LeftButton);
        QTRY_COMPARE(m_session->letters().total(), 3);
        QTRY_VERIFY(!news->isVisible());
        QCOMPARE(currentKey(), selected);
    }

    void aLetterOfTheListCanBeAskedFor()
    {
        openWith(test::sampleLetters(5));
        m_table->selectRow(0);
        auto *pane = m_fixture->find<LettersPane>("lettersPane");
        const auto wanted = m_session->letters().letter(3)->key();
        pane->showLetter(wanted);
        QCOMPARE(currentKey(), wanted);
        QCOMPARE(m_table->selectedCount(), 1);
        pane->showLetter({.rowId = u"not here"_s});
        QCOMPARE(currentKey(), wanted);
    }

    void readingCanBeStopped()
    {
        openWith(test::sampleLetters(10));
        m_fixture->broker->pages.hold();
        m_session->loader().refresh();
        auto *stop = m_fixture->find<QToolButton>("lettersStop");
        QTRY_VERIFY(stop->isVisible());
        QTest::mouseClick(stop, Qt::LeftButton);
        QTRY_VERIFY(!stop->isVisible());
        QCOMPARE(m_table->model()->rowCount(), 10);
        m_fixture->broker->openAll();
    }

    void manyLettersDoNotStallTheWindow()
    {
        constexpr int many = test::scaled(5'000, 20'000);
        const std::vector<DeadLetter> letters = test::sampleLetters(many);
        m_session = m_fixture->open(m_fixture->addProfile(u"many"_s), test::sampleLetters(1));
        m_table = m_fixture->find<LetterTableView>("letterTable");
        // Pages cut beforehand, so that only the window's own work is measured and not that of the fake.
        static constexpr size_t pageSize = 200;
        const auto pages = std::make_shared<std::vector<LetterPage>>();
        for (size_t first = 0; first < letters.size(); first += pageSize) {
            LetterPage page;
            page.letters.assign(letters.begin() + qsizetype(first), letters.begin() + qsizetype(first + pageSize));
            page.total = qint64(letters.size());
            if (first + pageSize < letters.size())
                page.next = LetterCursor{.offset = qint64(first + pageSize)};
            pages->push_back(page);
        }
        m_fixture->broker->pages.always([pages](const LetterQuery &, const LetterCursor &cursor) {
            return (*pages)[size_t(cursor.offset) / pageSize];
        });
        // One page a turn of the event loop, as a network would bring them; left alone, the fake answers in one turn.
        m_fixture->broker->pages.hold();
        QTimer network;
        network.callOnTimeout(m_table, [this] { m_fixture->broker->pages.release(); });
        network.start(1);
        const LetterQuery query{.queue = u"orders"_s};
        test::LoopWatch watch;
        m_session->loader().load(query);
        QTRY_COMPARE(m_table->model()->rowCount(), many);
        m_table->selectAll();
        QTRY_VERIFY(summary().contains(u"%L1 selected"_s.arg(many)));
        m_fixture->find<QLineEdit>("letterFilter")->setText(u"4711"_s);
        QTRY_VERIFY(m_table->model()->rowCount() < many);
        watch.report();
        m_fixture->find<QLineEdit>("letterFilter")->clear();
        QTRY_COMPARE(m_table->model()->rowCount(), many);
    }
};

QTEST_MAIN(TestLettersPane)
#include "tst_letterspane.moc"
