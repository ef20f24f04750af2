// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "support/refreshwith.h"
#include "messages/list/lettertablemodel.h"
#include "support/fakebroker.h"
#include "views/messages/export/lettercsvcolumns.h"
#include "views/messages/list/expirynotice.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/lettertableview.h"

#include <QDateTime>
#include <QDialog>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>
#include <QStyleOption>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr int first = LetterTableModel::ColumnCount; //!< of those from payloads

std::unique_ptr<LetterTableModel> lettersOf(int count)
{
    auto model = std::make_unique<LetterTableModel>(nullptr);
    std::vector<DeadLetter> letters;
    letters.reserve(size_t(count));
    for (int i = count; i > 0; --i)
        letters.push_back(test::sampleLetter(i));
    model->append(std::move(letters));
    return model;
}

} // namespace

class TestLetterColumns : public QObject
{
    Q_OBJECT

    std::unique_ptr<LetterTableModel> m_letters;
    std::unique_ptr<LetterTableView> m_view;

    QHeaderView *header() const { return m_view->horizontalHeader(); }
    QMenu *menu() const
    {
        auto *found = m_view->findChild<QMenu *>(u"columnMenu"_s);
        Q_EMIT found->aboutToShow();
        return found;
    }
    QList<int> shownColumns() const
    {
        QList<int> columns;
        for (int at = 0; at < header()->count(); ++at) {
            if (!header()->isSectionHidden(header()->logicalIndex(at)))
                columns.append(header()->logicalIndex(at));
        }
        return columns;
    }
    static FieldPath path(const QString &text) { return *FieldPath::parse(text); }

    void useBroker(bool ofQueues)
    {
        m_view->columns().setBroker(descriptorFor(ofQueues ? u"sqs"_s : u"queen"_s));
        m_view->columns().setOfQueues(ofQueues);
    }

private Q_SLOTS:
    void aStateWithoutAChecksumKeepsItsPayloadColumns()
    {
        const QSettings saved(QStringLiteral(DLO_TEST_DATA "/columns-10a5cfd9.ini"), QSettings::IniFormat);
        m_view->resize(1400, 400);
        m_view->columns().restore(saved.value("letters/columns-3").toByteArray());
        QCOMPARE(m_view->columns().paths().size(), 1);
        QCOMPARE(m_view->columns().paths().front().text(), u"/total"_s);
        QVERIFY(shownColumns().contains(first) && shownColumns().contains(LetterTableModel::Error));
    }

    void init()
    {
        m_letters = lettersOf(30);
        m_view = std::make_unique<LetterTableView>();
        m_view->setLetters(m_letters.get());
        m_view->resize(900, 400);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
    }
    void cleanup()
    {
        m_view.reset();
        m_letters.reset();
    }

    void constantColumnsAreHiddenUnlessChosen()
    {
        using enum LetterTableModel::Column;
        m_view->resize(560, 400);
        m_view->columns().setScope({.oneQueue = true, .oneGroup = true});
        QCOMPARE(shownColumns(), (QList<int>{FailedAt, TransactionId, Error, Preview}));
        m_view->columns().setScope({.oneQueue = true});
        QCOMPARE(shownColumns().first(4), (QList<int>{FailedAt, TransactionId, Error, Group}));
        m_view->columns().setScope({.oneQueue = true, .oneGroup = true});
        menu()->actions().at(Queue)->trigger();
        m_view->columns().setScope({});
        m_view->columns().setScope({.oneQueue = true, .oneGroup = true});
        m_view->columns().restore(m_view->columns().state());
        QCOMPARE(shownColumns().first(4), (QList<int>{FailedAt, TransactionId, Error, Queue}));
    }

    void theDefaultsFitTheWidthAndTheirTitles()
    {
        for (const bool ofQueues : {false, true}) {
            useBroker(ofQueues);
            for (const int width : {1400, 900, 560, 480}) {
                m_view->resize(width, 400);
                QTRY_COMPARE(header()->length(), m_view->viewport()->width());
                QTRY_VERIFY(!m_view->horizontalScrollBar()->isVisible());
                for (const int column : shownColumns()) {
                    QStyleOptionHeader section;
                    section.initFrom(header());
                    section.rect.setWidth(header()->sectionSize(column));
                    section.sortIndicator = QStyleOptionHeader::SortDown;
                    const QString title = m_letters->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
                    QCOMPARE_GE(header()->style()->subElementRect(QStyle::SE_HeaderLabel, &section, header()).width(),
                                header()->fontMetrics().horizontalAdvance(title));
                }
            }
        }
    }

    void eachKindOfBrokerKeepsItsChoicesAndWidths()
    {
        using enum LetterTableModel::Column;
        menu()->actions().at(Partition)->trigger();
        m_view->setColumnWidth(Group, 173);
        m_view->columns().setScope({.oneGroup = true});
        useBroker(true);
        QCOMPARE(shownColumns(), (QList<int>{EnqueuedAt, MessageId, Error, Queue, Preview}));
        useBroker(false);
        m_view->columns().setScope({.oneQueue = true});
        QCOMPARE(shownColumns(), (QList<int>{FailedAt, TransactionId, Error, Group, Partition, Preview}));
        QCOMPARE(m_view->columnWidth(Group), 173);
    }

    void timesFollowTheDisplayZone()
    {
        const QByteArray zone = qgetenv("TZ");
        const auto restore = qScopeGuard([&zone] {
            zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
            DisplayTime::setZone(DisplayTime::Zone::Local);
        });
        qputenv("TZ", "Asia/Tokyo");
        const auto title = [this] { return m_letters->headerData(0, Qt::Horizontal, Qt::DisplayRole).toString(); };
        m_letters->setFilter(u"failed:2026-11-29T09:00"_s);
        QCOMPARE(m_letters->rowCount(), 0);
        QCOMPARE(title(), u"Failed (JST)"_s);
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        QCOMPARE(m_letters->rowCount(), 30);
        QCOMPARE(title(), u"Failed (UTC)"_s);
        QCOMPARE(m_letters->index(0, 0).data().toString(), u"2026-11-29 09:00:30"_s);
    }

    void aColumnFromThePayloadComesByKeys()
    {
        QSignalSpy changed(m_view.get(), &LetterTableView::columnsChanged);
        menu()->findChild<QAction *>(u"addPayloadColumn"_s)->trigger();
        auto *dialog = m_view->findChild<QDialog *>(u"payloadColumnDialog"_s);
        QVERIFY(dialog);
        auto *line = dialog->findChild<QLineEdit *>(u"payloadColumnPath"_s);
        auto *add = dialog->findChild<QPushButton *>(u"payloadColumnAdd"_s);
        const auto *places = dialog->findChild<QListView *>(u"payloadColumnPlaces"_s)->model();
        QTRY_COMPARE(places->rowCount(), 3); // /orderId, /version and payload
        QVERIFY(!add->isEnabled());
        QTest::keyClicks(line, u"order"_s);
        QVERIFY(!add->isEnabled()); // no path yet
        QCOMPARE(places->rowCount(), 1);
        QTest::keyClick(line, Qt::Key_Down);
        QTest::keyClick(dialog->findChild<QListView *>(u"payloadColumnPlaces"_s), Qt::Key_Return);
        QTRY_COMPARE(m_letters->columnCount(), first + 1);
        QVERIFY(changed.size() > 0);
        QVERIFY(!header()->isSectionHidden(first));
        QCOMPARE(m_letters->index(0, first).data().toString(), u"30"_s);
        m_view->sortByColumn(first, Qt::AscendingOrder);
        QCOMPARE(m_letters->letter(0)->transactionId, u"tx-1"_s);
        // And goes again; the newest come first then.
        const auto *remove = menu()->findChild<QMenu *>(u"removePayloadColumn"_s);
        QCOMPARE(remove->actions().size(), 1);
        remove->actions().front()->trigger();
        QCOMPARE(m_letters->columnCount(), first);
        QCOMPARE(header()->sortIndicatorSection(), int(LetterTableModel::FailedAt));
        QCOMPARE(m_letters->letter(0)->transactionId, u"tx-30"_s);
        QVERIFY(!menu()->findChild<QMenu *>(u"removePayloadColumn"_s));
    }

    void theyAreKeptWithTheOthers()
    {
        m_view->columns().addPath(path(u"/orderId"_s));
        m_view->columns().addPath(path(u"$.version"_s));
        m_view->columns().addPath(path(u"/orderId"_s)); // once
        QCOMPARE(m_letters->columnCount(), first + 2);
        m_view->setColumnWidth(first + 1, 173);
        header()->moveSection(header()->visualIndex(first), 0);
        menu()->actions().at(LetterTableModel::Queue)->trigger();
        const QByteArray state = m_view->columns().state();

        LetterTableView other;
        other.resize(900, 400);
        other.show();
        other.columns().restore(state);
        QCOMPARE(other.columns().state(), state); // without letters too
        const auto letters = lettersOf(3);
        other.setLetters(letters.get());
        QCOMPARE(letters->columnCount(), first + 2);
        QCOMPARE(letters->headerData(first, Qt::Horizontal, Qt::DisplayRole).toString(), u"/orderId"_s);
        QCOMPARE(other.columnWidth(first + 1), 173);
        QCOMPARE(other.horizontalHeader()->visualIndex(first), 0);
        QVERIFY(other.horizontalHeader()->isSectionHidden(LetterTableModel::Queue));
        // Other letters have the columns as well.
        const auto more = lettersOf(2);
        other.setLetters(more.get());
        QCOMPARE(more->columnCount(), first + 2);
        other.columns().restore({});
        QCOMPARE(more->columnCount(), first);
        QVERIFY(!other.horizontalHeader()->isSectionHidden(LetterTableModel::Queue));
        other.setLetters(nullptr);
    }

    void aStateOfAnythingIsNoHarm_data()
    {
        QTest::addColumn<QByteArray>("state");
        QTest::newRow("text") << QByteArray("nonsense");
        QTest::newRow("zeros") << QByteArray(5000, '\0');
        const auto letters = lettersOf(1);
        LetterTableView view;
        view.setLetters(letters.get());
        view.columns().addPath(path(u"/a"_s));
        QTest::newRow("only the head, as an older version had it") << view.horizontalHeader()->saveState();
        QTest::newRow("cut") << view.columns().state().chopped(13);
    }
    void aStateOfAnythingIsNoHarm()
    {
        QFETCH(QByteArray, state);
        m_view->columns().restore(state);
        QCOMPARE(m_letters->columnCount(), first);
        QVERIFY(!header()->isSectionHidden(LetterTableModel::Error));
        QVERIFY(header()->isSectionHidden(LetterTableModel::MessageId));
    }

    void aDamagedHeaderStateHidesNoColumn()
    {
        const QByteArray good = m_view->columns().state();
        constexpr int firstVisualIndex = 33;
        m_view->columns().restore(QByteArray(good).replace(firstVisualIndex, 1, "\xff"));
        QCOMPARE(header()->visualIndex(LetterTableModel::Name), 0);
        QCOMPARE(header()->visualIndex(LetterTableModel::FailedAt), 1);
        const QByteArray minimumSize = QByteArray::fromHex("0000002800000081"); // followed by the alignment
        QVERIFY(good.contains(minimumSize));
        m_view->columns().restore(QByteArray(good).replace(good.indexOf(minimumSize), 1, "\x7f"));
        QCOMPARE(header()->minimumSectionSize(), 40);
        const qsizetype firstRepeatCount = good.indexOf(minimumSize) + 20;
        m_view->columns().restore(QByteArray(good).replace(firstRepeatCount, 1, "\x7f"));
        QCOMPARE(header()->count(), m_letters->columnCount());
    }

    void aSelectionReachesTheNewColumn()
    {
        m_view->selectRow(3);
        m_view->columns().addPath(path(u"/orderId"_s));
        QCOMPARE(m_view->selectedCount(), 1);
        QVERIFY(m_view->selectionModel()->isRowSelected(3));
        m_view->columns().removePath(0);
        QCOMPARE(m_view->selectedCount(), 1);
        QVERIFY(m_view->selectionModel()->isRowSelected(3));
    }

    void theExpiryIsShownWhenOneIsKnown()
    {
        const int expires = LetterTableModel::ExpiresAt;
        QVERIFY(header()->isSectionHidden(expires));
        QVERIFY(!menu()->actions().at(expires)->isVisible());
        auto letter = *m_letters->letter(0);
        letter.expiresAt = 5;
        dlo::test::refreshWith(*m_letters, letter);
        QVERIFY(!header()->isSectionHidden(expires));
        m_letters->clear();
        QVERIFY(header()->isSectionHidden(expires));
        m_letters->append({letter});
        QVERIFY(!header()->isSectionHidden(expires));
        // Taken away by the person it stays away.
        menu()->actions().at(expires)->trigger();
        QVERIFY(header()->isSectionHidden(expires));
        const QByteArray state = m_view->columns().state();
        m_letters->clear();
        m_letters->append({letter});
        QVERIFY(header()->isSectionHidden(expires));
        m_view->columns().restore({});
        QVERIFY(!header()->isSectionHidden(expires));
        m_view->columns().restore(state);
        QVERIFY(header()->isSectionHidden(expires));
    }

    void theyAreExported()
    {
        const auto columns = LetterCsvColumns::of({path(u"/a"_s), path(u"$.b"_s)}, true);
        auto letter = test::sampleLetter(1);
        letter.expiresAt = 0;
        letter.payload = Slice::of(R"({"a":-1.50,"b":"=1,x"})");
        QVERIFY(lettercsv::header(columns.get()).endsWith(",size,\"expires at\",\"/a\",\"$.b\"\r\n"));
        QVERIFY(
            lettercsv::row(letter, columns.get()).bytes().endsWith(",1970-01-01T00:00:00.000Z,-1.50,\"'=1,x\"\r\n"));
        letter.payload = Slice::of("no JSON");
        QVERIFY(lettercsv::row(letter, columns.get()).bytes().endsWith("Z,,\r\n"));
        letter.payload = Slice::of(R"({"a":1,"b":"secret"})");
        letter.protection = Protection::DecryptedByBroker;
        QVERIFY(lettercsv::row(letter, columns.get()).bytes().endsWith("Z,,\r\n"));
        QVERIFY(!LetterCsvColumns::of({}, false));
    }

    void lettersThatExpireSoonAreWarnedOf()
    {
        const EpochMs now = QDateTime(QDate(2026, 7, 2), QTime(12, 0)).toMSecsSinceEpoch();
        const auto at = [](int day, int hour, int minute) {
            return QDateTime(QDate(2026, 7, day), QTime(hour, minute)).toMSecsSinceEpoch();
        };
        QCOMPARE(ExpiryNotice::sentence({.letters = 12, .first = at(2, 14, 5)}, now),
                 u"12 messages expire within 24 hours, the first at 14:05."_s);
        QCOMPARE(ExpiryNotice::sentence({.letters = 1, .first = at(3, 9, 0)}, now),
                 u"1 message expires within 24 hours, at 2026-07-03 09:00."_s);
        ExpiryNotice notice;
        notice.watch().setClock([now] { return now; });
        notice.setLetters(m_letters.get());
        QVERIFY(notice.isHidden());
        const auto add = [this](int number, EpochMs expires) {
            auto letter = test::sampleLetter(number);
            letter.expiresAt = expires;
            m_letters->append({letter});
        };
        add(101, at(2, 14, 5));
        QTRY_VERIFY(!notice.isHidden());
        QVERIFY(notice.accessibleName().startsWith(u"1 message expires"_s));
        notice.dismiss(); // by the person
        add(102, at(9, 0, 0)); // not soon
        add(103, at(2, 23, 0));
        QTRY_VERIFY(!notice.isHidden());
        QVERIFY(notice.accessibleName().startsWith(u"2 messages expire"_s));
        m_letters->clear();
        QTRY_VERIFY(notice.isHidden());
    }
};

QTEST_MAIN(TestLetterColumns)
#include "tst_lettercolumns.moc"
