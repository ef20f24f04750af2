// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_history JOURNAL: the time to open the History page, for a journal of 100,000 entries and for one of a million.
// JOURNAL is the file from bench_journal. Its entries are copied into runs of 1,000 and into single actions.

#include "bench/benchtools.h"
#include "journal/journalworker.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/redrive/history/historycontroller.h"
#include "views/redrive/history/historypage.h"
#include "views/redrive/history/runscontroller.h"
#include "views/redrive/bulkredrivecontroller.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QSettings>
#include <QSqlQuery>
#include <QTableView>
#include <QTemporaryDir>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::bench;

namespace {

constexpr int baseEntries = 100'000;

Result<void> growJournal(JournalFile &file, int copies)
{
    auto columns = file.query(u"SELECT name FROM pragma_table_info('entries') WHERE name NOT IN ('id','letter_key')"_s);
    QStringList names;
    while (columns.next())
        names += columns.value(0).toString();
    QStringList statements;
    for (int copy = 1; copy < copies; ++copy)
        statements
            += u"INSERT INTO entries (letter_key, %1) SELECT letter_key||'%2', %1 FROM entries WHERE id<=%3"_s.arg(
                names.join(u','), QString::number(copy), QString::number(baseEntries));
    statements += u"UPDATE entries SET run=iif((id-1)%1010<1000, 1+(id-1)/1010, 0), at=1790000000000+id*1000"_s;
    statements += u"INSERT INTO runs (id, at, changed_at, broker, connection, connection_name, who, name, action, "
                  "state, counts, plan_file) "
                  "SELECT run, min(at), max(at), 'bench', '', '', '', '', 'republish', 'ended', "
                  "'done='||count(*), '' FROM entries WHERE run<>0 GROUP BY run"_s;
    for (const QString &statement : std::as_const(statements)) {
        if (auto done = file.database().run(statement); !done)
            return done;
    }
    return {};
}

bool isFilled(const QTableView *table)
{
    const QAbstractItemModel *model = table->model();
    const int last = std::min(model->rowCount(), 6) - 1;
    return last >= 0
        && !model->index(last, table->objectName() == "historyActions"_L1 ? 1 : 0).data().toString().isEmpty();
}

//! Until both tables show their rows, with a journal that is open but has nothing cached.
double openingMs(const QTemporaryDir &folder)
{
    Journal journal(folder.filePath(u"journal.sqlite"_s));
    require(await(journal.ready()).has_value(), "opening the journal");
    ProfileStore profiles(folder.filePath(u"connections.json"_s));
    MemorySecretStore secrets;
    Workspace workspace(profiles, secrets, journal, QThreadPool::globalInstance());
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    QWidget window;
    auto *history = new HistoryController(workspace, settings, *new BulkRedriveController(journal, &window),
                                          *new RunsController(journal, &window), &window);
    window.resize(1130, 680);
    window.show();
    QElapsedTimer timer;
    timer.start();
    history->page().resize(window.size());
    history->page().show();
    history->show();
    const auto tables = {u"historyActions"_s, u"historyMessages"_s};
    while (!std::ranges::all_of(tables,
                                [&](const QString &name) { return isFilled(window.findChild<QTableView *>(name)); })) {
        require(!timer.hasExpired(60'000), "showing the history");
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    return double(timer.nsecsElapsed()) / 1e6;
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication app(argc, argv);
    const std::array<QTemporaryDir, 2> folders;
    std::array<std::vector<double>, 2> times;
    for (size_t size = 0; size < folders.size(); ++size) {
        const QString path = folders.at(size).filePath(u"journal.sqlite"_s);
        require(QFile::copy(QCoreApplication::arguments().value(1), path), "copying the journal");
        Journal journal(path);
        require(await(callJournal<JournalAccess::Write>(&journal, growJournal, size == 0 ? 1 : 10)).has_value(),
                "growing the journal");
    }
    constexpr size_t rounds = 9;
    for (size_t round = 0; round < 2 * rounds; ++round)
        times.at(round % 2).push_back(openingMs(folders.at(round % 2)));
    for (auto &each : times)
        std::ranges::sort(each);
    const double small = times[0][rounds / 2];
    const double large = times[1][rounds / 2];
    std::printf("history_open_100k_ms: %.0f\nhistory_open_1m_ms: %.0f\nhistory_growth: %.2f\n", small, large,
                large / small);
}
