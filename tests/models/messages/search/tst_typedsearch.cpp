// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/lettersearch.h"
#include "messages/search/searchphrase.h"

#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Filters as people type and paste them.
class TestTypedSearch : public QObject
{
    Q_OBJECT

    static DeadLetter letter()
    {
        DeadLetter made;
        made.messageId = u"m-77"_s;
        made.address = {.queue = u"orders"_s, .group = u"cafe\u0301"_s};
        made.failedAt = QDateTime(QDate(2026, 7, 1), QTime(10, 15, 30, 123), QTimeZone::UTC).toMSecsSinceEpoch();
        made.retries = 3;
        made.error = u"timeout for order 8812: can't POST /api/v1/charge, user not found (limit $100, code=504)"_s;
        made.headers = {{.name = u"tenant"_s, .value = "ac\u200bme"}};
        made.payload = Slice::of("{\"amount\":1200.50,\"ref\":\"8812\",\"paid\":true,\"items\":[{\"sku\":\"A\"}],"
                                 "\"name\":\"Zoe\u0308\",\"note\":\"soft\u00adhyphen es\\u200bcaped\"}"_ba);
        return made;
    }
    static std::expected<LetterSearch, SearchError> read(const QString &line)
    {
        return LetterSearch::read(line, QDateTime(QDate(2026, 7, 1), QTime(11, 0), QTimeZone::UTC));
    }
    static QString tag() { return QString::fromUtf8(QTest::currentDataTag()); }

private Q_SLOTS:
    void readsAsMeant_data()
    {
        QTest::addColumn<bool>("found");
        for (const char *line : {"failed:2026-07-01 10:15:30",
                                 "failed:>2026-07-01 09:00",
                                 "failed:\"2026-07-01 10:15:30\"",
                                 "failed:2026-07-01T10:15:30.123Z",
                                 "failed:2026-07-01 12:15 +02:00 timeout",
                                 "failed:90min",
                                 "failed:2026-07-01 09:00..2026-07-01 11:00",
                                 "failed:'2026-07-01 09:00'..'2026-07-01 11:00'",
                                 "failed < 1 h",
                                 "size:<1 MB",
                                 "size: < 1,5 kB timeout",
                                 "“order 8812”",
                                 "„order 8812“",
                                 "'order 8812'",
                                 "‘order 8812’",
                                 "queue:'orders'",
                                 "queue:“orders”",
                                 "can't",
                                 "can’t",
                                 "'can't POST'",
                                 "$.items[*].sku = 'A'",
                                 "/amount > .5",
                                 "/amount > +5",
                                 "/amount <> 3",
                                 "/amount => 1200.5",
                                 "/paid = True",
                                 "/paid == TRUE",
                                 "/ref = 8812",
                                 "/ref != 9",
                                 "/ref === '8812'",
                                 "/items != null",
                                 "retries>=3",
                                 "retries >= 3",
                                 "retries: 3",
                                 "retries!=4",
                                 "queue=orders",
                                 "queue = orders",
                                 "queue: orders",
                                 "queue != payments",
                                 "queue:!payments",
                                 "-queue:payments",
                                 "!(a1 || a2)",
                                 "timeout && user",
                                 "queue:orders&&retries:3",
                                 "nothing || user",
                                 "queue:payments,orders",
                                 "queue:'a b', orders",
                                 "id:m-76,m-77",
                                 "$100",
                                 "code=504",
                                 "error ~ '^timeout'",
                                 "zoë",
                                 "ZOË",
                                 "/name = Zoë",
                                 "group:café",
                                 "m-77\u200b",
                                 "id:m-77\u200b",
                                 "\ufeffqueue:orders\u200b",
                                 "retries:3\u200b",
                                 "/ref\u200b = 8812\u200b",
                                 "\"order\u00a08812\"",
                                 "acme",
                                 "header:tenant=acme",
                                 "softhyphen",
                                 "escaped"})
            QTest::newRow(line) << true;
        for (const char *line : {"failed:2026-07-01 10:15:31",
                                 "failed:>2026-07-01 10:30",
                                 "size:>1 MB",
                                 "'8812 order'",
                                 "-queue:orders",
                                 "-timeout",
                                 "queue!=orders",
                                 "queue:payments,audit",
                                 "$.items[*].sku != 'A'",
                                 "/paid = False",
                                 "/ref != 8812",
                                 "/ref <> 8812",
                                 "/ref === 8812",
                                 "/ref !== 9",
                                 "/amount = '1200.50'",
                                 "retries>3",
                                 "timeout && nothing",
                                 "error:user,timeout",
                                 "-1",
                                 "--force",
                                 "group:cafe",
                                 "/name === Zoë"})
            QTest::newRow(line) << false;
    }
    void readsAsMeant()
    {
        QFETCH(bool, found);
        const auto search = read(tag());
        QVERIFY(search);
        QCOMPARE(search->matches(letter()), found);
        const auto again = read(search->spelledOut());
        QVERIFY2(again && again->matches(letter()) == found, qPrintable(search->spelledOut()));
        if (tag() == u"code=504")
            return; // an error when negated
        const auto negated = read(u"not ("_s + tag() + u')');
        QVERIFY(negated);
        QCOMPARE(negated->matches(letter()), !found);
    }

    void suggestsTheRightForm_data()
    {
        QTest::addColumn<QString>("corrected");
        QTest::newRow("/amount > 100,50") << u"/amount > 100.50"_s;
        QTest::newRow("/amount > 1,000 timeout") << u"/amount > 1000 timeout"_s;
        QTest::newRow("/amount = 1.200,50") << u"/amount = 1200.50"_s;
        QTest::newRow("amount>100") << u"/amount>100"_s;
        QTest::newRow("not customer.id = 17") << u"not /customer/id = 17"_s;
        QTest::newRow("items[0].sku='A'") << u"$.items[0].sku='A'"_s;
        QTest::newRow("“order 8812") << u"“order 8812”"_s;
    }
    void suggestsTheRightForm()
    {
        const auto search = read(tag());
        QVERIFY(!search);
        QTEST(search.error().corrected, "corrected");
        const auto corrected = read(search.error().corrected);
        QVERIFY(corrected && corrected->matches(letter()));
    }

    void explainsWhatIsNotObvious_data()
    {
        QTest::addColumn<QString>("reading");
        QTest::addColumn<QString>("phrase");
        const auto row = [](const char *line, const char *reading, const char *phrase) {
            QTest::newRow(line) << QString::fromUtf8(reading) << QString::fromUtf8(phrase);
        };
        row("user not found", "\"user\" and not \"found\"", "\"user not found\"");
        row("error:user not found", "error:\"user\" and not \"found\"", "error:\"user not found\"");
        row("POST /api/v1/charge", "\"POST\" and has /api/v1/charge", "\"POST /api/v1/charge\"");
        row("/api/v1/charge", "has /api/v1/charge", "\"/api/v1/charge\"");
        row("queue:orders user not found", "queue:\"orders\" and \"user\" and not \"found\"",
            "queue:orders \"user not found\"");
        row("Error: not found", "", "Error:\"not found\"");
        row("found (limit", "", "\"found (limit\"");
        row("queue:a,orders retries:3", "(queue:\"a\" or queue:\"orders\") and retries:3", "");
        row("code=504", "\"code=504\"", "");
        for (const char *line : {"", "timeout order", "queue:orders timeout", "'a b' or 'c'", "/amount > 100", "can't",
                                 "not queue:a", "$ and not /a", "timeout and cause:\"x\"", "http://host/a?b=c"})
            row(*line ? line : " ", "", "");
    }
    void explainsWhatIsNotObvious()
    {
        const auto search = read(tag());
        QTEST(search && !search->isObvious() ? search->spelledOut(u"has %1"_s) : QString(), "reading");
        QTEST(phraseSearch(tag()).value_or(QString()), "phrase");
    }

    //! Either the line finds its message or the phrase that is offered does.
    void pastedTextLeadsToItsMessage()
    {
        for (const QString &error :
             {u"connection refused or reset"_s, u"Error: user not found"_s, u"failed: EOF"_s, u"payload: too large"_s,
              u"key \"a\" not in {\"b\": 1}"_s, u"exit -SIGKILL in run()"_s, u"count > 5 && x"_s, u"id:8812 missing"_s,
              u"column 'a' can't be null"_s, u"no ~/.aws in C:\\x\\"_s, u"bad size: 17"_s, u"queue: orders is full"_s,
              u"'tis $.a[ wrong"_s, u"expected List<T>, got $HOME"_s, u"timeout\n  at /srv/a.js:3"_s}) {
            DeadLetter failed;
            failed.error = error;
            const auto search = read(phraseSearch(error).value_or(error));
            QVERIFY2(search && search->matches(failed), qPrintable(error));
        }
    }

    void findsZeroWidthCharactersAtEveryOffset()
    {
        const auto search = read(u"ab"_s);
        QVERIFY(search);
        DeadLetter padded;
        for (int before = 0; before < 140; ++before) {
            for (const char *text : {"a\u200bb", "a\ufeffb", "a\\u0062"}) {
                padded.payload = Slice::of(QByteArray(before, ' ') + text);
                QVERIFY(search->matches(padded));
            }
            padded.payload = Slice::of(QByteArray(before, ' ') + "a\u2014b \xe2\x80");
            QVERIFY(!search->matches(padded));
        }
    }

    void knowsWhatItNeeds()
    {
        const auto needs = [](const QString &line) {
            const LetterSearch search = read(line).value_or(LetterSearch());
            return search.needsPayload();
        };
        QCOMPARE(needs(u"group:a or id:b"_s), false);
        QCOMPARE(needs(u"group:a not /a"_s), true);
        QCOMPARE(needs(u"error:a"_s), false);
        QCOMPARE(needs(u"a"_s), true);
    }
};

QTEST_GUILESS_MAIN(TestTypedSearch)
#include "tst_typedsearch.moc"
