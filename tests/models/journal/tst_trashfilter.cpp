// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashfilter.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What a search line means.
class TrashFilterTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void finds_data();
    void finds();
    void recognisesProse();
};

void TrashFilterTest::finds_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<bool>("found");
    QTest::newRow("nothing finds all") << QString() << true;
    QTest::newRow("spaces only") << u"  \t "_s << true;
    QTest::newRow("in a text") << u"orders"_s << true;
    QTest::newRow("part of a text") << u"rder"_s << true;
    QTest::newRow("another case") << u"OrDeRs"_s << true;
    QTest::newRow("in the payload") << u"anna"_s << true;
    QTest::newRow("payload, other letters") << u"größe"_s << true;
    QTest::newRow("payload, other letters, another case") << u"GRÖSSE GRÖßE"_s << false;
    QTest::newRow("payload, other case") << u"GRÖßE"_s << true;
    QTest::newRow("every word") << u"orders anna"_s << true;
    QTest::newRow("one word is missing") << u"orders berta"_s << false;
    QTest::newRow("a word over two texts") << u"ordersbilling"_s << false;
    QTest::newRow("quoted") << uR"("name": "Anna)"_s << true;
    QTest::newRow("quoted with a space") << u"\"two words\""_s << true;
    QTest::newRow("quoted, another order") << u"\"words two\""_s << false;
    QTest::newRow("an open quote") << u"\"two wo"_s << true;
    QTest::newRow("not a pattern") << u"ord.*"_s << false;
    QTest::newRow("percent is a percent") << u"%"_s << false;
    QTest::newRow("a field") << u"/orderId = 20407"_s << true;
    QTest::newRow("another value") << u"/orderId = 2040"_s << false;
    QTest::newRow("a pasted column") << u"20406\n20407\n20408\n"_s << true;
    QTest::newRow("a column without it") << u"2040\n20408"_s << false;
    QTest::newRow("a list") << u"/orderId in (1, 20407)"_s << true;
    QTest::newRow("user and connection") << u"carla shop /orderId = 20407"_s << true;
    QTest::newRow("not that user") << u"not carla"_s << false;
    QTest::newRow("the user is no header") << u"header:carla"_s << false;
    QTest::newRow("no valid filter") << u"size:big carla"_s << true;
}

void TrashFilterTest::finds()
{
    QFETCH(QString, typed);
    QFETCH(bool, found);
    const TrashedLetter trashed{.entry
                                = {.connectionName = u"Shop"_s, .who = u"carla"_s, .note = u"two words, size:big"_s},
                                .letter = {.address = {.queue = u"Orders"_s, .group = u"billing"_s},
                                           .payload = Slice::of(R"({"name": "Anna", "größe": 7, "orderId": 20407})")}};
    const auto filter = TrashFilter::parse(typed, QDateTime::currentDateTimeUtc());
    QVERIFY(filter);
    QCOMPARE(filter->test(trashed, {}), found ? Observed::Yes : Observed::No);
}

void TrashFilterTest::recognisesProse()
{
    const auto isProse = [](const QString &text) {
        return TrashFilter::isProse(LetterSearch::read(text, QDateTime::currentDateTimeUtc()).value());
    };
    for (const QString &text : {u"user not found"_s, u"GET /api/orders"_s, u"/api/orders"_s})
        QVERIFY2(isProse(text), qPrintable(text));
    for (const QString &text : {u""_s, u"anna or berta"_s, u"/orderId = 1 not anna"_s, u"not \"anna\""_s})
        QVERIFY2(!isProse(text), qPrintable(text));
}

QTEST_GUILESS_MAIN(TrashFilterTest)
#include "tst_trashfilter.moc"
