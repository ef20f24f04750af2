// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/runqueues.h"

#include "journal/journal.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QUrl>

#include <memory>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct RunQueuesScan
{
    QSet<std::pair<QString, QString>> found = {};
    qint64 after = 0;
    bool finished = false;
};

Result<void> scanRunQueues(const QSqlDatabase &db, qint64 run, RunQueuesScan &scan)
{
    constexpr int rowsAtOnce = 2000;
    QSqlQuery query(db);
    query.setForwardOnly(true);
    // "run<>0" selects the partial index.
    query.prepare(u"SELECT letter_key, id FROM entries WHERE run=? AND run<>0 AND id>? ORDER BY id LIMIT ?"_s);
    query.addBindValue(run);
    query.addBindValue(scan.after);
    query.addBindValue(rowsAtOnce);
    if (!query.exec())
        return fail({.kind = ErrorKind::Unavailable,
                     .code = u"run-queues"_s,
                     .serverText = query.lastError().text(),
                     .component = Component::Journal});
    int rows = 0;
    for (; query.next(); ++rows) {
        const QString key = query.value(0).toString();
        scan.after = query.value(1).toLongLong();
        const auto member = [&key](int index) { // see LetterKey::toString()
            return QUrl::fromPercentEncoding(key.section(u'/', index, index).toLatin1());
        };
        scan.found.insert({member(1), member(4)});
    }
    scan.finished = rows < rowsAtOnce;
    return {};
}

} // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<QSet<std::pair<QString, QString>>>> queuesOfRun(QPointer<Journal> journal, qint64 run)
{
    const auto scan = std::make_shared<RunQueuesScan>();
    while (!scan->finished) {
        if (!journal)
            co_return fail({.kind = ErrorKind::Cancelled, .code = u"cancelled"_s});
        const auto read
            = co_await journal->onFile([scan, run](const QSqlDatabase &db) { return scanRunQueues(db, run, *scan); });
        if (!read)
            co_return fail(read.error());
    }
    co_return scan->found;
}

} // namespace dlo
