// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/headerrules.h"
#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "payload/fields/maskmarker.h"
#include "support/await.h"
#include "views/overview/causes/causespane.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/messages/list/lettercelldelegate.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "windowfixture.h"

#include <QAction>
#include <QDateTime>
#include <QHeaderView>
#include <QMenu>
#include <QPushButton>
#include <QScopeGuard>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Rows that show what differs, and what the window says of messages without a failure time.
class TestListRows : public QObject
{
    Q_OBJECT
    using Model = LetterTableModel;

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    LetterTableView *table() const { return m_fixture->find<LetterTableView>("letterTable"); }
    bool shows(int column) const { return !table()->isColumnHidden(column); }
    QString label(const char *name) const { return m_fixture->find<PlainLabel>(name)->fullText(); }
    void open(const std::vector<DeadLetter> &letters)
    {
        m_session = m_fixture->open(m_fixture->addProfile(u"shop"_s), letters);
        QTRY_VERIFY(!table()->columns().survey().longest.isEmpty());
    }
    //! As Spring AMQP republishes them: the oldest first, and without any time.
    static std::vector<DeadLetter> untimed(int count)
    {
        std::vector<DeadLetter> letters;
        for (int number = 1; number <= count; ++number) {
            letters.push_back(test::sampleLetter(number));
            letters.back().failedAt = letters.back().enqueuedAt = std::nullopt;
        }
        return letters;
    }

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
    }
    void cleanup() { m_fixture.reset(); }

    void emptyAndConstantColumnsGoUnlessChosen()
    {
        open(untimed(5));
        QVERIFY(!shows(Model::FailedAt) && !shows(Model::Queue) && !shows(Model::Group) && !shows(Model::Key));
        auto *menu = m_fixture->find<QMenu>("columnMenu");
        Q_EMIT menu->aboutToShow();
        menu->actions().at(Model::Group)->trigger();
        m_session->letters().append({test::sampleLetter(9, u"refunds"_s)});
        QTRY_VERIFY(shows(Model::FailedAt) && shows(Model::Queue));
        QVERIFY(shows(Model::Group));
    }

    void theSendTimeStandsInForAMissingFailureTime()
    {
        auto letters = test::sampleLetters(3);
        for (DeadLetter &letter : letters)
            letter.failedAt = std::nullopt;
        open(letters);
        QVERIFY(!shows(Model::FailedAt) && shows(Model::EnqueuedAt));
    }

    void aFieldThatMostlyRepeatsIsCommon()
    {
        auto letters = test::sampleLetters(40);
        for (size_t at = 0; at < letters.size(); ++at)
            letters[at].payload
                = Slice::of(u"{\"currency\":\"%1\",\"id\":%2}"_s.arg(at == 3 ? u"US$"_s : u"EUR"_s).arg(at).toUtf8());
        Model model(nullptr);
        model.append(letters);
        QCOMPARE(ColumnSurvey::of(model.store().entries(), false).value_or(ColumnSurvey()).commonFields,
                 (PayloadPreview{{u"currency"_s, u"EUR"_s}}));
    }

    void oneRareValueKeepsItsColumn()
    {
        auto letters = untimed(10 * int(ColumnSurvey::sampleSize));
        letters[7].failedAt = 5;
        letters[7].address.queue = u"refunds"_s;
        Model model(nullptr);
        model.append(letters);
        const auto survey = ColumnSurvey::of(model.store().entries(), false).value();
        QVERIFY(survey.varied.contains(Model::Queue) && !survey.empty.contains(Model::FailedAt));
        QVERIFY(survey.constant.contains(Model::Group) && survey.empty.contains(Model::EnqueuedAt));
        QCOMPARE(survey.commonFields, (PayloadPreview{{u"version"_s, u"7"_s}}));
        QVERIFY(!ColumnSurvey::of(model.store().entries(), true));
    }

    void longErrorsLeaveRoomForThePreview()
    {
        auto letters = test::sampleLetters(3);
        for (DeadLetter &letter : letters)
            letter.error = u"Cannot deserialize value of type BigDecimal. "_s.repeated(9);
        open(letters);
        QVERIFY(shows(Model::Preview));
        QTRY_COMPARE(table()->horizontalHeader()->length(), table()->viewport()->width());
        QCOMPARE_GT(table()->columnWidth(Model::Preview), table()->columnWidth(Model::Error) / 2);
        const int chosen = table()->columnWidth(Model::Error) - 20;
        table()->setColumnWidth(Model::Error, chosen);
        table()->columns().arrange();
        QCOMPARE(table()->columnWidth(Model::Error), chosen);
        QCOMPARE(table()->horizontalHeader()->length(), table()->viewport()->width());
    }

    void keysAreShownSortedAndMasked()
    {
        auto letters = test::sampleLetters(3);
        const QByteArrayList keys{"b-key", "\x01\xff", "c-key"};
        for (size_t i = 0; i < letters.size(); ++i)
            letters[i].headers = {{recordKeyRow, u"record"_s, keys[qsizetype(i)]}};
        open(letters);
        QVERIFY(shows(Model::Key));
        table()->sortByColumn(Model::Key, Qt::AscendingOrder);
        const auto cell
            = [this](int row, int column) { return m_session->letters().index(row, column).data().toString(); };
        QCOMPARE((QStringList{cell(0, Model::Key), cell(1, Model::Key), cell(2, Model::Key)}),
                 (QStringList{u"01 ff"_s, u"b-key"_s, u"c-key"_s}));
        DisplayMask::instance().setRules({{m_session->profile().id, MaskRules({u"/version"_s}, {recordKeyRow})}});
        const auto unmask = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        QTRY_COMPARE(cell(1, Model::Key), QString(maskmarker::text));
        QCOMPARE(cell(1, Model::Preview), u"orderId: 3 · version: "_s + maskmarker::text);
    }

    void thePreviewNamesItsFieldsAndPutsDifferencesFirst()
    {
        const PayloadPreview fields = previewOf(R"({"v":7,"id":"a-1","tags":["x","y"],"to":{"land":"IT"}})");
        QCOMPARE(previewText(fields), u"v: 7 · id: a-1 · tags: x · y · land: IT"_s);
        QCOMPARE(previewText(LetterCellDelegate::differencesFirst(fields, {fields[0]}, {u"a-1"_s})),
                 u"tags: x · y · land: IT · v: 7 · id: a-1"_s);
        QCOMPARE(previewText(previewOf("plain\ntext")), u"plain text"_s);
        QCOMPARE(previewText(previewOf("{}")), u"{}"_s);
        QCOMPARE(previewText(previewOf("\x1f\x8b")), u"1f 8b"_s);
        QVERIFY(previewOf({}).isEmpty());
    }

    void timesLeaveOutWhatIsKnown()
    {
        const auto at = [](int year, int day) {
            return QDateTime(QDate(year, 12, day), QTime(21, 43, 46), DisplayTime::timeZone()).toMSecsSinceEpoch();
        };
        QCOMPARE(LetterCellDelegate::shortTime(at(2026, 25), at(2026, 25)), u"21:43:46"_s);
        QCOMPARE(LetterCellDelegate::shortTime(at(2026, 24), at(2026, 25)), u"Dec 24 21:43"_s);
        QCOMPARE(LetterCellDelegate::shortTime(at(2025, 25), at(2026, 25)), u"2025-12-25"_s);
    }

    void aRepeatFailureHasABadge()
    {
        auto letters = test::sampleLetters(2);
        letters[0].redrives = 2;
        open(letters);
        const auto error = [this](int row) { return m_session->letters().index(row, Model::Error); };
        QCOMPARE(error(0).data(Model::RedrivesRole).toInt(), 2);
        QVERIFY(error(0).data(Qt::AccessibleTextRole).toString().endsWith(u"Failed again after 2 redrives."));
        QCOMPARE(error(1).data(Model::RedrivesRole).toInt(), 0);
        const QImage badged = table()->viewport()->grab(table()->visualRect(error(0))).toImage();
        m_session->letters().setRedriveCounter([](const DeadLetter &) { return 0; });
        QVERIFY(table()->viewport()->grab(table()->visualRect(error(0))).toImage() != badged);
    }

    void theJournalKnowsRepeatFailuresThatCarryNoCount()
    {
        const auto letters = test::sampleLetters(2);
        open(letters);
        const DeadLetter &sent = letters[0];
        const Verdict verdict = test::await(m_session->redriver().execute(
            RedriveRequest::republish(sent, sent.payload.bytes(), sent.home(), true, false)));
        QCOMPARE(verdict.outcome, Outcome::Done);
        Journal &journal = m_fixture->journal;
        const qint64 entry = test::await(journal.followed(m_session->broker(), 0, {})).value().at(0).id;
        QVERIFY(test::await(journal.noteDiedAgain(entry, letters[1].key(), 5, MatchedBy::TransactionId)).value());
        m_session->loader().refresh();
        const Model &rows = m_session->letters();
        QTRY_COMPARE(rows.index(rows.rowOf(letters[1].key()), Model::Error).data(Model::RedrivesRole).toInt(), 1);
    }

    void aRangeWithoutFailureTimesOffersTheEndOfTheQueue()
    {
        auto letters = untimed(50);
        open(letters);
        auto *pane = m_fixture->find<LettersPane>("lettersPane");
        auto *offer = m_fixture->find<QPushButton>("lettersShowLast");
        pane->showFailedBetween(1000, 2000);
        QTRY_VERIFY(label("lettersEmpty").contains(u"50 messages have no failure time"));
        QVERIFY(!offer->isVisible()); // the growth is not known
        pane->showFailedBetween(1000, 2000, 32);
        QTRY_VERIFY(offer->isVisible());
        QCOMPARE(offer->text(), u"Show the last 32 in queue order"_s);
        offer->click();
        QTRY_COMPARE(m_session->letters().rowCount(), 32);
        QCOMPARE(m_session->letters().entry(0).transactionId(), u"tx-19"_s);
        QTRY_COMPARE(m_fixture->find<CausesPane>("groupsPane")->groups().groups().letters, 32);

        // They stay the same messages when others leave and arrive.
        letters = untimed(60);
        letters.erase(letters.begin(), letters.begin() + 10);
        m_fixture->broker->setLetters(letters);
        m_session->loader().refresh();
        QTRY_VERIFY(m_session->letters().store().find(letters.back().key()) >= 0);
        QCOMPARE(m_session->letters().rowCount(), 32);
        QCOMPARE(m_session->letters().entry(31).transactionId(), u"tx-50"_s);

        auto *chip = m_fixture->find<QToolButton>("lettersFailedBetween");
        QVERIFY(chip->isVisible() && chip->text().startsWith(u"Last 32 in queue order"));
        chip->click();
        QCOMPARE(m_session->letters().rowCount(), 50);
        QVERIFY(!chip->isVisible());
    }

    void severalQueuesHaveNoCommonEnd()
    {
        auto letters = untimed(5);
        letters[0].address.queue = u"refunds"_s;
        open(letters);
        m_fixture->find<LettersPane>("lettersPane")->showFailedBetween(1000, 2000, 3);
        QTRY_VERIFY(label("lettersEmpty").contains(u"5 messages have no failure time"));
        QVERIFY(!m_fixture->find<QPushButton>("lettersShowLast")->isVisible());
    }

    void aCauseWithoutFailureTimesShowsNone()
    {
        open(untimed(4));
        const CauseListModel *causes = &m_fixture->find<CausesPane>("groupsPane")->rows();
        for (const int column : {CauseListModel::FirstSeen, CauseListModel::LastSeen}) {
            QTRY_COMPARE(causes->index(0, column).data(), u"–"_s);
            QVERIFY(causes->index(0, column).data(Qt::AccessibleTextRole).toString().endsWith(u"not reported"));
        }
    }
};

QTEST_MAIN(TestListRows)
#include "tst_listrows.moc"
