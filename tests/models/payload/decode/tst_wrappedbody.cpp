// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/payloaddocument.h"
#include "support/failurerecords.h"

#include <QTest>

using namespace dlo;

class WrappedBodyTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anEditKeepsTheRestOfTheNotification()
    {
        PayloadDocument document(test::snsNotification("{\"v\":7, \"n\":1.10}"));
        QVERIFY(decoder::suggest(document.payload()) == std::vector{DecoderId::WrappedBody});
        QVERIFY(document.push(DecoderId::WrappedBody));
        QCOMPARE(document.present(), "{\"v\":7, \"n\":1.10}");
        QCOMPARE(document.composed().bytes, document.payload());
        document.setPresent("{\"v\":\"three\", \"n\":1.10}");
        QCOMPARE(document.composed().bytes, test::snsNotification("{\"v\":\"three\", \"n\":1.10}"));
    }

    void base64IsALayerOfItsOwn()
    {
        const auto envelope = [](const QByteArray &body) {
            return "{\"Headers\":{\"Body\":\"x\"},\"Body\":\"" + body.toBase64() + "\"}\n";
        };
        PayloadDocument document(envelope("{\"v\":7}"));
        QVERIFY(document.push(DecoderId::WrappedBody) && document.push(DecoderId::Base64));
        document.setPresent("{\"v\":30}");
        QCOMPARE(document.composed().bytes, envelope("{\"v\":30}"));
    }

    void otherPayloadsAreRefused()
    {
        for (const char *payload :
             {"", "[\"TopicArn\"]", "{\"Message\":\"a\"}", "{\"TopicArn\":1,\"Message\":{}}",
              "{\"TopicArn\":1,\"Message\":\"a\",\"Message\":\"b\"}", "{\"TopicArn\":1,\"Message\":\"a\"",
              "{\"a\":{\"TopicArn\":1,\"Message\":\"a\"}}"}) {
            QVERIFY2(!decoder::decode(DecoderId::WrappedBody, payload), payload);
            QVERIFY2(!decoder::encode(DecoderId::WrappedBody, "x", payload), payload);
        }
    }
};

QTEST_GUILESS_MAIN(WrappedBodyTest)
#include "tst_wrappedbody.moc"
