// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/endpointoptions.h"
#include "triage/sharing/deeplink.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestDeepLink : public QObject
{
    Q_OBJECT

    static ConnectionProfile profile(const QString &name, const QString &kind, const QString &url,
                                     const QString &account = {})
    {
        return {.id = name, .name = name, .kind = kind, .url = QUrl(url), .options = {{accountOption, account}}};
    }
    static DeepLink sample()
    {
        DeepLink link = DeepLink::to(profile(u"Shop"_s, u"rabbitmq"_s, u"amqps://mq.example/shop"_s));
        link.queue = u"orders.dlq"_s;
        link.cause = u"version <n>"_s;
        return link;
    }
    static QStringList matching(const ConnectionProfile &sender, const std::vector<ConnectionProfile> &saved)
    {
        QStringList names;
        for (const ConnectionProfile &each : DeepLink::to(sender).connections(saved))
            names << each.name;
        return names;
    }

private Q_SLOTS:
    void hasTheDocumentedForm()
    {
        QCOMPARE(
            sample().toString(),
            u"dlo://rabbitmq?broker=amqps%3A%2F%2Fmq.example%3A5671%2Fshop&name=Shop&cause=version%20%3Cn%3E&queue=orders.dlq"_s);
    }

    void anyTextSurvives_data()
    {
        QTest::addColumn<QString>("text");
        for (const QString &text : {u"a&queue=b"_s, u"100% + #1?"_s, u"Zoë 😀"_s, u"ends."_s, u"ends:"_s, u"_x_"_s,
                                    u"(a) [b] <c> `d` |"_s, u"two\nlines"_s, u"%41&amp;"_s, u".."_s})
            QTest::addRow("%s", text.toUtf8().toPercentEncoding().constData()) << text;
    }
    void anyTextSurvives()
    {
        QFETCH(QString, text);
        DeepLink link = sample();
        link.name = link.queue = link.group = link.message = link.cause = link.filter = text;
        QVERIFY(link.toString().contains(QRegularExpression(u"\\A[\\w%&=?:/.~-]*[A-Za-z0-9]\\z"_s)));
        QCOMPARE(DeepLink::parse(link.toString()), link);
        QCOMPARE(DeepLink::parse(QUrl(link.toString()).toString(QUrl::FullyEncoded)), link);
    }

    void isFoundAsTicketsAndBrowsersWriteIt()
    {
        const QString link = sample().toString();
        for (const QString &form : {u" %1\n"_s, u"<%1>"_s, u"[open](%1)"_s, u"See %1."_s, u"`%1`"_s, u"[open|%1]"_s})
            QCOMPARE(DeepLink::parse(form.arg(link)), sample());
        QCOMPARE(DeepLink::parse(QString(link).replace(u'&', u"&amp;"_s)), sample());
        QCOMPARE(DeepLink::parse(QString(link).replace(u'?', u"/?"_s)), sample());
        QVERIFY(!DeepLink::isIn(u'"' + link + u'"'));
    }

    void aCutLinkNeverNamesTheWholeQueue()
    {
        const QString whole = sample().toString();
        for (qsizetype size = 0; size < whole.size(); ++size) {
            const auto link = DeepLink::parse(whole.left(size));
            QVERIFY2(!link || link->queue.isEmpty() || link->cause == sample().cause, qPrintable(whole.left(size)));
        }
    }

    void refusesWhatItDoesNotUnderstand()
    {
        const QString link = sample().toString();
        QVERIFY(DeepLink::parse(link + u"&action=purge"_s).error().contains(u"“action”"_s));
        QVERIFY(DeepLink::parse(u"dlo://nats?broker=x"_s).error().contains(u"“nats”"_s));
        QVERIFY(!DeepLink::parse(link + u"&queue=other"_s));
        QVERIFY(!DeepLink::parse(link + QString(DeepLink::longest, u'x')));
    }

    void holdsNoCredential()
    {
        ConnectionProfile withSecrets = profile(u"a"_s, u"queen"_s, u"https://ana:hunter2@q.example?token=hunter2"_s);
        withSecrets.user = withSecrets.proxy = withSecrets.clientKeyFile = u"hunter2"_s;
        QCOMPARE(DeepLink::to(withSecrets).toString(), u"dlo://queen?broker=https%3A%2F%2Fq.example%3A443&name=a"_s);
    }

    void findsTheColleaguesConnection()
    {
        const auto rabbit = [](const QString &name, const QString &url) { return profile(name, u"rabbitmq"_s, url); };
        const auto sender = rabbit(u"Shop"_s, u"amqp://mq.example/shop"_s);
        const auto mine = rabbit(u"mine"_s, u"amqp://MQ.example:5672/shop"_s);
        const auto admin = rabbit(u"admin"_s, u"amqp://mq.example/shop"_s);
        QCOMPARE(matching(sender, {rabbit(u"Shop"_s, u"amqp://mq.example/other"_s), mine}), QStringList{u"mine"_s});
        QCOMPARE(matching(sender, {mine, admin}).size(), 2);
        QCOMPARE(matching(sender, {mine, sender, admin}), QStringList{u"Shop"_s});

        const auto cluster = profile(u"a"_s, u"kafka"_s, u"kafka://one:9092"_s, u"id-1"_s);
        const auto tunnel = profile(u"tunnel"_s, u"kafka"_s, u"kafka://localhost:19092"_s, u"id-1"_s);
        const auto other = profile(u"other"_s, u"kafka"_s, u"kafka://one:9092"_s, u"id-2"_s);
        QCOMPARE(matching(cluster, {other, tunnel}), QStringList{u"tunnel"_s});
        QCOMPARE(matching(cluster, {tunnel, cluster}), QStringList{u"a"_s});

        QCOMPARE(DeepLink::parse(u"dlo://kafka?broker=kafka://ONE:9092"_s)->connections({tunnel, cluster}).size(), 1);

        const QString aws = u"https://sqs.eu-west-1.amazonaws.com"_s;
        QCOMPARE(matching(profile(u"a"_s, u"sqs"_s, aws, u"1"_s),
                          {profile(u"a"_s, u"sqs"_s, aws, u"2"_s), profile(u"unbound"_s, u"sqs"_s, aws),
                           profile(u"region"_s, u"sqs"_s, u"https://sqs.us-east-1.amazonaws.com"_s, u"1"_s),
                           profile(u"same"_s, u"sqs"_s, aws, u"1"_s)}),
                 QStringList{u"same"_s});
    }
};

QTEST_GUILESS_MAIN(TestDeepLink)
#include "tst_deeplink.moc"
