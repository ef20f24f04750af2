// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurerules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! A message can carry the data of several failures. The latest one gives its error and its origin.
class FailurePrecedenceTest : public QObject
{
    Q_OBJECT

    //! Each of \a lines is "name=value".
    static std::vector<Header> headersOf(const QStringList &lines)
    {
        std::vector<Header> headers;
        for (const QString &line : lines)
            headers.push_back({.name = line.section(u'=', 0, 0), .value = line.section(u'=', 1).toUtf8()});
        return headers;
    }

private Q_SLOTS:
    void theLatestFailureCounts_data()
    {
        QTest::addColumn<QString>("mapping");
        QTest::addColumn<QStringList>("earlier");
        QTest::addColumn<QByteArray>("payload");
        const QString redriven = u"x-dlo-redrive-id=fix-1"_s;
        QTest::newRow("mapped error of a copy") << u"error = e"_s << QStringList{u"e=old"_s, redriven} << "0"_ba;
        QTest::newRow("mapped partition")
            << u"error = e\npartition = p"_s << QStringList{u"e=old"_s, u"p=2"_s} << "0"_ba;
        QTest::newRow("mapped source") << u"error = e\nsource-queue = t"_s << QStringList{u"e=old"_s, u"t=raw"_s}
                                       << "0"_ba;
        QTest::newRow("mapped state of a copy")
            << u"error = e\nsource-queue = s\ngroup = g\noriginal = /data\nstrip = e"_s
            << QStringList{u"s=legacy"_s, u"g=old"_s, redriven} << R"({"data":1})"_ba;
        QTest::newRow("copy that resembles a wrapper")
            << u"error = /error\nsource-queue = /topic\noriginal = /value"_s << QStringList{redriven}
            << R"({"error":"declined","value":1})"_ba;
    }

    void theLatestFailureCounts()
    {
        QFETCH(const QString, mapping);
        QFETCH(const QStringList, earlier);
        QFETCH(const QByteArray, payload);
        const auto rules = FailureRules::fromOptions({{failureMappingOption, mapping}});
        for (const QStringList &latest :
             {QStringList{u"__streams.errors.topic=orders"_s, u"__streams.errors.partition=1"_s,
                          u"__streams.errors.offset=0"_s, u"__streams.errors.message=boom"_s},
              QStringList{u"__connect.errors.topic=orders"_s, u"__connect.errors.partition=1"_s,
                          u"__connect.errors.offset=0"_s, u"__connect.errors.exception.message=boom"_s}}) {
            const DeadLetter letter{.address = {.queue = u"orders-dlt"_s},
                                    .headers = headersOf(earlier + latest),
                                    .payload = Slice::of(payload)};
            const Failure whole = rules.read(letter.headers, payload, letter.address.queue);
            QVERIFY(!whole.wrapped);
            for (const Failure &failure : {whole, rules.summary(letter)}) {
                const OriginPosition origin = failure.position.value_or(OriginPosition());
                QCOMPARE(failure.error, u"boom"_s);
                QCOMPARE(origin.topic, u"orders"_s);
                QCOMPARE(origin.partition, 1);
                QVERIFY(failure.sourceQueue.isEmpty() || failure.sourceQueue == origin.topic);
            }
        }
    }
};

QTEST_GUILESS_MAIN(FailurePrecedenceTest)
#include "tst_failureprecedence.moc"
