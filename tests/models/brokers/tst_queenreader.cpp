// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "support/scale.h"
#include "support/seed.h"

#include "brokers/queen/queenreader.h"
#include "brokers/blocks/blockbuilder.h"
#include "brokers/blocks/letterentry.h"
#include "base/core/requestthrottle.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QSet>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QThreadPool>
#include <QTimeZone>
#include <QUrlQuery>

#include <algorithm>
#include <functional>

using namespace dlo;
using namespace dlo::queen;
using namespace Qt::StringLiterals;
using test::await;

namespace {

constexpr PageSize smallPages{.rows = 20, .overlap = 5};
constexpr int step = 15;

/*! A list of dead letters behind HTTP, and a link to it. The server waits until all requests of the link have arrived,
    then computes and sends the responses in a random order, which need not be the same for both. */
class ShuffledList
{
public:
    explicit ShuffledList(int count, Generation generation = Generation::Rust16, quint32 seed = 1)
        : random(seed)
    {
        if (!m_server.listen(QHostAddress::LocalHost))
            qFatal("the server does not start");
        link = std::make_unique<QueenLink>(
            BrokerEndpoint{.url = QUrl(u"http://127.0.0.1:%1"_s.arg(m_server.serverPort()))});
        link->setProbed(generation, {});
        link->http().throttle().setPatience({});
        m_encryption.emplace(link.get());
        m_counter.emplace(link.get());
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] { accept(); });
        QObject::connect(&link->http(), &HttpClient::exchanged, &m_server, [this] { serve(); }, Qt::QueuedConnection);
        arrive(count);
    }
    ~ShuffledList()
    {
        for (auto *socket : m_server.findChildren<QTcpSocket *>())
            socket->disconnect(&m_server);
    }
    Q_DISABLE_COPY_MOVE(ShuffledList)

    void arrive(int count)
    {
        for (int i = 0; i < count; ++i)
            rows.prepend(m_made++);
    }
    std::shared_ptr<LetterReader> read(ReadAhead ahead = ReadAhead::Allowed)
    {
        return std::make_shared<QueenReader>(link.get(), &m_encryption.value(), &m_counter.value(), LetterQuery(),
                                             smallPages, ahead);
    }
    //! Adds the rows to \c got. The error that ended the reading, if any.
    std::optional<Error> readPages(LetterReader &reader, int most = 3000)
    {
        for (int i = 0; i < most && !reader.atEnd(); ++i) {
            const auto page = await(reader.next());
            if (!page)
                return page.error();
            for (const auto &letter : page->letters)
                got.insert(letter.rowId.toInt());
        }
        return std::nullopt;
    }

    QRandomGenerator random;
    std::unique_ptr<QueenLink> link;
    QList<int> rows; //!< newest first
    int rowsPerInstant = 1;
    int mostRows = 1000;
    qsizetype padding = 0; //!< bytes added to each response
    bool silent = false;
    std::function<void()> beforeComputing = [] { };
    //! A whole response in place of the page at this offset, or nothing.
    std::function<QByteArray(int)> failure = [](int) { return QByteArray(); };
    QList<int> offsets; //!< of all requests
    qsizetype mostAtOnce = 0;
    QSet<int> got;

private:
    struct Request
    {
        QTcpSocket *socket = nullptr;
        int offset = 0;
        int limit = 0;
        QByteArray response = {};
    };

    void accept()
    {
        while (auto *socket = m_server.nextPendingConnection()) {
            QObject::connect(socket, &QTcpSocket::readyRead, &m_server, [this, socket] {
                if (!socket->peek(socket->bytesAvailable()).endsWith("\r\n\r\n"))
                    return;
                const QUrlQuery query(QUrl::fromEncoded(socket->readAll().split(' ').value(1)));
                offsets += query.queryItemValue(u"offset"_s).toInt();
                m_requests += Request{socket, offsets.back(), query.queryItemValue(u"limit"_s).toInt()};
                serve();
            });
            QObject::connect(socket, &QTcpSocket::disconnected, &m_server, [this, socket] {
                m_requests.removeIf([socket](const Request &request) { return request.socket == socket; });
                serve();
            });
        }
    }

    void serve()
    {
        if (silent || !link || m_requests.isEmpty() || m_requests.size() != link->http().inFlight())
            return;
        mostAtOnce = std::max(mostAtOnce, m_requests.size());
        std::ranges::sort(m_requests, {}, &Request::offset);
        for (;;) {
            const auto at = random.bounded(m_requests.size());
            if (m_requests[at].response.isEmpty()) {
                m_requests[at].response = compute(m_requests[at]);
                continue;
            }
            const auto request = m_requests.takeAt(at);
            request.socket->write(request.response);
            return;
        }
    }

    QByteArray compute(const Request &request)
    {
        beforeComputing();
        if (auto response = failure(request.offset); !response.isEmpty())
            return response;
        const int limit = std::min(request.limit, mostRows);
        QByteArrayList page;
        for (const int row : rows.mid(request.offset, limit)) {
            const auto time = QDateTime::fromSecsSinceEpoch(1'800'000'000 + row / rowsPerInstant, QTimeZone::UTC);
            page += "{\"queue\":\"q\",\"partitionId\":\"1\",\"id\":\"" + QByteArray::number(row) + "\",\"failedAt\":\""
                + time.toString(Qt::ISODate).toLatin1() + "\"}";
        }
        const QByteArray body = "{\"messages\":[" + page.join(',') + "],\"total\":" + QByteArray::number(rows.size())
            + ",\"pagination\":{\"limit\":" + QByteArray::number(limit) + "}}" + QByteArray(padding, ' ');
        return "HTTP/1.1 200 OK\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
    }

    QTcpServer m_server;
    std::optional<QueueEncryption> m_encryption;
    std::optional<DlqCounter> m_counter;
    QList<Request> m_requests;
    int m_made = 0;
};

QByteArray refusal(int status, int retryAfter = 0)
{
    return "HTTP/1.1 " + QByteArray::number(status) + " X\r\nRetry-After: " + QByteArray::number(retryAfter)
        + "\r\nContent-Length: 0\r\n\r\n";
}

} // namespace

class TestQueenReader : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onePageTakesOneRequest()
    {
        ShuffledList list(19);
        QVERIFY(!list.readPages(*list.read()));
        QCOMPARE(list.got.size(), 19);
        QCOMPARE(list.offsets, QList{0});
        QCOMPARE(list.link->http().inFlight(), 0);
    }

    void fillsBlocksWithEachRowOnceAfterSteppingBack()
    {
        ShuffledList list(100);
        const QList<int> all = list.rows;
        const auto blocks = std::make_shared<BlockBuilder>(LetterQuery(), std::make_shared<BlockMemory>(1'000'000));
        QList<int> packed;
        for (const auto reader = list.read(ReadAhead::None); !reader->atEnd();) {
            const auto page = await(reader->nextPacked(blocks));
            QVERIFY(page && page->packed && page->letters.empty());
            for (const LetterEntry &entry : *page->packed)
                packed += entry.rowId().toInt();
            if (list.offsets.size() == 3)
                list.rows.remove(0, 30);
        }
        QVERIFY(!std::ranges::is_sorted(list.offsets));
        QCOMPARE(packed, all);
    }

    void prefetchesOnlyWhenAllowed()
    {
        for (const auto ahead : {ReadAhead::None, ReadAhead::Allowed}) {
            ShuffledList list(300);
            QVERIFY(!list.readPages(*list.read(ahead)));
            QCOMPARE(list.got.size(), 300);
            QCOMPARE(list.mostAtOnce, ahead == ReadAhead::None ? 1 : Prefetcher::mostRequests);
            QCOMPARE(QSet(list.offsets.begin(), list.offsets.end()).size(), list.offsets.size());
            QCOMPARE_LE(list.offsets.size(), 300 / step + Prefetcher::mostRequests);
        }
    }

    void aSlowCallerFindsABoundedNumberOfPagesWaiting()
    {
        ShuffledList list(600);
        const auto reader = list.read();
        qsizetype mostAhead = 0;
        for (int pages = 1; !reader->atEnd(); ++pages) {
            QVERIFY(!list.readPages(*reader, 1));
            QTRY_COMPARE(list.link->http().inFlight(), 0);
            QThreadPool::globalInstance()->waitForDone();
            QCoreApplication::processEvents();
            mostAhead = std::max(mostAhead, list.offsets.size() - pages);
        }
        QCOMPARE(list.got.size(), 600);
        QCOMPARE(mostAhead, Prefetcher::mostBuffered);
        QCOMPARE(list.mostAtOnce, Prefetcher::mostRequests);
        QCOMPARE_LE(list.offsets.size(), 600 / step + Prefetcher::mostRequests);
    }

    void aKnownTotalEndsTheWindow()
    {
        for (const int count : {20, 21, 199, 200, 201}) {
            ShuffledList sequential(count, Generation::Raft);
            ShuffledList list(count, Generation::Raft);
            QVERIFY(!sequential.readPages(*sequential.read(ReadAhead::None)));
            QVERIFY(!list.readPages(*list.read()));
            QCOMPARE(list.got.size(), count);
            QTRY_COMPARE(list.link->http().inFlight(), 0);
            std::ranges::sort(list.offsets);
            QCOMPARE(list.offsets, sequential.offsets);
        }
    }

    void followsTheLimitOfTheServer()
    {
        ShuffledList list(200);
        list.mostRows = 12;
        QVERIFY(!list.readPages(*list.read()));
        QCOMPARE(list.got.size(), 200);
        QCOMPARE(list.mostAtOnce, Prefetcher::mostRequests);
        QVERIFY(std::ranges::all_of(list.offsets, [](int offset) { return offset % 9 == 0; }));
    }

    void noRowThatStaysIsMissed_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 i = 0; i < test::scaled(6U, 400U); ++i)
            QTest::addRow("%u", test::seed() + i) << test::seed() + i;
    }

    //! Rows arrive on top and leave anywhere before any response is computed, in numbers up to several pages.
    void noRowThatStaysIsMissed()
    {
        QFETCH(const quint32, seed);
        constexpr int count = 500;
        ShuffledList list(count, seed % 2 ? Generation::Raft : Generation::Rust16, seed);
        list.rowsPerInstant = seed % 3 ? 1 : 40;
        const int calm = 3 + int(seed % 5) * 3; // one response in so many follows a large change
        list.beforeComputing = [&list, calm] {
            auto &random = list.random;
            const auto some = [&] { return random.bounded(random.bounded(calm) == 0 ? 50 : 2); };
            list.arrive(list.offsets.size() < 150 ? some() : 0);
            const bool fromTop = random.bounded(2) == 0; // as a bulk replay does
            for (int leave = some(); leave > 0 && !list.rows.isEmpty(); --leave)
                list.rows.removeAt(fromTop ? 0 : random.bounded(list.rows.size()));
        };
        list.failure = [&list](int) { return list.random.bounded(60) == 0 ? refusal(502) : QByteArray(); };
        const auto reader = list.read();
        for (int tries = 0; !reader->atEnd(); ++tries) {
            QVERIFY2(tries < 50, "paging does not end");
            if (const auto error = list.readPages(*reader, 100))
                QCOMPARE(error->httpStatus, 502);
        }
        for (const int row : std::as_const(list.rows))
            QVERIFY2(row >= count || list.got.contains(row), qPrintable(u"row %1 was missed"_s.arg(row)));
        QCOMPARE_GT(list.mostAtOnce, 1);
    }

    void aFailedPrefetchIsRepeatedAlone_data()
    {
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<int>("atOnceAfterwards");
        QTest::newRow("429") << refusal(429) << 3;
        QTest::newRow("503") << refusal(503) << 3;
        QTest::newRow("500") << refusal(500) << Prefetcher::mostRequests;
        QTest::newRow("too large for the window")
            << QByteArray("HTTP/1.1 200 OK\r\nContent-Length: 20000000\r\n\r\n{") << Prefetcher::mostRequests;
    }

    void aFailedPrefetchIsRepeatedAlone()
    {
        QFETCH(QByteArray, response);
        QFETCH(const int, atOnceAfterwards);
        ShuffledList list(500);
        list.failure = [&](int offset) { return offset == 8 * step ? std::exchange(response, {}) : QByteArray(); };
        const auto reader = list.read();
        QVERIFY(!list.readPages(*reader, 9));
        QCOMPARE(list.offsets.count(8 * step), 2);
        list.mostAtOnce = 0;
        QVERIFY(!list.readPages(*reader));
        QCOMPARE(list.got.size(), 500);
        QCOMPARE(list.mostAtOnce, atOnceAfterwards);
    }

    void aLastingErrorIsReportedAndThePageRetried()
    {
        for (const int retryAfter : {0, 600}) {
            ShuffledList list(300);
            bool broken = true;
            list.failure
                = [&](int offset) { return broken && offset == 8 * step ? refusal(429, retryAfter) : QByteArray(); };
            const auto reader = list.read();
            QCOMPARE(list.readPages(*reader).value_or(Error()).kind, ErrorKind::RateLimited);
            QCOMPARE(list.got.size(), 7 * step + 20);
            QCOMPARE(list.offsets.count(8 * step), retryAfter == 0 ? 2 : 1);
            QCOMPARE(list.link->http().inFlight(), 0);
            broken = false;
            QVERIFY(!list.readPages(*reader));
            QCOMPARE(list.got.size(), 300);
        }
    }

    void hugePagesAreReadOneAtATime()
    {
        ShuffledList list(40);
        list.padding = Prefetcher::mostPageBytes / 2;
        QVERIFY(!list.readPages(*list.read()));
        QCOMPARE(list.got.size(), 40);
        QCOMPARE(list.mostAtOnce, 1);
    }

    void destroyingTheReaderAbortsItsRequests()
    {
        ShuffledList list(500);
        auto reader = list.read();
        for (int page = 0; page < 20 && list.link->http().inFlight() == 0; ++page)
            QVERIFY(!list.readPages(*reader, 1));
        QCOMPARE_GT(list.link->http().inFlight(), 0);
        reader.reset();
        QCOMPARE(list.link->http().inFlight(), 0);
    }

    void aReaderOutlivesItsLink()
    {
        ShuffledList list(500);
        const auto reader = list.read();
        QVERIFY(!list.readPages(*reader, 6));
        list.silent = true;
        auto waiting = reader->next();
        for (int page = 0; page < 10 && waiting.isReady(); ++page)
            waiting = reader->next();
        QVERIFY(!waiting.isReady());
        list.link->close();
        QVERIFY(waiting.isReady());
        list.link.reset();
        QCOMPARE(await(std::move(waiting)).error().kind, ErrorKind::Cancelled);
        QCOMPARE(await(reader->next()).error().kind, ErrorKind::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestQueenReader)
#include "tst_queenreader.moc"
