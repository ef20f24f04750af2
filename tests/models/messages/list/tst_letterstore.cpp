// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterstore.h"

#include "support/fakebroker.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::sampleLetter;

class LetterStoreTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsEachOnce();
    void removesAndFinds();
    void replaces();
    void findsSiblings();
    void findsSiblingsOfWhatIsThere();
    void spreadsMessagesWithoutTransactionIds();
};

void LetterStoreTest::spreadsMessagesWithoutTransactionIds()
{
    QSet<quint32> hashes;
    for (int row = 0; row < 1000; ++row)
        hashes.insert(LetterBlock::messageHashOf({.rowId = QString::number(row), .queue = u"orders"_s}));
    QCOMPARE(hashes.size(), 1000);
}

void LetterStoreTest::keepsEachOnce()
{
    LetterStore store;
    QCOMPARE(store.append({sampleLetter(1), sampleLetter(2), sampleLetter(1)}), 2);
    QCOMPARE(store.append({sampleLetter(2), sampleLetter(3)}), 1);
    QCOMPARE(store.size(), 3);
    QCOMPARE(store.at(2).transactionId, u"tx-3"_s);
    // Same transaction id, another group, another failure time: other letters.
    auto later = sampleLetter(3);
    later.failedAt = *later.failedAt + 1;
    QCOMPARE(store.append({sampleLetter(3, u"orders"_s, u"audit"_s), later}), 2);
    store.clear();
    QCOMPARE(store.size(), 0);
    QCOMPARE(store.find(sampleLetter(1).key()), -1);
}

void LetterStoreTest::removesAndFinds()
{
    LetterStore store;
    store.append({sampleLetter(1), sampleLetter(2), sampleLetter(3), sampleLetter(4)});
    store.removeRows({1});
    QCOMPARE(store.find(sampleLetter(1).key()), 0);
    QCOMPARE(store.find(sampleLetter(2).key()), -1);
    QCOMPARE(store.find(sampleLetter(3).key()), 1);
    QCOMPARE(store.find(sampleLetter(4).key()), 2);
    store.removeRows({0, 2});
    QCOMPARE(store.counts().values(), QList<qint64>{1});
    QCOMPARE(store.size(), 1);
    QCOMPARE(store.find(sampleLetter(3).key()), 0);
    QCOMPARE(store.append({sampleLetter(1)}), 1);
    QCOMPARE(store.find(sampleLetter(1).key()), 1);
}

void LetterStoreTest::replaces()
{
    LetterStore store;
    store.append({sampleLetter(1)});
    auto letter = sampleLetter(1);
    letter.error = u"other"_s;
    store.replaceAt(0, LetterEntry::of(letter));
    QCOMPARE(store.at(0).error, u"other"_s);
    QCOMPARE(store.find(letter.key()), 0);
}

void LetterStoreTest::findsSiblings()
{
    LetterStore store;
    auto elsewhere = sampleLetter(1, u"orders"_s, u"audit"_s);
    elsewhere.address.partitionId = u"other"_s;
    store.append({sampleLetter(1), sampleLetter(1, u"orders"_s, u"audit"_s), sampleLetter(2, u"orders"_s, u"audit"_s),
                  sampleLetter(1, u"emails"_s, u"audit"_s), elsewhere});
    const auto siblings = store.siblings(store.at(0).key());
    QCOMPARE(siblings.size(), 1U);
    QVERIFY(siblings[0] == store.entry(1));
}

//! Whatever came and went since the first question.
void LetterStoreTest::findsSiblingsOfWhatIsThere()
{
    LetterStore store;
    std::vector<DeadLetter> all;
    const QStringList groups{u"billing"_s, u"audit"_s, u"ship"_s};
    const auto add = [&](int number, const QString &group) {
        all.push_back(sampleLetter(number, u"orders"_s, group));
        store.append({all.back()});
    };
    const auto check = [&] {
        for (const auto &entry : store.entries()) {
            std::vector<LetterEntry> expected;
            for (const auto &other : store.entries()) {
                if (other.transactionId() == entry.transactionId() && other.group() != entry.group())
                    expected.push_back(other);
            }
            if (store.siblings(entry.key()) != expected)
                return false;
        }
        return true;
    };
    for (int number = 0; number < 30; ++number) {
        for (int group = 0; group < number % 4 && group < 3; ++group)
            add(number, groups[group]);
        if (number % 3 == 0)
            QVERIFY(check());
        if (const auto row = all.empty() ? -1 : store.find(all[all.size() / 2].key()); number % 5 == 0 && row >= 0)
            store.removeRows({row});
    }
    QVERIFY(check());
    std::vector<qsizetype> gone;
    for (qsizetype row = 0; row < store.size(); row += 3)
        gone.push_back(row);
    store.removeRows(gone);
    QVERIFY(check());
    store.append(all); // those that went come again, at the end
    QVERIFY(check());
    store.clear();
    QVERIFY(store.siblings(all.front().key()).empty());
    store.append(all);
    QVERIFY(check());
}

QTEST_GUILESS_MAIN(LetterStoreTest)
#include "tst_letterstore.moc"
