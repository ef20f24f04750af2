// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/utf8.h"

#include <QTest>

using namespace dlo;

//! The functions that work by words or blocks, at each position around their edges.
class TestUtf8 : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsAnInvalidByteAnywhere()
    {
        for (qsizetype before = 0; before < 20; ++before) {
            for (qsizetype after = 0; after < 10; ++after) {
                const auto around = [&](const char *middle) {
                    return QByteArray(QByteArray(before, 'a') + middle + QByteArray(after, 'b'));
                };
                QCOMPARE(utf8::firstInvalid(around("\xe2\x82\xac")), -1);
                QCOMPARE(utf8::firstInvalid(around("\xe2\x82")), before);
                QCOMPARE(utf8::firstInvalid(around("\x80")), before);
            }
        }
    }

    void countsWhatTwoTextsShare()
    {
        const QByteArray text(3 * utf8::comparedBlock, 'a');
        QCOMPARE(utf8::commonEnds(text, text), text.size());
        QCOMPARE(utf8::commonEnds(text, {}), 0);
        for (qsizetype at = 0; at < text.size(); ++at) {
            const QByteArray changed = QByteArray(text).replace(at, 1, "b");
            QCOMPARE(utf8::commonPrefix(text, changed), at);
            QCOMPARE(utf8::commonEnds(text, changed), text.size() - 1);
            QCOMPARE(utf8::commonEnds(text, text.first(at)), at); // prefix and suffix do not overlap
        }
    }
};

QTEST_GUILESS_MAIN(TestUtf8)
#include "tst_utf8.moc"
