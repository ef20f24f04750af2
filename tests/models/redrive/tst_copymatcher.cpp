// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/journalrow.h"
#include "redrive/verification/copymatcher.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestCopyMatcher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reusedOffsetIsNoRepeatFailure()
    {
        constexpr EpochMs sentAt = 1'000'000;
        CopyMatcher::Rules rules{.key = Secret("key"_ba)};
        rules.can.deadLetterQueues = true;
        CopyMatcher matcher;
        matcher.setRules(rules);
        matcher.add({.id = 1,
                     .at = sentAt,
                     .queue = u"orders"_s,
                     .transactionId = u"fix-1"_s,
                     .messageId = u"orders@0:3"_s,
                     .content = journalrow::hashOf("sent", rules.key)});
        DeadLetter letter;
        letter.sourceQueue = u"orders"_s;
        letter.sequence = u"3"_s;
        const auto isCopy = [&](const QByteArray &payload, EpochMs failedAt) {
            letter.address = {.queue = u"orders-dlt"_s, .partition = u"0"_s, .partitionId = u"0"_s};
            letter.messageId = u"0:7"_s;
            letter.failedAt = failedAt;
            letter.payload = Slice::of(payload);
            return matcher.match(letter).isCopy;
        };
        QCOMPARE(isCopy("other", sentAt - 1), Observed::Unknown);
        QCOMPARE(isCopy("sent", sentAt - 1), Observed::Yes);
        QCOMPARE(isCopy("rewritten", sentAt), Observed::Yes);

        // The source timestamp shows that the offset may have been another record's.
        letter.enqueuedAt = sentAt - 20;
        QCOMPARE(isCopy("sent", sentAt - 1), Observed::Unknown);
        letter.enqueuedAt = sentAt + 5000;
        QCOMPARE(isCopy("other", sentAt + 6000), Observed::Unknown);
        QCOMPARE(isCopy("sent", sentAt + 6000), Observed::Yes);
        letter.enqueuedAt = sentAt + 5;
        QCOMPARE(isCopy("rewritten", sentAt + 6000), Observed::Yes);
        letter.enqueuedAt.reset();

        // The writer may give a repeat failure an old timestamp.
        QCOMPARE(isCopy("sent", 1), Observed::Yes);
        QCOMPARE(isCopy("rewritten", 1), Observed::Unknown);
        QVERIFY(!matcher.latestSendTime(letter));
        letter.transactionId = u"fix-1"_s;
        QCOMPARE(isCopy("rewritten", 1), Observed::Yes);
        letter.sequence = u"2"_s; // perhaps of an earlier redrive
        QCOMPARE(isCopy("sent", 1), Observed::Unknown);

        // A position in another topic does not rule out a copy that was forwarded without its headers.
        letter.transactionId.clear();
        QCOMPARE(isCopy("sent", sentAt), Observed::No);
        letter.sourceQueue = u"orders-repartition"_s;
        for (const EpochMs at : {EpochMs(1), sentAt}) {
            QCOMPARE(isCopy("sent", at), Observed::Unknown);
            QCOMPARE(isCopy("other", at), Observed::No);
        }
    }
};

QTEST_GUILESS_MAIN(TestCopyMatcher)
#include "tst_copymatcher.moc"
