// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/lettersearch.h"
#include "messages/search/searchsuggestion.h"
#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

const QDate today(2026, 7, 2);

DeadLetter letterWith(int number, const QByteArray &payload)
{
    DeadLetter letter = test::sampleLetter(number);
    letter.payload = Slice::of(payload);
    return letter;
}

LetterStore store()
{
    LetterStore store;
    std::vector<DeadLetter> letters{
        letterWith(
            1,
            QByteArray(R"({"customer":{"id":17,"first name":"A"},"items":[{"sku":"A"},{"other":1}],"a/b":1,"it@s":2})")
                .replace('@', '\'')),
        letterWith(2, R"({"customer":{"id":18}})"), letterWith(3, "no JSON")};
    letters[0].address.queue = u"rare queue"_s;
    letters[0].error = u"unknown version 7"_s;
    letters[1].error = u"unknown version 8"_s;
    letters[1].address.partition = std::nullopt;
    store.append(std::move(letters));
    return store;
}

QStringList textsOf(const QString &line, bool asked = false)
{
    const auto vocabulary = SearchVocabulary::of(SearchVocabulary::sample(store()));
    QStringList texts;
    for (const auto &one : SearchSuggestion::of(SearchContext::at(line, line.size()), vocabulary, today, asked))
        texts << one.text;
    return texts;
}

} // namespace

class TestSearchSuggestion : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void knowsWhatOccurs()
    {
        const auto vocabulary = SearchVocabulary::of(SearchVocabulary::sample(store()));
        QCOMPARE(vocabulary.queues, QStringList({u"orders"_s, u"rare queue"_s}));
        QCOMPARE(vocabulary.groups, QStringList(u"billing"_s));
        QVERIFY(vocabulary.partitions.contains(*test::sampleLetter(1).address.partition));
        QCOMPARE(vocabulary.causes.size(), 2); // the two versions fold to one
        QStringList pointers;
        QStringList paths;
        for (const auto &place : vocabulary.places) {
            pointers << place.pointer;
            paths << place.path;
        }
        QCOMPARE(pointers,
                 QStringList({u"/customer"_s, u"/customer/id"_s, u""_s, u"/items"_s, u"/items/0"_s, u"/items/0/sku"_s,
                              u"/a~1b"_s, u"/it's"_s}));
        QCOMPARE(paths,
                 QStringList({u"$.customer"_s, u"$.customer.id"_s, u"$.customer['first name']"_s, u"$.items"_s,
                              u"$.items[0]"_s, u"$.items[0].sku"_s, u"$['a/b']"_s, u"$['it\\'s']"_s}));
    }

    //! Each place that is offered finds the letter that it comes from, as a pointer and as a path.
    void placesFindTheirLetter()
    {
        const auto letters = store();
        const auto vocabulary = SearchVocabulary::of(SearchVocabulary::sample(letters));
        QVERIFY(!vocabulary.places.empty());
        for (const auto &place : vocabulary.places) {
            for (const QString &line : {place.pointer, place.path}) {
                const auto search = LetterSearch::read(line, QDateTime(today, QTime()));
                QVERIFY2(search && search->matches(letters.at(0)), qPrintable(line));
            }
        }
    }

    void suggests_data()
    {
        QTest::addColumn<QStringList>("texts");
        const auto row = [](const char *line, const QStringList &texts) { QTest::newRow(line) << texts; };
        row("", {});
        row("p", {u"partition:"_s, u"payload:"_s});
        row("PAY", {u"payload:"_s});
        row("xyz", {});
        row("queue:", {u"orders"_s, u"\"rare queue\""_s});
        row("queue:q", {u"\"rare queue\""_s});
        row("queue:orders", {});
        row("group:b", {u"billing"_s});
        row("failed:to", {u"today"_s});
        row("failed:2026", {u"2026-07-01..2026-07-02"_s, u"2026-06-25.."_s});
        row("expires:t", {u"today"_s, u"tomorrow"_s});
        row("/cust", {u"/customer"_s, u"/customer/id"_s});
        row("/customer", {u"/customer/id"_s});
        row("$.items[0]", {u"$.items[0].sku"_s});
        row("id:", {});
        row("\"p", {});
    }
    void suggests() { QTEST(textsOf(QString::fromUtf8(QTest::currentDataTag())), "texts"); }

    void fieldsCanBeAskedFor()
    {
        const auto texts = textsOf({}, true);
        QCOMPARE(texts.size(), qsizetype(searchFieldNames.size()) - 1); // without "signature:"
        QVERIFY(texts.contains(u"expires:"_s));
    }

    //! Behind "error:" what errors have in common is offered, as the field that finds it as a whole.
    void errorsAreOfferedByCause()
    {
        const QString line = u"a error:unknown"_s;
        const auto vocabulary = SearchVocabulary::of(SearchVocabulary::sample(store()));
        const auto offered = SearchSuggestion::of(SearchContext::at(line, line.size()), vocabulary, today);
        QVERIFY(!offered.empty());
        QCOMPARE(offered.front().from, 2);
        QCOMPARE(offered.front().size, 13);
        QVERIFY(offered.front().text.startsWith(u"cause:\""_s));
        const auto search = LetterSearch::read(offered.front().text, QDateTime(today, QTime()));
        QVERIFY(search && search->matches(store().at(0)));
    }

    void theSampleIsBounded()
    {
        LetterStore many;
        std::vector<DeadLetter> letters;
        letters.reserve(30'000);
        for (int i = 0; i < 30'000; ++i)
            letters.push_back(test::sampleLetter(i));
        many.append(std::move(letters));
        const auto sample = SearchVocabulary::sample(many);
        QCOMPARE(qsizetype(sample.size()), SearchVocabulary::mostLetters);
        QCOMPARE(sample.front(), many.entry(0));
        QVERIFY(sample.back().key() != sample.front().key());
        QVERIFY(SearchVocabulary::sample(LetterStore()).empty());
        QVERIFY(SearchVocabulary::of({}).queues.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestSearchSuggestion)
#include "tst_searchsuggestion.moc"
