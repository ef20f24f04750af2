// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/consumers.h"
#include "practice/fulfilmentorders.h"
#include "practice/rules.h"
#include "practice/seeding.h"

#include <QFile>
#include <QTest>

using namespace dlo::practice;

class TestPracticeFulfilment : public QObject
{
    Q_OBJECT

    static constexpr qint64 now = 1'790'000'000'000'000;

    //! Whether \a payload becomes a dead letter.
    static bool fails(State &state, const QByteArray &payload)
    {
        const int before = state.letters().count({});
        state.push({.queue = fulfilment::queue, .payload = payload}, now);
        consumers::workUntilIdle(state, now);
        return state.letters().count({}) > before;
    }

private Q_SLOTS:
    void errorsAreThoseOfPydantic()
    {
        QFile file(QStringLiteral(DLO_TEST_DATA "/pydantic-orders.jsonl"));
        QVERIFY(file.open(QIODevice::ReadOnly) && !file.atEnd());
        while (!file.atEnd()) {
            const auto line = JsonDoc::parse(file.readLine(), JsonDoc::Rules::Strict);
            QVERIFY(line);
            QCOMPARE(problemOf(fulfilment::queue, fulfilment::group, line->root()["payload"].text()),
                     line->root()["error"].text());
        }
    }

    void onlyRepairsAndTimeoutsSucceed()
    {
        State state(Profile::Pg16, 1);
        seed(state, {.fulfilmentLetters = 120}, now);
        consumers::workUntilIdle(state, now);
        QCOMPARE(state.letters().count({}), 300);
        const auto letters = state.letters().list({.queue = fulfilment::queue});
        QCOMPARE(letters.size(), 120U);
        for (const auto *letter : letters) {
            QCOMPARE(fails(state, letter->payload), !letter->error.contains("Timeout"));
            if (letter->partition->name == "web")
                QVERIFY(!fails(state, QByteArray(letter->payload).replace(" UTC", "Z")));
        }
    }

    void processedOrdersAreValid()
    {
        QRandomGenerator random(1);
        const auto orders = fulfilment::orders(0, now, random);
        QVERIFY(!orders.empty());
        for (const auto &order : orders)
            QCOMPARE(problemOf(fulfilment::queue, fulfilment::group, order.draft.payload), QByteArray());
    }

    void serverHasNeitherTheQueueNorItsConsumer()
    {
        State state(Profile::Pg16, 1);
        seed(state, {}, now);
        QVERIFY(!state.queue(fulfilment::queue));
        QVERIFY(!fails(state, "{}"));
    }
};

QTEST_GUILESS_MAIN(TestPracticeFulfilment)
#include "tst_practicefulfilment.moc"
