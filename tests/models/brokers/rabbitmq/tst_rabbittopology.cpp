// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/discovery.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::rabbitmq;

namespace {

//! Exchanges are "name:type[:alternate]" and bindings "source key destination"; "@" marks an exchange as destination.
Topology topologyOf(const QStringList &queues, const QStringList &exchanges, const QStringList &bindings)
{
    std::vector<ExchangeFacts> allExchanges;
    for (const QString &text : exchanges) {
        const QStringList parts = text.split(u':');
        allExchanges.push_back({.name = parts[0],
                                .type = parts[1],
                                .alternate = parts.size() > 2 ? std::optional(parts[2]) : std::nullopt});
    }
    std::vector<Binding> allBindings;
    for (const QString &text : bindings) {
        const QStringList parts = text.split(u' ');
        allBindings.push_back({parts[0], QString(parts[2]).remove(u'@'), parts[2].startsWith(u'@'), parts[1]});
    }
    return {queues, allExchanges, allBindings};
}

//! "name [dlx=X] [key=K] [ttl=MS] [stream] [consumers=N]"
QueueFacts factsOf(const QString &text)
{
    const QStringList words = text.split(u' ');
    QueueFacts facts{.name = words.first(), .ready = 2, .unacknowledged = 1, .consumers = 0};
    for (const QString &word : words.mid(1)) {
        const QString value = word.section(u'=', 1);
        if (word.startsWith("dlx="_L1))
            facts.deadLetterExchange = value;
        else if (word.startsWith("key="_L1))
            facts.deadLetterRoutingKey = value;
        else if (word.startsWith("ttl="_L1))
            facts.messageTtl = std::chrono::milliseconds(value.toInt());
        else if (word == "stream"_L1)
            facts.type = QueueType::Stream;
        else
            facts.consumers = value.isEmpty() ? std::nullopt : std::optional<qint64>(value.toInt());
    }
    return facts;
}

} // namespace

class RabbitTopologyTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matchesTopics_data();
    void matchesTopics();
    void followsExchanges();
    void matchesHeaders();
    void findsRoles_data();
    void findsRoles();
};

void RabbitTopologyTest::matchesTopics_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QString>("key");
    QTest::addColumn<bool>("matches");
    QTest::newRow("star") << "a.*" << "a.b" << true;
    QTest::newRow("star is one word") << "a.*" << "a.b.c" << false;
    QTest::newRow("star is not none") << "a.*" << "a" << false;
    QTest::newRow("hash may be none") << "a.#" << "a" << true;
    QTest::newRow("hash inside") << "a.#.z" << "a.b.c.z" << true;
    QTest::newRow("hash and a wrong end") << "a.#.z" << "a.b.c" << false;
    QTest::newRow("empty key") << "#" << "" << true;
    QTest::newRow("empty key has no word") << "*" << "" << false;
    QTest::newRow("empty word") << "a.*.b" << "a..b" << true;
    QTest::newRow("a key has no wildcards") << "a.b" << "a.*" << false;
    QTest::newRow("many hashes") << QString(u"#."_s.repeated(100) + u'z') << QString(u"a."_s.repeated(100) + u'b')
                                 << false;
}

void RabbitTopologyTest::matchesTopics()
{
    QFETCH(QString, pattern);
    QFETCH(QString, key);
    QFETCH(bool, matches);
    const auto topology = topologyOf({u"q"_s}, {u"x:topic"_s}, {u"x %1 q"_s.arg(pattern)});
    QCOMPARE(!topology.route(u"x"_s, key).goesNowhere(), matches);
}

void RabbitTopologyTest::followsExchanges()
{
    const auto topology = topologyOf(
        {u"a"_s, u"b"_s, u"c"_s},
        {u"in:direct:rest"_s, u"rest:fanout"_s, u"loop:fanout"_s, u"hash:x-consistent-hash"_s},
        {u"in one a"_s, u"in two @loop"_s, u"loop  @in"_s, u"loop  b"_s, u"rest  c"_s, u"in h @hash"_s, u"hash 1 a"_s});
    QCOMPARE(topology.route(u"in"_s, u"one"_s), Route{{u"a"_s}});
    QCOMPARE(topology.route(u"in"_s, u"two"_s), Route{{u"b"_s}});
    QCOMPARE(topology.route(u"in"_s, u"other"_s), Route{{u"c"_s}});
    QCOMPARE(topology.route(u"in"_s, u"h"_s), Route{.unknown = true});
    QCOMPARE(topology.route(u"gone"_s, u"one"_s), Route());
    QCOMPARE(topology.route({}, u"b"_s), Route{{u"b"_s}});
    QVERIFY(topology.route({}, u"one"_s).goesNowhere());
    QCOMPARE(topology.routeAll(u"in"_s, {u"one"_s, u"two"_s}, {}).queues, QStringList({u"a"_s, u"b"_s}));
    QCOMPARE(topology.soleQueue(u"in"_s, u"one"_s), u"a"_s);
    QCOMPARE(topology.soleQueue(u"in"_s, u"h"_s), QString());
    QVERIFY(
        Topology({}, {{.name = u"x"_s, .type = u"direct"_s, .alternateKnown = false}}, {}).route(u"x"_s, {}).unknown);
}

void RabbitTopologyTest::matchesHeaders()
{
    using Kind = BindingArgument::Kind;
    std::vector<Binding> bindings;
    for (const char *mode : {"all", "any", "all-with-x"}) {
        bindings.push_back({.source = u"h"_s,
                            .destination = QString::fromLatin1(mode),
                            .arguments = {{u"x-match"_s, {Kind::Text, mode}},
                                          {u"x-seen"_s, {Kind::Void}},
                                          {u"zone"_s, {Kind::Text, "eu"}},
                                          {u"tier"_s, {Kind::Number, "2"}}}});
    }
    const Topology topology({}, {{.name = u"h"_s, .type = u"headers"_s}}, bindings);
    const Header zone{u"zone"_s, u"string"_s, "eu"};
    const Header tier{u"tier"_s, u"int32"_s, "2"};
    const auto reached = [&](const std::vector<Header> &headers) {
        return topology.routeAll(u"h"_s, {QString()}, headers).queues.join(u' ');
    };
    QCOMPARE(reached({}), QString());
    QCOMPARE(reached({zone, {u"tier"_s, u"string"_s, "2"}}), u"any"_s);
    QCOMPARE(reached({zone, tier}), u"all any"_s);
    QCOMPARE(reached({zone, tier, {u"x-seen"_s, u"bool"_s, "true"}}), u"all all-with-x any"_s);
}

void RabbitTopologyTest::findsRoles_data()
{
    QTest::addColumn<QString>("queues");
    QTest::addColumn<QString>("bindings");
    QTest::addColumn<QString>("roles"); // DLQ<source, retry>target; live queues are left out
    QTest::newRow("fixed key") << "w dlx=direct key=k,d,e" << "direct k d,direct j e" << "d<w";
    QTest::newRow("default exchange") << "w dlx= key=d,v dlx= key=d,d" << "" << "d<w+v";
    QTest::newRow("original key") << "w dlx=direct,d,e" << "main a.* w,direct a.b d,direct c.b e" << "d<w";
    QTest::newRow("fanout") << "w dlx=fanout consumers=1,d consumers=1" << "fanout  d" << "d<w";
    QTest::newRow("delayed into a consumed queue") << "later dlx= key=w,w consumers=1" << "" << "";
    QTest::newRow("consumed stream") << "w dlx= key=s,s stream consumers=1" << "" << "s<w";
    QTest::newRow("scheduled, consumers down") << "w.scheduled dlx= key=w,w" << "" << "w.scheduled>w";
    QTest::newRow("work queue named like a DLQ")
        << "p.failed.retry ttl=5 dlx= key=p.failed,p.failed" << "" << "p.failed.retry>p.failed";
    QTest::newRow("the same, consumed") << "r ttl=5 dlx= key=p.failed,p.failed consumers=1" << "" << "";
    QTest::newRow("consumed and uncertain")
        << "w dlx=direct consumers=1,p.failed consumers=1" << "main # w,direct k p.failed" << "";
    QTest::newRow("missing") << "w dlx=gone" << "" << "w:missing";
    QTest::newRow("wrong key") << "w dlx=direct key=typo,d" << "direct k d" << "w:nowhere";
    QTest::newRow("unbound") << "w dlx=fanout" << "main k w" << "w:nowhere";
    QTest::newRow("plugin") << "w dlx=plugin key=k,d" << "plugin 1 d" << "d<w";
    QTest::newRow("back through the main exchange") << "w dlx=main,v" << "main k w,main k v" << "";
    QTest::newRow("retry cycle") << "w dlx= key=r,r ttl=5 dlx= key=w" << "" << "r>w";
    QTest::newRow("both expire") << "w ttl=900 dlx= key=r,r ttl=5 dlx= key=w" << "" << "r>w";
    QTest::newRow("cycle without a clue") << "w dlx= key=r,r dlx= key=w" << "" << "";
    QTest::newRow("DLQ that leads back") << "w dlx= key=w-dead,w-dead dlx= key=w" << "" << "w-dead<w";
    QTest::newRow("Spring's dlq-ttl") << "w dlx= key=w.dlq,w.dlq ttl=5 dlx= key=w" << "" << "w.dlq>w";
    QTest::newRow("per-message TTL") << "w,wRetry dlx= key=w" << "" << "wRetry>w";
    QTest::newRow("published retries") << "w dlx= key=d,r ttl=5 dlx= key=w,d" << "" << "r>w d<w";
    QTest::newRow("shared retry queue") << "w dlx=fanout,v,r ttl=5 dlx=main" << "main a w,main b v,fanout  r" << "r>w";
    QTest::newRow("idle queue with a TTL") << "w ttl=5 dlx= key=d,d" << "" << "d<w";
    QTest::newRow("DLQ expires into an archive") << "w dlx= key=d,d ttl=5 dlx= key=a,a" << "" << "d<w a<d";
    QTest::newRow("consumed retry queue") << "w.retry dlx= key=w.retry.dlq consumers=1,w.retry.dlq" << ""
                                          << "w.retry.dlq<w.retry";
    QTest::newRow("error queues") << "error,a_error,b_error consumers=1,c_error consumers=,terror" << ""
                                  << "error:error a_error:error";
}

void RabbitTopologyTest::findsRoles()
{
    QFETCH(QString, queues);
    QFETCH(QString, bindings);
    QFETCH(QString, roles);
    std::vector<QueueFacts> facts;
    QStringList names;
    for (const QString &text : queues.split(u','))
        names += facts.emplace_back(factsOf(text)).name;
    const auto topology
        = topologyOf(names, {u"main:topic"_s, u"direct:direct"_s, u"fanout:fanout"_s, u"plugin:x-random"_s},
                     bindings.split(u',', Qt::SkipEmptyParts));
    QStringList found;
    for (const Queue &queue : discoverQueues(facts, topology)) {
        if (!queue.sources.isEmpty())
            found += queue.name + u'<' + queue.sources.join(u'+');
        if (!queue.retriesTo.isEmpty())
            found += queue.name + u'>' + queue.retriesTo.join(u'+');
        if (queue.errorQueue)
            found += queue.name + u":error"_s;
        if (queue.deadLetterFault != DeadLetterFault::None)
            found += queue.name
                + (queue.deadLetterFault == DeadLetterFault::RouteMissing ? u":missing"_s : u":nowhere"_s);
        QCOMPARE(queue.isDeadLetterQueue() ? queue.deadLetters : queue.pending, 3);
        QVERIFY(!queue.deadLetters || !queue.pending);
    }
    QCOMPARE(found.join(u' '), roles);
}

QTEST_GUILESS_MAIN(RabbitTopologyTest)
#include "tst_rabbittopology.moc"
