// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/textorder.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <numeric>

using namespace dlo;
using namespace Qt::StringLiterals;

class TextOrderTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isThatOfComparedTexts();
    void stopsWhenItIsCancelled();
};

//! Against comparing all of them with each other.
void TextOrderTest::isThatOfComparedTexts()
{
    const auto seed = dlo::test::seed();
    qInfo("seed %u", seed);
    QRandomGenerator random(seed);
    const QString characters = u"aAbBzZ09 -_\u00e4\u00c4\u00f6\u212a\u017f\u0130\u00df"_s + QChar(0)
        + QString(QChar(0xd83d)) + QChar(0xde00);
    const std::atomic_bool never = false;
    const QStringList beginnings{{},
                                 QString(125, u'x'),
                                 QString(200, u'x'),
                                 u"order "_s,
                                 u"order 12345678: "_s,
                                 u"ORDER 12345678: "_s,
                                 u"\u00e4rger "_s};
    for (int turn = 0; turn < 60; ++turn) {
        QStringList texts;
        for (int i = 0; i < 10 + turn * 10; ++i) {
            QString text = beginnings[random.bounded(int(beginnings.size()))];
            for (int length = random.bounded(turn % 3 == 0 ? 3 : 20); length > 0; --length)
                text += characters[random.bounded(int(characters.size()))];
            texts << text;
        }
        for (const auto order : {Qt::AscendingOrder, Qt::DescendingOrder}) {
            std::vector<quint32> rows(size_t(texts.size()));
            std::iota(rows.begin(), rows.end(), 0);
            auto expected = rows;
            std::ranges::stable_sort(expected, [&](quint32 a, quint32 b) {
                const int compared = TextOrder::compare(texts[a], texts[b]);
                return order == Qt::AscendingOrder ? compared < 0 : compared > 0;
            });
            TextOrder([&](quint32 row) { return texts[row]; }, order, never).sort(rows);
            QCOMPARE(rows, expected);
            std::ranges::sort(rows);
            TextOrder byStart([&](quint32 row) { return texts[row].left(TextOrder::keyLength); }, order, never);
            byStart.setComparison([&](quint32 a, quint32 b) { return TextOrder::compare(texts[a], texts[b]); });
            byStart.sort(rows);
            QCOMPARE(rows, expected);
        }
    }
}

void TextOrderTest::stopsWhenItIsCancelled()
{
    std::vector<quint32> rows(1000);
    std::iota(rows.begin(), rows.end(), 0);
    const auto before = rows;
    int asked = 0;
    const std::atomic_bool cancelled = true;
    TextOrder(
        [&](quint32 row) {
            ++asked;
            return QString::number(1000 - row);
        },
        Qt::AscendingOrder, cancelled)
        .sort(rows);
    QCOMPARE(asked, 0);
    QCOMPARE(rows, before);
}

QTEST_GUILESS_MAIN(TextOrderTest)
#include "tst_textorder.moc"
