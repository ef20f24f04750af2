// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journal.h"
#include "session/profilestore.h"
#include "triage/notes/decisionstore.h"
#include "triage/team/team.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TeamStopTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void waitsForTheExchangeUnderWay()
    {
        QTcpServer database;
        QVERIFY(database.listen(QHostAddress::LocalHost));
        const QTemporaryDir folder;
        const auto address = TeamAddress::parse(u"postgresql://day@127.0.0.1:%1/dlo"_s.arg(database.serverPort()));
        QVERIFY(address && address->save(folder.path()));
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        DecisionStore decisions(folder.path());
        ProfileStore profiles(folder.filePath(u"connections.json"_s));
        Team team(journal, decisions, profiles, {.password = Secret("secret"_ba)});
        QVERIFY(team.stop().isReady());

        team.start();
        QTRY_VERIFY(database.hasPendingConnections());
        auto stopping = team.stop();
        QVERIFY(!stopping.isReady());

        database.nextPendingConnection()->abort();
        database.close();
        QTRY_VERIFY(stopping.isReady());
        QVERIFY(team.status().error.has_value());
    }
};

QTEST_GUILESS_MAIN(TeamStopTest)
#include "tst_teamstop.moc"
