// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/copyindex.h"

#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::sampleLetter;
using Found = std::optional<CopyIndex::Found>;

//! Which sending a dead letter was.
class CopyIndexTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void byIds_data();
    void byIds();
    void byRedriveIdWithoutSource();
    void theLastOfSeveral();
    void everyGroup();
    void removed();
    void letGo();
    void byContent_data();
    void byContent();
    void contentOfSeveral();
    void contentOfSeveralLetters();
    void contentAgainAfterItWasFound();
    void contentOfIdsIsNotAsked();
    void manyOfOneContent();

private:
    static constexpr EpochMs sentAt = 1'796'000'000'000;

    static CopyIndex::Copy sent(qint64 id)
    {
        return {.id = id,
                .at = sentAt,
                .queue = u"orders"_s,
                .transactionId = u"new-%1"_s.arg(id),
                .messageId = u"mid-%1"_s.arg(id),
                .from = sampleLetter(int(id)).key()};
    }
    static CopyIndex::Copy untold(qint64 id, const QByteArray &content = "hash")
    {
        auto made = sent(id);
        made.transactionId.clear();
        made.messageId.clear();
        made.content = content;
        return made;
    }
    static DeadLetter dead(const QString &transactionId, EpochMs after = 5000)
    {
        DeadLetter letter = sampleLetter(77);
        letter.transactionId = transactionId;
        letter.messageId = u"other"_s;
        letter.failedAt = sentAt + after;
        return letter;
    }
};

void CopyIndexTest::byIds_data()
{
    QTest::addColumn<DeadLetter>("letter");
    QTest::addColumn<Found>("found");
    const Found byTransaction(CopyIndex::Found{.id = 1, .by = MatchedBy::TransactionId});
    const Found byMessage(CopyIndex::Found{.id = 1, .by = MatchedBy::MessageId});
    QTest::newRow("its transaction id") << dead(u"new-1"_s) << byTransaction;
    QTest::newRow("another one") << dead(u"new-2"_s) << Found();
    auto letter = dead(u"other"_s);
    letter.messageId = u"mid-1"_s;
    QTest::newRow("its message id") << letter << byMessage;
    letter = dead({});
    letter.messageId.clear();
    QTest::newRow("no ids") << letter << Found();
    letter = dead(u"new-1"_s);
    letter.address.queue = u"orders-2"_s;
    QTest::newRow("in another queue") << letter << Found();
    letter = dead(u"new-1"_s);
    letter.address.group = u"mail"_s;
    QTest::newRow("in another group") << letter << byTransaction;
    letter = dead(u"new-1"_s);
    letter.address.partitionId = u"elsewhere"_s;
    QTest::newRow("in another partition") << letter << byTransaction;
    const EpochMs original = sent(1).from.failedAt - sentAt;
    QTest::newRow("before its original") << dead(u"new-1"_s, std::min(original, -repeatmatch::clockTolerance) - 1)
                                         << Found();
    QTest::newRow("before it was sent, by a clock that is behind")
        << dead(u"new-1"_s, -repeatmatch::clockTolerance) << byTransaction;
    letter = dead(u"new-1"_s);
    letter.failedAt.reset();
    QTest::newRow("not told when") << letter << byTransaction;
    letter = sampleLetter(1);
    letter.messageId = u"mid-1"_s;
    letter.failedAt = sampleLetter(1).failedAt;
    QTest::newRow("the letter that was sent, still there") << letter << Found();
}

void CopyIndexTest::byIds()
{
    QFETCH(DeadLetter, letter);
    QFETCH(Found, found);
    CopyIndex sendings;
    QCOMPARE(sendings.find(letter), Found());
    sendings.add(sent(1));
    QCOMPARE(sendings.find(letter), found);
    QCOMPARE(sendings.find(letter), found); // asking changes nothing
}

//! Sent twice under one id: the later one is what died, unless it was sent after that.
void CopyIndexTest::byRedriveIdWithoutSource()
{
    CopyIndex letters;
    letters.add(sent(1));
    DeadLetter letter = dead(u"new-1"_s);
    letter.address = {.queue = u"marked-by-hand"_s};
    QVERIFY(letters.find(letter) == Found({.id = 1, .by = MatchedBy::TransactionId}));
    letter.sourceQueue = u"elsewhere"_s;
    QVERIFY(!letters.find(letter));
}

void CopyIndexTest::theLastOfSeveral()
{
    CopyIndex sendings;
    for (const auto &[id, at] : {std::pair(1, sentAt), {2, sentAt + 600'000}, {3, sentAt + 300'000}}) {
        auto one = sent(id);
        one.transactionId = u"same"_s;
        one.at = at;
        sendings.add(one);
    }
    QCOMPARE(sendings.find(dead(u"same"_s, 700'000))->id, 2);
    QCOMPARE(sendings.find(dead(u"same"_s, 400'000))->id, 3);
    QCOMPARE(sendings.find(dead(u"same"_s, 100))->id, 1);
}

//! One copy may die in each of several groups: it is the same sending.
void CopyIndexTest::everyGroup()
{
    CopyIndex sendings;
    sendings.add(sent(1));
    for (const QString &group : {u"billing"_s, u"mail"_s, u"search"_s}) {
        auto letter = dead(u"new-1"_s);
        letter.address.group = group;
        QCOMPARE(sendings.find(letter)->id, 1);
    }
}

void CopyIndexTest::removed()
{
    CopyIndex sendings;
    sendings.add(sent(1));
    sendings.add(sent(1)); // as it is read again
    sendings.add(sent(2));
    QCOMPARE(sendings.size(), 2);
    QCOMPARE(sendings.sent(1).transactionId, u"new-1"_s);
    sendings.remove(1);
    sendings.remove(1);
    sendings.remove(99);
    QCOMPARE(sendings.size(), 1);
    QVERIFY(!sendings.find(dead(u"new-1"_s)));
    QVERIFY(sendings.find(dead(u"new-2"_s)));
    sendings.remove(2);
    QVERIFY(sendings.isEmpty());
}

void CopyIndexTest::letGo()
{
    CopyIndex sendings;
    for (int i = 1; i <= 4; ++i) {
        auto one = sent(i);
        one.at += i * EpochMs(1000);
        one.queue = i < 4 ? u"orders"_s : u"emails"_s;
        sendings.add(one);
    }
    QCOMPARE(sendings.earliest(u"orders"_s), std::optional(sentAt + 1000));
    QVERIFY(!sendings.earliest(u"none"_s));
}

void CopyIndexTest::byContent_data()
{
    QTest::addColumn<DeadLetter>("letter");
    QTest::addColumn<bool>("asked");
    QTest::addColumn<bool>("is");
    QTest::newRow("after it was sent") << dead(u"who knows"_s) << true << true;
    QTest::newRow("at that moment") << dead(u"who knows"_s, 0) << true << true;
    // Tolerance would take another letter of the same content that died just before.
    QTest::newRow("before it was sent") << dead(u"who knows"_s, -1) << false << false;
    auto letter = dead(u"who knows"_s);
    letter.failedAt.reset();
    QTest::newRow("not told when") << letter << false << false;
    letter = dead(u"who knows"_s);
    letter.payload = {};
    QTest::newRow("without a payload") << letter << false << false;
    letter = dead(u"who knows"_s);
    letter.address.queue = u"emails"_s;
    QTest::newRow("in another queue") << letter << false << false;
    letter = dead(sampleLetter(1).transactionId);
    letter.address.partitionId = sampleLetter(1).address.partitionId;
    letter.address.group = u"mail"_s;
    QTest::newRow("the original, of another group") << letter << true << false;
}

void CopyIndexTest::byContent()
{
    QFETCH(DeadLetter, letter);
    QFETCH(bool, asked);
    QFETCH(bool, is);
    CopyIndex sendings;
    QVERIFY(!sendings.needsContent(letter));
    sendings.add(untold(1));
    QVERIFY(!sendings.find(letter));
    QCOMPARE(sendings.needsContent(letter), asked);
    const Found found(CopyIndex::Found{.id = 1, .by = MatchedBy::Content});
    if (asked)
        QCOMPARE(sendings.findByContent(letter, "hash"), is ? found : Found());
    QVERIFY(!sendings.findByContent(letter, "another"));
}

void CopyIndexTest::contentOfSeveral()
{
    CopyIndex sendings;
    sendings.add(untold(1));
    sendings.add(untold(2));
    QVERIFY(!sendings.findByContent(dead(u"x"_s), "hash"));
    auto elsewhere = untold(3, "third");
    elsewhere.queue = u"emails"_s;
    sendings.add(elsewhere);
    sendings.add(untold(4, "third"));
    QCOMPARE(sendings.findByContent(dead(u"x"_s), "third")->id, 4);
    sendings.remove(2);
    QCOMPARE(sendings.findByContent(dead(u"x"_s), "hash")->id, 1);
}

void CopyIndexTest::contentOfSeveralLetters()
{
    CopyIndex sendings;
    sendings.add(untold(1));
    QVERIFY(sendings.findByContent(dead(u"x"_s), "hash"));
    QVERIFY(sendings.findByContent(dead(u"x"_s), "hash")); // the same one, listed again
    auto inAnotherGroup = dead(u"x"_s);
    inAnotherGroup.address.group = u"mail"_s;
    QVERIFY(sendings.findByContent(inAnotherGroup, "hash")); // the same message
    QVERIFY(!sendings.findByContent(dead(u"y"_s), "hash"));
    QVERIFY(!sendings.findByContent(dead(u"x"_s), "hash"));
}

void CopyIndexTest::contentAgainAfterItWasFound()
{
    CopyIndex sendings;
    sendings.add(untold(1));
    QCOMPARE(sendings.findByContent(dead(u"x"_s), "hash")->id, 1);
    sendings.remove(1);
    QVERIFY(!sendings.findByContent(dead(u"x"_s), "hash"));
    auto again = untold(2);
    again.at += 60'000;
    sendings.add(again);
    QVERIFY(!sendings.findByContent(dead(u"x"_s), "hash")); // of the first one
    QCOMPARE(sendings.findByContent(dead(u"y"_s, 61'000), "hash")->id, 2);
}

void CopyIndexTest::contentOfIdsIsNotAsked()
{
    CopyIndex sendings;
    auto one = sent(1);
    one.content = "hash";
    sendings.add(one);
    QVERIFY(!sendings.needsContent(dead(u"x"_s)));
    QVERIFY(!sendings.findByContent(dead(u"x"_s), "hash"));
    auto unknown = untold(2, {});
    sendings.add(unknown);
    QVERIFY(!sendings.needsContent(dead(u"x"_s)));
}

//! Equal ones cost no more than different ones.
void CopyIndexTest::manyOfOneContent()
{
    CopyIndex sendings;
    constexpr int many = test::scaled(10'000, 100'000);
    for (int i = 1; i <= many; ++i)
        sendings.add(untold(i));
    const auto letter = dead(u"x"_s);
    for (int i = 0; i < many; ++i)
        QVERIFY(!sendings.findByContent(letter, "hash"));
    for (int i = 1; i <= many; ++i)
        sendings.remove(i);
    QVERIFY(sendings.isEmpty());
    QVERIFY(!sendings.needsContent(letter));
}

QTEST_GUILESS_MAIN(CopyIndexTest)
#include "tst_copyindex.moc"
#include "support/scale.h"
