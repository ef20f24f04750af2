// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurerules.h"
#include "messages/groups/maskedgroups.h"
#include "messages/search/lettersearch.h"
#include "payload/masking/maskedmessage.h"

#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Reasons that come from the message, in the list's store, search and masking.
class TestStatedFailures : public QObject
{
    Q_OBJECT

    static constexpr EpochMs when = 1'767'323'045'000;

    static DeadLetter failed()
    {
        DeadLetter letter{.rowId = u"1"_s,
                          .enqueuedAt = 5,
                          .headers = {{.name = u"tenant"_s, .value = "acme"},
                                      {.name = u"bag"_s,
                                       .value = QByteArray("{'originalTopic':'t','rejectionReason':'Unacceptable',"
                                                           "'rejectionTimestamp':'2026-01-02T03:04:05Z',"
                                                           "'rejectionMessage':'no user Jos\\u00e9 Silva'}")
                                                    .replace('\'', '"')}},
                          .payload = Slice::of("{}")};
        FailureRules().annotate(letter);
        return letter;
    }

private Q_SLOTS:
    void packingKeepsTheStatedTimeOutOfTheKey()
    {
        DeadLetter letter = failed();
        const auto entry = LetterEntry::of(letter);
        QCOMPARE(entry.key(), letter.key());
        QCOMPARE(entry.key().failedAt, 0);
        QCOMPARE(entry.failureTime(), when);
        QVERIFY(!entry.failedAt() && !entry.letter().failedAt);
        QCOMPARE(entry.letter().statedFailedAt, when);
        QCOMPARE(entry.letter().exceptionType, u"Unacceptable");

        letter.failedAt = 7;
        const auto both = LetterEntry::of(letter);
        QCOMPARE(both.failedAt(), 7);
        QCOMPARE(both.failureTime(), 7);
        QCOMPARE(both.letter().statedFailedAt, when);
    }

    void ageFallsBackToTheSendTime()
    {
        QCOMPARE(LetterEntry::of(failed()).ageFrom(), when);
        QCOMPARE(LetterEntry::of({.enqueuedAt = 5}).ageFrom(), 5);
        QVERIFY(!LetterEntry::of({}).ageFrom());
    }

    void searches_data()
    {
        QTest::addColumn<bool>("matches");
        for (const char *line : {"error:silva", "error:unacceptable", "header:tenant", "header:ACME",
                                 "header:tenant=acme", "acme", "failed:2h", "failed:2026-01-02"})
            QTest::newRow(line) << true;
        for (const char *line : {"error:acme", "header:bag=acme", "payload:acme", "failed:>1d"})
            QTest::newRow(line) << false;
    }
    void searches()
    {
        const auto search = LetterSearch::read(QString::fromUtf8(QTest::currentDataTag()),
                                               QDateTime::fromMSecsSinceEpoch(when + 1000, QTimeZone::UTC));
        QVERIFY(search);
        QTEST(search->matches(failed()), "matches");
    }

    void anErrorFromAMaskedHeaderIsHidden()
    {
        const DeadLetter letter = failed();
        const DeadLetter masked = maskedCopy(MaskRules({}, {u"bag"_s}), letter, {});
        QCOMPARE(masked.error, u"***MASKED***");
        QVERIFY(masked.exceptionType.isEmpty());
        QCOMPARE(maskedCause(LetterEntry::of(letter), MaskRules({}, {u"bag"_s}), {}), u"***MASKED***");
        QCOMPARE(maskedCopy(MaskRules({}, {u"tenant"_s}), letter, {}).error, u"no user José Silva");
    }
};

QTEST_GUILESS_MAIN(TestStatedFailures)
#include "tst_statedfailures.moc"
