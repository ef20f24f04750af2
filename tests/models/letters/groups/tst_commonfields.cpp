// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "groupfixture.h"
#include "letters/groups/commonfields.h"
#include "letters/groups/commontally.h"
#include "letters/groups/groupreader.h"
#include "letters/groups/searchline.h"

#include <QDateTime>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! One with fields of chance.
DeadLetter randomLetter(int number, QRandomGenerator &random)
{
    DeadLetter letter;
    letter.rowId = QString::number(number);
    letter.address = {.queue = u"queue-%1"_s.arg(random.bounded(3)),
                      .partition = QString::number(random.bounded(20)),
                      .group = u"group-%1"_s.arg(random.bounded(2))};
    letter.producer = u"producer-%1"_s.arg(random.bounded(4));
    letter.error = u"boom"_s;
    letter.headers = {{.name = u"trace"_s, .value = QByteArray::number(number)},
                      {.name = u"region"_s, .value = "eu-" + QByteArray::number(random.bounded(4))}};
    letter.payload
        = Slice::of(R"({"id":)" + QByteArray::number(number) + R"(,"customer":{"country":"C)"
                    + QByteArray::number(random.bounded(6)) + R"(","vat":)" + QByteArray::number(random.bounded(10))
                    + R"(},"items":[{"sku":"S)" + QByteArray::number(random.bounded(50)) + R"("}],"flag":)"
                    + (random.bounded(2) ? "true" : "false") + "}");
    return letter;
}

struct Made
{
    LetterSnapshot letters;
    //! Those with the error "made".
    CommonQuestion question() const
    {
        return {.letters = letters, .group = LettersOfGroup{.by = {}, .key = GroupReader::valueOfCause(u"made"_s).key}};
    }
};

QStringList told(const CommonFields &common)
{
    QStringList result;
    for (const CommonField &field : common.fields) {
        const QString is = field.is == CommonField::Is::There ? u" there"_s
            : field.is == CommonField::Is::Missing            ? u" missing"_s
                                                              : u" "_s + field.value.text;
        result.append(QString::number(int(field.field.kind)) + field.field.name + is);
    }
    return result;
}

} // namespace

class TestCommonFields : public QObject
{
    Q_OBJECT

    QThreadPool m_pool;

    CommonFields find(const CommonQuestion &question)
    {
        const std::atomic_bool cancelled = false;
        const auto common = findCommonFields(question, m_pool, cancelled);
        [&] { QVERIFY(common); }();
        return common.value_or(CommonFields());
    }

    //! Letters of chance, of which the first \a ofGroup are the group and are changed by \a change.
    template <typename Change>
    static Made made(int ofGroup, int count, quint32 seed, Change change)
    {
        QRandomGenerator random(seed);
        Made result;
        std::vector<DeadLetter> letters;
        letters.reserve(size_t(count));
        for (int i = 0; i < count; ++i) {
            DeadLetter letter = randomLetter(i, random);
            if (i < ofGroup) {
                letter.error = u"made"_s;
                change(letter, i);
            }
            letters.push_back(std::move(letter));
        }
        result.letters.letters = std::make_shared<const EntryList>(LetterEntry::ofAll(std::move(letters)));
        return result;
    }

private Q_SLOTS:
    //! Chance may tell something once in a hundred times; these are fifty.
    void seldomTellsSomethingWhereThereIsNothing()
    {
        QStringList byChance;
        for (quint32 seed = 100; seed < test::scaled(101U, 110U); ++seed) {
            for (const int size : {2, 3, 5, 20, 300}) {
                const Made letters = made(size, 800, seed, [](DeadLetter &, int) { });
                const CommonFields common = find(letters.question());
                byChance += told(common);
                QCOMPARE(common.group, size);
                QCOMPARE(common.rest, 800 - size);
            }
        }
        QVERIFY2(byChance.size() <= 1, qPrintable(byChance.join(u", "_s)));
    }

    void findsWhatWasPutIn()
    {
        const Made letters = made(200, test::scaled(1200, 3000), 7, [](DeadLetter &letter, int number) {
            letter.address.queue = u"bad queue"_s;
            if (number % 20 != 0) // 95 %
                letter.producer = u"producer-1"_s;
            letter.headers[1].value = "us-1";
            letter.payload = Slice::of(R"({"id":)" + QByteArray::number(number)
                                       + R"(,"customer":{"country":"XX"},"items":[{"sku":"S1"}],"extra":{"deep":)"
                                       + QByteArray::number(number) + R"(},"flag":true})");
        });
        const CommonFields common = find(letters.question());
        const QStringList expected{u"1 bad queue"_s,           u"4 producer-1"_s,          u"5region us-1"_s,
                                   u"6/customer/country XX"_s, u"6/items/0/sku S1"_s,      u"6/flag true"_s,
                                   u"6/extra there"_s,         u"6/customer/vat missing"_s};
        QStringList found = told(common);
        for (const QString &each : expected)
            QVERIFY2(found.removeOne(each), qPrintable(each + u" not in "_s + told(common).join(u", "_s)));
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u", "_s)));
        for (size_t i = 0; i < common.fields.size(); ++i) {
            QVERIFY(common.fields[i].inGroup >= 0.9 && common.fields[i].inRest < 0.6);
            if (i > 0)
                QVERIFY(common.fields[i - 1].inGroup - common.fields[i - 1].inRest
                        > common.fields[i].inGroup - common.fields[i].inRest - 0.011);
        }
        const auto producer = std::ranges::find(common.fields, LetterField::Kind::Producer,
                                                [](const CommonField &field) { return field.field.kind; });
        QVERIFY(producer->inGroup > 0.94 && producer->inGroup < 0.98);
        QVERIFY(producer->inRest > 0.2 && producer->inRest < 0.3);
    }

    void offersLinesThatFindThem()
    {
        const Made letters = made(100, 400, 8, [](DeadLetter &letter, int) {
            letter.address.partition = u"the * one"_s;
            letter.payload = Slice::of(R"({"a b":{"=":-1.50},"n":null,"o":{"x":[]}})"_ba);
        });
        const CommonFields common = find(letters.question());
        QCOMPARE(common.fields.size(), size_t(9)); // three that are the same, two that are there, four that are missing
        for (const CommonField &field : common.fields) {
            const auto line = searchline::ofCommon(field);
            QVERIFY(line);
            const auto search = LetterSearch::read(*line, QDateTime::currentDateTime());
            QVERIFY2(search, qPrintable(*line));
            for (size_t i = 0; i < letters.letters.letters->size(); ++i)
                QVERIFY2(search->matches((*letters.letters.letters)[i]) == (i < 100), qPrintable(*line));
        }
    }

    void hasNoWordsForHeaders()
    {
        QVERIFY(!searchline::ofCommon(
            {.field = {.kind = LetterField::Kind::Header, .name = u"x"_s}, .value = GroupValue::ofBytes("1")}));
        QVERIFY(!searchline::ofCommon(
            {.field = {.kind = LetterField::Kind::Producer}, .value = GroupValue::ofText(u"p"_s)}));
    }

    void leavesOutWhatWasAsked()
    {
        const Made letters = made(100, 400, 9, [](DeadLetter &letter, int) { letter.address.queue = u"q"_s; });
        CommonQuestion question{.letters = letters.letters};
        question.group = LettersOfGroup{.by = {.kind = GroupBy::Kind::Queue}, .key = GroupValue::ofText(u"q"_s).key};
        QCOMPARE(told(find(question)), QStringList{u"0 made"_s});
        question.group
            = LettersOfGroup{.by = test::byField(u"/customer/country"_s), .key = GroupValue::ofText(u"C1"_s).key};
        QCOMPARE(told(find(question)), QStringList());
    }

    void comparesASelection()
    {
        const Made letters = made(50, 400, 10, [](DeadLetter &letter, int) { letter.producer = u"odd"_s; });
        CommonQuestion question{.letters = letters.letters};
        question.group = std::vector(letters.letters.letters->begin(), letters.letters.letters->begin() + 50);
        QCOMPARE(told(find(question)), (QStringList{u"0 made"_s, u"4 odd"_s}));
    }

    void looksAtSoManyAndSaysSo()
    {
        constexpr int inGroup = test::scaled(3600, 9000);
        constexpr int inRest = test::scaled(3100, 21'000);
        const Made letters = made(inGroup, inGroup + inRest, 11, [](DeadLetter &letter, int number) {
            if (number >= inGroup * 4 / 9) // a sample of the first ones would not see it
                letter.producer = u"late"_s;
        });
        const CommonFields common = find(letters.question());
        QCOMPARE(common.group, inGroup);
        QCOMPARE(common.rest, inRest);
        QCOMPARE(common.groupRead, qint64(CommonFields::sample));
        QCOMPARE(common.restRead, qint64(CommonFields::sample));
        QVERIFY(common.fields.empty()); // 56 % are late
        const CommonFields again = find(letters.question());
        QCOMPARE(told(again), told(common));
    }

    void hasNothingToCompare()
    {
        const auto nothing = [](DeadLetter &, int) { };
        QCOMPARE(find(made(1, 100, 12, nothing).question()).group, 1);
        const CommonFields all = find(made(100, 100, 12, nothing).question());
        QCOMPARE(all.rest, 0);
        QVERIFY(all.fields.empty());
        QVERIFY(find({}).fields.empty());
    }

    void staysBounded()
    {
        QByteArray wide = "{";
        for (int i = 0; i < 2000; ++i)
            wide += "\"m" + QByteArray::number(i) + "\":" + QByteArray::number(i) + ",";
        wide += R"("deep":)" + QByteArray(40, '[') + QByteArray(40, ']') + "}";
        const auto facts = factsOf(test::letterWith(wide));
        QVERIFY(facts.size() <= letterfacts::mostMembers);
        const auto deep = factsOf(test::letterWith(R"({"a":[[[[[[[[1]]]]]]]],"b":[1,2,3,4,5,6,7]})"));
        QCOMPARE(deep.size(), size_t(letterfacts::maxDepth) + 1 + letterfacts::mostElements);
        QVERIFY(factsOf(test::letterWith("[")).empty());
        QVERIFY(factsOf(test::letterWith("7")).empty());
    }

    void stops()
    {
        const std::atomic_bool cancelled = true;
        QVERIFY(!findCommonFields(made(10, 100, 13, [](DeadLetter &, int) { }).question(), m_pool, cancelled));
    }

    void knowsChance()
    {
        QVERIFY(qAbs(chanceOf(3, 3, 499, 998) - 0.125) < 1e-9); // three coins
        QVERIFY(qAbs(chanceOf(2, 3, 499, 998) - 0.5) < 1e-9);
        QVERIFY(qAbs(chanceOf(0, 5, 499, 998) - 1) < 1e-9);
        QVERIFY(chanceOf(3000, 3000, 0, 3000) < 1e-300);
        QVERIFY(chanceOf(1, 1, 3000, 3000) > 0.99);
    }
};

QTEST_GUILESS_MAIN(TestCommonFields)
#include "tst_commonfields.moc"
#include "support/scale.h"
