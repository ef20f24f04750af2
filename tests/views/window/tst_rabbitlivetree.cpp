// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/queuetreemodel.h"
#include "support/rabbitserver.h"
#include "views/connections/connectiontreepane.h"
#include "windowfixture.h"

#include <QFile>
#include <QJsonDocument>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class TestRabbitLiveTree : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void describesEachQueue()
    {
        RabbitServer server;
        QFile definitions(QString::fromUtf8(DLO_TEST_DATA "/rabbitmq/definitions.json"));
        QVERIFY(definitions.open(QIODevice::ReadOnly));
        server.api("POST", u"definitions/"_s + server.vhost(), QJsonDocument::fromJson(definitions.readAll()).object());
        server.publish(u"orders.dlq"_s, RabbitServer::numbered(3));
        for (const QString &queue : {u"orders.dlq"_s, u"orders"_s, u"mail"_s, u"mail.wait"_s, u"ship"_s})
            server.awaitStatistics(queue);

        WindowFixture fixture;
        const BrokerEndpoint endpoint = server.endpoint();
        QVERIFY(fixture.profiles.put({.id = u"rabbit"_s,
                                      .name = u"shop"_s,
                                      .kind = endpoint.kind,
                                      .url = endpoint.url,
                                      .credentialKind = endpoint.credential.kind,
                                      .user = endpoint.credential.user,
                                      .options = endpoint.options}));
        fixture.workspace.open(u"rabbit"_s, endpoint.credential, false);
        const auto *tree = fixture.window->findChild<ConnectionTreePane *>()->findChild<QTreeView *>();
        const auto rowOf = [model = tree->model()](const QString &queue) {
            return model
                ->match(model->index(0, 0), QueueTreeModel::QueueRole, queue, 1, Qt::MatchExactly | Qt::MatchRecursive)
                .value(0);
        };
        const auto note = [&](const QString &queue) {
            return rowOf(queue).data(Qt::AccessibleTextRole).toString().section(u'\n', 1, 1);
        };
        QTRY_COMPARE(note(u"orders.dlq"_s), u"DLQ of orders"_s);
        QTRY_COMPARE(rowOf(u"orders.dlq"_s).data(QueueTreeModel::DepthRole), QVariant(3));
        QCOMPARE(note(u"mail.wait"_s), u"Retry queue: messages return to mail after 30 s"_s);
        QCOMPARE(note(u"ship"_s),
                 u"Failed messages are lost: the dead-letter exchange “dlx” routes them to no queue."_s);
    }
};

QTEST_MAIN(TestRabbitLiveTree)
#include "tst_rabbitlivetree.moc"
