// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"
#include "brokers/broker.h"
#include "brokers/ezgh/ezghcapabilities.h"
#include "brokers/ezgh/ezghpacer.h"
#include "brokers/ezgh/ezghpaths.h"

#include <QTest>

using namespace dlo;
using namespace dlo::ezgh;
using namespace Qt::StringLiterals;

class TestEzghRoutes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyNameIsKnown();
    void optionsForSendingAreIgnored();
    void overridden();
    void refused_data();
    void refused();
    void confirmed();
    void registered();
    void addresses_data();
    void addresses();
    void noAddress_data();
    void noAddress();
    void pace();
};

//! Each documented name can be used, and none of them changes what is documented.
void TestEzghRoutes::everyNameIsKnown()
{
    const auto names
        = u"route.listQueues route.getRedrive route.listRedrives route.purge route.receive "
          u"route.delete parameter.cursor parameter.listLimit field.queues field.name field.type "
          u"field.typeFifo field.retention field.counts field.countVisible field.countInFlight "
          u"field.countDelayed field.redrives field.nextCursor field.maxMessages "
          u"field.visibilityTimeout field.receipt confirmed.purge confirmed.receive confirmed.delete"_s.split(u' ');
    QCOMPARE(names.size(), 6 + 16 + 3);
    for (const auto &name : names) {
        const bool route = name.startsWith(u"route."_s);
        QString value = name.startsWith(u"confirmed."_s) ? u"yes"_s : u"other"_s;
        if (route)
            value = name.startsWith(u"route.l"_s) || name == u"route.getRedrive" ? u"GET /x"_s : u"POST /x"_s;
        if (route && name != u"route.listQueues")
            value += u"/{queue}"_s;
        if (name == u"route.getRedrive")
            value += u"/{redrive}"_s;
        if (name == u"route.delete")
            value += u"/{receipt}"_s;
        const auto routes = EzghRoutes::from({{name, value}});
        QVERIFY2(routes.has_value(), qPrintable(name));
        QVERIFY2(*routes != EzghRoutes(), qPrintable(name));
    }
    QCOMPARE(*EzghRoutes::from({}), EzghRoutes());
    QCOMPARE(*EzghRoutes::from({{u"region"_s, u"eu"_s}}), EzghRoutes()); // of another kind of broker
    QCOMPARE(documented::peek, (Route{"GET", "/queues/{queue}/messages"}));
}

void TestEzghRoutes::optionsForSendingAreIgnored()
{
    const auto routes = EzghRoutes::from({{u"confirmed.send"_s, u"yes"_s},
                                          {u"route.send"_s, u"POST /queues/{queue}/send"_s},
                                          {u"field.sendGroup"_s, u"group"_s},
                                          {u"field.sendDedup"_s, u"dedup"_s}});
    QVERIFY(routes.has_value());
    QCOMPARE(*routes, EzghRoutes());
}

void TestEzghRoutes::overridden()
{
    const auto routes = EzghRoutes::from({{u"route.purge"_s, u"DELETE /queues/{queue}/messages"_s},
                                          {u"route.getRedrive"_s, u"GET  /v2/redrives/{redrive}/of/{queue}:now"_s},
                                          {u"parameter.cursor"_s, u"after"_s}});
    QVERIFY(routes.has_value());
    QCOMPARE(routes->purge, (Route{"DELETE", "/queues/{queue}/messages"}));
    QCOMPARE(routes->getRedrive, (Route{"GET", "/v2/redrives/{redrive}/of/{queue}:now"}));
    QCOMPARE(routes->cursorParameter, QByteArray("after"));
    QCOMPARE(routes->listQueues, EzghRoutes().listQueues);
}

void TestEzghRoutes::refused_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("value");
    QTest::newRow("unknown route") << u"route.peek"_s << u"GET /x/{queue}"_s;
    QTest::newRow("unknown field") << u"field.body"_s << u"x"_s;
    QTest::newRow("unknown switch") << u"confirmed.everything"_s << u"yes"_s;
    QTest::newRow("no verb") << u"route.purge"_s << u"/queues/{queue}"_s;
    QTest::newRow("odd verb") << u"route.purge"_s << u"BREW /queues/{queue}"_s;
    QTest::newRow("a read that changes") << u"route.listQueues"_s << u"DELETE /queues"_s;
    QTest::newRow("a change that reads") << u"route.purge"_s << u"GET /queues/{queue}"_s;
    QTest::newRow("without its id") << u"route.purge"_s << u"POST /queues"_s;
    QTest::newRow("with an id twice") << u"route.purge"_s << u"POST /{queue}/{queue}"_s;
    QTest::newRow("with a foreign id") << u"route.purge"_s << u"POST /{queue}/{receipt}"_s;
    QTest::newRow("an unknown place") << u"route.purge"_s << u"POST /{queue}/{id}"_s;
    QTest::newRow("up") << u"route.purge"_s << u"POST /../{queue}"_s;
    QTest::newRow("another host") << u"route.purge"_s << u"POST //host/{queue}"_s;
    QTest::newRow("a query") << u"route.purge"_s << u"POST /{queue}?all"_s;
    QTest::newRow("encoded") << u"route.purge"_s << u"POST /%2e%2e/{queue}"_s;
    QTest::newRow("empty") << u"route.purge"_s << QString();
    QTest::newRow("empty field") << u"field.name"_s << QString();
    QTest::newRow("field with a quote") << u"field.name"_s << u"na\"me"_s;
    QTest::newRow("perhaps") << u"confirmed.purge"_s << u"perhaps"_s;
}

void TestEzghRoutes::refused()
{
    QFETCH(const QString, name);
    QFETCH(const QString, value);
    const auto routes = EzghRoutes::from({{name, value}});
    QVERIFY(!routes);
    QCOMPARE(routes.error().code, u"bad-option"_s);
    QCOMPARE(routes.error().serverText, name);
}

//! What is only inferred is off, each for itself.
void TestEzghRoutes::confirmed()
{
    const auto reason = [](const QMap<QString, QString> &options, Ability ability) {
        return capabilitiesOf(*EzghRoutes::from(options)).can(ability).reason;
    };
    for (const auto ability : {Ability::Remove, Ability::Purge})
        QCOMPARE(reason({}, ability), Reason::NotDocumented);
    QCOMPARE(reason({}, Ability::Push), Reason::None);
    QCOMPARE(reason({{u"confirmed.purge"_s, u"yes"_s}}, Ability::Purge), Reason::None);
    QCOMPARE(reason({{u"confirmed.receive"_s, u"yes"_s}}, Ability::Remove), Reason::NotDocumented);
    QCOMPARE(reason({{u"confirmed.delete"_s, u"yes"_s}}, Ability::Remove), Reason::NotDocumented);
    QCOMPARE(reason({{u"confirmed.delete"_s, u"yes"_s}, {u"confirmed.receive"_s, u"yes"_s}}, Ability::Remove),
             Reason::None);
    for (const auto ability : {Ability::MoveAll, Ability::MoveAllElsewhere, Ability::SetPolicy, Ability::ListLetters})
        QCOMPARE(reason({}, ability), Reason::None);
    for (const auto ability : {Ability::ListGroups, Ability::Replay})
        QCOMPARE(reason({}, ability), Reason::NotOfThisBroker);
    const auto can = capabilitiesOf({});
    QCOMPARE(can.reading, ReadEffect::Audited);
    QVERIFY(can.deadLetterQueues && can.headers.isReserved(u"ezgh.sourceQueue"_s));
}

void TestEzghRoutes::registered()
{
    const BrokerEndpoint endpoint{.kind = u"ezgh"_s, .url = QUrl(u"https://h/base"_s)};
    QVERIFY(makeBroker(endpoint).has_value());
    auto wrong = endpoint;
    wrong.options = {{u"route.purge"_s, u"?"_s}};
    QCOMPARE(makeBroker(wrong).error().code, u"bad-option"_s);
    wrong = endpoint;
    wrong.url = QUrl(u"https://user:secret@h"_s);
    QCOMPARE(makeBroker(wrong).error().code, u"bad-url"_s);
}

void TestEzghRoutes::addresses_data()
{
    QTest::addColumn<QString>("base");
    QTest::addColumn<QString>("id");
    QTest::addColumn<QByteArray>("address");
    QTest::newRow("plain") << u"https://h"_s << u"q-1"_s
                           << QByteArray("https://h/queues/q-1/messages?limit=5&cursor=a%2Bb%2F%3D");
    QTest::newRow("prefix") << u"https://h:8443/v1/org/"_s << u"q"_s
                            << QByteArray("https://h:8443/v1/org/queues/q/messages?limit=5&cursor=a%2Bb%2F%3D");
    QTest::newRow("encoded")
        << u"https://h"_s << u"a/b?c#d %{queue}"_s
        << QByteArray("https://h/queues/a%2Fb%3Fc%23d%20%25%7Bqueue%7D/messages?limit=5&cursor=a%2Bb%2F%3D");
    QTest::newRow("not ASCII") << u"https://h"_s << u"caf\u00e9"_s
                               << QByteArray("https://h/queues/caf%C3%A9/messages?limit=5&cursor=a%2Bb%2F%3D");
    QTest::newRow("base with a query") << u"https://h/b?x=1#y"_s << u"q"_s
                                       << QByteArray("https://h/b/queues/q/messages?limit=5&cursor=a%2Bb%2F%3D");
}

void TestEzghRoutes::addresses()
{
    QFETCH(const QString, base);
    QFETCH(const QString, id);
    const Paths paths{QUrl(base)};
    const auto url = paths.to(documented::peek, {.queue = id}, {{"limit", u"5"_s}, {"cursor", u"a+b/="_s}});
    QVERIFY(url.has_value());
    QTEST(url->toEncoded(QUrl::FullyEncoded), "address");
}

void TestEzghRoutes::noAddress_data()
{
    QTest::addColumn<QString>("id");
    QTest::newRow("empty") << QString();
    QTest::newRow("here") << u"."_s;
    QTest::newRow("up") << u".."_s;
    QTest::newRow("half a pair") << QString(QChar(0xd800));
    QTest::newRow("replacement") << u"a\ufffd"_s;
}

void TestEzghRoutes::noAddress()
{
    QFETCH(const QString, id);
    QVERIFY(!Paths(QUrl(u"https://h"_s)).to(documented::peek, {.queue = id}));
}

//! Never more than the API takes in a second, of each queue for itself, and as many in the long run as are wanted.
void TestEzghRoutes::pace()
{
    using namespace std::chrono_literals;
    Pacer pacer;
    std::vector<Pacer::Time> sent;
    Pacer::Time now = 5s;
    for (int i = 0; i < 80; ++i) {
        now += pacer.take(u"q"_s, now);
        sent.push_back(now);
        if (i == 40)
            now += 10s; // a rest gives no more than two at once
    }
    for (size_t i = 10; i < sent.size(); ++i)
        QVERIFY2(sent[i] - sent[i - 10] >= 1s, qPrintable(QString::number(i)));
    QVERIFY(sent[40] - sent[0] <= 5s);
    QCOMPARE(pacer.take(u"another"_s, now), 0ms);
    QVERIFY(pacer.take(u"q"_s, now) > 0ms);
}

QTEST_GUILESS_MAIN(TestEzghRoutes)
#include "tst_ezghroutes.moc"
