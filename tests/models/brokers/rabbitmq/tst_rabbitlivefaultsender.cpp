// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/actionpreview.h"
#include "brokers/broker.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "support/await.h"
#include "support/rabbitserver.h"

#include <QTest>

#include <algorithm>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class TestRabbitLiveFaultSender : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingIsPublishedDuringAnAlarm()
    {
        RabbitServer server;
        QVERIFY(server.isRunning());
        server.declareQueue(u"work"_s);
        const auto made = makeBroker(server.endpoint());
        QVERIFY(made);
        Broker &broker = **made;
        QVERIFY(await(broker.probe()));
        server.setMemoryAlarm(true);
        const PushItem item{.to = {.queue = u"work"_s}, .payload = "during"};
        const auto preview = broker.preview();
        QVERIFY(await(preview->addPush({item})));
        QVERIFY(std::ranges::contains(await(preview->finish({})), u"resource-alarm"_s, &Finding::code));
        const Error error = await(broker.push(item)).error_or(Error());
        QCOMPARE(error.code, rabbitmq::amqperror::blocked);
        QVERIFY(!error.mayHaveHappened);

        server.setMemoryAlarm(false);
        const PushItem later{.to = item.to, .payload = "after"};
        bool isSent = false;
        const auto sendOnce = [&] {
            isSent = isSent || await(broker.push(later)).has_value();
            return isSent;
        };
        QTRY_VERIFY(sendOnce());
        QCOMPARE(server.bodies(u"work"_s), QByteArrayList{"after"});
    }
};

QTEST_GUILESS_MAIN(TestRabbitLiveFaultSender)
#include "tst_rabbitlivefaultsender.moc"
