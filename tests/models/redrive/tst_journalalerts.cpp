// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journalfixture.h"
#include "support/system.h"

#include <QFileInfo>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! Alerts as the journal keeps them.
class JournalAlertsTest : public QObject, protected test::JournalFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp();
        m_journal = std::make_unique<Journal>(m_file);
    }
    void cleanup()
    {
        m_journal.reset();
        tearDown();
    }

    void isKeptWhole_data()
    {
        QTest::addColumn<AlertKind>("kind");
        QTest::newRow("depth") << AlertKind::Depth;
        QTest::newRow("arrivals") << AlertKind::Arrivals;
        QTest::newRow("new signature") << AlertKind::NewSignature;
        QTest::newRow("oldest") << AlertKind::Oldest;
        QTest::newRow("died again") << AlertKind::DiedAgain;
    }

    void isKeptWhole()
    {
        QFETCH(AlertKind, kind);
        const AlertRecord alert{.at = 77,
                                .broker = u"queen http://orders.example:80"_s,
                                .connection = u"profile-1"_s,
                                .connectionName = u"payments"_s,
                                .queue = u"orders"_s,
                                .group = u"billing"_s,
                                .rule = u"rule-1"_s,
                                .ruleName = u"Too many"_s,
                                .kind = kind,
                                .value = 1'000'000'000'007,
                                .limit = -3,
                                .detail = u"Error at \u00e4\n'); DROP TABLE alerts; --"_s};
        const auto id = await(m_journal->addAlert(alert));
        QVERIFY(id);
        m_journal = std::make_unique<Journal>(m_file);
        const auto alerts = await(m_journal->alerts());
        QCOMPARE(alerts->size(), size_t(1));
        const AlertRecord &kept = alerts->front();
        QCOMPARE(kept.id, *id);
        QCOMPARE(kept.at, alert.at);
        QCOMPARE(kept.broker, alert.broker);
        QCOMPARE(kept.connection, alert.connection);
        QCOMPARE(kept.connectionName, alert.connectionName);
        QCOMPARE(kept.queue, alert.queue);
        QCOMPARE(kept.group, alert.group);
        QCOMPARE(kept.rule, alert.rule);
        QCOMPARE(kept.ruleName, alert.ruleName);
        QCOMPARE(kept.kind, alert.kind);
        QCOMPARE(kept.value, alert.value);
        QCOMPARE(kept.limit, alert.limit);
        QCOMPARE(kept.detail, alert.detail);
        QVERIFY(!kept.endedAt);
        QVERIFY(!kept.acknowledgedAt);
        QVERIFY(kept.acknowledgedBy.isEmpty());
        QVERIFY(kept.note.isEmpty());
    }

    void newestFirstAndSoMany()
    {
        for (int i = 0; i < 5; ++i)
            QVERIFY(await(m_journal->addAlert({.queue = QString::number(i)})));
        const auto all = await(m_journal->alerts());
        QCOMPARE(all->size(), size_t(5));
        QCOMPARE(all->front().queue, u"4"_s);
        QVERIFY(all->front().at > 0); // none given: now
        QCOMPARE(await(m_journal->alerts(2))->size(), size_t(2));
        QCOMPARE(await(m_journal->alerts(2))->back().queue, u"3"_s);
    }

    void endsOnce()
    {
        const auto id = await(m_journal->addAlert({.at = 5}));
        QSignalSpy spy(m_journal.get(), &Journal::changed);
        QVERIFY(await(m_journal->endAlert(*id, 9)));
        QCOMPARE(spy.count(), 1);
        QVERIFY(await(m_journal->endAlert(*id, 12)));
        QCOMPARE(await(m_journal->alerts())->front().endedAt, std::optional<EpochMs>(9));
    }

    //! What the first person wrote is not lost to a second one who did not see it.
    void isAcknowledgedOnce()
    {
        const auto id = await(m_journal->addAlert({.at = 5}));
        Journal window(m_file);
        QVERIFY(await(m_journal->acknowledgeAlert(*id, u"told the team"_s, 9)));
        const auto second = await(window.acknowledgeAlert(*id, u"me too"_s, 10));
        QCOMPARE(second.error().kind, ErrorKind::Conflict);
        QCOMPARE(second.error().code, u"acknowledged"_s);
        const AlertRecord kept = await(window.alerts())->front();
        QCOMPARE(kept.acknowledgedAt, std::optional<EpochMs>(9));
        QCOMPARE(kept.acknowledgedBy, test::creatorOf(m_file));
        QCOMPARE(kept.note, u"told the team"_s);
        QVERIFY(!kept.endedAt);
        QVERIFY(await(window.endAlert(*id, 11)));
        QCOMPARE(await(m_journal->alerts())->front().note, u"told the team"_s);
        QCOMPARE(await(m_journal->acknowledgeAlert(*id + 1, {}, 9)).error().code, u"no-alert"_s);
    }

    void withoutANote()
    {
        const auto id = await(m_journal->addAlert({.at = 5}));
        QVERIFY(await(m_journal->acknowledgeAlert(*id, {}, 9)));
        QCOMPARE(await(m_journal->alerts())->front().note, QString());
    }

    //! Many at once are written together; each has its own number.
    void manyAtOnce()
    {
        std::vector<QCoro::Task<Result<qint64>>> tasks;
        tasks.reserve(300);
        for (int i = 0; i < 300; ++i)
            tasks.push_back(m_journal->addAlert({.queue = QString::number(i)}));
        QSet<qint64> ids;
        for (auto &task : tasks)
            ids.insert(await(std::move(task)).value_or(0));
        QCOMPARE(ids.size(), 300);
        QVERIFY(!ids.contains(0));
        QCOMPARE(await(m_journal->alerts())->size(), size_t(300));
    }

private:
    std::unique_ptr<Journal> m_journal;
};

QTEST_GUILESS_MAIN(JournalAlertsTest)
#include "tst_journalalerts.moc"
