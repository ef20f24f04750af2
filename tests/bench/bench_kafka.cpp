// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The Kafka figures of docs/development/performance.md, against the broker that $DLO_TEST_KAFKA describes. The peers
// are kcat and a bare librdkafka producer. bench_kafka [RECORDS TO LOAD [RECORDS TO REDRIVE]]

#include "bench/benchtools.h"
#include "journal/marks/journalmarks.h"
#include "messages/list/letterloader.h"
#include "redrive/redriverunner.h"
#include "support/kafkaserver.h"
#include "bench/durability.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QtEndian>

#include <librdkafka/rdkafka.h>
#include <unistd.h>

#include <cstdio>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::bench;
using test::KafkaServer;

namespace {

constexpr int window = RunOptions::mostConcurrency;
constexpr int partitions = 4;
constexpr int turns = 3;

template <typename Integer>
QByteArray bigEndian(Integer value)
{
    QByteArray bytes(sizeof value, Qt::Uninitialized);
    qToBigEndian(value, bytes.data());
    return bytes;
}

//! Idempotent, with acks=all.
class BareProducer
{
public:
    explicit BareProducer(const KafkaServer &server)
    {
        rd_kafka_conf_t *conf = rd_kafka_conf_new();
        const QByteArray bootstrap = server.bootstrap().toLatin1();
        for (const auto &[name, value] : {std::pair("bootstrap.servers", bootstrap.constData()),
                                          {"enable.idempotence", "true"},
                                          {"socket.nagle.disable", "true"},
                                          {"linger.ms", "1"}})
            require(rd_kafka_conf_set(conf, name, value, nullptr, 0) == RD_KAFKA_CONF_OK, name);
        rd_kafka_conf_set_opaque(conf, this);
        rd_kafka_conf_set_dr_msg_cb(conf, [](rd_kafka_t *, const rd_kafka_message_t *message, void *self) {
            require(message->err == RD_KAFKA_RESP_ERR_NO_ERROR, "delivering");
            --static_cast<BareProducer *>(self)->m_inFlight;
        });
        m_handle = rd_kafka_new(RD_KAFKA_PRODUCER, conf, nullptr, 0);
        require(m_handle != nullptr, "creating a producer");
    }
    ~BareProducer() { rd_kafka_destroy(m_handle); }
    Q_DISABLE_COPY_MOVE(BareProducer)

    //! Sends 1 KB records with Spring Kafka's dead-letter headers. Returns the bytes of keys, values and headers.
    qint64 send(const QString &topic, const QString &source, int records, int maxInFlight, bool isDurable = false)
    {
        const QByteArray name = topic.toLatin1();
        qint64 bytes = 0;
        for (int i = 0; i < records; ++i) {
            if (isDurable && i % maxInFlight == 0)
                appendDurably(maxInFlight);
            const QByteArray number = QByteArray::number(i);
            const QByteArray key = "order-" + number;
            QByteArray value = QByteArray("{\"n\":" + number + ",\"text\":\"").leftJustified(1022, 'x') + "\"}";
            rd_kafka_headers_t *headers = rd_kafka_headers_new(7);
            const auto add = [&](QByteArrayView header, const QByteArray &content) {
                rd_kafka_header_add(headers, header.data(), header.size(), content.constData(), content.size());
                bytes += header.size() + content.size();
            };
            add("kafka_dlt-original-topic", source.toLatin1());
            add("kafka_dlt-original-partition", bigEndian<qint32>(i % partitions));
            add("kafka_dlt-original-offset", bigEndian<qint64>(i));
            add("kafka_dlt-original-consumer-group", "billing");
            add("kafka_dlt-exception-fqcn", "java.lang.IllegalStateException");
            add("kafka_dlt-exception-message", "customer " + number + " not found");
            add("tenant", "eu-1");
            bytes += key.size() + value.size();
            require(rd_kafka_producev(m_handle, RD_KAFKA_VTYPE_TOPIC, name.constData(), RD_KAFKA_VTYPE_PARTITION,
                                      qint32(i % partitions), RD_KAFKA_VTYPE_MSGFLAGS, RD_KAFKA_MSG_F_COPY,
                                      RD_KAFKA_VTYPE_KEY, key.constData(), size_t(key.size()), RD_KAFKA_VTYPE_VALUE,
                                      value.data(), size_t(value.size()), RD_KAFKA_VTYPE_HEADERS, headers,
                                      RD_KAFKA_VTYPE_END)
                        == RD_KAFKA_RESP_ERR_NO_ERROR,
                    "producing");
            ++m_inFlight;
            drainTo(maxInFlight - 1);
        }
        drainTo(0);
        return bytes;
    }

private:
    void drainTo(int inFlight)
    {
        while (m_inFlight > inFlight)
            rd_kafka_poll(m_handle, 100);
    }

    rd_kafka_t *m_handle = nullptr;
    int m_inFlight = 0;
};

//! A dead-letter topic, its source topic, and the program's client.
struct Scene
{
    explicit Scene(int records)
    {
        require(server.isRunning(), "reaching the broker");
        server.createTopic(source, partitions);
        server.createTopic(dlq, partitions);
        bytes = producer.send(dlq, source, records, 20'000);
        BrokerEndpoint endpoint = server.endpoint();
        endpoint.marks = handledMarks(journal, u"bench"_s);
        auto made = makeBroker(endpoint);
        require(made && await((*made)->probe()), "probing");
        broker = *std::move(made);
    }

    KafkaServer server;
    const QString source = server.name(u"orders"_s);
    const QString dlq = server.name(u"orders-dlt"_s);
    BareProducer producer{server};
    qint64 bytes = 0;
    QTemporaryDir folder;
    Journal journal{bench::usedJournal(folder)};
    std::unique_ptr<Broker> broker;
};

qint64 residentBytes()
{
    QFile file(u"/proc/self/statm"_s);
    require(file.open(QIODevice::ReadOnly), "reading the memory use");
    return file.readAll().split(' ').value(1).toLongLong() * sysconf(_SC_PAGESIZE);
}

void readWithKcat(const Scene &scene, int records)
{
    QProcess kcat;
    kcat.setStandardOutputFile(QProcess::nullDevice());
    // By default kcat pauses for a second whenever its prefetch queue is full.
    kcat.start(u"kcat"_s,
               {u"-C"_s, u"-q"_s, u"-b"_s, scene.server.bootstrap(), u"-t"_s, scene.dlq, u"-c"_s,
                QString::number(records), u"-X"_s, u"fetch.queue.backoff.ms=10"_s, u"-f"_s, uR"(%k %h %s\n)"_s});
    require(kcat.waitForFinished(600'000) && kcat.exitCode() == 0, "running kcat");
}

void compareLoads(int records)
{
    const Scene scene(records);
    readWithKcat(scene, records); // warms up the broker
    double ours = 0;
    double peer = 0;
    qint64 growth = 0;
    for (int turn = 0; turn < turns; ++turn) {
        peer += secondsOf([&] { readWithKcat(scene, records); });
        const qint64 before = residentBytes();
        LetterTableModel model(QThreadPool::globalInstance());
        LetterLoader loader(model);
        loader.setBroker(scene.broker.get());
        ours += secondsOf([&] {
            loader.load({.queue = scene.dlq});
            waitUntil([&] { return loader.state() != LetterLoader::State::Loading && !model.isBusy(); });
        });
        require(model.rowCount() == records, qPrintable(u"listing every record "_s + loader.error().code));
        if (turn == 0) // later turns reuse freed memory
            growth = residentBytes() - before;
    }
    std::printf("kafka_load_s: %.2f\nkafka_load_peer_s: %.2f\nkafka_load_ratio: %.2f\nkafka_rss_ratio: %.2f\n",
                ours / turns, peer / turns, ours / peer, double(growth) / double(scene.bytes));
    std::fflush(stdout);
}

double secondsToRedrive(Scene &scene, int records)
{
    std::vector<DeadLetter> letters;
    for (const auto reader = scene.broker->read({.queue = scene.dlq}, ReadAhead::Allowed); !reader->atEnd();) {
        auto page = await(reader->next());
        require(page.has_value(), "reading");
        std::ranges::move(page->letters, std::back_inserter(letters));
    }
    RedrivePlan plan;
    plan.action = RedriveAction::Republish;
    plan.letters = std::move(letters);
    plan.pace.keepOrder = true;
    plan.pace.concurrency = window;
    RedriveRunner runner(std::move(plan), {.broker = u"bench"_s}, scene.journal);
    runner.setRun(1);
    runner.redriver().setBroker(scene.broker.get());
    const double seconds = secondsOf([&] {
        runner.start();
        waitUntil([&] {
            return runner.state() == RedriveRunner::State::Finished || runner.state() == RedriveRunner::State::Paused;
        });
    });
    require(runner.counts().of(RowState::Done) == records, "redriving");
    return seconds;
}

void compareRedrives(int records)
{
    double floor = 0;
    double ours = 0;
    double peer = 0;
    for (int turn = 0; turn < turns; ++turn) {
        Scene scene(records);
        ours += secondsToRedrive(scene, records);
        require(std::ssize(scene.server.records(scene.source)) == records, "delivering every record once");
        scene.producer.send(scene.source, scene.source, partitions, window); // waits up to a second for metadata
        peer += secondsOf([&] { scene.producer.send(scene.source, scene.source, records, window); });
        floor += secondsOf([&] { scene.producer.send(scene.source, scene.source, records, window, true); });
    }
    std::printf("kafka_redrive_per_s: %.0f\nkafka_redrive_peer_per_s: %.0f\nkafka_redrive_ratio: %.2f\n",
                turns * records / ours, turns * records / peer, peer / ours);
    std::printf("kafka_redrive_floor_ratio: %.2f\n", floor / ours);
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    if (const int records = QCoreApplication::arguments().value(1, u"1000000"_s).toInt(); records > 0)
        compareLoads(records);
    if (const int records = QCoreApplication::arguments().value(2, u"10000"_s).toInt(); records > 0)
        compareRedrives(records);
    return 0;
}
