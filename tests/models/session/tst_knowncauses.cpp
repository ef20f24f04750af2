// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/knowncauses.h"

#include <QCryptographicHash>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestKnownCauses : public QObject
{
    Q_OBJECT

    static constexpr EpochMs now = 100'000;

    static CauseHistory cause(const char *text, std::vector<EpochMs> arrivals, const QStringList &aliases = {})
    {
        return {.key = text,
                .text = QString::fromUtf8(text),
                .count = 1,
                .arrivals = std::move(arrivals),
                .aliases = aliases};
    }

    //! The keys of the new causes. Those that name a field depend on samples.
    static QByteArray learn(KnownCauses &known, std::vector<CauseHistory> causes, const QString &group = {})
    {
        FailureHistory history{.causes = std::move(causes), .readAt = now};
        CauseTraits traits;
        for (const CauseHistory &each : history.causes)
            traits[each.text] = {each.arrivals.empty() ? std::nullopt : std::optional(each.arrivals.back()),
                                 each.key.startsWith('/')};
        known.learn({u"orders"_s, group}, history, traits);
        known.save();
        QByteArray found;
        for (const CauseHistory &each : history.causes)
            found += each.isJustDiscovered ? each.key : QByteArray();
        return found;
    }

    [[nodiscard]] QString path() const { return m_dir.filePath(u"causes.json"_s); }
    [[nodiscard]] QByteArray stored() const
    {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_dir;

private Q_SLOTS:
    void init() { QFile::remove(path()); }

    void whatWasThereIsNotNew()
    {
        KnownCauses known;
        QCOMPARE(learn(known, {cause("a", {1000}), cause("b", {900})}), "");
        QCOMPARE(learn(known, {cause("a", {2000}), cause("c", {999})}), ""); // the first read did not get this far
        QCOMPARE(learn(known, {cause("d", {1001}), cause("c", {3000})}), "d");
        QCOMPARE(learn(known, {cause("d", {9000}), cause("untimed", {})}), "untimed");
    }

    void theFirstCauseOfAnEmptyQueueOrGroupIsNew()
    {
        KnownCauses known;
        QCOMPARE(learn(known, {}), "");
        QCOMPARE(learn(known, {cause("a", {1000})}), "a");
        QCOMPARE(learn(known, {cause("a", {2000})}, u"audit"_s), "a");
    }

    void aRenamedCauseIsNotNew()
    {
        KnownCauses known;
        learn(known, {cause("rejected", {1000})});
        QCOMPARE(learn(known, {cause("/a", {1000, 2000}, {u"v2|rejected"_s})}), "");
        QCOMPARE(learn(known, {cause("/b", {1500, 3000})}), "");
        QCOMPARE(learn(known, {cause("/c", {4000}, {u"v2|rejected"_s})}), "/c");
    }

    void aCauseThatTheLastReleaseKnewIsNotNew()
    {
        const auto hashOf = [](const QByteArray &signature) {
            const QByteArray text = QByteArrayList{"orders", "", signature}.join('\0');
            return QCryptographicHash::hash(text, QCryptographicHash::Sha256).first(8).toHex();
        };
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"version":1,"queues":{")" + hashOf("")
                   + R"(":{"baselineMs":1000,"lastFailureMs":1000,"causes":{")" + hashOf("upstream returned <n>")
                   + R"(":{},")" + hashOf("/a: missing") + R"(":{}}}}})");
        file.close();
        KnownCauses known(path());
        QVERIFY(areSignaturesNeeded());
        QCOMPARE(learn(known, {cause("upstream returned 404", {5000}, {u"upstream returned <n>"_s})}), "");
        QCOMPARE(learn(known, {cause("declined", {6000}, {u"declined"_s})}), "declined");
        known = KnownCauses();
        known = KnownCauses(path());
        QVERIFY(areSignaturesNeeded()); // the other cause may still return

        FailureHistory history{.causes = {cause("/a: missing [type paid]", {9000}, {u"/a: missing"_s})}, .readAt = now};
        known.learn({u"orders"_s, {}}, history, {{history.causes[0].text, {9000, true, {u"/a: missing"_s}}}});
        QVERIFY(!history.causes[0].isJustDiscovered);
        QVERIFY(!areSignaturesNeeded());
        known.save();
        known = KnownCauses(path());
        QVERIFY(!areSignaturesNeeded());
    }

    void aTimeInTheFutureHidesNoCause()
    {
        KnownCauses known;
        learn(known, {cause("a", {9 * now})});
        QCOMPARE(learn(known, {cause("b", {now + 1})}), "b");
    }

    void processesShareAFileWithoutTexts()
    {
        KnownCauses first(path());
        learn(first, {cause("timeout", {1000})});
        KnownCauses second(path());
        QCOMPARE(learn(second, {cause("declined", {2000})}), "declined");
        QCOMPARE(learn(first, {cause("full", {3000})}), "full");
        FailureHistory history{.causes = {cause("timeout", {5000}), cause("declined", {5000})}};
        KnownCauses(path()).annotate({u"orders"_s, {}}, history);
        QCOMPARE(history.causes[0].firstFailure, 1000);
        QCOMPARE(history.causes[0].discoveredAt, std::nullopt);
        QCOMPARE(history.causes[1].firstFailure, 2000);
        QCOMPARE(history.causes[1].discoveredAt, now);
        QVERIFY(!areSignaturesNeeded());
        QVERIFY(!stored().contains("timeout") && !stored().contains("orders"));
    }

    void anUnusableFileCountsAsEmpty_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<bool>("isKept");
        QTest::newRow("empty") << QByteArray() << false;
        QTest::newRow("cut") << "{\"version\":1,\"queues\":{"_ba << false;
        QTest::newRow("other types") << "{\"version\":1,\"queues\":{\"a\":7}}"_ba << false;
        QTest::newRow("newer") << "{\"version\":2}"_ba << true;
    }
    void anUnusableFileCountsAsEmpty()
    {
        QFETCH(const QByteArray, content);
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
        file.close();
        KnownCauses known(path());
        QCOMPARE(learn(known, {cause("a", {1000})}), "");
        QCOMPARE(learn(known, {cause("b", {2000})}), "b");
        QTEST(stored() == content, "isKept");
    }
};

QTEST_GUILESS_MAIN(TestKnownCauses)
#include "tst_knowncauses.moc"
