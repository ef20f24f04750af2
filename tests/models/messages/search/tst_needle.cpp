// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/needle.h"
#include "messages/search/textpattern.h"
#include "support/scale.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr int rounds = test::scaled(4'000, 20'000);

//! Letters of few kinds, so that nearly all of a text is often there, in pieces long enough for whole blocks.
QByteArray randomText(QRandomGenerator &random, int most)
{
    static constexpr std::string_view kinds = "aAbB\"\\/u0041{}@`[ \n";
    QByteArray text;
    for (int size = int(random.bounded(most + 1)); size > 0; --size)
        text += kinds[random.bounded(quint32(kinds.size()))];
    return text;
}

} // namespace

class TestNeedle : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsWhatASlowLookFinds()
    {
        const auto seed = dlo::test::seed();
        qInfo("seed %u", seed);
        QRandomGenerator random(seed);
        int found = 0;
        for (int round = 0; round < rounds; ++round) {
            const QByteArray text = randomText(random, 300);
            const QByteArray wanted = round % 3 == 0 && text.size() > 5 ? text.mid(random.bounded(int(text.size())), 6)
                                                                        : randomText(random, 5);
            const bool exact = text.contains(wanted);
            const bool folded = text.toLower().contains(wanted.toLower());
            found += folded ? 1 : 0;
            QVERIFY2(Needle(wanted, Needle::Case::Exact).isIn(QByteArrayView(text)) == exact,
                     QByteArray(wanted + " in " + text).constData());
            const Needle either(wanted, Needle::Case::Ascii);
            QVERIFY2(either.isIn(QByteArrayView(text)) == folded, QByteArray(wanted + " in " + text).constData());
            QVERIFY2(either.isIn(QStringView(QString::fromLatin1(text))) == folded,
                     QByteArray(wanted + " in " + text).constData());
        }
        QVERIFY(found > rounds / 10 && found < rounds * 9 / 10);
    }

    //! At each place, of texts around the size of a block.
    void findsItAtEachPlace()
    {
        for (int size = 3; size < 200; ++size) {
            for (int at = 0; at + 3 <= size; ++at) {
                QByteArray text(size, '.');
                text.replace(at, 3, "xYz");
                QVERIFY(Needle("xyz", Needle::Case::Ascii).isIn(QByteArrayView(text)));
                QVERIFY(!Needle("xyz", Needle::Case::Exact).isIn(QByteArrayView(text)));
                QVERIFY(Needle("xYz", Needle::Case::Exact).isIn(QByteArrayView(text)));
                QVERIFY(!Needle("xyzx", Needle::Case::Ascii).isIn(QByteArrayView(text)));
            }
        }
    }

    void foldsAsUnicodeDoes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("wanted");
        QTest::newRow("kelvin") << u"273 \u212A"_s << u"k"_s;
        QTest::newRow("long s") << u"Waſſer"_s << u"wasser"_s;
        QTest::newRow("not k") << u"273 \u212B"_s << u"k"_s;
        QTest::newRow("dotted I") << u"\u0130stanbul"_s << u"istanbul"_s;
        QTest::newRow("empty") << QString() << QString();
        QTest::newRow("longer") << u"ab"_s << u"abc"_s;
    }
    void foldsAsUnicodeDoes()
    {
        QFETCH(QString, text);
        QFETCH(QString, wanted);
        QCOMPARE(TextPattern(wanted, TextPattern::Kind::Contains).matches(text),
                 text.contains(wanted, Qt::CaseInsensitive));
        const QString padding(70, u'я');
        QCOMPARE(TextPattern(wanted, TextPattern::Kind::Contains).matches(QString(padding + text + padding)),
                 text.contains(wanted, Qt::CaseInsensitive));
    }

    //! Payloads with escapes: what they mean is looked into only where that can make a difference, and it must not.
    void escapesAreSeenThrough()
    {
        const auto seed = dlo::test::seed();
        qInfo("seed %u", seed);
        QRandomGenerator random(seed);
        for (int round = 0; round < rounds; ++round) {
            const QByteArray payload = randomText(random, 60);
            const QByteArray wanted = randomText(random, 3);
            const bool there = payload.toLower().contains(wanted.toLower())
                || withoutJsonEscapes(payload).toLower().contains(wanted.toLower());
            const TextPattern pattern(QString::fromLatin1(wanted), TextPattern::Kind::Contains);
            QVERIFY2(pattern.matches(QByteArrayView(payload)) == there,
                     QByteArray(wanted + " in " + payload).constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestNeedle)
#include "tst_needle.moc"
