// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/keyplacement.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;

class KeyPlacementTest : public QObject
{
    Q_OBJECT

    static void addKeys(KeyPlacement &placement, Partitioner partitioner, const std::vector<RecordHeader> &headers = {})
    {
        for (int number = 0; number < 40; ++number) {
            const QByteArray key = "user-" + QByteArray::number(number);
            placement.add({.partition = predictedPartition(partitioner, key, 6), .key = key, .headers = headers});
        }
    }

private Q_SLOTS:
    void theProducersPartitionerIsRecognised()
    {
        for (const Partitioner used : {Partitioner::Murmur2, Partitioner::Crc32, Partitioner::Fnv1a}) {
            KeyPlacement placement;
            QCOMPARE(placement.bestFit(used, 6).partitioner, used);
            QVERIFY(!placement.bestFit(used, 6).matchesProducers.has_value());
            addKeys(placement, used);
            QCOMPARE(placement.bestFit(Partitioner::Murmur2, 6).partitioner, used);
            QCOMPARE(placement.bestFit(Partitioner::Murmur2, 6).matchesProducers, true);
        }
    }

    void unknownPartitionerLeavesThePreferredOne()
    {
        KeyPlacement placement;
        addKeys(placement, Partitioner::Crc32);
        addKeys(placement, Partitioner::Murmur2);
        QCOMPARE(placement.bestFit(Partitioner::Fnv1a, 6).partitioner, Partitioner::Fnv1a);
        QCOMPARE(placement.bestFit(Partitioner::Fnv1a, 6).matchesProducers, false);
    }

    void copiesCountOnlyWhereTheProducersLeaveADoubt()
    {
        KeyPlacement placement;
        addKeys(placement, Partitioner::Crc32, {{"x-dlo-redrive-id", "1"}});
        QCOMPARE(placement.bestFit(Partitioner::Murmur2, 6).partitioner, Partitioner::Crc32);
        addKeys(placement, Partitioner::Fnv1a);
        QCOMPARE(placement.bestFit(Partitioner::Murmur2, 6).partitioner, Partitioner::Fnv1a);
    }
};

QTEST_GUILESS_MAIN(KeyPlacementTest)
#include "tst_keyplacement.moc"
