// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "session/consumergroupmodel.h"
#include "support/kafkaserver.h"
#include "views/connections/connectiontreepane.h"

#include <QAbstractButton>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestKafkaLiveGroups : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void aDlqShowsTheGroupsOfItsSourceAndRetryStages()
    {
        test::KafkaServer server;
        QVERIFY(server.isRunning());
        const QString source = server.name(u"pay"_s);
        for (const QString &suffix : {QString(), u"-retry"_s, u"-dlt"_s, u"roll"_s})
            server.createTopic(source + suffix);
        server.produce(source, std::vector<kafka::Record>(5, {.partition = 0, .value = "x"}));
        const QString group = server.name(u"billing"_s);
        server.commit(group, source, 0, 2);
        server.commit(group, source + u"-retry"_s, 0, 0);
        server.commit(group, source + u"roll"_s, 0, 0);

        test::FullWindow window;
        window.window->show();
        QVERIFY(window.profiles.put({.id = u"k"_s, .name = u"k"_s, .kind = u"kafka"_s, .url = server.endpoint().url}));
        window.workspace.open(u"k"_s);
        auto *tree = window.window->findChild<ConnectionTreePane *>();
        QTRY_VERIFY_WITH_TIMEOUT(tree->selectPlace(u"k"_s, source + u"-dlt"_s, {}), 30'000);
        window.window->showPane(Pane::ConsumerGroups);
        const auto *table = window.find<QTableView>("consumerGroupsTable");
        QTRY_COMPARE_WITH_TIMEOUT(table->model()->rowCount(), 2, 30'000);
        QStringList first;
        for (int column = 0; column < ConsumerGroupModel::ColumnCount; ++column) {
            if (!table->isColumnHidden(column))
                first += table->model()->index(0, column).data().toString();
        }
        QCOMPARE(first, QStringList({group, source, u"Empty"_s, u"0"_s, u"3 msg"_s}));
        QVERIFY(window.find<QAbstractButton>("consumerGroupRedriveButton")->isHidden());
        QVERIFY(!tree->selectPlace(u"k"_s, source, group));
    }
};

QTEST_MAIN(TestKafkaLiveGroups)
#include "tst_kafkalivegroups.moc"
