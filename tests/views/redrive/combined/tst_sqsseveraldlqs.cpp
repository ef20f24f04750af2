// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "combinedfixture.h"
#include "support/sqsstub.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class SqsSeveralDlqsTest : public ServerFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void eachMessageReturnsToItsQueueOnce()
    {
        SqsStub sqs;
        const QStringList suffixes{u"-emails"_s, u"-orders.fifo"_s};
        for (const QString &suffix : suffixes) {
            sqs.add(u"dead"_s + suffix);
            sqs.add(u"live"_s + suffix, u"dead"_s + suffix);
            for (const int n : {0, 2, 3})
                sqs.put(u"dead"_s + suffix, QString::number(n) + suffix, QString::fromUtf8(order(n)),
                        suffix.endsWith(u".fifo") ? u"g"_s : QString());
            for (auto &message : sqs.queue(u"dead"_s + suffix).messages)
                message.source = SqsStub::arn(u"live"_s + suffix);
        }
        connectTo({.kind = u"sqs"_s,
                   .url = sqs.url(),
                   .credential = {CredentialKind::AccessKey, u"AKIDEXAMPLE"_s, Secret("secret"_ba)}});
        search(4);
        expectDryRun("Dry run passed: 4 ready.");
        press("planConfirm");
        expectCard("4 republished");
        const auto bodies = [&sqs](const QString &queue) {
            QByteArrayList all;
            for (const auto &message : sqs.queue(queue).messages)
                all += message.body.toUtf8();
            return all;
        };
        for (const QString &suffix : suffixes) {
            QCOMPARE(bodies(u"live"_s + suffix), orders({0, 2}));
            QCOMPARE(bodies(u"dead"_s + suffix), orders({3}));
        }
    }
};

QTEST_MAIN(SqsSeveralDlqsTest)
#include "tst_sqsseveraldlqs.moc"
