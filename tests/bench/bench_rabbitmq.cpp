// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The RabbitMQ figures of docs/development/performance.md, against the server that $DLO_TEST_RABBITMQ describes. The
// peer is a bare librabbitmq loop. bench_rabbitmq [MESSAGES TO READ [MESSAGES TO REDRIVE]]

#include "bench/benchtools.h"
#include "journal/entries/journalrescues.h"
#include "messages/list/letterloader.h"
#include "redrive/redriverunner.h"
#include "support/rabbitserver.h"
#include "bench/durability.h"

#include <QCoreApplication>
#include <QSet>
#include <QTemporaryDir>
#include <QThreadPool>

#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/tcp_socket.h>

#include <algorithm>
#include <cstdio>
#include <functional>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::bench;
using test::RabbitServer;

namespace {

constexpr int window = RunOptions::mostConcurrency;
constexpr int turns = 3;

class BareConnection
{
public:
    explicit BareConnection(const RabbitServer &server)
    {
        require(amqp_socket_open(amqp_tcp_socket_new(m_state), qPrintable(server.setting(u"host")),
                                 server.port(u"amqpPort"))
                    == 0,
                "connecting");
        const auto login = amqp_login(m_state, qPrintable(server.vhost()), 0, AMQP_DEFAULT_FRAME_SIZE, 0,
                                      AMQP_SASL_METHOD_PLAIN, qPrintable(server.user()), qPrintable(server.password()));
        require(login.reply_type == AMQP_RESPONSE_NORMAL && amqp_channel_open(m_state, channel), "signing in");
    }
    ~BareConnection()
    {
        amqp_channel_close(m_state, channel, AMQP_REPLY_SUCCESS);
        amqp_connection_close(m_state, AMQP_REPLY_SUCCESS);
        amqp_destroy_connection(m_state);
    }
    Q_DISABLE_COPY_MOVE(BareConnection)

    void consume(const QString &queue, int prefetch)
    {
        require(amqp_basic_qos(m_state, channel, 0, quint16(prefetch), 0)
                    && amqp_basic_consume(m_state, channel, amqp_cstring_bytes(qPrintable(queue)), amqp_empty_bytes, 0,
                                          0, 0, amqp_empty_table),
                "consuming");
    }
    //! Returns the delivery tag.
    quint64 receive(const std::function<void(const amqp_message_t &)> &use = {})
    {
        amqp_maybe_release_buffers(m_state);
        amqp_envelope_t envelope;
        require(amqp_consume_message(m_state, &envelope, nullptr, 0).reply_type == AMQP_RESPONSE_NORMAL, "receiving");
        if (use)
            use(envelope.message);
        const quint64 tag = envelope.delivery_tag;
        amqp_destroy_envelope(&envelope);
        return tag;
    }
    void acknowledge(quint64 tag) { require(amqp_basic_ack(m_state, channel, tag, 0) == 0, "acknowledging"); }

    void publish(const QString &queue, const amqp_basic_properties_t &properties, amqp_bytes_t body)
    {
        require(m_published++ > 0 || amqp_confirm_select(m_state, channel), "enabling confirms");
        require(amqp_basic_publish(m_state, channel, amqp_empty_bytes, amqp_cstring_bytes(qPrintable(queue)), 1, 0,
                                   &properties, body)
                    == 0,
                "publishing");
    }
    void awaitConfirms()
    {
        while (m_confirmed < m_published) {
            amqp_frame_t frame;
            require(amqp_simple_wait_frame(m_state, &frame) == 0 && frame.payload.method.id == AMQP_BASIC_ACK_METHOD,
                    "confirming");
            m_confirmed = std::max<quint64>(
                m_confirmed, static_cast<amqp_basic_ack_t *>(frame.payload.method.decoded)->delivery_tag);
        }
    }

private:
    static constexpr amqp_channel_t channel = 1;
    amqp_connection_state_t m_state = amqp_new_connection();
    quint64 m_published = 0;
    quint64 m_confirmed = 0;
};

//! A vhost whose DLQ holds persistent 1 KB messages with an x-death header, and the program's client for it.
struct Scene
{
    Scene(RabbitServer::QueueType type, int messages)
    {
        require(server.isRunning(), "reaching the server");
        server.declareDlq(u"expiring"_s, dlq, type, {}, {{u"x-message-ttl"_s, 0}});
        server.declareQueue(target);
        add(messages);
        BrokerEndpoint endpoint = server.endpoint();
        endpoint.rescues
            = journalRescues(journal, [] { return JournalEntry{.broker = u"bench"_s}; }, [] { return true; });
        auto made = makeBroker(endpoint);
        require(made && await((*made)->probe()), "probing");
        broker = *std::move(made);
        loader.setBroker(broker.get());
        loader.setQueues(await(broker->queues()).value_or(std::vector<Queue>()));
    }
    void add(int messages)
    {
        const int expected = server.ready(dlq) + messages;
        BareConnection publisher(server);
        amqp_basic_properties_t properties{};
        properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG;
        properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
        for (int i = 0; i < messages; ++i) {
            QByteArray body
                = "{\"n\":%1,\"text\":\""_L1.arg(QString::number(added++)).toLatin1().leftJustified(1022, 'x') + "\"}";
            publisher.publish(u"expiring"_s, properties, {size_t(body.size()), body.data()});
        }
        publisher.awaitConfirms();
        settle(expected);
    }
    void settle(int ready)
    {
        waitUntil([&] { return server.ready(dlq) == ready && server.unacked(dlq) == 0; });
    }
    void load()
    {
        loader.load({.queue = dlq});
        waitUntil([this] {
            if (loader.state() == LetterLoader::State::Held)
                loader.readAllTheSame();
            return loader.state() != LetterLoader::State::Loading && !model.isBusy();
        });
        require(loader.tellsAll(), qPrintable(u"reading "_s + loader.error().code));
    }
    void clearTable()
    {
        loader.setBroker(nullptr);
        loader.setBroker(broker.get());
    }

    const QString dlq = u"dlq"_s;
    const QString target = u"target"_s;
    int added = 0;
    RabbitServer server;
    QTemporaryDir folder;
    Journal journal{bench::usedJournal(folder)};
    std::unique_ptr<Broker> broker;
    LetterTableModel model{QThreadPool::globalInstance()};
    LetterLoader loader{model};
};

void report(const char *name, int messages, double ours, double peer)
{
    std::printf("%s_per_s: %.0f\n%s_peer_per_s: %.0f\n%s_ratio: %.2f\n", name, turns * messages / ours, name,
                turns * messages / peer, name, peer / ours);
    std::fflush(stdout);
}

void compareReads(const char *name, RabbitServer::QueueType type, int messages)
{
    Scene scene(type, messages);
    double ours = 0;
    double peer = 0;
    for (int turn = 0; turn < turns; ++turn) {
        scene.clearTable();
        ours += secondsOf([&] { scene.load(); });
        require(scene.model.rowCount() == messages, "listing every message");
        scene.settle(messages);
        peer += secondsOf([&] {
            BareConnection consumer(scene.server);
            consumer.consume(scene.dlq, messages);
            for (int i = 0; i < messages; ++i)
                consumer.receive();
        });
        scene.settle(messages);
    }
    report(name, messages, ours, peer);
}

void redriveBare(const Scene &scene, int messages, bool isDurable)
{
    BareConnection consumer(scene.server);
    BareConnection publisher(scene.server);
    consumer.consume(scene.dlq, window);
    for (int left = messages; left > 0; left -= window) {
        std::vector<quint64> tags(size_t(std::min(left, window)));
        if (isDurable)
            appendDurably(window);
        for (quint64 &tag : tags)
            tag = consumer.receive([&](const amqp_message_t &message) {
                publisher.publish(scene.target, message.properties, message.body);
            });
        publisher.awaitConfirms();
        for (const quint64 tag : tags)
            consumer.acknowledge(tag);
    }
}

void compareRedrives(const char *name, RabbitServer::QueueType type, int messages)
{
    Scene scene(type, 0);
    require(await(scene.journal.ready()).has_value(), "opening the journal");
    double floor = 0;
    double ours = 0;
    double peer = 0;
    for (int turn = 0; turn < turns; ++turn) {
        scene.add(messages);
        std::vector<DeadLetter> letters;
        for (const auto reader = scene.broker->read({.queue = scene.dlq}, ReadAhead::Allowed); !reader->atEnd();) {
            auto page = await(reader->next());
            require(page.has_value(), "reading");
            std::ranges::move(page->letters, std::back_inserter(letters));
        }
        const auto planned = qsizetype(letters.size());
        RedrivePlan plan;
        plan.action = RedriveAction::Republish;
        plan.to = Destination{.queue = scene.target};
        plan.letters = std::move(letters);
        plan.pace.keepOrder = true;
        plan.pace.concurrency = window;
        RedriveRunner runner(std::move(plan), {.broker = u"bench"_s}, scene.journal);
        runner.setRun(1);
        runner.redriver().setBroker(scene.broker.get());
        ours += secondsOf([&] {
            runner.start();
            waitUntil([&] {
                return runner.state() == RedriveRunner::State::Finished
                    || runner.state() == RedriveRunner::State::Paused;
            });
        });
        require(planned >= messages && runner.counts().of(RowState::Done) == planned, "redriving");
        scene.settle(0);

        for (const bool isDurable : {false, true}) {
            scene.add(messages);
            (isDurable ? floor : peer) += secondsOf([&] { redriveBare(scene, messages, isDurable); });
            // A quorum queue can lose the acknowledgements that precede a close.
            waitUntil([&] { return scene.server.unacked(scene.dlq) == 0; });
            scene.server.take(scene.dlq);
        }
    }
    require(scene.server.ready(scene.target) == 3 * turns * messages, "delivering every message");
    std::printf("%s_floor_ratio: %.2f\n", name, floor / ours);
    report(name, messages, ours, peer);
}

void readRepeatedly()
{
    constexpr int messages = 200;
    Scene scene(RabbitServer::QueueType::Quorum, messages);
    for (int i = 0; i < 50; ++i) {
        scene.clearTable();
        scene.load();
    }
    const QByteArrayList left = scene.server.bodies(scene.dlq);
    const qsizetype distinct = QSet(left.begin(), left.end()).size();
    std::printf("rabbit_lost_by_looking: %lld\nrabbit_doubled_by_looking: %lld\n", qlonglong(messages - distinct),
                qlonglong(left.size() - distinct));
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    const int toRead = QCoreApplication::arguments().value(1, u"50000"_s).toInt();
    const int toRedrive = QCoreApplication::arguments().value(2, u"5000"_s).toInt();
    if (toRead > 0) {
        readRepeatedly();
        compareReads("rabbit_read", RabbitServer::QueueType::Quorum, toRead);
        compareReads("rabbit_classic_read", RabbitServer::QueueType::Classic, toRead);
    }
    compareRedrives("rabbit_redrive", RabbitServer::QueueType::Quorum, toRedrive);
    return 0;
}
