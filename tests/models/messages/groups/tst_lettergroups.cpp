// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "groupfixture.h"
#include "messages/groups/groupreader.h"

#include <QMap>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! The same, letter by letter, as simply as can be.
struct Reference
{
    QMap<QByteArray, std::vector<DeadLetter>> groups;

    Reference(const LetterSnapshot &snapshot, const GroupBy &by)
    {
        for (const auto &letter : *snapshot.letters) {
            if (!snapshot.has(letter))
                continue;
            groups[GroupReader::valueOf(by, letter).key].push_back(letter.letter());
        }
    }
};

void compare(const LetterGroups &groups, const Reference &reference)
{
    QCOMPARE(qsizetype(groups.groups.size()), reference.groups.size());
    qint64 before = std::numeric_limits<qint64>::max();
    qint64 letters = 0;
    for (const LetterGroup &group : groups.groups) {
        const auto expected = reference.groups.value(group.value.key);
        QCOMPARE(group.count, qint64(expected.size()));
        QVERIFY(group.count <= before);
        before = group.count;
        letters += group.count;
        qint64 bytes = 0;
        std::optional<EpochMs> first;
        std::optional<EpochMs> last;
        for (const DeadLetter &letter : expected) {
            bytes += letter.payload.size();
            if (!letter.failedAt)
                continue;
            first = std::min(first.value_or(*letter.failedAt), *letter.failedAt);
            last = std::max(last.value_or(*letter.failedAt), *letter.failedAt);
        }
        QCOMPARE(group.bytes, bytes);
        QCOMPARE(group.first, first);
        QCOMPARE(group.last, last);
    }
    QCOMPARE(groups.letters, letters);
}

} // namespace

class TestLetterGroups : public QObject
{
    Q_OBJECT

    QThreadPool m_pool;

private Q_SLOTS:
    void agreesWithTheReference()
    {
        for (quint32 seed = 1; seed <= test::scaled(1U, 2U); ++seed) {
            const LetterSnapshot snapshot{.letters = test::mixedLetters(test::scaled(4200, 9000), seed)};
            for (const GroupBy &by : test::allGroupings()) {
                const Reference reference(snapshot, by);
                for (const int threads : {1, 3}) {
                    m_pool.setMaxThreadCount(threads);
                    qInfo("seed %u, %d threads, by %s", seed, threads, qPrintable(by.id()));
                    compare(test::grouped(snapshot, by, m_pool), reference);
                }
            }
        }
    }

    void countsOnlyWhatIsShown()
    {
        LetterSnapshot snapshot{.letters = test::mixedLetters(5000, 4)};
        snapshot.search = *LetterSearch::read(u"queue:orders"_s, QDateTime::currentDateTime());
        snapshot.failedBetween = std::pair(test::nineOClock + 20'000, test::nineOClock + 60'000);
        const GroupBy by{.kind = GroupBy::Kind::Signature};
        const LetterGroups groups = test::grouped(snapshot, by, m_pool);
        compare(groups, Reference(snapshot, by));
        QVERIFY(groups.letters > 0 && groups.letters < 2000);
        for (const LetterGroup &group : groups.groups)
            QVERIFY(group.first >= test::nineOClock + 20'000);
    }

    void foldsErrorsAsTheSignatureDoes()
    {
        LetterSnapshot snapshot;
        for (const auto &error : {u"Größe 12 — ошибка 7"_s, u"Größe 99 — ошибка 8"_s, u"大きさ 5"_s, u"大きさ 6"_s,
                                  u"💥💥 1"_s, QString(), u"(no message)"_s}) {
            DeadLetter letter;
            letter.error = error;
            test::add(snapshot, test::entryOf(std::move(letter)));
        }
        const LetterGroups groups = test::grouped(snapshot, {}, m_pool);
        QCOMPARE(groups.groups.size(), 4U);
        QCOMPARE(groups.groups[0].count, 2);
        for (const LetterGroup &group : groups.groups) {
            if (group.value.kind == GroupValue::Kind::Unknown)
                QCOMPARE(group.count, 2);
            else
                QVERIFY(group.value.text.contains(u"<*>"_s));
        }
        QVERIFY(groups.find(GroupReader::valueOfCause(u"Größe <*> — ошибка <*>"_s).key) != nullptr);
    }

    void tellsWhatIsAtAPlace_data()
    {
        using Kind = GroupValue::Kind;
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("field");
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *name, const QByteArray &payload, const QString &field, Kind kind,
                            const QString &text = {}) { QTest::newRow(name) << payload << field << int(kind) << text; };
        row("a string", R"({"a":"x"})", u"/a"_s, Kind::Text, u"x"_s);
        row("escapes", R"({"\u0061":"\u00e9\n"})", u"/a"_s, Kind::Text, u"é\n"_s);
        row("an empty string", R"({"a":""})", u"/a"_s, Kind::Text, u""_s);
        row("a number", R"({"a":1.50})", u"/a"_s, Kind::Number, u"1.50"_s);
        row("a literal", R"({"a":null})", u"/a"_s, Kind::Literal, u"null"_s);
        row("an object", R"({"a":{}})", u"/a"_s, Kind::Object);
        row("an array", R"({"a":[1]})", u"/a"_s, Kind::Array);
        row("an element", R"({"a":[1,"y"]})", u"/a/1"_s, Kind::Text, u"y"_s);
        row("no such element", R"({"a":[1,"y"]})", u"/a/2"_s, Kind::Missing);
        row("a number as a name", R"({"a":{"1":5}})", u"/a/1"_s, Kind::Number, u"5"_s);
        row("missing", R"({"b":1})", u"/a"_s, Kind::Missing);
        row("within a scalar", R"({"a":1})", u"/a/b"_s, Kind::Missing);
        row("a name given twice", R"({"a":1,"a":2})", u"/a"_s, Kind::Several);
        row("twice the same", R"({"a":1,"a":1.0})", u"/a"_s, Kind::Number, u"1"_s);
        row("a path", R"({"i":[{"s":"A"},{"s":"A"}]})", u"$.i[*].s"_s, Kind::Text, u"A"_s);
        row("a path to several", R"({"i":[{"s":"A"},{"s":"B"}]})", u"$.i[*].s"_s, Kind::Several);
        row("a path to nothing", R"({"i":[]})", u"$.i[*].s"_s, Kind::Missing);
        row("not JSON", "{", u"/a"_s, Kind::NotJson);
        row("empty", "", u"/a"_s, Kind::NotJson);
    }
    void tellsWhatIsAtAPlace()
    {
        QFETCH(QByteArray, payload);
        QFETCH(QString, field);
        QFETCH(int, kind);
        const GroupValue value = GroupReader::valueOf(test::byField(field), test::entryOf(test::letterWith(payload)));
        QCOMPARE(int(value.kind), kind);
        QTEST(value.text, "text");
    }

    void tellsAPayloadThatIsNotThere()
    {
        QCOMPARE(GroupReader::valueOf(test::byField(u"/a"_s), test::entryOf({})).kind, GroupValue::Kind::NoPayload);
    }

    void takesEqualNumbersForOne_data()
    {
        QTest::addColumn<QByteArray>("token");
        QTest::addColumn<QByteArray>("canonical");
        for (const auto &[token, canonical] :
             {std::pair("0", "0"), std::pair("-0", "0"), std::pair("0.00e5", "0"), std::pair("1", "1e0"),
              std::pair("100", "1e2"), std::pair("1e2", "1e2"), std::pair("1.00E+2", "1e2"),
              std::pair("-0.0120", "-12e-3"), std::pair("12345678901234567890.5", "123456789012345678905e-1"),
              std::pair("1e9999999999999999", "1e9999999999999999")})
            QTest::newRow(token) << QByteArray(token) << QByteArray(canonical);
    }
    void takesEqualNumbersForOne()
    {
        QFETCH(QByteArray, token);
        QTEST(canonicalNumber(token), "canonical");
    }

    void cutsLongTextsAndTellsThemApart()
    {
        const QString text = u"€"_s.repeated(1000);
        const GroupValue one = GroupValue::ofText(text + u'a');
        const GroupValue other = GroupValue::ofText(text + u'b');
        QVERIFY(!one.isWhole);
        QVERIFY(one.key != other.key);
        QVERIFY(one.key.size() < 1100);
        QVERIFY(text.startsWith(one.text));
    }

    void tellsTheLargestOfTooMany()
    {
        const int count = int(LetterGroups::mostGroups) + 500;
        std::vector<DeadLetter> letters;
        letters.reserve(count + 1);
        for (int i = 0; i < count + 1; ++i)
            letters.push_back(test::letterWith("{\"id\":" + QByteArray::number(std::max(i - 1, 0)) + "}"));
        const LetterSnapshot snapshot{.letters
                                      = std::make_shared<const EntryList>(LetterEntry::ofAll(std::move(letters)))};
        const LetterGroups groups = test::grouped(snapshot, test::byField(u"/id"_s), m_pool);
        QCOMPARE(groups.groups.size(), LetterGroups::mostGroups);
        QCOMPARE(groups.groups[0].count, 2);
        QCOMPARE(groups.untoldGroups, 500);
        QCOMPARE(groups.untoldLetters, 500);
        QCOMPARE(groups.letters, count + 1);
    }

    void groupsNothing()
    {
        const LetterGroups groups = test::grouped({}, {}, m_pool);
        QVERIFY(groups.groups.empty());
    }

    void stops()
    {
        const LetterSnapshot snapshot{.letters = test::mixedLetters(100, 5)};
        const std::atomic_bool cancelled = true;
        QVERIFY(!groupLetters(snapshot, {}, m_pool, cancelled));
        QVERIFY(!lettersOfGroup(snapshot, {}, "x", m_pool, cancelled));
    }

    void knowsTheLettersOfAGroup()
    {
        LetterSnapshot snapshot{.letters = test::mixedLetters(4200, 6)};
        snapshot.search = *LetterSearch::read(u"timeout"_s, QDateTime::currentDateTime());
        const GroupBy by{.kind = GroupBy::Kind::Queue};
        const QByteArray key = GroupValue::ofText(u"orders"_s).key;
        const std::atomic_bool cancelled = false;
        const auto isOf = lettersOfGroup(snapshot, by, key, m_pool, cancelled);
        QVERIFY(isOf);
        for (size_t i = 0; i < isOf->size(); ++i) {
            const LetterEntry &letter = (*snapshot.letters)[i];
            QCOMPARE(int((*isOf)[i]), !snapshot.has(letter) ? -1 : letter.queue() == u"orders"_s ? 1 : 0);
        }
    }
};

QTEST_GUILESS_MAIN(TestLetterGroups)
#include "tst_lettergroups.moc"
#include "support/scale.h"
