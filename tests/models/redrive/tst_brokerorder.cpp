// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/letterexport.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/list/letterloader.h"
#include "messages/list/lettertablemodel.h"
#include "redrive/plan/lettersimport.h"
#include "redrive/preflight/copypairs.h"
#include "redrive/preflight/overtakecheck.h"
#include "support/fakebroker.h"

#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The order of a redrive comes from the broker, never from the table.
class TestBrokerOrder : public QObject
{
    Q_OBJECT

    //! As a RabbitMQ queue has them: no failure time, and producers' clocks that disagree.
    static std::vector<DeadLetter> queued(const QList<int> &numbers)
    {
        std::vector<DeadLetter> letters;
        for (const int number : numbers) {
            DeadLetter letter = test::sampleLetter(number);
            letter.address = {.queue = u"orders"_s, .partition = QString()};
            letter.failedAt = std::nullopt;
            letter.enqueuedAt = number % 3 == 0 ? std::nullopt : std::optional(1'000'000 - number);
            letter.retries = number;
            letters.push_back(std::move(letter));
        }
        return letters;
    }

    //! The rows of \a model in the order \a rows, as a sorted table would select them.
    static QList<int> sent(const LetterTableModel &model, std::vector<quint32> rows, const Capabilities &can)
    {
        const auto letters = PlannedLetters::of(LetterList(model.store().entries(), std::move(rows)));
        return sent({.action = RedriveAction::Republish, .letters = letters}, can);
    }

    static QList<int> sent(RedrivePlan plan, const Capabilities &can)
    {
        plan.pace = defaultPace(plan.action, can, plan.letters);
        RedriveLanes lanes(plan, RedriveLanes::orderOf(can));
        QList<int> numbers;
        while (lanes.hasNext()) {
            const auto row = lanes.next();
            numbers.append(plan.letters[row].retries.value_or(-1));
            lanes.ended(row);
        }
        return numbers;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void aQueueIsSentAsItWasLastListed()
    {
        test::FakeBroker broker;
        BrokerInfo info = broker.info();
        info.capabilities.listsInQueueOrder = true;
        info.capabilities.removesByReceipt = true;
        broker.setInfo(info);
        broker.setPageSize(2);
        broker.setLetters(queued({1, 2, 3, 4, 5}));
        LetterTableModel model(QThreadPool::globalInstance());
        LetterLoader loader(model);
        loader.setBroker(&broker);
        loader.load({});
        QTRY_COMPARE(loader.state(), LetterLoader::State::Complete);
        QCOMPARE(sent(model, {4, 3, 2, 1, 0}, info.capabilities), (QList{1, 2, 3, 4, 5}));
        QCOMPARE(sent(model, {2, 4, 0}, info.capabilities), (QList{1, 3, 5}));

        // One left, one has a new ID in the middle, and one was renewed and went to the end.
        broker.setLetters(queued({3, 6, 4, 5, 2}));
        loader.refresh();
        QTRY_COMPARE(loader.state(), LetterLoader::State::Complete);
        QCOMPARE(sent(model, {0, 1, 2, 3, 4}, info.capabilities), (QList{3, 6, 4, 5, 2}));
    }

    void equalFailureTimesFallBackOnTheBrokersList()
    {
        auto letters = queued({4, 3, 2, 1}); // newest first
        for (DeadLetter &letter : letters) {
            letter.failedAt = 1'000;
            letter.enqueuedAt = std::nullopt;
            letter.messageId.clear();
            letter.rowId = u"row-%1"_s.arg(letter.retries.value_or(0));
        }
        LetterTableModel model(QThreadPool::globalInstance());
        model.append(LetterEntry::ofAll(std::move(letters)));
        QCOMPARE(sent(model, {0, 1, 2, 3}, {}), (QList{1, 2, 3, 4}));
        QCOMPARE(sent(model, {3, 1, 2, 0}, {}), (QList{1, 2, 3, 4}));
    }

    void aRecreatedSourceIsNoticed()
    {
        const auto record = [](int offset, EpochMs producedAt, EpochMs failedAt) {
            DeadLetter letter;
            letter.address = {.queue = u"orders-dlt"_s, .partition = u"0"_s, .partitionId = u"0"_s};
            letter.messageId = u"0:%1"_s.arg(failedAt);
            letter.sequence = QString::number(offset);
            letter.enqueuedAt = producedAt;
            letter.failedAt = failedAt;
            return letter;
        };
        OffsetReuseCheck reuse;
        QVERIFY(!reuse.add(record(1, 100, 120), "a"));
        QVERIFY(!reuse.add(record(1, 100, 130), "a")); // a duplicate
        QVERIFY(!reuse.add(record(2, 90, 110), "b")); // several producers and consumers
        QVERIFY(reuse.add(record(2, 500, 510), "c"));
        QVERIFY(reuse.add(record(3, 105, 140), "d"));
        CopyPairs pairs;
        QVERIFY(!pairs.add(record(1, 100, 120), u"orders"_s, u"fix-a-1", {}));
        QVERIFY(!pairs.add(record(1, 500, 510), u"orders"_s, u"fix-b-1", {}));
        DeadLetter rewritten = record(1, 100, 130);
        rewritten.payload = Slice::of("{ }"_ba);
        QVERIFY(pairs.add(rewritten, u"orders"_s, u"fix-c-1", {}));

        for (const EpochMs failedAt : {140, 520}) {
            OvertakeCheck check(RedriveLanes::Order::OfLog);
            check.addSent(record(0, 500, 510), 0);
            check.addLeft(record(3, 105, failedAt));
            QCOMPARE(check.result({record(0, 500, 510)}).sameQueue.certain.size(), failedAt < 500 ? 1U : 0U);
        }
    }

    void anotherGroupsMessageIsOvertaken()
    {
        for (const bool hasOffsets : {true, false}) {
            OvertakeCheck check;
            const auto failed = [&](int number, const QString &group) {
                DeadLetter letter = test::sampleLetter(number);
                letter.address = {.queue = u"orders"_s, .partitionId = u"p"_s, .group = group};
                letter.sequence = hasOffsets ? QString::number(number) : QString();
                letter.enqueuedAt = number;
                return letter;
            };
            const PlannedLetters sent{failed(8, u"billing"_s), failed(10, u"billing"_s)};
            for (const int number : {8, 10, 11})
                check.addLeft(failed(number, u"audit"_s));
            check.addSent(sent[0], 0);
            check.addSent(sent[1], 1);
            QVERIFY(check.result(sent).sameKey.certain.empty());
            check.addLeft(failed(9, u"audit"_s));
            QCOMPARE(check.result(sent).sameKey.certain, Finding::Rows{1});
        }
    }

    void columnsAgreeWithWholeMessages()
    {
        QRandomGenerator random(32);
        std::vector<DeadLetter> letters;
        for (int number = 0; number < 300; ++number) {
            DeadLetter &letter = letters.emplace_back(test::sampleLetter(number));
            letter.retries = number;
            letter.address = {.queue = u"orders"_s, .partition = u"0"_s, .partitionId = u"0"_s};
            letter.messageId = (number % 2 == 0 ? u"0:%1"_s : u"id-%1"_s).arg(number);
            letter.sequence = number % 5 == 1 ? QString() : QString::number(random.bounded(150));
            letter.error = u"HTTP %1 for order %2"_s.arg(500 + number % 3).arg(random.bounded(40));
            if (number % 7 == 0)
                letter.traceId = QChar(0xd800); // the block keeps such a message whole
        }
        LetterTableModel model(QThreadPool::globalInstance());
        model.append(LetterEntry::ofAll(letters));
        std::vector<quint32> rows;
        for (const LetterEntry &entry : model.store().entries()) {
            const DeadLetter &letter = letters[rows.size()];
            QCOMPARE(signaturesOf(entry, {}).value(0), u"HTTP %1 for order <n>"_s.arg(500 + rows.size() % 3));
            QCOMPARE(signaturesOf(entry, {}).value(1), u"HTTP <n> for order <n>"_s);
            QCOMPARE(PlannedLetters::Columns::of(entry).isLogRecord, letter.isLogRecord());
            QCOMPARE(PlannedLetters::Columns::of(entry).hasSequence, !letter.sequence.isEmpty());
            rows.push_back(quint32(rows.size()));
        }
        QList<int> expected(rows.begin(), rows.end());
        std::ranges::sort(expected, {}, [&](int row) {
            return sourcePositionOf(letters[size_t(row)], quint32(row), RedriveLanes::Order::OfPlan);
        });
        QCOMPARE(expected.size(), 300);
        QCOMPARE(sent(model, rows, {}), expected);
        QCOMPARE(sent({.action = RedriveAction::Republish, .letters = letters}, {}), expected);
    }

    void anImportHasTheOrderOfItsSource_data()
    {
        QTest::addColumn<std::vector<DeadLetter>>("listed");
        const auto addRow = [](const char *name, const QList<int> &numbers, auto describe) {
            auto letters = queued(numbers);
            for (DeadLetter &letter : letters)
                describe(letter, letter.retries.value_or(0));
            QTest::newRow(name) << letters;
        };
        addRow("RabbitMQ", {8, 9, 10, 11},
               [](DeadLetter &letter, int number) { letter.messageId = u"order-%1"_s.arg(20 - number); });
        addRow("Kafka", {11, 10, 9, 8}, [](DeadLetter &letter, int number) {
            letter.address.partitionId = u"0"_s;
            letter.messageId = u"0:%1"_s.arg(number);
        });
        addRow("Queen", {11, 9, 10, 8}, [](DeadLetter &letter, int number) {
            letter.address.group = u"billing"_s;
            letter.enqueuedAt = number;
        });
        addRow("FIFO", {10, 11, 8, 9},
               [](DeadLetter &letter, int number) { letter.sequence = QString::number(number); });
    }
    void anImportHasTheOrderOfItsSource()
    {
        QFETCH(const std::vector<DeadLetter>, listed);
        LetterTableModel model(QThreadPool::globalInstance());
        model.append(LetterEntry::ofAll(listed));
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"export.jsonl"_s);
        QVERIFY(!exportLetters({.file = file, .letters = LetterList(model.store().entries(), {3, 0, 2, 1})}).error);
        const RedrivePlan plan{.action = RedriveAction::Push,
                               .letters = importLetters({.file = file}).value().plan.letters};
        const QList expected{8, 9, 10, 11};
        QCOMPARE(sent(plan, {}), expected);
        QCOMPARE(sent(plan, {.removesByReceipt = true}), expected);
        QCOMPARE(sent(plan, {.listsInQueueOrder = true}), expected);
        QCOMPARE(sent(plan, {.numbersPartitions = true}), expected);
    }

    void orderIsTheDefaultWhereverThereIsOne()
    {
        const auto keepsOrder = [](const Capabilities &can, RedriveAction action = RedriveAction::Republish) {
            return defaultPace(action, can, queued({1, 2})).keepOrder;
        };
        QVERIFY(keepsOrder({}));
        QVERIFY(keepsOrder({.deadLetterQueues = true, .listsInQueueOrder = true}));
        QVERIFY(keepsOrder({.deadLetterQueues = true, .numbersPartitions = true}));
        QVERIFY(!keepsOrder({.deadLetterQueues = true}));
        QVERIFY(!keepsOrder({.deadLetterQueues = true, .listsInQueueOrder = true}, RedriveAction::Remove));
    }
};

QTEST_GUILESS_MAIN(TestBrokerOrder)
#include "tst_brokerorder.moc"
