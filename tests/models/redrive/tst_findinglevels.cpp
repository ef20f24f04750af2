// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/queenworld.h"
#include "support/fakebroker.h"

#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! A finding is a warning only where its harm can occur.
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

    static Findings findingsOf(std::vector<DeadLetter> sent, const std::vector<DeadLetter> &left,
                               std::vector<ConsumerGroup> groups)
    {
        FakeBroker broker;
        std::vector<DeadLetter> all = sent;
        all.insert(all.end(), left.begin(), left.end());
        broker.setLetters(all);
        broker.setGroups(std::move(groups));
        Operator who;
        const RedrivePlan plan{
            .action = RedriveAction::Replay, .letters = std::move(sent), .pace = {.keepOrder = true}};
        return who.preflight(plan, broker)->report().findings;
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
            const Findings found = await(Overtaking::describe(check.result(sent), nullptr, sent));
            QCOMPARE(found.warnsOf(finding::overtakes) ? found.find(finding::overtakes)->rows() : Finding::Rows(),
                     expected);
        }
    }

    void onlyANamedPartitionHasAnOrder()
    {
        for (const QString &partition : {u"Default"_s, u"customer-1"_s}) {
            const Findings found = findingsOf({inPartition(1, partition), inPartition(3, partition)},
                                              {inPartition(2, partition)}, {group(u"billing"_s)});
            QCOMPARE(found.find(finding::overtakes)->rows(), Finding::Rows{1});
            QCOMPARE(found.warnings(), partition == u"Default" ? 0 : 1);
        }
    }

    void groupsThatDidNotFailAreNamed()
    {
        const std::vector groups{group(u"billing"_s), group(u"audit"_s), group(u"search"_s)};
        const Findings found = findingsOf(
            {inPartition(1, u"a"_s), inPartition(2, u"b"_s), inPartition(2, u"b"_s, u"audit"_s)}, {}, groups);
        QVERIFY(found.warnsOf(finding::allGroups));
        const QString text = found.find(finding::allGroups)->text();
        QVERIFY2(text.endsWith(u"twice: audit (1), search (2)."), qPrintable(text));
        const Findings allFailed
            = findingsOf({inPartition(2, u"b"_s), inPartition(2, u"b"_s, u"audit"_s)}, {}, {groups[0], groups[1]});
        QCOMPARE(allFailed.warnings(), 0);
    }

    void aConflatingOrDeletedGroupIsAWarning()
    {
        ConsumerGroup conflating = group(u"billing"_s);
        conflating.conflates = true;
        QVERIFY(findingsOf({inPartition(1, u"a"_s)}, {}, {conflating}).warnsOf(finding::conflatingGroup));
        QVERIFY(findingsOf({inPartition(1, u"a"_s)}, {}, {}).warnsOf(finding::groupMissing));
    }
};

QTEST_GUILESS_MAIN(FindingLevelsTest)
#include "tst_findinglevels.moc"
