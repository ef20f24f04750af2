// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "awsmachine.h"
#include "brokers/sqs/sqsclient.h"
#include "support/await.h"

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::aws;

//! A response that announces too many bytes is refused unread, and the error names the limit.
class AwsLimitsTest : public QObject
{
    Q_OBJECT

    static void announceTooMuch(RawServer &server)
    {
        server.always({RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 9000000000\r\n\r\n{")});
    }

private Q_SLOTS:
    void queueResponse()
    {
        Machine machine;
        announceTooMuch(machine.server);
        SqsClient client(
            {.kind = u"sqs"_s,
             .url = machine.server.url(""),
             .credential = {.kind = CredentialKind::AccessKey, .user = u"A"_s, .secret = Secret("hush-hush")}},
            machine.environment);
        QCOMPARE(await(client.queues()).error_or(Error()).serverText, u"> 128 MiB"_s);
    }

    void credentialResponses()
    {
        Machine machine;
        announceTooMuch(machine.server);
        machine.write(u"config"_s,
                      "[profile role]\nrole_arn=arn:aws:iam::1:role/r\nsource_profile=keys\n"
                      "[profile keys]\naws_access_key_id=A\naws_secret_access_key=hush\n");
        QCOMPARE(await(machine.credentials(u"role"_s)->keys()).error_or(Error()).serverText, u"> 64 KiB"_s);
    }
};

QTEST_GUILESS_MAIN(AwsLimitsTest)
#include "tst_awslimits.moc"
