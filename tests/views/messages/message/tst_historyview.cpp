// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/historyview.h"

#include "journal/trash/journalarchive.h"
#include "messages/list/lettertablemodel.h"
#include "messages/list/statedredrive.h"
#include "journal/journal.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/journalsteps.h"

#include <QDateTime>
#include <QLabel>
#include <QSet>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QToolButton>

#include <memory>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

namespace {
const QString broker = u"queen http://orders.example:80"_s;
} // namespace

//! The history of a letter in sentences, with links to what it has to do with.
class HistoryViewTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void nothingIsKnownYet();
    void newestFirst();
    void diedAgainInTheList();
    void linksBothWays();
    void redriveByOthersComesFromTheMessage();
    void statedRedriveIsReadWithCare();
    void diedAgainAsWasFound_data();
    void diedAgainAsWasFound();
    void textIsData();
    void readsAgainWhenSomethingIsDone();
    void readsOnlyWhileVisible();
    void anotherLetterMeanwhile();
    void linksByKeyboard();

private:
    qint64 act(const DeadLetter &letter, RedriveAction action, Step step, const QString &id = {},
               const QString &note = {})
    {
        JournalEntry wanted;
        wanted.broker = broker;
        wanted.action = action;
        wanted.newTransactionId = id;
        wanted.note = note;
        wanted.to = {.queue = u"orders"_s, .partition = u"1"_s};
        const auto entry = await(test::claimEntry(m_journal.get(), wanted, letter));
        return entry && await(test::releaseEntry(m_journal.get(), *entry, step)) ? *entry : 0;
    }
    static DeadLetter diedAgain(const QString &id)
    {
        auto letter = sampleLetter(2);
        letter.transactionId = id;
        letter.failedAt = QDateTime::currentMSecsSinceEpoch() + 3'600'000; // after whatever the test does
        letter.payload = Slice::of("[]");
        return letter;
    }
    //! All sentences, from the top.
    [[nodiscard]] QStringList said() const
    {
        QStringList texts;
        for (int i = 0;; ++i) {
            const auto *label = m_view->findChild<QLabel *>(u"historyWhat%1"_s.arg(i));
            if (!label)
                return texts;
            texts << label->text();
        }
    }

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<JournalArchive> m_archive;
    std::unique_ptr<LetterTableModel> m_listed;
    std::unique_ptr<HistoryView> m_view;
};

void HistoryViewTest::init()
{
    m_dir = std::make_unique<QTemporaryDir>();
    m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
    m_archive = std::make_unique<JournalArchive>(*m_journal);
    m_listed = std::make_unique<LetterTableModel>(QThreadPool::globalInstance());
    m_view = std::make_unique<HistoryView>();
    m_view->setArchive(m_archive.get());
    m_view->setListed(m_listed.get());
    m_view->resize(420, 500);
    m_view->show();
}

void HistoryViewTest::cleanup()
{
    m_view.reset();
    m_listed.reset();
    m_archive.reset();
    m_journal.reset();
    m_dir.reset();
    QThreadPool::globalInstance()->waitForDone();
}

void HistoryViewTest::nothingIsKnownYet()
{
    auto letter = sampleLetter(1);
    letter.enqueuedAt.reset();
    letter.failedAt.reset();
    m_view->showLetter(broker, letter);
    QTRY_VERIFY(m_view->findChild<QLabel *>(u"historyEmpty"_s)->text().contains("No history yet"_L1));
}

void HistoryViewTest::newestFirst()
{
    QVERIFY(act(sampleLetter(1), RedriveAction::Replay, Step::Refused) > 0);
    QVERIFY(act(sampleLetter(1), RedriveAction::Remove, Step::Done, {}, u"a test order"_s) > 0);
    m_view->setNotesSeen(true);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_COMPARE(said().size(), 5);
    QVERIFY(said()[0].contains("First viewed"_L1));
    QVERIFY(said()[1].contains("a test order"_L1));
    QVERIFY(said()[3].contains("Failed"_L1));
    QVERIFY(said()[4].contains("Enqueued"_L1));
    m_view->setDraft(QDateTime::currentMSecsSinceEpoch() + 1000);
    QCOMPARE(said().size(), 6);
    QVERIFY(said()[0].contains("Draft edited"_L1));
}

//! Nothing was done to it yet, so the journal does not know it.
void HistoryViewTest::diedAgainInTheList()
{
    QVERIFY(act(sampleLetter(1), RedriveAction::Republish, Step::Done, u"fix-b"_s) > 0);
    const auto again = diedAgain(u"fix-b"_s);
    m_listed->append({again, diedAgain(u"other"_s)});
    QSignalSpy asked(m_view.get(), &HistoryView::letterRequested);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_COMPARE(said().size(), 4);
    QVERIFY(said()[0].contains("Failed again"_L1) && said()[0].contains("fix-b"_L1));
    QCOMPARE(said()[1].count("fix-b"_L1), 1);
    auto *link = m_view->findChild<QToolButton *>(u"historyLetter0"_s);
    QVERIFY(link);
    link->click();
    QCOMPARE(asked.takeFirst().at(0).value<LetterKey>(), again.key());
}

void HistoryViewTest::linksBothWays()
{
    const auto first = act(sampleLetter(1), RedriveAction::Republish, Step::Done, u"fix-b"_s);
    const auto again = diedAgain(u"fix-b"_s);
    const auto second = act(again, RedriveAction::Remove, Step::Done, {}, u"enough"_s);
    QSignalSpy asked(m_view.get(), &HistoryView::keptRequested);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_VERIFY(said().size() == 4 && said()[0].startsWith("After failing again"_L1));
    m_view->findChild<QToolButton *>(u"historyKept0"_s)->click();
    QCOMPARE(asked.takeFirst().at(0).toLongLong(), second);
    m_view->showLetter(broker, again);
    QTRY_VERIFY(!said().filter(u"Redrive of an earlier dead letter"_s).isEmpty());
    for (auto *button : m_view->findChildren<QToolButton *>())
        button->click();
    QCOMPARE(asked.count(), 2);
    QSet<qint64> entries{asked[0].at(0).toLongLong(), asked[1].at(0).toLongLong()};
    QCOMPARE(entries, (QSet<qint64>{first, second}));
}

void HistoryViewTest::redriveByOthersComesFromTheMessage()
{
    auto again = diedAgain(u"fix-b"_s);
    again.headers = {{u"x-dlo-redrives"_s, {}, "2"_ba},
                     {u"x-dlo-redrive-id"_s, {}, "fix-b"_ba},
                     {u"x-dlo-redriven-from"_s, {}, "orders.dlq@0:17"_ba},
                     {u"x-dlo-redriven-at"_s, {}, QByteArray::number(*again.failedAt - 1000)}};
    m_view->showLetter(broker, again);
    QTRY_VERIFY(said().size() >= 2);
    QVERIFY(said()[0].startsWith("Failed and moved"_L1));
    QVERIFY2(said()[1].startsWith("Redriven from orders.dlq@0:17"_L1) && said()[1].contains("redriven 2 time"_L1),
             qPrintable(said()[1]));
    QVERIFY(m_view->findChild<QLabel *>(u"historyWhen1"_s)->text().contains(u':'));

    // The journal's own entry is not repeated.
    again.headers.clear();
    m_view->showLetter(broker, again);
    QTRY_COMPARE(said().filter(u"Redriven, according to the message"_s).size(), 1);
    act(sampleLetter(1), RedriveAction::Republish, Step::Done, u"fix-b"_s);
    m_view->showLetter(broker, again);
    QTRY_VERIFY(!said().filter(u"Redrive of an earlier dead letter"_s).isEmpty());
    QCOMPARE(said().filter(u"according to the message"_s), QStringList());
}

void HistoryViewTest::statedRedriveIsReadWithCare()
{
    QVERIFY(!StatedRedrive::of({.transactionId = u"order-1"_s}));
    QVERIFY(StatedRedrive::of({.transactionId = u"dlq:17"_s}).value().isByBroker);
    QCOMPARE(StatedRedrive::of({.redrives = 3}).value().count, 3); // of a wrapped message
    DeadLetter letter{.transactionId = u"fix-a"_s, .headers = {{u"x-dlo-redrive-id"_s, {}, "fix-a"_ba}}};
    QVERIFY(!StatedRedrive::of(letter)); // restored from the trash
    letter.headers.push_back({u"x-dlo-redrives"_s, {}, "1"_ba});
    letter.headers.push_back({u"x-dlo-redriven-at"_s, {}, "9223372036854775807"_ba});
    letter.headers.push_back({u"x-dlo-redriven-from"_s, {}, "secret@0:1"_ba});
    const auto stated = StatedRedrive::of(letter, MaskRules({}, {u"x-dlo-redriven-from"_s})).value();
    QVERIFY(!stated.at && stated.from.isEmpty());
    QCOMPARE(stated.id, u"fix-a"_s);
}

void HistoryViewTest::diedAgainAsWasFound_data()
{
    QTest::addColumn<MatchedBy>("by");
    QTest::addColumn<bool>("timeIsTold");
    QTest::addColumn<QString>("words");
    QTest::newRow("by its id") << MatchedBy::TransactionId << true << u"Failed again"_s;
    QTest::newRow("at a time that is not told") << MatchedBy::MessageId << false << u"Failed again"_s;
    QTest::newRow("by its content") << MatchedBy::Content << true << u"Probably failed again"_s;
}

//! Written down, whether an id tells of it or not: said once, and a way there and back.
void HistoryViewTest::diedAgainAsWasFound()
{
    QFETCH(MatchedBy, by);
    QFETCH(bool, timeIsTold);
    QFETCH(QString, words);
    const auto id = act(sampleLetter(1), RedriveAction::Replay, Step::Done,
                        by == MatchedBy::TransactionId ? u"dlq:<b>1"_s : QString());
    auto again = diedAgain(u"dlq:<b>1"_s);
    if (!timeIsTold)
        again.failedAt.reset();
    m_listed->append({again});
    QSignalSpy asked(m_view.get(), &HistoryView::letterRequested);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_VERIFY(!said().isEmpty());
    QVERIFY(await(m_journal->noteDiedAgain(id, again.key(), again.failedAt.value_or(0), by)).value());
    QTRY_COMPARE(said().filter(words).size(), 1);
    QCOMPARE(said().size(), 4);
    const auto place = said().indexOf(said().filter(words).first());
    QVERIFY(said()[place].contains("dlq:<b>1"_L1));
    QCOMPARE(m_view->findChild<QLabel *>(u"historyWhen%1"_s.arg(place))->text() == u"Time not reported"_s, !timeIsTold);
    auto *link = m_view->findChild<QToolButton *>(u"historyLetter%1"_s.arg(place));
    QVERIFY(link);
    link->click();
    QCOMPARE(asked.takeFirst().at(0).value<LetterKey>(), again.key());
    // And back.
    m_view->showLetter(broker, again);
    QTRY_COMPARE(said().filter(u"Redrive of an earlier dead letter"_s).size(), 1);
    QVERIFY(said().filter(words).isEmpty());
}

void HistoryViewTest::textIsData()
{
    QVERIFY(act(sampleLetter(1), RedriveAction::Remove, Step::Done, {}, u"<b>%1</b> %2"_s) > 0);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_VERIFY(!said().isEmpty());
    QVERIFY(said()[0].contains("<b>%1</b> %2"_L1));
    for (const auto *label : m_view->findChildren<QLabel *>())
        QCOMPARE(label->textFormat(), Qt::PlainText);
}

void HistoryViewTest::readsAgainWhenSomethingIsDone()
{
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_COMPARE(said().size(), 2);
    QVERIFY(act(sampleLetter(1), RedriveAction::Replay, Step::Done) > 0);
    QTRY_COMPARE(said().size(), 3);
    QCOMPARE(said().filter(u"Waiting: not checked yet."_s).size(), 1);
}

void HistoryViewTest::readsOnlyWhileVisible()
{
    m_view->hide();
    m_view->showLetter(broker, sampleLetter(1));
    QVERIFY(act(sampleLetter(1), RedriveAction::Replay, Step::Done) > 0);
    QVERIFY(said().isEmpty());
    m_view->show();
    QTRY_COMPARE(said().size(), 3);
}

void HistoryViewTest::anotherLetterMeanwhile()
{
    QVERIFY(act(sampleLetter(1), RedriveAction::Remove, Step::Done, {}, u"the first"_s) > 0);
    QVERIFY(act(sampleLetter(2), RedriveAction::Remove, Step::Done, {}, u"the second"_s) > 0);
    m_view->showLetter(broker, sampleLetter(1));
    m_view->showLetter(broker, sampleLetter(2));
    QTRY_VERIFY(!said().isEmpty());
    QVERIFY(said().filter(u"the first"_s).isEmpty());
    QVERIFY(!said().filter(u"the second"_s).isEmpty());
    m_view->clear();
    QVERIFY(said().isEmpty());
}

void HistoryViewTest::linksByKeyboard()
{
    QVERIFY(act(sampleLetter(1), RedriveAction::Remove, Step::Done, {}, u"r"_s) > 0);
    QSignalSpy asked(m_view.get(), &HistoryView::keptRequested);
    m_view->showLetter(broker, sampleLetter(1));
    QTRY_VERIFY(m_view->findChild<QToolButton *>(u"historyKept0"_s));
    auto *link = m_view->findChild<QToolButton *>(u"historyKept0"_s);
    QVERIFY(link->focusPolicy() & Qt::TabFocus);
    QVERIFY(!link->accessibleDescription().isEmpty());
    link->setFocus();
    QTest::keyClick(link, Qt::Key_Space);
    QCOMPARE(asked.count(), 1);
}

QTEST_MAIN(HistoryViewTest)
#include "tst_historyview.moc"
