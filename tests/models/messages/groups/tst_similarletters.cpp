// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/similarletters.h"
#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class SimilarLettersTest : public QObject
{
    Q_OBJECT

    static DeadLetter failed(int number, const QString &error, const QString &queue = u"orders"_s,
                             const QString &group = u"billing"_s)
    {
        DeadLetter letter = test::sampleLetter(number, queue, group);
        letter.error = error;
        return letter;
    }
    static QStringList rowsLike(const DeadLetter &letter)
    {
        const EntryList all = LetterEntry::ofAll({
            failed(1, u"customer 17 is missing"_s),
            failed(2, u"timeout"_s),
            failed(3, u"customer 4711 is missing"_s),
            failed(4, u"customer 17 is missing"_s, u"refunds"_s),
            failed(5, u"customer 17 is missing"_s, u"orders"_s, u"audit"_s),
            failed(6, u"customer 17 is missing"_s),
            failed(7, {}),
            failed(8, {}),
        });
        QStringList rows;
        for (const LetterEntry &entry : similarLetters(all, letter, {}))
            rows << entry.rowId();
        return rows;
    }

private Q_SLOTS:
    void shareQueueGroupAndCause()
    {
        QCOMPARE(rowsLike(failed(1, u"customer 17 is missing"_s)), (QStringList{u"row-3"_s, u"row-6"_s}));
    }
    void areFoundAfterTheMessageHasGone()
    {
        QCOMPARE(rowsLike(failed(9, u"customer 5 is missing"_s)), (QStringList{u"row-1"_s, u"row-3"_s, u"row-6"_s}));
    }
    void noErrorTextIsOneCause() { QCOMPARE(rowsLike(failed(7, {})), QStringList{u"row-8"_s}); }
    void thereMayBeNone()
    {
        QCOMPARE(rowsLike(failed(2, u"timeout"_s)), QStringList());
        QVERIFY(similarLetters({}, failed(1, {}), {}).empty());
    }
};

QTEST_GUILESS_MAIN(SimilarLettersTest)
#include "tst_similarletters.moc"
