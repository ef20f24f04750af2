// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/keyhistory.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;

class KeyHistoryTest : public QObject
{
    Q_OBJECT

    //! Its timestamp is its offset.
    static Record stored(qint64 offset, const QByteArray &key, std::optional<QByteArray> value, int partition = 0)
    {
        return {.partition = partition, .offset = offset, .timestamp = offset, .key = key, .value = std::move(value)};
    }

private Q_SLOTS:
    void aLaterRecordOfTheKeyIsNewer_data()
    {
        QTest::addColumn<bool>("hasOffsets");
        QTest::newRow("by offset") << true;
        QTest::newRow("by value") << false;
    }
    void aLaterRecordOfTheKeyIsNewer()
    {
        QFETCH(bool, hasOffsets);
        Record ourCopy = stored(21, "copied", "old");
        ourCopy.headers = {{"x-dlo-redrive-id", "fix-1"_ba}};
        const std::vector log{stored(1, "earlier", "a"), stored(2, "earlier", "b"),
                              stored(3, "both", "a"),    stored(4, "both", "b"),
                              stored(5, "deleted", "a"), stored(6, "deleted", std::nullopt),
                              stored(7, "copied", "a"),  stored(8, "resent", "a"),
                              stored(20, "resent", "a"), ourCopy};
        KeyHistory history;
        for (const quint32 failed : {1U, 2U, 3U, 4U, 6U, 7U}) {
            const Record &record = log[failed];
            history.addCopy(failed, record.key.value_or(QByteArray()), record.value.value_or(QByteArray()),
                            hasOffsets ? KeyHistory::Original{0, record.offset, record.timestamp}
                                       : KeyHistory::Original{.time = 10});
        }
        for (const Record &record : log)
            history.addRecord(record);
        QCOMPARE(history.superseded(), (Finding::Rows{4, 7}));
    }

    void theProducersPartitionerIsRecognised()
    {
        KeyHistory history;
        QVERIFY(!history.follows(Partitioner::Murmur2, 6).has_value());
        for (int number = 0; number < 40; ++number) {
            const QByteArray key = "user-" + QByteArray::number(number);
            history.addRecord(stored(number, key, "v", partitionOfKey(Partitioner::Crc32, key, 6)));
        }
        QCOMPARE(history.follows(Partitioner::Crc32, 6), true);
        QCOMPARE(history.follows(Partitioner::Murmur2, 6), false);
    }
};

QTEST_GUILESS_MAIN(KeyHistoryTest)
#include "tst_keyhistory.moc"
