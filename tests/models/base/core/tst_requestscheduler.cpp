// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/requestscheduler.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

class TestRequestScheduler : public QObject
{
    Q_OBJECT
    using Priority = RequestScheduler::Priority;

    std::shared_ptr<RequestScheduler> m_scheduler;
    std::vector<std::unique_ptr<ScheduledJob>> m_jobs;
    QString m_started;

    ScheduledJob &start(char name, Priority priority = Priority::Poll, qint64 rank = 0)
    {
        auto &job = *m_jobs.emplace_back(
            std::make_unique<ScheduledJob>([this, name] { m_started += QLatin1Char(name); }, m_scheduler));
        job.setPriority(priority, rank);
        job.start(0ms);
        return job;
    }

    //! The jobs that have started when the scheduler has nothing more to do. It starts one in each turn of the loop.
    QString started()
    {
        for (size_t turn = 0; turn <= 2 * m_jobs.size(); ++turn)
            QCoreApplication::processEvents();
        return m_started;
    }

private Q_SLOTS:
    void init()
    {
        m_jobs.clear();
        m_started.clear();
        m_scheduler = std::make_shared<RequestScheduler>();
    }

    void changedQueuesComeBeforeBacklogs()
    {
        start('b', Priority::Backlog);
        ScheduledJob &second = start('2', Priority::Change, 2);
        ScheduledJob &first = start('1', Priority::Change, 1);
        start('p');
        QCOMPARE(started(), u"p12"_s);
        first.finish();
        second.finish();
        QCOMPARE(started(), u"p12b"_s);
    }

    void onlyThreeReadsRunAtOnce()
    {
        for (const char name : {'1', '2', '3', '4'})
            start(name, Priority::Backlog, name);
        QCOMPARE(started(), u"123"_s);
        m_jobs[1]->finish();
        QCOMPARE(started(), u"1234"_s);
    }

    void theUsersListComesFirst()
    {
        auto foreground = RequestScheduler::Foreground::List;
        m_scheduler->setForeground([&foreground] { return foreground; });
        start('c', Priority::Change);
        start('a', Priority::Alert);
        QCOMPARE(started(), u"a"_s);
        foreground = RequestScheduler::Foreground::Idle;
        QTRY_COMPARE(m_started, u"ac"_s);
    }

    void retryAfterHoldsEveryJob()
    {
        const Error busy{.kind = ErrorKind::RateLimited, .retryAfter = 10min};
        ScheduledJob &poll = start('p');
        QCOMPARE(started(), u"p"_s);
        poll.finish(&busy);
        QCOMPARE(poll.backOff(5s, 1min), 10min);
        start('q');
        QCOMPARE(started(), u"p"_s);
        m_scheduler->resume();
        QCOMPARE(started(), u"pq"_s);
    }

    void failuresDoubleTheInterval()
    {
        const Error lost{.kind = ErrorKind::Network};
        ScheduledJob &poll = start('p');
        for (const std::chrono::milliseconds expected : {10s, 20s, 30s, 30s}) {
            poll.finish(&lost);
            QCOMPARE(poll.backOff(5s, 30s), expected);
        }
        poll.finish();
        QCOMPARE(poll.backOff(5s, 30s), 5s);
    }

    void aRejectedLoginHoldsEveryJob()
    {
        m_scheduler->noteError({.kind = ErrorKind::Auth});
        start('p');
        QCOMPARE(started(), QString());
        m_scheduler->resume();
        QCOMPARE(started(), u"p"_s);
    }

    void aTokenThatCanBeRenewedIsTriedAgain()
    {
        m_scheduler->setLoginRenewable(true);
        m_scheduler->noteError({.kind = ErrorKind::Auth});
        start('p');
        QCOMPARE(started(), u"p"_s);
    }
};

QTEST_GUILESS_MAIN(TestRequestScheduler)
#include "tst_requestscheduler.moc"
