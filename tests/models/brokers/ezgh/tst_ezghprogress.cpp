// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/scriptedezgh.h"

#include "brokers/progress/progressreader.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class EzghProgressTest : public QObject
{
    Q_OBJECT

    using Status = ConsumerProgress::Status;

    //! A check of a queue with \a inFlight messages. It must peek if, and only if, there is a \a peeked response.
    void check(EpochMs second, int inFlight, Status expected, const QByteArray &peeked = {},
               const QByteArray &httpStatus = "200 OK")
    {
        const EpochMs sentAt = QDateTime::fromString(u"2026-11-29T20:00:00Z"_s, Qt::ISODate).toMSecsSinceEpoch();
        const DestinationCopies copies{
            .queue = u"orders"_s, .count = 1, .origins = {u"dead"_s}, .firstSentAt = sentAt, .lastSentAt = sentAt};
        m_ezgh->thenBytes("{\"queues\":[{\"id\":\"a1\",\"name\":\"orders\",\"messageCounts\":"
                          "{\"visible\":0,\"delayed\":0,\"inFlight\":"
                          + QByteArray::number(inFlight) + "}}]}");
        if (!peeked.isEmpty())
            m_ezgh->thenBytes(peeked, httpStatus);
        const qsizetype before = m_ezgh->asked().size();
        const auto reader = m_ezgh->client().progressReader();
        QVERIFY(await(reader->read(copies.routes())));
        QCOMPARE(await(reader->progressOf(&copies, &m_history, sentAt + second * 1000)).value().status, expected);
        QCOMPARE(m_ezgh->asked().mid(before + 1),
                 QStringList(peeked.isEmpty() ? 0 : 1, u"GET /base/queues/a1/messages?limit=1"_s));
    }
    static QByteArray oldestFrom(const QByteArray &time)
    {
        return "{\"messages\":[{\"messageId\":\"m\",\"body\":\"\",\"sentAt\":\"2026-11-29T" + time + "Z\"}]}";
    }

    std::unique_ptr<ScriptedEzgh> m_ezgh;
    ProgressHistory m_history;

private Q_SLOTS:
    void init()
    {
        m_history = {};
        m_ezgh = std::make_unique<ScriptedEzgh>();
        m_ezgh->probed();
    }
    void cleanup() { m_ezgh.reset(); }

    void anEmptyQueueNeedsNoPeek()
    {
        check(1, 0, Status::InFlight);
        check(15, 0, Status::InFlight);
        check(17, 0, Status::Passed);
        check(100, 5, Status::Passed);
    }

    void aBusyQueuePassesWhenItsOldestMessageIsNewer()
    {
        check(40, 5, Status::InFlight, oldestFrom("20:00:00"));
        check(45, 5, Status::InFlight);
        check(2000, 5, Status::InFlight, oldestFrom("20:00:00"));
        check(3000, 5, Status::InFlight, oldestFrom("20:49:00"));
        check(3002, 5, Status::Passed);
    }

    void withoutThePermissionToPeekTheCountsDecide()
    {
        check(40, 5, Status::InFlight, "{}", "403 Forbidden");
        check(130, 5, Status::Passed, "{}", "403 Forbidden");
    }
};

QTEST_GUILESS_MAIN(EzghProgressTest)
#include "tst_ezghprogress.moc"
