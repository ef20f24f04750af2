// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/marks/readonlymarks.h"

#include "journal/marks/journallogmarks.h"
#include "journal/marks/journalmarks.h"
#include "journal/journalschema.h"
#include "journal/journalsql.h"
#include "storage/lockedfile.h"
#include "storage/serialworker.h"

#include <QCoroFuture>

using namespace Qt::StringLiterals;

namespace dlo {

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
namespace {

template <typename T>
QCoro::Task<Result<T>> refuseMarkWrite()
{
    co_return fail({.kind = ErrorKind::Rejected, .code = QStringLiteral("read-only"), .component = Component::Program});
}

class MarksFile
{
public:
    explicit MarksFile(QString path)
        : m_path(std::move(path))
        , m_database(journalschema::format())
        , m_thread(u"marks"_s)
    { }
    ~MarksFile()
    {
        m_thread.post([this] { m_database.close(); });
    }
    Q_DISABLE_COPY_MOVE(MarksFile)

    //! Calls \a query on the worker. A journal that is too old to have \a table has no such marks.
    template <typename T>
    QCoro::Task<Result<T>> read(QString table, std::function<Result<T>(Database &)> query)
    {
        auto future = m_thread.run([this, table, query] {
            return has(table).and_then([&](bool found) { return found ? query(m_database) : Result<T>(T()); });
        });
        co_return co_await qCoro(future).takeResult();
    }

private:
    Result<bool> has(const QString &table)
    {
        if (!mayExist(m_path) && !mayExist(m_path + "-wal"_L1))
            return false;
        if (const auto opened = m_database.isOpen() ? Result<void>() : m_database.openForReading(m_path); !opened)
            return fail(opened.error());
        return JournalQuery(m_database, u"SELECT 1 FROM sqlite_master WHERE name=?"_s, {table}).hasRow();
    }

    QString m_path;
    Database m_database;
    SerialWorker m_thread;
};

class ReadOnlyLogMarks final : public LogMarks
{
public:
    ReadOnlyLogMarks(std::shared_ptr<MarksFile> file, QString cluster)
        : m_file(std::move(file))
        , m_cluster(std::move(cluster))
    { }

    QCoro::Task<Result<Changes>> changes(qint64 cursor) override
    {
        return m_file->read<Changes>(u"log_marks"_s, [cluster = m_cluster, cursor](Database &database) {
            return readLogChanges(database, cluster, cursor);
        });
    }
    QCoro::Task<Result<bool>> mark(LogMark) override { return refuseMarkWrite<bool>(); }
    QCoro::Task<Result<bool>> reopen(LogMark, LetterKey) override { return refuseMarkWrite<bool>(); }
    QCoro::Task<Result<void>> noteShared(std::vector<LogMark>) override { return refuseMarkWrite<void>(); }
    QCoro::Task<Result<void>> prune(QString, int, qint64) override { return refuseMarkWrite<void>(); }

private:
    std::shared_ptr<MarksFile> m_file;
    QString m_cluster;
};

class ReadOnlyMarks final : public HandledMarks
{
public:
    ReadOnlyMarks(const QString &file, QString broker)
        : m_file(std::make_shared<MarksFile>(file))
        , m_broker(std::move(broker))
    { }

    QCoro::Task<Result<bool>> mark(LetterKey) override { return refuseMarkWrite<bool>(); }
    QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) override
    {
        return m_file->read<QSet<LetterKey>>(u"handled_marks"_s,
                                             [broker = m_broker, letters = std::move(letters)](Database &database) {
                                                 return readMarked(database, broker, letters);
                                             });
    }
    QCoro::Task<Result<qint64>> count(QString queue) override
    {
        return m_file->read<qint64>(u"handled_marks"_s,
                                    [broker = m_broker, queue = std::move(queue)](Database &database) {
                                        return countMarks(database, broker, queue);
                                    });
    }
    [[nodiscard]] std::shared_ptr<LogMarks> logMarks(const QString &cluster) const override
    {
        return std::make_shared<ReadOnlyLogMarks>(m_file, cluster);
    }

private:
    std::shared_ptr<MarksFile> m_file;
    QString m_broker;
};

} // namespace
// NOLINTEND(performance-unnecessary-value-param)

std::shared_ptr<HandledMarks> readOnlyMarks(const QString &file, QString brokerKey)
{
    return std::make_shared<ReadOnlyMarks>(file, std::move(brokerKey));
}

} // namespace dlo
