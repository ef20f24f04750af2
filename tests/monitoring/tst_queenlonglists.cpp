// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Lists that end early from Queen 2.7.

#include "brokers/progress/blockageprobe.h"
#include "brokers/queen/queenclient.h"
#include "brokers/sourcehistory.h"
#include "support/await.h"
#include "support/rawserver.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QTimeZone>
#include <QUrlQuery>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

namespace {

/*! Queen 2.10. A worker of "shipping" has held the first message of "parcels" for an hour. The group "report" was
    abandoned a day ago in the partitions of "orders". */
struct CrowdedQueen
{
    static constexpr EpochMs firstAt = 1'800'000'059'000; //!< the last second of a minute
    static constexpr EpochMs now = firstAt + 3'600'000;
    int abandoned = 0;
    int waiting = 1;
    EpochMs stepMs = 100; //!< between the waiting messages
    bool isFiltered = false;
    int refused = 0;

    static QString time(EpochMs at)
    {
        return QDateTime::fromMSecsSinceEpoch(at, QTimeZone::UTC).toString(Qt::ISODateWithMs);
    }

    static QString lease() { return u"%1-7000-8000-000000000000"_s.arg(firstAt, 12, 16, QChar(u'0')).insert(8, u'-'); }

    [[nodiscard]] QJsonArray lagging(int limit) const
    {
        QJsonArray rows;
        for (int n = 0; n <= abandoned && n < limit; ++n) {
            const bool isHung = n == abandoned;
            const EpochMs createdAt = isHung ? firstAt : now - 86'400'400;
            rows.append(QJsonObject{{u"consumer_group"_s, isHung ? u"shipping"_s : u"report"_s},
                                    {u"queue_name"_s, isHung ? u"parcels"_s : u"orders"_s},
                                    {u"partition_name"_s, isHung ? u"depot"_s : QString::number(n)},
                                    {u"offset_lag"_s, isHung ? waiting : 1},
                                    {u"time_lag_seconds"_s, (now - createdAt) / 1000},
                                    {u"oldest_unconsumed_at"_s, time(createdAt)},
                                    {u"worker_id"_s, isHung ? QJsonValue(lease()) : QJsonValue()},
                                    {u"filtered"_s, isHung && isFiltered}});
        }
        return rows;
    }

    [[nodiscard]] QJsonArray groups() const
    {
        const auto group = [](const QString &name, const QString &queue, int partitions, int seconds) {
            return QJsonObject{{u"name"_s, name},           {u"queueName"_s, queue},
                               {u"members"_s, partitions},  {u"partitionsWithLag"_s, partitions},
                               {u"totalLag"_s, partitions}, {u"maxTimeLag"_s, seconds}};
        };
        return {group(u"report"_s, u"orders"_s, abandoned, 86'400), group(u"shipping"_s, u"parcels"_s, 1, 3600)};
    }

    [[nodiscard]] QJsonObject shipping() const
    {
        const QJsonObject cursor{{u"partition"_s, u"depot"_s}, {u"offsetLag"_s, waiting}, {u"timeLagSeconds"_s, 3600},
                                 {u"totalConsumed"_s, 0},      {u"workerId"_s, lease()},  {u"leaseActive"_s, true}};
        return {{u"parcels"_s, QJsonObject{{u"partitions"_s, QJsonArray{cursor}}, {u"filtered"_s, isFiltered}}}};
    }

    //! Each page is cut after 150 rows, as if for its size.
    [[nodiscard]] QJsonObject messages(const QUrlQuery &query) const
    {
        const auto value = [&query](const QString &key) { return query.queryItemValue(key, QUrl::FullyDecoded); };
        const QString queue = isFiltered ? u"parcels\001shipping"_s : u"parcels"_s;
        qint64 last = value(u"queue"_s) == queue ? waiting - 1 : -1;
        if (query.hasQueryItem(u"to"_s)) {
            const EpochMs to = QDateTime::fromString(value(u"to"_s), Qt::ISODateWithMs).toMSecsSinceEpoch();
            const EpochMs end = (to / 60'000 + 1) * 60'000;
            last = std::min(last, end > firstAt ? (end - 1 - firstAt) / stepMs : -1);
        }
        const int limit = value(u"limit"_s).toInt();
        QJsonArray rows;
        qint64 offset = last - value(u"offset"_s).toInt();
        for (; offset >= 0 && rows.size() < std::min(limit, 150); --offset) {
            rows.append(QJsonObject{{u"queue"_s, queue},
                                    {u"partition"_s, u"depot"_s},
                                    {u"partitionId"_s, u"1"_s},
                                    {u"transactionId"_s, QString::number(offset)},
                                    {u"offset"_s, offset},
                                    {u"data"_s, offset},
                                    {u"createdAt"_s, time(firstAt + offset * stepMs)}});
        }
        return {{u"messages"_s, rows}, {u"pagination"_s, QJsonObject{{u"hasMore"_s, offset >= 0 && limit > 150}}}};
    }

    QByteArray respond(const RawRequest &request)
    {
        const auto answer = [](const auto &json, const QByteArray &status = "200 OK") {
            return RawServer::answer(QJsonDocument(json).toJson(QJsonDocument::Compact), status,
                                     "Connection: close\r\n");
        };
        const QUrl url = QUrl::fromEncoded(request.target);
        const QUrlQuery query(url);
        const QString route = url.fileName();
        if (route == u"health")
            return answer(
                QJsonObject{{u"status"_s, u"healthy"_s}, {u"engine"_s, u"raft"_s}, {u"version"_s, u"2.10.0"_s}});
        if (url.path().startsWith(u"/api/v1/fetch")) // so the log is read as a list
            return answer(QJsonObject{{u"error"_s, u"Forbidden"_s}}, "403 Forbidden");
        if (route == u"lagging")
            return answer(lagging(query.hasQueryItem(u"limit"_s) ? query.queryItemValue(u"limit"_s).toInt() : 1000));
        if (route == u"consumer-groups")
            return answer(groups());
        if (route == u"shipping")
            return answer(shipping());
        if (route == u"messages" && query.queryItemValue(u"offset"_s).toInt() > 10'000) {
            ++refused;
            return answer(QJsonObject{{u"code"_s, u"bad_request"_s}}, "400 Bad Request");
        }
        if (route == u"messages")
            return answer(messages(query));
        return answer(
            QJsonObject{{u"queues"_s, QJsonArray()}, {u"messages"_s, QJsonArray()}, {u"series"_s, QJsonArray()}});
    }
};

} // namespace

class TestQueenLongLists : public QObject
{
    Q_OBJECT

    void start(const CrowdedQueen &queen)
    {
        m_queen = queen;
        m_server.respondWith([this](const RawRequest &request) { return m_queen.respond(request); });
        m_client.emplace(BrokerEndpoint{.kind = u"queen"_s, .url = m_server.url()});
        QVERIFY(await(m_client->probe()));
        m_probe = m_client->blockageProbe();
    }

    //! The second check confirms the first.
    BlockageReport check()
    {
        static_cast<void>(await(m_probe->check(CrowdedQueen::now)).value());
        return await(m_probe->check(CrowdedQueen::now + 5000)).value();
    }

    //! Whether it is complete, and the rank of each message that was read.
    std::pair<SourceHistory::Outcome, QMap<int, qint64>> history()
    {
        QMap<int, qint64> ranks;
        const SourceHistory::Request request{.queue = u"parcels"_s,
                                             .failedCount = 1,
                                             .failed =
                                                 [](std::size_t) {
                                                     return DeadLetter{
                                                         .transactionId = u"0"_s,
                                                         .address = {.queue = u"parcels"_s, .partition = u"depot"_s},
                                                         .enqueuedAt = CrowdedQueen::firstAt};
                                                 },
                                             .take =
                                                 [&ranks](const std::vector<SourceEvent> &page) {
                                                     for (const SourceEvent &event : page)
                                                         ranks.insert(event.message.transactionId.toInt(), event.rank);
                                                 },
                                             .progressed = [](qint64) {}};
        const auto outcome = await(m_client->sourceHistory()->read(request));
        return {outcome, ranks};
    }

    CrowdedQueen m_queen;
    RawServer m_server;
    std::optional<queen::QueenClient> m_client;
    std::shared_ptr<BlockageProbe> m_probe;

private Q_SLOTS:
    void aHungGroupAndItsMessagesAreFound_data()
    {
        QTest::addColumn<int>("abandoned");
        QTest::addColumn<int>("waiting");
        QTest::addColumn<bool>("isFiltered");
        QTest::newRow("beyond the default limit") << 1200 << 30 << false;
        QTest::newRow("beyond the highest limit") << 10'000 << 30 << false;
        QTest::newRow("beyond the highest offset") << 0 << 30'000 << false;
        QTest::newRow("filtered") << 0 << 30 << true;
        QTest::newRow("all of these") << 10'500 << 12'000 << true;
    }
    void aHungGroupAndItsMessagesAreFound()
    {
        QFETCH(const int, abandoned);
        QFETCH(const int, waiting);
        QFETCH(const bool, isFiltered);
        start({.abandoned = abandoned, .waiting = waiting, .isFiltered = isFiltered});
        const BlockageReport report = check();
        QCOMPARE(report.blocked.size(), 1U);
        QCOMPARE(groupPartitionOf(report.blocked[0]), GroupPartition(u"parcels"_s, u"shipping"_s, u"depot"_s));
        QVERIFY(report.undecided.empty());
        for (const int skip : {0, 1, 25}) { // the last one is of the next minute
            const DeadLetter message = await(m_probe->message(report.blocked[0], skip)).value().value();
            QCOMPARE(message.transactionId, QString::number(skip));
            QCOMPARE(message.address.queue, u"parcels"_s);
        }
        QCOMPARE(m_queen.refused, 0);
    }

    void aGroupThatIsTooLargeToReadStaysUnknown()
    {
        start({.abandoned = 200'000});
        for (EpochMs minute = 0; minute <= 12; minute += 3) {
            const BlockageReport report = await(m_probe->check(CrowdedQueen::now + minute * 60'000)).value();
            QCOMPARE(report.blocked.size(), minute == 0 ? 0U : 1U);
            QVERIFY(std::ranges::contains(report.undecided, u"report"_s, &Blockage::group));
        }
    }

    void historyReachesAnOriginalBeyondTheHighestOffset()
    {
        start({.waiting = 12'000});
        const auto [outcome, ranks] = history();
        QVERIFY(outcome.isComplete && !outcome.hasGivenUp);
        QCOMPARE(ranks.size(), 12'000);
        QVERIFY(std::ranges::adjacent_find(ranks, std::greater_equal()) == ranks.end());
    }

    void aMinuteWithTooManyMessagesIsNoError()
    {
        start({.waiting = 12'000, .stepMs = 1});
        const BlockageReport report = check();
        QCOMPARE(await(m_probe->message(report.blocked.at(0))).value().value().transactionId, u"0"_s);
        const auto [outcome, ranks] = history();
        QVERIFY(!outcome.isComplete && outcome.hasGivenUp);
        QVERIFY(ranks.contains(0));
        QCOMPARE(m_queen.refused, 0);
    }
};

QTEST_GUILESS_MAIN(TestQueenLongLists)
#include "tst_queenlonglists.moc"
