// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettertablemodel.h"
#include "support/fakebroker.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/overview/causes/causetext.h"
#include "views/overview/causes/causespane.h"
#include "views/overview/causes/grouptexts.h"
#include "views/common/text/causetexts.h"
#include "support/queuenotes.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QComboBox>
#include <QDesktopServices>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QScopeGuard>
#include <QSettings>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestGroupsPane : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<LetterTableModel> m_letters;
    std::unique_ptr<CausesPane> m_pane;

    template <typename T>
    T *find(const char *name) const
    {
        auto *found = m_pane->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    CauseList *table() const { return find<CauseList>("groupsTable"); }
    QString cell(int row, int column) const { return table()->model()->index(row, column).data().toString(); }
    QString empty() const
    {
        const auto *label = find<PlainLabel>("groupsEmpty");
        return label->isVisible() ? label->fullText() : QString();
    }
    bool bannerSays(const QString &words) const
    {
        const auto *banner = find<Banner>("groupsBanner");
        for (const auto *label : banner->findChildren<PlainLabel *>()) {
            if (banner->isVisible() && label->fullText().contains(words))
                return true;
        }
        return false;
    }
    void click(int row) const
    {
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {},
                          table()->visualRect(table()->model()->index(row, 0)).center());
    }
    void makePane()
    {
        m_pane = std::make_unique<CausesPane>(*m_settings);
        new QAbstractItemModelTester(&m_pane->rows(), QAbstractItemModelTester::FailureReportingMode::QtTest,
                                     m_pane.get());
        // As the window does it, for a filter without other terms.
        connect(m_pane.get(), &CausesPane::filterRequested, m_letters.get(),
                [this](const QString &clause) { m_letters->setFilter(clause); });
        m_pane->resize(900, 260);
        m_pane->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_pane.get()));
        m_pane->activateWindow();
    }
    void addLetters()
    {
        std::vector<DeadLetter> letters;
        for (int i = 1; i <= 60; ++i) {
            letters.push_back(test::sampleLetter(i));
            letters.back().error = i <= 40 ? u"unknown currency %1"_s.arg(i) : u"time-out"_s;
            letters.back().payload = Slice::of(i <= 40       ? R"({"country":"IT","n":1})"_ba
                                                   : i <= 50 ? R"({"country":"FR","n":2})"_ba
                                                             : R"({"country":["a"]})"_ba);
        }
        m_letters->append(letters);
        m_pane->setLetters(m_letters.get());
        QTRY_COMPARE(table()->model()->rowCount(), 2);
    }
    void appendHundred(const QString &error)
    {
        std::vector<DeadLetter> more;
        for (int i = 100; i < 200; ++i) {
            more.push_back(test::sampleLetter(i));
            more.back().error = error;
        }
        m_letters->append(more);
    }
    void chooseField(const QString &field)
    {
        find<QComboBox>("groupByKind")->setCurrentIndex(4);
        auto *edit = find<QLineEdit>("groupByField");
        QVERIFY(edit->isVisible());
        edit->setFocus();
        edit->selectAll();
        QTest::keyClicks(edit, field);
        QTest::keyClick(edit, Qt::Key_Return);
    }

Q_SIGNALS:
    void opened(const QUrl &url);

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_settings = std::make_unique<QSettings>(m_dir->filePath(u"s.ini"_s), QSettings::IniFormat);
        m_letters = std::make_unique<LetterTableModel>(nullptr);
        makePane();
    }
    void cleanup()
    {
        m_pane.reset();
        m_letters.reset();
    }

    void anEmptiedCauseDoesNotScrollTheTable()
    {
        std::vector<DeadLetter> letters;
        for (int i = 0; i < 20; ++i)
            letters.emplace_back(test::sampleLetter(i)).error = QString(i + 1, u'x');
        m_letters->append(letters);
        m_pane->setLetters(m_letters.get());
        QTRY_COMPARE(table()->model()->rowCount(), 20);
        table()->setCurrentIndex(table()->model()->index(0, 0));
        const auto top = std::ranges::find(letters, cell(0, 0), &DeadLetter::error);
        QVERIFY(top != letters.end());
        m_letters->removeLetters({top->key()});
        QTRY_COMPARE(table()->model()->rowCount(), 19);
        QCOMPARE(table()->rowAt(0), 0);
    }

    void showsTheGroups()
    {
        addLetters();
        QCOMPARE(cell(0, CauseListModel::Value), u"unknown currency <*>"_s);
        QCOMPARE(cell(0, CauseListModel::Count), u"40"_s);
        QVERIFY(table()->model()->index(0, CauseListModel::Count).data(Qt::ToolTipRole).toString().contains(u"67%"));
        QCOMPARE(cell(1, CauseListModel::Value), u"time-out"_s);
        QTRY_COMPARE(find<PlainLabel>("groupsAmount")->fullText(), u"2 causes, 60 messages"_s);
        QVERIFY(!m_pane->grab().isNull());
    }

    void saysWhyItIsEmpty()
    {
        QVERIFY2(empty().contains(u"Connect to a broker"_s), qPrintable(empty()));
        m_pane->setLetters(m_letters.get());
        m_pane->setListState({.emptyText = u"No dead letters."_s});
        QTRY_COMPARE(empty(), u"No dead letters."_s);
        QTRY_COMPARE(m_pane->findChild<QTableView *>()->accessibleDescription(), empty());
        addLetters();
        QVERIFY(empty().isEmpty());
        find<QComboBox>("groupByKind")->setCurrentIndex(4);
        QVERIFY2(empty().contains(u"Enter a payload field"_s), qPrintable(empty()));
        chooseField(u"country["_s);
        QVERIFY2(empty().contains(u"Invalid path"_s), qPrintable(empty()));
        QVERIFY(!find<QAction>("groupsShow")->isEnabled());
        chooseField(u"/country"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QVERIFY(empty().isEmpty());
        QVERIFY(find<QAction>("groupsShow")->isEnabled());
        find<QAction>("groupsOf")->setChecked(true);
        m_letters->setFilter(u"nothing has this"_s);
        QTRY_VERIFY2(empty().contains(u"No messages match"_s), qPrintable(empty()));
    }

    void filtersByEnter()
    {
        addLetters();
        QSignalSpy filter(m_pane.get(), &CausesPane::filterRequested);
        table()->setFocus();
        QTest::keyClick(table(), Qt::Key_Down);
        QTest::keyClick(table(), Qt::Key_Down);
        QCOMPARE(filter.last().at(1).value<CausesPane::Then>(), CausesPane::Then::SelectOldest);
        QTest::keyClick(table(), Qt::Key_Return);
        QCOMPARE(filter.size(), 3);
        QCOMPARE(filter.last().first().toString(), u"cause:=\"time-out\""_s);
        QCOMPARE(filter.last().at(1).value<CausesPane::Then>(), CausesPane::Then::FocusList);
        find<QAction>("groupsSelect")->trigger();
        QCOMPARE(filter.last().at(1).value<CausesPane::Then>(), CausesPane::Then::SelectAll);
    }

    void aDoubleClickKeepsTheFilter()
    {
        addLetters();
        const QPoint at = table()->visualRect(table()->model()->index(0, 0)).center();
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, at);
        QTest::mouseDClick(table()->viewport(), Qt::LeftButton, {}, at);
        QCOMPARE(m_letters->rowCount(), 40);
    }

    void aNarrowTableKeepsTheCauseAndItsStep()
    {
        addLetters();
        m_pane->resize(1090, 330);
        QTRY_VERIFY(!table()->isColumnHidden(CauseListModel::FirstSeen));
        m_pane->resize(480, 330);
        QCOMPARE(m_pane->width(), 480);
        QTRY_VERIFY(table()->isColumnHidden(CauseListModel::FirstSeen));
        QCOMPARE(table()->columnViewportPosition(CauseListModel::Step) + table()->columnWidth(CauseListModel::Step),
                 table()->viewport()->width());
        QTRY_VERIFY(!table()->horizontalScrollBar()->isVisible());
    }

    void rowsKeepTheirOrderUnderThePointer()
    {
        addLetters();
        QMouseEvent move(QEvent::MouseMove, QPointF(9, 9), QPointF(9, 9), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(table()->viewport(), &move);
        appendHundred(u"a new one"_s);
        QTRY_COMPARE(cell(2, CauseListModel::Value), u"a new one"_s);
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(table()->viewport(), &leave);
        QCOMPARE(cell(0, CauseListModel::Value), u"a new one"_s);
    }

    void anOpenDropDownKeepsItsEntries()
    {
        addLetters();
        const std::unique_ptr<QWidget> box(m_pane->createChoice(nullptr));
        m_pane->hide();
        box->show();
        auto *choice = box->findChild<QComboBox *>();
        QVERIFY(QTest::qWaitForWindowActive(box.get()));
        QCOMPARE(choice->currentText(), u"All causes (60)"_s);
        choice->showPopup();
        appendHundred(u"a new one"_s);
        QTRY_COMPARE(cell(0, CauseListModel::Value), u"a new one"_s);
        QTest::keyClick(choice->view(), Qt::Key_Down);
        QTest::keyClick(choice->view(), Qt::Key_Return);
        QTRY_COMPARE(choice->currentText(), u"unknown currency <*> (40)"_s);
        QCOMPARE(m_letters->rowCount(), 40);
        QTRY_COMPARE(choice->itemText(1), u"a new one (100)"_s);
    }

    void aChangeIsShownBesideTheTicket()
    {
        addLetters();
        CauseListModel &rows = m_pane->rows();
        const QByteArray key = rows.at(0).id;
        rows.setNotes(test::notesOn(u"orders"_s, {{key, {.ticket = u"OPS-7"_s}}}));
        QCOMPARE(cell(0, CauseListModel::Status), u"OPS-7"_s);
        rows.setChanges({{u"orders"_s,
                          {{.key = key, .kind = CauseChange::Kind::CameBack},
                           {.key = rows.at(1).id, .kind = CauseChange::Kind::New, .hasEnded = true}}}});
        QCOMPARE(cell(0, CauseListModel::Status), u"Came back · OPS-7"_s);
        QCOMPARE(rows.pillsAt(0).constFirst().tone, pill::Tone::Problem);
        QCOMPARE(cell(1, CauseListModel::Status), u"New, ended"_s);
        QCOMPARE(rows.pillsAt(1).constFirst().tone, pill::Tone::Neutral);
    }

    void theStepButtonWorksWithMouseAndKeyboard()
    {
        addLetters();
        const QByteArray key = m_pane->rows().at(0).id;
        const QModelIndex step = m_pane->rows().index(0, CauseListModel::Step);
        QVERIFY(table()->controlRect(step).isEmpty());
        m_pane->rows().setSteps({{key, {.kind = CauseStep::Kind::Redrive}}});
        QVERIFY(step.data(Qt::AccessibleTextRole).toString().startsWith(u"Next step: Redrive…"));
        const QSignalSpy requested(m_pane.get(), &CausesPane::stepRequested);
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->controlRect(step).center());
        QTest::keyClick(table(), Qt::Key_Space);
        QTest::keyClick(table(), Qt::Key_End);
        QTest::keyClick(table(), Qt::Key_Return);
        QCOMPARE(requested.size(), 3);
        QCOMPARE(requested.last().first().toByteArray(), key);
        QCOMPARE(m_letters->filter(), QString());
    }

    void aNoteIsShownBelowItsCause()
    {
        addLetters();
        const int plain = table()->rowHeight(1);
        const QImage before = table()->grab().toImage();
        m_pane->rows().setNotes(
            test::notesOn(u"orders"_s, {{m_pane->rows().at(1).id, {.text = u"<b>slow</b>"_s, .owner = u"Ana"_s}}}));
        QCOMPARE(table()->rowHeight(1), plain);
        QCOMPARE(table()->rowHeight(0), plain);
        QVERIFY(table()->grab().toImage() != before);
        const QModelIndex cause = table()->model()->index(1, CauseListModel::Value);
        QCOMPARE(cause.data(Qt::AccessibleTextRole).toString(), u"Failure cause: time-out\nOwner: Ana · <b>slow</b>"_s);
        QVERIFY(!cause.data(Qt::ToolTipRole).toString().contains(u"<b>"));
        m_pane->rows().setNotes({});
        QCOMPARE(table()->rowHeight(1), plain);
    }

    void theFormStaysWithItsCauseWhileRowsMove()
    {
        addLetters();
        QSignalSpy edited(m_pane.get(), &CausesPane::noteEdited);
        const QByteArray key = m_pane->rows().at(1).id;
        m_pane->rows().setNotes(test::notesOn(u"orders"_s, {{key, {.owner = u"Ana"_s}}}));
        click(1);
        QTest::keyClick(table(), Qt::Key_F2);
        QCOMPARE(find<QComboBox>("causeDecision")->currentText(), u"None"_s);
        QTest::keyClicks(find<QLineEdit>("causeNote"), u" half"_s);
        appendHundred(u"time-out"_s);
        QTRY_COMPARE(cell(0, CauseListModel::Value), u"time-out"_s);
        QTest::keyClicks(find<QLineEdit>("causeTicket"), u"PAY-7"_s);
        QTest::keyClicks(find<QLineEdit>("causeNote"), u" typed"_s);
        QTest::keyClick(find<QLineEdit>("causeNote"), Qt::Key_Return);
        QCOMPARE(edited.size(), 1);
        QCOMPARE(edited.first().at(0).toByteArray(), key);
        const CauseNote expected{.text = u"half typed"_s, .owner = u"Ana"_s, .ticket = u"PAY-7"_s};
        QCOMPARE(edited.first().at(1).value<CauseEdit>().notes.notes.value(u"orders"_s), expected);

        QTest::keyClick(table(), Qt::Key_F2);
        QTest::keyClick(find<QLineEdit>("causeNote"), Qt::Key_Escape);
        QCOMPARE(edited.size(), 1);
    }

    void onlyAWebTicketOpens()
    {
        addLetters();
        QSignalSpy urls(this, &TestGroupsPane::opened);
        const QStringList schemes{u"https"_s, u"file"_s};
        for (const QString &scheme : schemes)
            QDesktopServices::setUrlHandler(scheme, this, "opened");
        const auto restore
            = qScopeGuard([&schemes] { std::ranges::for_each(schemes, QDesktopServices::unsetUrlHandler); });
        const auto clickTicket = [this](const QString &ticket) {
            const CauseNote note{.ticket = ticket};
            m_pane->rows().setNotes(test::notesOn(u"orders"_s, {{m_pane->rows().at(0).id, note}}));
            const QModelIndex status = table()->model()->index(0, CauseListModel::Status);
            QTest::mouseClick(table()->viewport(), Qt::LeftButton, {},
                              table()->visualRect(status).topLeft() + QPoint(15, 20));
        };
        clickTicket(u"https://jira.example.com/PAY-7"_s);
        QCOMPARE(urls.size(), 1);
        QCOMPARE(urls.first().first().toUrl(), QUrl(u"https://jira.example.com/PAY-7"_s));
        QCOMPARE(m_letters->rowCount(), 60);
        find<QAction>("groupsTicket")->trigger();
        QCOMPARE(urls.size(), 2);
        clickTicket(u"file:///tmp/PAY-7"_s);
        QCOMPARE(m_letters->rowCount(), 40); // an ordinary click on the row
        QVERIFY(!find<QAction>("groupsTicket")->isVisible());
        QCOMPARE(urls.size(), 2);
    }

    void longCausesWrapAndPlaceholdersAreFound()
    {
        const QFont font = table()->font();
        const QString text = u"order <*>: <b>no</b> <email> "_s.repeated(20);
        const QStringList lines = causetext::wrap(text, font, 200, 3);
        QCOMPARE(lines.size(), 3);
        QVERIFY(text.startsWith(lines[0] + lines[1]) && lines[2].endsWith(u'…'));
        QCOMPARE(causetext::wrap({}, font, 200, 3), QStringList{QString()});
        QCOMPARE(causetext::placeholders(text.first(29)), (QList<causetext::Stretch>{{6, 3}, {21, 7}}));
    }

    void keepsItsPlaceOverARefresh()
    {
        addLetters();
        click(1);
        appendHundred(u"a new one"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QCOMPARE(cell(0, CauseListModel::Value), u"a new one"_s);
        QCOMPARE(table()->currentIndex().row(), 2);
        QCOMPARE(table()->selectionModel()->selectedRows().first().row(), 2);
    }

    void randomRefreshesKeepEveryRow()
    {
        QRandomGenerator random(31);
        const CauseListModel &rows = m_pane->rows();
        const QSignalSpy resets(&rows, &QAbstractItemModel::modelReset);
        m_pane->setLetters(m_letters.get());
        for (int round = 0; round < 30; ++round) {
            QHash<QByteArray, QPersistentModelIndex> before;
            for (int row = 0; row < rows.rowCount(); ++row)
                before.insert(rows.at(row).id, rows.index(row, 1));
            std::vector<DeadLetter> messages;
            for (int i = 0; i < 20; ++i)
                messages.emplace_back(test::sampleLetter(round * 1000 + i)).error
                    = QString(QChar(u'a' + random.bounded(26))) + u"!"_s;
            m_pane->rows().setOrderHeld(round % 2 == 0);
            const QSignalSpy computed(&m_pane->groups(), &LetterGroupsModel::computed);
            m_letters->update(messages);
            QTRY_VERIFY(!computed.isEmpty());
            QCOMPARE(size_t(rows.rowCount()), m_pane->groups().groups().groups.size());
            QCOMPARE(table()->verticalHeader()->count(), rows.rowCount());
            for (const auto &[key, index] : before.asKeyValueRange())
                QCOMPARE(QModelIndex(index), rows.index(rows.rowOf(key), 1));
        }
        QVERIFY(resets.isEmpty());
    }

    void theHeaderSortsTheRows()
    {
        addLetters();
        table()->sortByColumn(CauseListModel::Value, Qt::AscendingOrder);
        QTRY_COMPARE(cell(0, CauseListModel::Value), u"time-out"_s);
    }

    void anOpenMenuStaysWithItsRow()
    {
        addLetters();
        table()->menu()->popup({});
        m_letters->update({test::sampleLetter(500)});
        QTRY_COMPARE(table()->model()->rowCount(), 1);
        QVERIFY(!find<QAction>("groupsShow")->isEnabled() && !find<QAction>("groupsNote")->isEnabled());
    }

    void theMenuOpensTheFormToWait()
    {
        addLetters();
        find<QAction>("groupsWait")->trigger();
        QCOMPARE(find<PlainLabel>("causeNoteTitle")->fullText(), cell(0, CauseListModel::Value));
    }

    void saysWhatTheFilterLineCannotSay()
    {
        addLetters();
        chooseField(u"/country"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QSignalSpy filter(m_pane.get(), &CausesPane::filterRequested);
        const int array = m_pane->rows().rowOf(GroupValue::ofKind(GroupValue::Kind::Array).key);
        QCOMPARE(cell(array, CauseListModel::Value), u"(array)"_s);
        click(array);
        QVERIFY(filter.isEmpty());
        QVERIFY(bannerSays(u"cannot be expressed"_s));
        click(m_pane->rows().rowOf(GroupValue::ofText(u"FR"_s).key));
        QCOMPARE(filter.last().first().toString(), u"/country = \"FR\""_s);
        QVERIFY(!bannerSays(u"cannot be expressed"_s));
        // The actions must not stay with the row that was chosen before.
        QVERIFY(find<QAction>("groupsDelete")->isEnabled());
        click(array);
        QCOMPARE(m_letters->filter(), QString());
        QVERIFY(!find<QAction>("groupsDelete")->isEnabled());
    }

    void doesNotSelectMoreThanTheGroup()
    {
        for (int i = 0; i < 4; ++i) {
            DeadLetter letter = test::sampleLetter(i);
            letter.payload = Slice::of(i % 2 == 0 ? R"({"i":["A"]})"_ba : R"({"i":["A","B"]})"_ba);
            m_letters->append({letter});
        }
        m_pane->setLetters(m_letters.get());
        chooseField(u"$.i[*]"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 2);
        table()->setCurrentIndex(m_pane->rows().index(m_pane->rows().rowOf(GroupValue::ofText(u"A"_s).key), 0));
        QSignalSpy filter(m_pane.get(), &CausesPane::filterRequested);
        find<QAction>("groupsSelect")->trigger();
        QVERIFY(filter.isEmpty());
        QVERIFY(bannerSays(u"Nothing was selected"_s));
        find<QAction>("groupsShow")->trigger();
        QCOMPARE(filter.size(), 1);
        QVERIFY(bannerSays(u"one of multiple values"_s));
    }

    void remembersWhatItGroupsBy()
    {
        addLetters();
        chooseField(u"/n"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        find<QAction>("groupsOf")->setChecked(true);
        makePane();
        QCOMPARE(find<QComboBox>("groupByKind")->currentIndex(), 4);
        QCOMPARE(find<QLineEdit>("groupByField")->text(), u"/n"_s);
        QVERIFY(find<QAction>("groupsOf")->isChecked());
        m_pane->setLetters(m_letters.get());
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QCOMPARE(table()->model()->headerData(0, Qt::Horizontal, Qt::DisplayRole).toString(), u"/n"_s);
    }

    void computesNothingWhileItIsHidden()
    {
        addLetters();
        m_pane->hide();
        QSignalSpy computed(&m_pane->groups(), &LetterGroupsModel::computed);
        DeadLetter letter = test::sampleLetter(500);
        letter.error = u"another"_s;
        m_letters->append({letter});
        QVERIFY(m_pane->groups().isBusy());
        m_pane->show();
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QCOMPARE(computed.size(), 1);
    }

    void writesValuesThatAreMistakable_data()
    {
        QTest::addColumn<QByteArray>("token");
        QTest::addColumn<QString>("shown");
        QTest::newRow("text") << R"("IT")"_ba << u"IT"_s;
        QTest::newRow("number") << "7.0"_ba << u"7.0"_s;
        QTest::newRow("text that looks like a number") << R"("7")"_ba << u"\"7\""_s;
        QTest::newRow("empty") << R"("")"_ba << u"\"\""_s;
        QTest::newRow("null") << "null"_ba << u"null"_s;
        QTest::newRow("text that looks like null") << R"("null")"_ba << u"\"null\""_s;
        QTest::newRow("hidden") << R"("a\u202eb")"_ba << u"a⟨U+202E⟩b"_s;
    }
    void writesValuesThatAreMistakable()
    {
        QFETCH(QByteArray, token);
        QTEST(grouptexts::value(GroupBy{.kind = GroupBy::Kind::Field}, GroupValue::ofToken(token)), "shown");
    }

    void roundsSharesHonestly()
    {
        QCOMPARE(grouptexts::share(0), u"0%"_s);
        QCOMPARE(grouptexts::share(0.0001), u"< 1%"_s);
        QCOMPARE(grouptexts::share(0.5), u"50%"_s);
        QCOMPARE(grouptexts::share(0.9999), u"> 99%"_s);
        QCOMPARE(grouptexts::share(1), u"100%"_s);
    }

    void theErrorTextComesFirstAndFieldsAreFound()
    {
        QCOMPARE(causetexts::title(u"httpx.ReadTimeout: timed out"_s), u"timed out (httpx.ReadTimeout)"_s);
        QCOMPARE(causetexts::title(u"IOException: %2 left"_s), u"%2 left (IOException)"_s);
        for (const QString &cause : {u"/lastError: missing"_s, u"Carrier: timed out"_s, u"NullPointerException"_s})
            QCOMPARE(causetexts::title(cause), cause);
        QCOMPARE(causetext::fields(u"/a/*: missing; /b: missing"_s), (QList<causetext::Stretch>{{0, 4}, {15, 2}}));
        QVERIFY(causetext::fields(u"POST /orders: refused"_s).isEmpty());
    }
};

QTEST_MAIN(TestGroupsPane)
#include "tst_groupspane.moc"
