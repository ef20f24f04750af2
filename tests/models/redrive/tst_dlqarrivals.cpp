// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "pacedrunfixture.h"
#include "redrive/pacing/dlqarrivals.h"

#include <QCoroTask>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! What a paced run takes for new in a DLQ that has no count. Each arrival makes it load its steps from the journal.
class DlqArrivalsTest : public QObject, protected PacedRunFixture
{
    Q_OBJECT

    static QStringList arrivalsIn(DlqArrivals &arrivals, Broker *broker)
    {
        QStringList ids;
        if (!QCoro::waitFor(arrivals.growth(broker)))
            return {u"no count"_s};
        for (const DeadLetter &letter : QCoro::waitFor(arrivals.read()).value())
            ids += letter.transactionId;
        return ids;
    }

private Q_SLOTS:
    void cleanup() { tearDown(); }

    void onlyNewFailuresArrive()
    {
        fill(5);
        DlqArrivals arrivals;
        QCoro::waitFor(arrivals.begin(m_broker.get(), {{.queue = u"orders"_s}}));
        QCOMPARE(arrivalsIn(arrivals, m_broker.get()), QStringList());

        addDeadLetter(sampleLetter(1), u"first"_s);
        QCOMPARE(arrivalsIn(arrivals, m_broker.get()), QStringList{u"first"_s});

        // A message leaves the newest page and comes back, when newer ones arrive and are redriven.
        const auto withFirst = m_broker->lettersThere();
        m_broker->setLetters({});
        QCOMPARE(arrivalsIn(arrivals, m_broker.get()), QStringList());
        m_broker->setLetters(withFirst);
        addDeadLetter(sampleLetter(2), u"second"_s);
        QCOMPARE(arrivalsIn(arrivals, m_broker.get()), QStringList{u"second"_s});
    }
};

QTEST_GUILESS_MAIN(DlqArrivalsTest)
#include "tst_dlqarrivals.moc"
