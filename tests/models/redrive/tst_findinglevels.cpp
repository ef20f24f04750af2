// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/queenworld.h"
#include "support/fakebroker.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! A finding is a harm only where that can occur, and only for the messages concerned.
class FindingLevelsTest : public QObject
{
    Q_OBJECT

    static DeadLetter record(int offset, std::optional<QByteArray> key)
    {
        DeadLetter letter{.rowId = u"0:%1"_s.arg(offset),
                          .messageId = u"0:%1"_s.arg(offset),
                          .address = {.queue = u"orders-dlt"_s, .partition = u"0"_s, .partitionId = u"0"_s},
                          .sourceQueue = u"orders"_s,
                          .sequence = QString::number(offset)};
        if (key)
            letter.headers.push_back({recordKeyRow, u"record"_s, std::move(key)});
        return letter;
    }

    static DeadLetter inPartition(int offset, const QString &partition, const QString &group = u"billing"_s)
    {
        DeadLetter letter = sampleLetter(offset, u"orders"_s, group);
        letter.address.partition = partition;
        letter.address.partitionId = u"id-"_s + partition;
        letter.sequence = QString::number(offset);
        return letter;
    }

    static DeadLetter with(const QByteArray &payload, DeadLetter letter)
    {
        letter.payload = Slice::of(payload);
        return letter;
    }

    static QByteArray order(int number, const QByteArray &status)
    {
        const QJsonObject payload{{u"orderId"_s, u"A-%1"_s.arg(100 + number)},
                                  {u"status"_s, QString::fromLatin1(status)}};
        return QJsonDocument(payload).toJson(QJsonDocument::Compact);
    }

    static Findings findingsOf(const RedrivePlan &plan, const std::vector<DeadLetter> &left,
                               std::vector<ConsumerGroup> groups, bool isLoaded = false)
    {
        FakeBroker broker;
        std::vector<DeadLetter> all(plan.letters.begin(), plan.letters.end());
        all.insert(all.end(), left.begin(), left.end());
        broker.setLetters(all);
        broker.setGroups(std::move(groups));
        broker.setQueues({{.name = u"orders"_s}});
        Operator who;
        Preflight preflight(plan, who.origin, who.journal);
        preflight.setBroker(&broker);
        if (isLoaded) {
            preflight.setMode(Preflight::Mode::Preview);
            preflight.setListed({std::make_shared<EntryList>(LetterEntry::ofAll(all)), LoadedList::Coverage::Queues});
        }
        QCoro::waitFor(preflight.runToEnd());
        return preflight.report().findings;
    }

    static RedrivePlan replayOf(PlannedLetters letters)
    {
        return {.action = RedriveAction::Replay, .letters = std::move(letters), .pace = {.keepOrder = true}};
    }

    static Finding::Rows harmed(const Findings &found, const FindingType &type)
    {
        return found.hasHarm(type) ? found.find(type)->rows() : Finding::Rows();
    }

    static ConsumerGroup group(const QString &name) { return {.name = name, .queue = u"orders"_s}; }

private Q_SLOTS:
    void recordsOvertakeOnlyTheirOwnKey()
    {
        QRandomGenerator random(53);
        for (int round = 0; round < 200; ++round) {
            OvertakeCheck check(RedriveLanes::Order::OfLog);
            std::vector<DeadLetter> sent;
            QSet<int> leftKeys;
            Finding::Rows expected;
            for (int offset = 0; offset < 12; ++offset) {
                const int key = random.bounded(8);
                const DeadLetter letter
                    = record(offset, key == 0 ? std::nullopt : std::optional(QByteArray::number(key)));
                if (random.bounded(3) == 0) {
                    check.addLeft(letter);
                    leftKeys.insert(key);
                    continue;
                }
                if (key != 0 && leftKeys.contains(key))
                    expected.push_back(quint32(sent.size()));
                check.addSent(letter, quint32(sent.size()));
                sent.push_back(letter);
            }
            QCOMPARE(Finding::about(finding::overtakes, check.result(sent).sameKey.certain).rows(), expected);
        }
    }

    void withoutAFieldOnlyANamedPartitionHasAnOrder()
    {
        for (const QString &partition : {u"Default"_s, u"customer-1"_s}) {
            const Findings found
                = findingsOf(replayOf({with("[1]", inPartition(1, partition)), with("[3]", inPartition(3, partition))}),
                             {inPartition(2, partition)}, {group(u"billing"_s)});
            QCOMPARE(found.find(finding::overtakes)->rows(), Finding::Rows{1});
            QCOMPARE(found.hasHarm(finding::overtakes), partition != u"Default");
        }
    }

    void onlyTheSameOrderIsOvertaken_data()
    {
        QTest::addColumn<QString>("partition");
        QTest::addColumn<QByteArray>("left");
        QTest::addColumn<Finding::Rows>("expected");
        QTest::newRow("another order") << u"eu"_s << order(9, "CREATED") << Finding::Rows();
        QTest::newRow("its predecessor") << u"eu"_s << order(1, "CREATED") << Finding::Rows{1};
        QTest::newRow("unnamed partition") << u"Default"_s << order(1, "CREATED") << Finding::Rows{1};
        QTest::newRow("an equal payload") << u"eu"_s << order(1, "PAID") << Finding::Rows();
        QTest::newRow("unreadable, in a shard") << u"eu"_s << "broken"_ba << Finding::Rows();
        QTest::newRow("unreadable, in the order's partition") << u"order-A-101"_s << "broken"_ba << Finding::Rows{1};
    }
    void onlyTheSameOrderIsOvertaken()
    {
        QFETCH(const QString, partition);
        QFETCH(const QByteArray, left);
        const RedrivePlan plan = replayOf(
            {with(order(0, "PAID"), inPartition(2, partition)), with(order(1, "PAID"), inPartition(3, partition))});
        const DeadLetter later = with(order(0, "SHIPPED"), inPartition(4, partition));
        for (const bool isLoaded : {false, true}) {
            const Findings found
                = findingsOf(plan, {with(left, inPartition(1, partition)), later}, {group(u"billing"_s)}, isLoaded);
            QTEST(harmed(found, finding::overtakes), "expected");
            QCOMPARE(found.find(finding::overtakes)->queue(), u"orders"_s);
        }
    }

    void aMessageThatWasSentEarlierIsNotOvertaken()
    {
        const DeadLetter earlier = with(order(1, "CREATED"), inPartition(1, u"eu"_s));
        const RedrivePlan plan
            = replayOf(PlannedLetters::resumed({with(order(1, "PAID"), inPartition(2, u"eu"_s))}, {earlier.key()}));
        for (const bool isLoaded : {false, true})
            QVERIFY(!findingsOf(plan, {earlier}, {group(u"billing"_s)}, isLoaded).contains(finding::overtakes));
    }

    void aFailedCopyHasLostItsPlaceOnlyInItsOwnOrder()
    {
        DeadLetter copy = with(order(1, "CREATED"), inPartition(1, u"eu"_s));
        copy.transactionId = u"dlq:1"_s;
        const RedrivePlan plan = replayOf(
            {with(order(0, "PAID"), inPartition(2, u"eu"_s)), with(order(1, "PAID"), inPartition(3, u"eu"_s))});
        QCOMPARE(harmed(findingsOf(plan, {copy}, {group(u"billing"_s)}), finding::orderAfterRedrive), Finding::Rows{1});
    }

    void onlyMessagesThatAGroupDidNotFailAreRepeats()
    {
        const std::vector groups{group(u"billing"_s), group(u"audit"_s), group(u"search"_s)};
        const RedrivePlan plan = replayOf({inPartition(1, u"a"_s), inPartition(2, u"b"_s)});
        const DeadLetter sibling = inPartition(2, u"b"_s, u"audit"_s);
        for (const bool isLoaded : {false, true}) {
            const Findings found = findingsOf(plan, {sibling}, groups, isLoaded);
            QCOMPARE(harmed(found, finding::allGroups), (Finding::Rows{0, 1}));
            const Finding &repeats = *found.find(finding::allGroups);
            QVERIFY2(repeats.text().endsWith(u"twice: audit (1), search (2)."), qPrintable(repeats.text()));
            QCOMPARE(repeats.subjects(), (QStringList{u"audit"_s, u"search"_s}));
            QCOMPARE(harmed(findingsOf(plan, {sibling}, {groups[0], groups[1]}, isLoaded), finding::allGroups),
                     Finding::Rows{0});
        }
        QCOMPARE(findingsOf(replayOf({plan.letters[1], sibling}), {}, {groups[0], groups[1]}).warnings(), 0);
    }

    void aConflatingOrDeletedGroupIsAHarm()
    {
        ConsumerGroup conflating = group(u"billing"_s);
        conflating.conflates = true;
        const RedrivePlan plan = replayOf({inPartition(1, u"a"_s)});
        QCOMPARE(harmed(findingsOf(plan, {}, {conflating}), finding::conflatingGroup), Finding::Rows{0});
        QCOMPARE(harmed(findingsOf(plan, {}, {}), finding::groupMissing), Finding::Rows{0});
    }

    void groupsThatAreNotListedAreAHarmUnlessThatIsForbidden()
    {
        const RedrivePlan plan = replayOf({inPartition(1, u"a"_s)});
        for (const ErrorKind kind : {ErrorKind::Unavailable, ErrorKind::Forbidden}) {
            FakeBroker broker;
            broker.setLetters({plan.letters[0]});
            broker.setQueues({{.name = u"orders"_s}});
            broker.groupLists.failNext({.kind = kind}); // for the transaction IDs
            broker.groupLists.failNext({.kind = kind});
            Operator who;
            const Findings found = who.preflight(plan, broker)->report().findings;
            QVERIFY(found.contains(finding::groupsUnchecked));
            QCOMPARE(found.hasHarm(finding::checkFailed), kind == ErrorKind::Unavailable);
        }
    }

    void aSourceThatStopsAnsweringHasFailed()
    {
        QueenWorld world(practice::Profile::Raft2);
        world.bury(u"old"_s, order(0, "PAID"), {u"billing"_s});
        const RedrivePlan plan = replayOf(world.letters());
        const SourceHistory::Request request{.queue = world.queue,
                                             .failedCount = 1,
                                             .failed = [&plan](std::size_t at) { return plan.letters[at]; },
                                             .take = [](const std::vector<SourceEvent> &) {},
                                             .progressed = [](qint64) {}};
        QVERIFY(!await(world.client->sourceHistory()->read(request)).hasFailed);
        world.server.arm(practice::Fault::Truncated, 100);
        QVERIFY(await(world.client->sourceHistory()->read(request)).hasFailed);
    }

    void onlyARedriveLeavesOutRepeats()
    {
        const QByteArray event = R"({"eventId":"e-1"})";
        RedrivePlan plan{.action = RedriveAction::Republish,
                         .letters = {with(event, inPartition(1, u"a"_s)), with(event, inPartition(2, u"a"_s))}};
        QCOMPARE(harmed(findingsOf(plan, {}, {}), finding::originalAndCopy), Finding::Rows{1});
        plan.to = Destination{u"archive"_s, u"a"_s};
        QCOMPARE(harmed(findingsOf(plan, {}, {}), finding::originalAndCopy), Finding::Rows{1});
        QCOMPARE(harmed(findingsOf(plan, {}, {}), finding::newQueue), (Finding::Rows{0, 1}));
        plan.removeOriginal = false;
        QVERIFY(!findingsOf(plan, {}, {}).contains(finding::originalAndCopy));
        plan = {.action = RedriveAction::Push, .letters = plan.letters};
        QVERIFY(!findingsOf(plan, {}, {}).contains(finding::originalAndCopy));
    }

    void aPlanWithoutItsPayloadsIsCompared_data()
    {
        QTest::addColumn<bool>("isEncrypted");
        QTest::newRow("left in a large file") << false;
        QTest::newRow("left out because they are encrypted") << true;
    }
    void aPlanWithoutItsPayloadsIsCompared()
    {
        QFETCH(const bool, isEncrypted);
        QueenWorld world(practice::Profile::Pg16, isEncrypted);
        const QStringList ids{u"stays"_s, u"overtakes"_s, u"other"_s, u"repeat"_s};
        const QByteArray event = R"({"eventId":"e-1","orderId":"A-101"})";
        const QByteArrayList payloads{order(0, "CREATED"), order(0, "PAID"), event, event};
        for (qsizetype at = 0; at < ids.size(); ++at)
            world.bury(ids[at], payloads[at], {u"billing"_s});
        const std::vector<DeadLetter> listed = world.letters();
        const auto listedAs
            = [&listed](const QString &id) { return *std::ranges::find(listed, id, &DeadLetter::transactionId); };
        std::vector<DeadLetter> planned;
        for (const QString &id : ids.mid(1))
            planned.emplace_back(listedAs(id)).payload = {};
        RedrivePlan plan = replayOf(planned);
        if (!isEncrypted)
            plan.whole = [&listedAs](const DeadLetter &letter) { return listedAs(letter.transactionId); };
        Operator who;
        const Findings found = who.preflight(plan, *world.client)->report().findings;
        QCOMPARE(harmed(found, finding::overtakes), Finding::Rows{0});
        QCOMPARE(harmed(found, finding::originalAndCopy), Finding::Rows{2});
    }

    void aNewerEventIsFoundBehindManyPages()
    {
        constexpr int others = 2400;
        QueenWorld world(practice::Profile::Raft2);
        world.bury(u"old"_s, order(0, "PAID"), {u"billing"_s});
        world.bury(u"current"_s, order(1, "PAID"), {u"billing"_s});
        QByteArrayList items;
        for (int number = 0; number <= others; ++number)
            items += R"({"queue":"refunds","partition":"p","payload":)"
                + order(number == 0 ? 0 : number + 1, "CANCELLED") + '}';
        HttpClient http;
        QVERIFY(await(http.send({.verb = "POST",
                                 .url = world.server.url().resolved(QUrl(u"/api/v1/push"_s)),
                                 .headers = {{"Content-Type", "application/json"}},
                                 .body = R"({"items":[)" + items.join(',') + "]}"})));
        const RedrivePlan plan = replayOf(world.letters());
        Operator who;
        const PreflightReport report = who.preflight(plan, *world.client)->report();
        const Finding::Rows rows = harmed(report.findings, finding::newerRecord);
        QCOMPARE(rows.size(), 1U);
        QCOMPARE(plan.letters[rows[0]].transactionId, u"old"_s);
        QVERIFY(!report.findings.contains(finding::newerUnchecked));
        QCOMPARE(report.sourceRead, others + 3);

        Preflight cancelled(plan, who.origin, who.journal);
        cancelled.setBroker(world.client.get());
        connect(&cancelled, &Preflight::progressed, this, [&cancelled] {
            if (cancelled.report().sourceRead > 0)
                cancelled.cancel();
        });
        QCoro::waitFor(cancelled.runToEnd());
        QCOMPARE(cancelled.state(), Preflight::State::Stopped);
        QVERIFY(cancelled.report().sourceRead < others);
    }
};

QTEST_GUILESS_MAIN(FindingLevelsTest)
#include "tst_findinglevels.moc"
