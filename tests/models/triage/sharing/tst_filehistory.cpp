// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/sharing/filebroker.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFileHistory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anOpenedFileHasAHistoryAndStoresNoCauses()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"orders.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (const char *number : {"1", "2"})
            file.write("{\"topic\":\"orders\",\"partition\":0,\"offset\":#,\"tstype\":\"create\",\"ts\":#000,"
                       "\"broker\":1,\"key\":null,\"payload\":\"{}\"}\n"_ba.replace('#', number));
        file.close();
        auto broker = std::make_unique<FileBroker>(FileSummary::read(file.fileName(), {}).value());
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        auto session = std::make_unique<Session>(broker->profile(), journal, QThreadPool::globalInstance());
        session->open(std::move(broker));
        QTRY_VERIFY(session->index().history({}) && session->index().isIdle());
        const auto history = session->index().history({u"orders"_s, {}});
        QVERIFY(history && history->isComplete);
        QCOMPARE(history->causes.at(0).arrivals, (std::vector<EpochMs>{1000, 2000}));
        session.reset();
        QCOMPARE(QDir(folder.path()).entryList({u"causes*"_s}), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestFileHistory)
#include "tst_filehistory.moc"
