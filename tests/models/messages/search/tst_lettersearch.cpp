// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"

#include "messages/search/lettersearch.h"
#include "messages/search/searchtimes.h"
#include "messages/search/textpattern.h"

#include <QRandomGenerator>
#include <QTest>
#include <QTimeZone>

#include <utility>
#include <vector>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

const QDateTime now(QDate(2026, 7, 2), QTime(12, 0), QTimeZone("Europe/Berlin"));

EpochMs at(const QString &text)
{
    return QDateTime::fromString(text, Qt::ISODate).toMSecsSinceEpoch();
}

DeadLetter letter()
{
    DeadLetter made;
    made.rowId = u"b2f7"_s;
    made.messageId = u"m-77"_s;
    made.transactionId = u"tx-8812"_s;
    made.address = {.queue = u"orders"_s, .partition = u"8812"_s, .partitionId = u"p-1"_s, .group = u"billing"_s};
    made.failedAt = at(u"2026-07-02T10:00:30+02:00"_s);
    made.expiresAt = at(u"2026-07-03T08:00:00+02:00"_s);
    made.retries = 3;
    made.error = u"HTTP 503: unknown payload version 7"_s;
    made.traceId = u"trace-9"_s;
    made.headers = {{.name = u"x-origin"_s, .value = "webshop"}, {.name = u"unset"_s}};
    made.payload
        = Slice::of(R"({"customer":{"id":17,"country":"IT","name":"Mar\u00eda"},"amount":100.50,)"
                    R"("big":9007199254740993,"note":null,"ok":true,"items":[{"sku":"A"},{"sku":"B"}],"a/b":1})"_ba);
    return made;
}

bool finds(const QString &line, const DeadLetter &in = letter())
{
    const auto search = LetterSearch::read(line, now);
    if (!search) {
        qWarning("\"%s\" was not read", qPrintable(line));
        return false;
    }
    return search->matches(in);
}

} // namespace

class TestLetterSearch : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsWhatIsThere_data()
    {
        QTest::addColumn<bool>("found");
        const auto yes = [](const char *line) { QTest::newRow(line) << true; };
        const auto no = [](const char *line) { QTest::newRow(line) << false; };
        yes("");
        yes("   ");
        yes("VERSION");
        yes("version 8812");
        no("version 9999");
        yes("\"payload version\"");
        no("\"version payload\"");
        yes("m-77");
        yes("http://x or 503");
        no("http://x");
        yes("country");
        yes("María"); // written as an escape
        yes("MARÍA");
        yes("u00ed"); // and as it is written
        no("Maria");
        // fields
        yes("queue:orders");
        yes("queue:ORDERS");
        no("queue:order");
        yes("queue:ord*");
        yes("queue:\"orders\"");
        no("queue:?rders");
        yes("group:bil*ing");
        yes("partition:8812");
        no("partition:881");
        yes("error:version");
        no("error:country");
        yes("payload:country");
        no("payload:version");
        yes("id:b2f");
        yes("id:tx-");
        yes("id:M-7");
        no("id:trace");
        yes("trace:trace-9");
        yes("WebShop");
        yes("x-origin");
        no("payload:webshop");
        yes("cause:\"unknown payload version\"");
        yes("error:~\"^HTTP 5\\d\\d\"");
        no("error:~\"^\\d\"");
        yes("~\"version \\d$\"");
        yes("Error:version");
        // numbers
        yes("retries:3");
        yes("retries:>=3");
        no("retries:>3");
        yes("retries:<4");
        yes("retries:2..3");
        yes("retries:..3");
        no("retries:4..");
        yes("size:>100");
        yes("size:<1kB");
        no("size:>0.5MiB");
        yes("size:\"< 1 KB\"");
        // times
        yes("failed:today");
        no("failed:yesterday");
        yes("failed:2026-07-02");
        no("failed:2026-07-01");
        yes("failed:2026-07-01..2026-07-02T10:00");
        no("failed:2026-07-01..2026-07-02T09:59");
        yes("failed:2026-07-02T10:00:30");
        yes("failed:2026-07-02T08:00Z");
        yes("failed:2h");
        yes("failed:<2h");
        no("failed:>2h");
        no("failed:1h");
        yes("failed:>=2026-07-02");
        no("failed:>2026-07-02");
        no("enqueued:today"); // not known
        yes("expires:24h");
        yes("expires:tomorrow");
        no("expires:1h");
        yes("expires:>1h");
        no("expires:>24h");
        yes("expires:<24h");
        no("expires:<1h");
        yes("expires:1h..1d");
        no("expires:24h..7d");
        no("expires:today");
        yes("expires:2026-07-03");
        no("not failed:today");
        // JSON
        yes("/customer/country = IT");
        yes("/customer/country=\"IT\"");
        no("/customer/country = it");
        no("/customer/country != IT");
        yes("/customer/country != DE");
        no("/customer/town != DE");
        yes("$.customer.country = \"IT\"");
        yes("$.items[*].sku = B");
        yes("$.items[?@.sku == 'A'].sku = A");
        yes("/items/1/sku = B");
        no("/items/01/sku = B");
        yes("/amount = 100.5");
        yes("/amount = 1.005e2");
        yes("/amount > 100.49999999999999999999");
        no("/amount > 100.50");
        yes("/amount >= 100.50");
        yes("/big = 9007199254740993");
        no("/big = 9007199254740992");
        yes("/big > 9007199254740992");
        no("/amount = \"100.5\"");
        no("/amount > A");
        yes("/customer/country > HT");
        yes("/note");
        yes("/note = null");
        no("/nothing");
        yes("/ok = true");
        no("/ok = false");
        yes("/a~1b = 1");
        yes("/customer/name = \"María\"");
        yes("/customer/name ~ \"^mar.a$\"");
        no("/customer/name ~ \"^ar\"");
        no("/customer = 17");
        yes("/customer");
        // together
        yes("version and queue:orders");
        no("version and queue:emails");
        yes("nothing or version");
        yes("nothing or (version queue:orders)");
        yes("not nothing");
        no("not version");
        yes("not not version");
        yes("not (nothing or queue:emails) and version");
        yes("nothing and nothing or version"); // "and" binds more
        no("nothing and (nothing or version)");
        yes("VERSION AND NOT nothing OR nothing");
        no("\"and\"");
        yes("(version)(8812)");
        yes("/customer/id=17 and not /customer/id=18");
        yes("(/customer/id = 17)");
    }
    void findsWhatIsThere()
    {
        QFETCH(bool, found);
        const auto line = QString::fromUtf8(QTest::currentDataTag());
        QVERIFY(LetterSearch::read(line, now).has_value());
        QCOMPARE(finds(line), found);
    }

    void saysWhereALineIsWrong_data()
    {
        using Code = SearchError::Code;
        QTest::addColumn<int>("code");
        QTest::addColumn<int>("offset");
        QTest::addColumn<int>("size");
        const auto row = [](const char *line, Code code, int offset, int size) {
            QTest::newRow(line) << int(code) << offset << size;
        };
        row("a \"b", Code::UnclosedQuote, 2, 2);
        row("(a", Code::UnclosedBracket, 0, 1);
        row("a (b (c)", Code::UnclosedBracket, 2, 1);
        row("a)", Code::UnexpectedBracket, 1, 1);
        row(")", Code::UnexpectedBracket, 0, 1);
        row("()", Code::MissingTerm, 1, 1);
        row("a and", Code::MissingTerm, 5, 0);
        row("a and and b", Code::MissingTerm, 6, 1);
        row("or b", Code::MissingTerm, 0, 1);
        row("a or or b", Code::MissingTerm, 5, 1);
        row("a or", Code::MissingTerm, 4, 0);
        row("not", Code::MissingTerm, 3, 0);
        row("(not)", Code::MissingTerm, 4, 1);
        row("queue:", Code::MissingValue, 6, 0);
        row("queue: or a", Code::MissingValue, 6, 0);
        row("queue: group:a", Code::MissingValue, 6, 0);
        row("queue:a,", Code::MissingValue, 8, 0);
        row("a &&", Code::MissingTerm, 4, 0);
        row("a 'b", Code::UnclosedQuote, 2, 2);
        row("partition:>3", Code::BadComparison, 10, 1);
        row("error >= 3", Code::BadComparison, 6, 2);
        row("/a > 1,000", Code::BadDecimal, 5, 5);
        row("not amount=100", Code::UnknownField, 4, 6);
        row("failed:2026-07-01 25:00", Code::BadTime, 7, 16);
        row("failed:01/07/2026", Code::AmbiguousDate, 7, 10);
        row("failed:>2026-07-01 10:00 IST", Code::UnknownZone, 7, 21);
        row("retries:~3", Code::BadNumber, 8, 2);
        row("/a =", Code::MissingValue, 4, 0);
        row("/a ~", Code::MissingValue, 4, 0);
        row("retries:many", Code::BadNumber, 8, 4);
        row("retries:3MB", Code::BadNumber, 8, 3);
        row("retries:..", Code::BadNumber, 8, 2);
        row("x size:>1XB", Code::BadSize, 7, 4);
        row("size:>", Code::BadSize, 5, 1);
        row("failed:soon", Code::BadTime, 7, 4);
        row("failed:2026-02-30", Code::BadTime, 7, 10);
        row("failed:2026-07-01..later", Code::BadTime, 7, 17);
        row("$.a[ = 1", Code::BadPath, 5, 3);
        row("~\"(a\"", Code::BadExpression, 4, 1);
        row("error:~(", Code::MissingValue, 7, 0);
    }
    void saysWhereALineIsWrong()
    {
        const auto line = QString::fromUtf8(QTest::currentDataTag());
        const auto search = LetterSearch::read(line, now);
        QVERIFY(!search);
        QTEST(int(search.error().code), "code");
        QTEST(int(search.error().offset), "offset");
        QTEST(int(search.error().size), "size");
    }

    //! Generated lines against their truth, found the slow and obvious way while they are written.
    void bindsAsItSays()
    {
        QRandomGenerator random(20'260'702);
        for (int round = 0; round < test::scaled(500, 3000); ++round) {
            const auto [line, truth, rank] = generated(random, 5);
            const auto search = LetterSearch::read(line, now);
            QVERIFY2(search.has_value(), qPrintable(line));
            QVERIFY2(search->matches(letter()) == truth, qPrintable(line));
        }
    }

    void aHostileLineEnds_data()
    {
        QTest::addColumn<QString>("line");
        QTest::newRow("brackets") << QString(5000, u'(');
        QTest::newRow("nots") << u"not "_s.repeated(2000);
        QTest::newRow("long") << QString(20'000, u'a');
    }
    void aHostileLineEnds()
    {
        QFETCH(QString, line);
        QVERIFY(!LetterSearch::read(line, now));
    }
    void anExpressionThatExplodesGivesUp()
    {
        DeadLetter slow = letter();
        slow.payload = Slice::of(QByteArray(40, 'a') + 'c');
        QVERIFY(!finds(u"payload:~\"(a+)+b\""_s, slow));
    }
    void nestedBracketsUpToTheLimit()
    {
        const int most = LetterSearch::maxNesting;
        QVERIFY(finds(QString(most, u'(') + u"version"_s + QString(most, u')')));
        QVERIFY(!LetterSearch::read(QString(most + 1, u'(') + u"version"_s + QString(most + 1, u')'), now));
    }

    //! The night of 2026-10-25 has 25 hours in Berlin, that of 2026-03-29 has 23.
    void daysWithAClockChange()
    {
        const auto stretch = [](const QString &text) { return readStretch(text, now).value_or(SearchStretch()); };
        const EpochMs hour = 3'600'000;
        const auto autumn = stretch(u"2026-10-25"_s);
        QCOMPARE(*autumn.before - *autumn.from, 25 * hour);
        const auto spring = stretch(u"2026-03-29"_s);
        QCOMPARE(*spring.before - *spring.from, 23 * hour);
        QCOMPARE(stretch(u"2026-10-25..2026-10-26"_s).before, stretch(u"2026-10-26"_s).before);
        const auto ages = stretch(u"3h..1h"_s);
        QCOMPARE(*ages.from, now.toMSecsSinceEpoch() - 3 * hour);
        QCOMPARE(*ages.before, now.toMSecsSinceEpoch() - hour);
        QVERIFY(!readStretch(u".."_s, now) && !readStretch(u""_s, now) && !readStretch(u"9999999h"_s, now));
    }

    void payloadsThatAreNotJson_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::newRow("none") << QByteArray();
        QTest::newRow("text") << "amount = 7"_ba;
        QTest::newRow("cut") << R"({"amount": 7, "x": )"_ba;
        QTest::newRow("not UTF-8") << "{\"amount\": 7, \"x\": \"\xff\"}"_ba;
        QTest::newRow("deep") << QByteArray(200'000, '[');
    }
    void payloadsThatAreNotJson()
    {
        QFETCH(QByteArray, payload);
        DeadLetter other = letter();
        other.payload = payload.isEmpty() ? Slice() : Slice::of(payload);
        for (const auto &line : {u"/amount = 7"_s, u"/amount != 8"_s, u"/amount"_s, u"$..amount > 0"_s})
            QVERIFY2(!finds(line, other), qPrintable(line));
        QVERIFY(!finds(u"not /amount = 7"_s, other)); // only plain text has no such field
        QVERIFY(finds(u"not $"_s, other));
    }
    void aNameGivenTwice()
    {
        DeadLetter twice = letter();
        twice.payload = Slice::of(R"({"a":1,"a":2,"\u0062":3})"_ba);
        QVERIFY(finds(u"/a = 1"_s, twice));
        QVERIFY(finds(u"/a = 2"_s, twice));
        QVERIFY(finds(u"/b = 3"_s, twice)); // a name written with an escape
    }

    void escapesAsTheyAreMeant()
    {
        QCOMPARE(withoutJsonEscapes(R"(a\n\"\\\u00e9\ud83d\ude00\q\u12)"),
                 "a\n\"\\\xc3\xa9\xf0\x9f\x98\x80\\q\\u12"_ba);
        QCOMPARE(withoutJsonEscapes("\\"), "\\"_ba);
    }

private:
    struct Generated
    {
        QString line;
        bool truth = false;
        int rank = 0; //!< 0: or, 1: and, 2: not, 3: a term
    };
    static Generated generated(QRandomGenerator &random, int depth)
    {
        static const std::vector<std::pair<QString, bool>> terms{
            {u"version"_s, true},        {u"queue:orders"_s, true},        {u"/amount > 100"_s, true},
            {u"retries:3"_s, true},      {u"\"payload version\""_s, true}, {u"nothing"_s, false},
            {u"queue:emails"_s, false},  {u"/amount < 100"_s, false},      {u"failed:yesterday"_s, false},
            {u"~\"^nothing$\""_s, false}};
        const int what = depth == 0 ? 3 : int(random.bounded(4));
        if (what == 3) {
            const auto &[line, truth] = terms[random.bounded(quint32(terms.size()))];
            return {line, truth, 3};
        }
        const auto inside = [&](int rank) {
            Generated part = generated(random, depth - 1);
            if (part.rank < rank || random.bounded(8) == 0)
                part.line = u'(' + part.line + u')';
            return part;
        };
        if (what == 2) {
            const Generated part = inside(2);
            return {u"not "_s + part.line, !part.truth, 2};
        }
        Generated all = inside(what == 1 ? 2 : 1);
        all.rank = what;
        const int more = int(random.bounded(1, 3));
        for (int i = 0; i < more; ++i) {
            const Generated part = inside(what == 1 ? 2 : 1);
            all.line += (what == 0 ? u" or "_s : random.bounded(2) == 0 ? u" and "_s : u" "_s) + part.line;
            all.truth = what == 0 ? (all.truth || part.truth) : (all.truth && part.truth);
        }
        return all;
    }
};

QTEST_GUILESS_MAIN(TestLetterSearch)
#include "tst_lettersearch.moc"
