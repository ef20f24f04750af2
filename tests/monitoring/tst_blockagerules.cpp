// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertcommand.h"
#include "monitoring/alerts/alertengine.h"
#include "monitoring/alerts/alertrulejson.h"
#include "monitoring/alerts/webhookbody.h"
#include "support/await.h"
#include "support/fakeblockages.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class TestBlockageRules : public QObject
{
    Q_OBJECT

    static constexpr EpochMs minute = 60'000;
    const Blockage m_berlin{.queue = u"orders"_s, .group = u"billing"_s, .partition = u"berlin"_s};
    const AlertRule m_rule{.id = u"r"_s, .name = u"r"_s, .queue = u"orders-dlt"_s, .kind = AlertKind::Blocked};

    static AlertEngine::Outcome take(AlertEngine &engine, int minutes, const BlockageReport &report)
    {
        return engine.takeBlockages({.broker = u"b"_s}, minutes * minute, report,
                                    [](const QString &dlq) { return QSet{dlq, dlq.section(u'-', 0, 0)}; });
    }

private Q_SLOTS:
    //! One character a minute: held, progress, no consumer (.), not read (?), error, or no check (z).
    void observation_data()
    {
        QTest::addColumn<QString>("readings");
        QTest::addColumn<QString>("expected");
        QTest::newRow("hangs") << "hhhhhhh" << "-----56";
        QTest::newRow("slow") << "hhhhphhhhphhh" << "-------------";
        QTest::newRow("recovers") << "hhhhhhph" << "-----5--";
        QTest::newRow("stopped") << "hh......." << "---------";
        QTest::newRow("stopped while blocked") << "hhhhhh." << "-----5-";
        QTest::newRow("deployed") << "h....hhhhhh" << "----------5";
        QTest::newRow("started after a weekend") << ".......hhp" << "----------";
        QTest::newRow("crash loop") << "h.h.h.h..." << "------6789";
        QTest::newRow("short crash loop") << "h.h.h....." << "----------";
        QTest::newRow("suspended") << "hhzzzzhhhhhh" << "-----------5";
        QTest::newRow("disconnected") << "hheeeehh" << "--------";
        QTest::newRow("one failed check") << "hhehhh" << "-----5";
        QTest::newRow("rotation") << "h?h???h?" << "------67";
    }
    void observation()
    {
        QFETCH(const QString, readings);
        const auto probe = std::make_shared<FakeBlockages>();
        QString verdicts;
        qint64 position = 0;
        for (const QChar reading : readings) {
            const EpochMs now = verdicts.size() * minute;
            position += reading == u'p' ? 1 : 0;
            probe->partitions
                = std::vector<WaitingPartition>{{.place = m_berlin,
                                                 .position = reading == u'?' ? std::nullopt : std::optional(position),
                                                 .isHeld = reading != u'.',
                                                 .readySince = -1000 * minute}};
            if (reading == u'e')
                probe->partitions = fail(Error());
            const auto report
                = reading == u'z' ? BlockageReport() : await(probe->check(now)).value_or(BlockageReport());
            verdicts += report.blocked.empty() ? u"-"_s : QString::number((now - report.blocked[0].since) / minute);
        }
        QTEST(verdicts, "expected");
    }

    void progressOutranksTheBrokersEvidence()
    {
        BlockageTracker tracker;
        WaitingPartition reading{.place = m_berlin, .position = 1, .isHeld = true, .readySince = 0, .blockedSince = 0};
        QCOMPARE(tracker.take({reading}, 14 * minute).blocked, std::vector{m_berlin});
        reading.position = 2;
        QVERIFY(tracker.take({reading}, 15 * minute).blocked.empty());
    }

    void anAlertLastsUntilTheGroupIsKnownToBeFree()
    {
        AlertEngine engine;
        engine.setRules({m_rule}, 0);
        Blockage paris = m_berlin;
        paris.partition = u"paris"_s;
        const BlockageReport blocked{.blocked = {m_berlin, paris, {.queue = u"emails"_s, .group = u"mailer"_s}}};
        const auto fired = take(engine, 14, blocked).tell;
        QCOMPARE(fired.size(), 1U);
        QVERIFY(engine.acknowledge(fired[0].id, 15 * minute).ended.empty());

        AlertEngine restarted;
        restarted.setRules({m_rule}, 0);
        QVERIFY(restarted.restore(fired, 16 * minute).ended.empty());
        QVERIFY(take(restarted, 16, {.undecided = {m_berlin}}).ended.empty());
        QVERIFY(take(restarted, 21, blocked).raised.empty());
        QCOMPARE(take(restarted, 22, {}).recovered.size(), 1U);
        QVERIFY(take(restarted, 30, blocked).raised.empty()); // the cooldown
    }

    void aRuleCanWaitLongerAndItsActionsNameThePartition()
    {
        AlertRule rule = m_rule;
        rule.holdFor = std::chrono::minutes(14);
        QCOMPARE(alertrules::fromJson(alertrules::toJson(rule)), rule);
        AlertEngine engine;
        engine.setRules({rule}, 0);
        QVERIFY(take(engine, 13, {.blocked = {m_berlin}}).raised.empty());
        const AlertRecord alert = take(engine, 14, {.blocked = {m_berlin}}).raised.at(0);
        const auto body = QJsonDocument::fromJson(webhookbody::json(alert, false));
        QCOMPARE(body[u"kind"].toString(), u"blocked"_s);
        QCOMPARE(body[u"partition"].toString(), u"berlin"_s);
        QCOMPARE(body[u"value"].toInt(), 840);
        QVERIFY(webhookbody::of(WebhookFormat::Slack, {}, alert, webhookbody::Event::Fired)
                    .reveal()
                    .contains("Blocked for 14 min in partition berlin"));
        QVERIFY(std::ranges::contains(alertcommand::environment(alert), std::pair(u"DLO_PARTITION"_s, u"berlin"_s)));
    }
};

QTEST_GUILESS_MAIN(TestBlockageRules)
#include "tst_blockagerules.moc"
