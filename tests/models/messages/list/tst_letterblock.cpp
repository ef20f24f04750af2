// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/letterentry.h"
#include "brokers/blocks/packedtext.h"
#include "messages/list/serialindex.h"
#include "brokers/blocks/spillfile.h"
#include "support/scale.h"
#include "support/seed.h"
#include "support/system.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>

#include <limits>
#include <set>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

//! Letters of every kind that a broker might send, and some that none should.
class Letters
{
public:
    explicit Letters(quint32 seed)
        : m_random(seed)
    { }

    DeadLetter next()
    {
        DeadLetter letter;
        letter.rowId = id();
        letter.messageId = id();
        letter.transactionId = id();
        letter.traceId = below(3) == 0 ? id() : QString();
        letter.address = {.queue = text(3), .partitionId = text(3), .group = text(3)};
        if (below(4) > 0)
            letter.address.partition = text(4);
        if (below(4) > 0)
            letter.failedAt = qint64(m_random.generate64() >> 20);
        if (below(4) > 0)
            letter.enqueuedAt = -qint64(m_random.generate64() >> 20);
        if (below(50) == 0)
            letter.expiresAt = std::numeric_limits<qint64>::max();
        if (below(50) == 0)
            letter.enqueuedAt = std::numeric_limits<qint64>::min();
        if (below(4) > 0)
            letter.retries = int(m_random.generate());
        if (below(50) == 0)
            letter.retries = std::numeric_limits<int>::min();
        if (below(3) == 0)
            letter.deliveriesLeft = below(2) == 0 ? 0 : int(m_random.generate());
        for (int *count : {&letter.copyNumber, &letter.copyCount, &letter.redrives})
            *count = below(6) == 0 ? int(m_random.generate()) : *count;
        letter.error = below(2) == 0 ? text(5) : text(1'000'000);
        letter.producer = text(2);
        letter.sourceQueue = text(2);
        letter.state = LetterState(below(4));
        letter.sequence = below(10) == 0 ? text(3) : QString();
        letter.protection = Protection(below(4));
        letter.keyName = letter.protection == Protection::DecryptedHere ? u"key"_s : QString();
        for (int count = below(2) == 0 ? 0 : below(12); count > 0; --count) {
            letter.headers.push_back({.name = text(400), .type = text(2)});
            if (below(5) > 0)
                letter.headers.back().value = QByteArray(below(3) == 0 ? 0 : below(300), char(below(256)));
        }
        letter.bodyNotKept = below(10) == 0;
        letter.protectionAssumed = below(10) == 0;
        if (below(6) > 0)
            letter.payload = Slice::of(QByteArray(below(300), char('a' + below(20))));
        return letter;
    }

private:
    int below(int bound) { return int(m_random.bounded(bound)); }
    QString text(int bound)
    {
        static const QStringList odd{u"ä€\U0001F600"_s, QString(QChar(0xd800)), u"\ufeffbom"_s, QString(300, u'ö'), {}};
        return below(12) == 0 ? odd[below(int(odd.size()))] : u"text-%1"_s.arg(below(bound));
    }
    QString id()
    {
        const QUuid uuid(m_random.generate(), 1, 2, 3, 4, 5, 6, 7, 8, 9, uchar(below(256)));
        switch (below(5)) {
        case 0:
            return text(1'000'000);
        case 1:
            return uuid.toString(QUuid::WithoutBraces).toUpper();
        case 2:
            return uuid.toString(QUuid::WithoutBraces).replace(below(36), 1, u"-"_s);
        default:
            return uuid.toString(QUuid::WithoutBraces);
        }
    }

    QRandomGenerator m_random;
};

void compare(const DeadLetter &a, const DeadLetter &b)
{
    QCOMPARE(a.rowId, b.rowId);
    QCOMPARE(a.messageId, b.messageId);
    QCOMPARE(a.transactionId, b.transactionId);
    QVERIFY(a.address == b.address);
    QCOMPARE(a.failedAt, b.failedAt);
    QCOMPARE(a.enqueuedAt, b.enqueuedAt);
    QCOMPARE(a.expiresAt, b.expiresAt);
    QCOMPARE(a.retries, b.retries);
    QCOMPARE(a.deliveriesLeft, b.deliveriesLeft);
    QCOMPARE(a.copyNumber, b.copyNumber);
    QCOMPARE(a.copyCount, b.copyCount);
    QCOMPARE(a.redrives, b.redrives);
    QCOMPARE(a.error, b.error);
    QCOMPARE(a.producer, b.producer);
    QCOMPARE(a.sourceQueue, b.sourceQueue);
    QCOMPARE(a.state, b.state);
    QCOMPARE(a.sequence, b.sequence);
    QCOMPARE(a.traceId, b.traceId);
    QVERIFY(a.headers == b.headers);
    QCOMPARE(a.payload.isPresent(), b.payload.isPresent());
    QCOMPARE(a.payload.bytes(), b.payload.bytes());
    QCOMPARE(a.protection, b.protection);
    QCOMPARE(a.keyName, b.keyName);
    QCOMPARE(a.bodyNotKept, b.bodyNotKept);
    QCOMPARE(a.protectionAssumed, b.protectionAssumed);
}

} // namespace

class LetterBlockTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void givesBackWhatWasPacked();
    void tellsWithoutMakingTheLetter();
    void costsLittle();
    void spills();
    void spillsHeadersAndKeepsThemInTheLetter();
    void keepsWhatWasDecryptedInMemory();
    void staysInMemoryWithoutAFile();
    void textsComeBack_data();
    void textsComeBack();
    void findsSerials();
};

void LetterBlockTest::givesBackWhatWasPacked()
{
    const auto seed = dlo::test::seed();
    qInfo("seed %u", seed);
    Letters letters(seed);
    std::vector<DeadLetter> all;
    for (int i = 0; i < test::scaled(4'500, 10'000); ++i)
        all.push_back(letters.next());
    const auto entries = LetterEntry::ofAll(all);
    QCOMPARE(entries.size(), all.size());
    std::set<const LetterBlock *> blocks;
    for (size_t i = 0; i < all.size(); ++i) {
        compare(entries[i].letter(), all[i]);
        blocks.insert(&entries[i].block());
    }
    QCOMPARE(blocks.size(), (all.size() + LetterBlock::most - 1) / LetterBlock::most);
    QVERIFY(LetterEntry::ofAll({}).empty());
}

void LetterBlockTest::tellsWithoutMakingTheLetter()
{
    const auto seed = dlo::test::seed();
    qInfo("seed %u", seed);
    Letters letters(seed);
    for (int i = 0; i < test::scaled(500, 2'000); ++i) {
        const DeadLetter letter = letters.next();
        const auto entry = LetterEntry::of(letter);
        QVERIFY(entry.key() == letter.key());
        QCOMPARE(entry.queue(), letter.address.queue);
        QCOMPARE(entry.group(), letter.address.group);
        QCOMPARE(entry.partitionId(), letter.address.partitionId);
        QCOMPARE(entry.transactionId(), letter.transactionId);
        QCOMPARE(entry.error(), letter.error);
        QCOMPARE(entry.failedAt(), letter.failedAt);
        QCOMPARE(entry.protection(), letter.protection);
        QCOMPARE(entry.enqueuedAt(), letter.enqueuedAt);
        QCOMPARE(entry.expiresAt(), letter.expiresAt);
        QCOMPARE(entry.retries(), letter.retries);
        QCOMPARE(entry.partition(), letter.address.partition);
        QCOMPARE(entry.rowId(), letter.rowId);
        QCOMPARE(entry.messageId(), letter.messageId);
        QCOMPARE(entry.traceId(), letter.traceId);
        QCOMPARE(entry.payload().has_value(), letter.payload.isPresent());
        QCOMPARE(entry.payload().value_or(QByteArrayView()), letter.payload.view());
        QCOMPARE(entry.keyHash(), LetterBlock::hashOf(letter.key()));
        QCOMPARE(entry.messageHash(), LetterBlock::messageHashOf(letter.key()));
    }
}

void LetterBlockTest::costsLittle()
{
    std::vector<DeadLetter> all;
    constexpr int payload = 1024;
    for (int i = 0; i < 500; ++i) {
        all.push_back({.rowId = QUuid::createUuid().toString(QUuid::WithoutBraces),
                       .messageId = QUuid::createUuid().toString(QUuid::WithoutBraces),
                       .transactionId = u"order-%1"_s.arg(i),
                       .address = {.queue = u"orders"_s, .partition = u"7"_s, .partitionId = u"p"_s, .group = u"g"_s},
                       .failedAt = i,
                       .error = u"Order %1 has no customer"_s.arg(i),
                       .payload = Slice::of(QByteArray(payload, 'x'))});
    }
    const auto blocks = LetterBlock::pack(all);
    QCOMPARE(blocks.size(), 1U);
    const auto more = blocks.front()->memory() - qsizetype(all.size()) * payload;
    QVERIFY2(more / qsizetype(all.size()) < 160, qPrintable(QString::number(more / qsizetype(all.size()))));
}

void LetterBlockTest::spills()
{
    const QTemporaryDir dir;
    auto spill = std::make_unique<SpillFile>(dir.path());
    std::vector<DeadLetter> all;
    for (int i = 0; i < 5'000; ++i)
        all.push_back({.rowId = QString::number(i), .payload = Slice::of(QByteArray(100 + i % 7, char('a' + i % 26)))});
    const auto entries = LetterEntry::ofAll(all, spill.get());
    QVERIFY(spill->failure().isEmpty());
    QVERIFY(spill->size() > 500'000);
    QVERIFY(entries.front().block().memory() < 500'000);
    if (!test::isWindows) // see tst_platform
        QVERIFY(QDir(dir.path()).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot)); // it has no name
    spill.reset(); // what is still looked at stays
    for (size_t i = 0; i < all.size(); ++i)
        compare(entries[i].letter(), all[i]);
}

void LetterBlockTest::spillsHeadersAndKeepsThemInTheLetter()
{
    const QTemporaryDir dir;
    SpillFile spill(dir.path());
    std::vector<DeadLetter> all(1'000);
    for (size_t i = 0; i < all.size(); ++i) {
        all[i].rowId = all[i].sequence = QString::number(i);
        for (int header = 0; header < 10; ++header)
            all[i].headers.push_back({.name = u"x-%1"_s.arg(header), .value = QByteArray(100, char('a' + i % 26))});
    }
    auto entries = LetterEntry::ofAll(all, &spill);
    QCOMPARE_GT(spill.size(), 1'000'000);
    QCOMPARE_LT(entries.front().block().memory(), 120'000);
    QVERIFY(entries.back().headers() == all.back().headers);
    const DeadLetter letter = entries.back().letter();
    entries.clear(); // unmaps the file
    compare(letter, all.back());
}

//! Of encrypted queues nothing readable is ever on a disk.
void LetterBlockTest::keepsWhatWasDecryptedInMemory()
{
    const QTemporaryDir dir;
    for (const auto protection : {Protection::DecryptedByBroker, Protection::DecryptedHere}) {
        SpillFile spill(dir.path());
        std::vector<DeadLetter> all;
        for (int i = 0; i < 10; ++i)
            all.push_back({.rowId = QString::number(i), .payload = Slice::of("secret")});
        all[7].protection = protection;
        const auto entries = LetterEntry::ofAll(all, &spill);
        QCOMPARE(spill.size(), 0);
        QVERIFY(entries[7].block().memory() >= 60);
        compare(entries[7].letter(), all[7]);
    }
}

void LetterBlockTest::staysInMemoryWithoutAFile()
{
    const QTemporaryDir dir;
    QFile inTheWay(dir.filePath(u"file"_s));
    QVERIFY(inTheWay.open(QIODevice::WriteOnly));
    SpillFile spill(dir.filePath(u"file/folder"_s));
    const auto entry = LetterEntry::ofAll({{.rowId = u"1"_s, .payload = Slice::of("kept")}}, &spill).front();
    QVERIFY(!spill.failure().isEmpty());
    QCOMPARE(spill.size(), 0);
    QCOMPARE(entry.letter().payload.bytes(), QByteArray("kept"));
}

void LetterBlockTest::textsComeBack_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<qsizetype>("bytes");
    QTest::newRow("empty") << QString() << qsizetype(1);
    QTest::newRow("short") << u"abc"_s << qsizetype(4);
    QTest::newRow("uuid") << u"0123abcd-0123-4567-89ab-0123456789ab"_s << qsizetype(17);
    QTest::newRow("upper case uuid") << u"0123ABCD-0123-4567-89ab-0123456789ab"_s << qsizetype(37);
    QTest::newRow("nearly a uuid") << u"0123abcd-0123-4567-89ab00123456789ab"_s << qsizetype(37);
    QTest::newRow("253 bytes") << QString(253, u'x') << qsizetype(254);
    QTest::newRow("254 bytes") << QString(254, u'x') << qsizetype(259);
    QTest::newRow("several bytes a character") << QString(200, u'ä') << qsizetype(405);
}

void LetterBlockTest::textsComeBack()
{
    QFETCH(const QString, text);
    QVERIFY(packedtext::fits(text));
    QByteArray packed;
    packedtext::append(packed, text);
    QTEST(packed.size(), "bytes");
    packedtext::append(packed, u"next"_s);
    qsizetype at = 0;
    QCOMPARE(packedtext::take(packed, at), text);
    QCOMPARE(packedtext::take(packed, at), u"next"_s);
    QCOMPARE(at, packed.size());
    at = 0;
    packedtext::skip(packed, at);
    QCOMPARE(packedtext::take(packed, at), u"next"_s);
}

void LetterBlockTest::findsSerials()
{
    const auto seed = dlo::test::seed();
    qInfo("seed %u", seed);
    QRandomGenerator random(seed);
    SerialIndex index;
    std::set<std::pair<quint32, quint64>> wanted;
    std::vector<quint32> hashes;
    for (quint64 serial = 0; serial < test::scaled(5'000U, 20'000U); ++serial) {
        const quint32 hash = random.bounded(3) == 0 ? random.bounded(50U) : random.generate(); // some are shared
        hashes.push_back(hash);
        index.insert(hash, serial);
        wanted.emplace(hash, serial);
        if (random.bounded(3) == 0) {
            const auto gone = quint64(random.bounded(int(serial) + 1));
            index.remove(hashes[gone], gone);
            wanted.erase({hashes[gone], gone});
        }
    }
    for (const quint32 hash : hashes) {
        std::set<std::pair<quint32, quint64>> found;
        QVERIFY(!index.find(hash, [&](quint64 serial) {
            found.emplace(hash, serial);
            return false;
        }));
        const auto from = wanted.lower_bound({hash, 0});
        const auto to = wanted.upper_bound({hash, std::numeric_limits<quint64>::max()});
        QVERIFY((found == std::set<std::pair<quint32, quint64>>(from, to)));
    }
    index.clear();
    QVERIFY(!index.find(hashes.front(), [](quint64) { return true; }));
}

QTEST_GUILESS_MAIN(LetterBlockTest)
#include "tst_letterblock.moc"
