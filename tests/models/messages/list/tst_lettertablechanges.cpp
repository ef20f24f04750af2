// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterdifference.h"
#include "support/refreshwith.h"
#include "models/messages/list/lettertable.h"
#include "support/loopwatch.h"
#include "support/seed.h"

#include <QItemSelectionModel>
#include <QRandomGenerator>
#include <QSignalSpy>

#include <algorithm>
#include <limits>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::letters;
using test::sampleLetter;
using test::shownIds;
using Model = LetterTableModel;

//! Rows that come, go and change, under the eyes of views and while a worker sorts or compares.
class LetterTableChangesTest : public QObject, private test::LetterTable
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }
    void updateKeepsRowsAndKnowledge();
    void appendsInPlace();
    void randomChangesKeepTheProtocol();
    void manyRowsDoNotStallTheLoop();
    void lateResultsAreDropped();
    void changesWhileWorking();
    void goesWhileWorking();
    void manyRowsAreComparedOnTheWorker();
    void changesWhileComparing();
    void lateComparisonsAreDropped();
};

void LetterTableChangesTest::updateKeepsRowsAndKnowledge()
{
    m_model->append(letters(1, 10));
    auto known = letters(7, 7).front();
    known.payload = Slice::of(QByteArrayLiteral("{\"plain\":1}"));
    known.protection = Protection::DecryptedByBroker;
    known.traceId = u"trace"_s;
    dlo::test::refreshWith(*m_model, known);
    QSignalSpy changed(m_model.get(), &Model::dataChanged);
    QSignalSpy reset(m_model.get(), &Model::modelReset);
    auto newer = letters(3, 14);
    for (auto &letter : newer) {
        if (letter.transactionId == u"tx-7"_s) {
            letter.payload = Slice::of(QByteArrayLiteral("{\"encrypted\":\"\"}"));
            letter.protection = Protection::Envelope;
            letter.enqueuedAt = std::nullopt;
        }
    }
    m_model->update(newer);
    QCOMPARE(changed.size(), 0);
    QCOMPARE(reset.size(), 0);
    QCOMPARE(m_model->rowCount(), 12);
    QCOMPARE(m_model->letter(0)->transactionId, u"tx-14"_s);
    const auto after = m_model->letter(m_model->rowOf(known.key()));
    QCOMPARE(after->payload.bytes(), known.payload.bytes());
    QCOMPARE(after->protection, Protection::DecryptedByBroker);
    QCOMPARE(after->enqueuedAt, known.enqueuedAt);
    QCOMPARE(after->traceId, u"trace"_s);
    // Something new is taken over.
    newer[0].retries = 99;
    m_model->update(newer);
    QCOMPARE(changed.size(), 1);
    QCOMPARE(cell(0, Model::Retries), u"99"_s);
    m_model->update(std::vector<DeadLetter>());
    QCOMPARE(m_model->rowCount(), 0);
}

void LetterTableChangesTest::appendsInPlace()
{
    m_model->sort(Model::FailedAt, Qt::AscendingOrder);
    m_model->append(letters(11, 20));
    m_model->append(letters(1, 15));
    QStringList expected;
    for (int i = 1; i <= 20; ++i) {
        expected << u"tx-%1"_s.arg(i);
    }
    QCOMPARE(shownIds(*m_model), expected);
    m_model->setFilter(u"tx-2"_s);
    m_model->append(letters(21, 30));
    QCOMPARE(m_model->rowCount(), 11);
    QCOMPARE(shownIds(*m_model).last(), u"tx-29"_s);
}

void LetterTableChangesTest::randomChangesKeepTheProtocol()
{
    const auto seed = dlo::test::seed();
    qInfo("seed %u", seed);
    QRandomGenerator random(seed);
    QItemSelectionModel selection(m_model.get());
    for (int i = 0; i < 400; ++i) {
        const int number = int(random.bounded(60));
        switch (random.bounded(7)) {
        case 0:
            m_model->append(letters(number, number + 8));
            break;
        case 1:
            m_model->removeLetters({sampleLetter(number).key()});
            m_model->removeLetters({sampleLetter(number + 1).key(), sampleLetter(number + 3).key(),
                                    sampleLetter(number + 3).key(), sampleLetter(9999).key()});
            break;
        case 2:
            m_model->setFilter(random.bounded(3) == 0 ? QString() : u"v%1"_s.arg(random.bounded(5)));
            break;
        case 3:
            m_model->sort(int(random.bounded(int(Model::ColumnCount))),
                          random.bounded(2) == 0 ? Qt::AscendingOrder : Qt::DescendingOrder);
            break;
        case 4:
            m_model->update(letters(number, number + 30));
            break;
        case 5:
            selection.select(m_model->index(int(random.bounded(20)), 0),
                             QItemSelectionModel::Select | QItemSelectionModel::Rows);
            break;
        default: {
            auto letter = sampleLetter(number);
            letter.retries = number * 3;
            dlo::test::refreshWith(*m_model, letter);
        }
        }
        // What is shown is what a fresh look at the store would show.
        QSet<QString> shown;
        for (int row = 0; row < m_model->rowCount(); ++row) {
            QCOMPARE(m_model->rowOf(m_model->letter(row)->key()), row);
            shown.insert(m_model->letter(row)->rowId);
        }
        QCOMPARE(shown.size(), m_model->rowCount());
        if (m_model->filter().isEmpty()) {
            QCOMPARE(m_model->rowCount(), m_model->total());
        }
    }
}

void LetterTableChangesTest::manyRowsDoNotStallTheLoop()
{
    // Without the model tester: what it does for each change is not what is measured.
    constexpr int count = test::scaled(10'000, 100'000);
    Model model(&m_pool);
    model.append(letters(1, count));
    QSignalSpy ordered(&model, &Model::orderChanged);
    QItemSelectionModel selection(&model);
    selection.select(QItemSelection(model.index(0, 0), model.index(99, Model::ColumnCount - 1)),
                     QItemSelectionModel::Select);
    const auto expectSmooth = [&](const char *what, auto action, auto undo) {
        undo();
        QTRY_VERIFY(!model.isBusy());
        ordered.clear();
        test::LoopWatch watch;
        action();
        QVERIFY(model.isBusy());
        QTRY_COMPARE(ordered.size(), 1);
        QVERIFY(!model.isBusy());
        watch.report(what);
    };
    const auto unfiltered = [&] { model.setFilter({}); };
    const auto newestFirst = [&] { model.sort(Model::FailedAt, Qt::DescendingOrder); };
    expectSmooth("filter", [&] { model.setFilter(u"v3"_s); }, unfiltered);
    QCOMPARE(model.rowCount(), count / 5);
    expectSmooth("filter by payload", [&] { model.setFilter(u"\"orderid\":99"_s); }, unfiltered);
    QCOMPARE(model.rowCount(), test::scaled(111, 1111));
    expectSmooth("no filter", unfiltered, [&] { model.setFilter(u"v4"_s); });
    QCOMPARE(model.rowCount(), count);
    expectSmooth("sort by error", [&] { model.sort(Model::Error, Qt::AscendingOrder); }, newestFirst);
    expectSmooth("sort by time", [&] { model.sort(Model::FailedAt, Qt::AscendingOrder); }, newestFirst);
    QCOMPARE(model.letter(0)->transactionId, u"tx-1"_s);
}

void LetterTableChangesTest::lateResultsAreDropped()
{
    m_model->append(letters(1, 2000));
    QSignalSpy ordered(m_model.get(), &Model::orderChanged);
    holdWorker();
    m_model->setFilter(u"v1"_s);
    m_model->setFilter(u"v2"_s);
    m_model->sort(Model::RowId, Qt::DescendingOrder);
    m_model->setFilter(u"tx-1999"_s);
    QCOMPARE(m_model->rowCount(), 2000); // what was shown stays until the last result is there
    letGo();
    QTRY_COMPARE(ordered.size(), 1);
    QCOMPARE(shownIds(*m_model), QStringList{u"tx-1999"_s});
    m_pool.waitForDone();
    QCoreApplication::sendPostedEvents();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
    QCOMPARE(ordered.size(), 1);
    QVERIFY(!m_model->isBusy());
}

void LetterTableChangesTest::changesWhileWorking()
{
    m_model->append(letters(1, 2000));
    holdWorker();
    m_model->setFilter(u"v3"_s);
    QVERIFY(m_model->isBusy());
    // All of this happens before the result is there.
    m_model->append(letters(2001, 2100));
    m_model->removeLetters({sampleLetter(3).key()});
    m_model->removeLetters({sampleLetter(1003).key()});
    auto letter = sampleLetter(8);
    letter.error = u"something else"_s;
    dlo::test::refreshWith(*m_model, letter);
    letGo();
    QTRY_VERIFY(!m_model->isBusy());
    QTRY_COMPARE(m_model->rowCount(), 420 - 3);
    QCOMPARE(m_model->letter(0)->transactionId, u"tx-2098"_s);
    QCOMPARE(m_model->rowOf(sampleLetter(3).key()), -1);
    QCOMPARE(m_model->rowOf(sampleLetter(8).key()), -1);
    holdWorker();
    m_model->setFilter(u"v4"_s);
    m_model->clear();
    QVERIFY(!m_model->isBusy());
    letGo();
    m_model->append(letters(1, 10));
    QCOMPARE(m_model->rowCount(), 2);
    m_pool.waitForDone();
    QCoreApplication::sendPostedEvents();
    QCOMPARE(m_model->rowCount(), 2);
}

void LetterTableChangesTest::goesWhileWorking()
{
    m_model->append(letters(1, 2000));
    holdWorker();
    m_model->setFilter(u"v3"_s);
    m_model.reset();
    letGo();
    m_pool.waitForDone();
    QCoreApplication::sendPostedEvents();
}

void LetterTableChangesTest::manyRowsAreComparedOnTheWorker()
{
    constexpr int count = test::scaled(2'000, 100'000);
    const auto grown = [](int from, int to) {
        auto list = letters(from, to);
        for (auto &letter : list) {
            const QByteArray text(1000, char('a' + letter.failedAt.value() % 20));
            letter.payload = Slice::of("{\"text\":\"" + text + "\"}");
        }
        return list;
    };
    Model model(&m_pool);
    model.append(grown(1, count));
    // A hundred go, a hundred come, and a third of the others change.
    auto newer = grown(101, count + 100);
    for (size_t i = 0; i < newer.size(); i += 3)
        newer[i].retries = 1001;
    const auto changedKey = newer[300].key();
    const auto difference = compareLetters(model.store().entries(), model.store().serials(), LetterEntry::ofAll(newer));
    QCOMPARE(difference.gone.size(), 100U);
    QCOMPARE(difference.added.size(), 100U);
    QVERIFY(difference.changed.size() > count * 3 / 10);

    QSignalSpy changed(&model, &Model::dataChanged);
    test::LoopWatch watch;
    holdWorker();
    auto task = model.update(std::move(newer));
    const bool wasReady = task.isReady();
    letGo();
    QVERIFY(!wasReady);
    QTRY_VERIFY(task.isReady());
    watch.report();
    QCOMPARE(changed.size(), 1);
    QTRY_VERIFY(!model.isBusy());
    QCOMPARE(model.rowCount(), count);
    QCOMPARE(model.rowOf(letters(100, 100).front().key()), -1);
    QCOMPARE(model.letter(model.rowOf(changedKey))->retries, 1001);
}

//! What the person did while a refresh was compared is not undone by it.
void LetterTableChangesTest::changesWhileComparing()
{
    m_model->append(letters(1, 1000));
    auto newer = letters(1, 1002);
    for (auto &letter : newer)
        letter.retries = 77;
    holdWorker();
    auto task = m_model->update(newer);
    QVERIFY(!task.isReady());
    m_model->removeLetters({sampleLetter(500).key()});
    m_model->append(letters(1002, 1003));
    letGo();
    QTRY_VERIFY(task.isReady());
    QTRY_VERIFY(!m_model->isBusy());
    QCOMPARE(m_model->rowCount(), 1002); // without 500, with 1001 to 1003
    QCOMPARE(m_model->rowOf(sampleLetter(500).key()), -1);
    QCOMPARE(m_model->letter(m_model->rowOf(sampleLetter(601).key()))->retries, 77);
}

void LetterTableChangesTest::lateComparisonsAreDropped()
{
    m_model->append(letters(1, 1000));
    holdWorker();
    auto first = m_model->update(letters(1, 10));
    auto second = m_model->update(letters(1, 990));
    letGo();
    QTRY_VERIFY(first.isReady() && second.isReady());
    QTRY_VERIFY(!m_model->isBusy());
    QCOMPARE(m_model->rowCount(), 990);
    holdWorker();
    auto third = m_model->update(letters(1, 700));
    m_model->clear();
    m_model->append(letters(5, 5));
    letGo();
    QTRY_VERIFY(third.isReady());
    QCOMPARE(shownIds(*m_model), QStringList{u"tx-5"_s});
    m_model->append(letters(1, 700));
    holdWorker();
    auto fourth = m_model->update(letters(1, 600));
    m_model.reset();
    letGo();
    QTRY_VERIFY(fourth.isReady());
}

QTEST_GUILESS_MAIN(LetterTableChangesTest)
#include "tst_lettertablechanges.moc"
#include "support/scale.h"
