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

    //! Its timestamp is its offset.
    static Record stored(qint64 offset, const QByteArray &key, std::optional<QByteArray> value, int partition = 0)
    {
        return {.partition = partition, .offset = offset, .timestamp = offset, .key = key, .value = std::move(value)};
    }

private Q_SLOTS:
    void theProducersPartitionerIsRecognised()
    {
        KeyPlacement placement;
        QVERIFY(!placement.follows(Partitioner::Murmur2, 6).has_value());
        for (int number = 0; number < 40; ++number) {
            const QByteArray key = "user-" + QByteArray::number(number);
            placement.add(stored(number, key, "v", partitionOfKey(Partitioner::Crc32, key, 6)));
        }
        QCOMPARE(placement.follows(Partitioner::Crc32, 6), true);
        QCOMPARE(placement.follows(Partitioner::Murmur2, 6), false);
    }
};

QTEST_GUILESS_MAIN(KeyPlacementTest)
#include "tst_keyplacement.moc"
