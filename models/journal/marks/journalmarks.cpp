// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/marks/journalmarks.h"

#include "journal/entries/journalrow.h"
#include "journal/journalschema.h"
#include "journal/journalsql.h"
#include "journal/journalworker.h"
#include "base/storage/lockedfile.h"
#include "base/storage/serialworker.h"

#include <QDateTime>
#include <algorithm>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Replacing a row gives it the next seq, which is how other processes learn of the change.
constexpr QLatin1StringView replaceLogMark(
    "INSERT OR REPLACE INTO log_marks (cluster, log, part, position, state, who, at, reason, shared) ");
constexpr QLatin1StringView isThatLogMark("cluster=? AND log=? AND part=? AND position=?");

//! Such as "redriven", or with a stamp "redriven 5f3a91c20be1d407".
QString logStateText(const LogMark &mark)
{
    const QString name = stateName(mark.handling.state);
    return mark.handling.isOpen() || mark.stamp == 0 ? name : QString(name + u' ' + QString::number(mark.stamp, 16));
}

HandledState logStateOf(const QString &name)
{
    if (name == "open"_L1)
        return HandledState::Open;
    return name == "redriven"_L1 ? HandledState::Redriven : HandledState::Discarded;
}

//! Writes only if that turns an open record into a handled one, or the reverse.
Result<bool> flipLogMark(JournalFile &file, const QString &cluster, const LogMark &mark)
{
    static const QString sql = replaceLogMark
        + u"SELECT ?,?,?,?,?,?,?,?,0 WHERE ?=EXISTS (SELECT 1 FROM log_marks WHERE %1 AND state<>'open')"_s.arg(
            isThatLogMark);
    const Handling &handling = mark.handling;
    return file
        .query(sql,
               {cluster, mark.log, mark.partition, mark.offset, logStateText(mark), handling.who, handling.at,
                handling.reason, int(handling.state == HandledState::Open), cluster, mark.log, mark.partition,
                mark.offset})
        .changedRows();
}

Result<bool> reopenLogMark(JournalFile &file, const QString &cluster, LogMark mark, const LetterKey &letter)
{
    mark.handling = {.who = file.who(), .at = QDateTime::currentMSecsSinceEpoch()};
    const auto logged = file.query(u"INSERT INTO reopens (letter_key, at, who, last_entry) "
                                   "SELECT ?, ?, ?, ifnull(max(id), 0) FROM entries"_s,
                                   {letter.toString(), mark.handling.at, mark.handling.who})
                            .result();
    return logged.and_then([&] { return flipLogMark(file, cluster, mark); });
}

Result<void> withdrawLogMarks(JournalFile &file, const QString &cluster, const std::vector<LogMark> &marks)
{
    static const QString sql = replaceLogMark
        + u"SELECT cluster, log, part, position, 'open', who, at, '', 0 FROM log_marks WHERE at=? AND "_s
        + isThatLogMark;
    for (const LogMark &mark : marks) {
        const QVariantList values{mark.handling.at, cluster, mark.log, mark.partition, mark.offset};
        if (auto withdrawn = file.query(sql, values).result(); !withdrawn)
            return withdrawn;
    }
    return {};
}

Result<void> noteLogMarksShared(JournalFile &file, const QString &cluster, const std::vector<LogMark> &marks)
{
    static const QString sql = replaceLogMark
        + u"SELECT cluster, log, part, position, state, who, at, reason, 1 FROM log_marks WHERE "_s + isThatLogMark;
    for (const LogMark &mark : marks) {
        if (auto noted = file.query(sql, {cluster, mark.log, mark.partition, mark.offset}).result(); !noted)
            return noted;
    }
    return {};
}

Result<void> pruneLogMarks(JournalFile &file, const QString &cluster, const QString &log, int partition, qint64 offset)
{
    return file
        .query(u"DELETE FROM log_marks WHERE cluster=? AND log=? AND part=? AND position<?"_s,
               {cluster, log, partition, offset})
        .result();
}

Result<LogMarks::Changes> readLogChanges(const QString &cluster, qint64 cursor, Database &database)
{
    constexpr int atOnce = 5000; // writes get their turn in between
    LogMarks::Changes changes{.cursor = cursor};
    // Rows of other clusters move the cursor too, so that they are read only once.
    SqlQuery rows(database,
                  u"SELECT seq, cluster=?, log, part, position, state, who, at, reason, shared FROM log_marks "
                  "WHERE seq>? ORDER BY seq LIMIT ?"_s,
                  {cluster, cursor, atOnce});
    int count = 0;
    for (; rows.next(); ++count) {
        changes.cursor = rows.value(0).toLongLong();
        if (!rows.value(1).toBool())
            continue;
        const QStringList state = rows.value(5).toString().split(u' ');
        changes.marks.push_back({.log = rows.value(2).toString(),
                                 .partition = rows.value(3).toInt(),
                                 .offset = rows.value(4).toLongLong(),
                                 .handling = {.state = logStateOf(state.first()),
                                              .who = rows.value(6).toString(),
                                              .at = rows.value(7).toLongLong(),
                                              .reason = rows.value(8).toString()},
                                 .isShared = rows.value(9).toInt() == 1, // 2: a colleague's, from the team
                                 .stamp = state.value(1).toULongLong(nullptr, 16)});
    }
    changes.hasMore = count == atOnce;
    return rows.result(std::move(changes));
}

Result<bool> addMark(JournalFile &file, const QString &broker, const LetterKey &letter)
{
    return file
        .query(u"INSERT OR IGNORE INTO handled_marks (broker, queue, letter_key, at, who) VALUES (?,?,?,?,?)"_s,
               {broker, letter.queue, letter.toString(), QDateTime::currentMSecsSinceEpoch(), journalrow::userName()})
        .changedRows();
}

Result<QSet<LetterKey>> readMarked(const QString &broker, std::span<const LetterKey> letters, Database &database)
{
    QSet<LetterKey> marked;
    for (const LetterKey &letter : letters) {
        const auto found = database
                               .query(u"SELECT 1 FROM handled_marks WHERE broker=? AND queue=? AND letter_key=?"_s,
                                      {broker, letter.queue, letter.toString()})
                               .hasRow();
        if (!found)
            return fail(found.error());
        if (*found)
            marked.insert(letter);
    }
    return marked;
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
        co_return co_await m_thread.run([this, table, query] {
            return has(table).and_then([&](bool found) { return found ? query(m_database) : Result<T>(T()); });
        });
    }

private:
    Result<bool> has(const QString &table)
    {
        if (!mayExist(m_path) && !mayExist(m_path + "-wal"_L1))
            return false;
        if (const auto opened = m_database.isOpen() ? Result<void>() : m_database.openForReading(m_path); !opened)
            return fail(opened.error());
        return m_database.query(u"SELECT 1 FROM sqlite_master WHERE name=?"_s, {table}).hasRow();
    }

    QString m_path;
    Database m_database;
    SerialWorker m_thread;
};

//! The marks of one broker or cluster, in an open journal or in a file that may only be read.
class MarkStore final : public HandledMarks, public LogMarks, public std::enable_shared_from_this<MarkStore>
{
public:
    MarkStore(Journal *journal, std::shared_ptr<MarksFile> readOnly, SharedBrokerKey scope)
        : m_journal(journal)
        , m_readOnly(std::move(readOnly))
        , m_scope(std::move(scope))
    { }

    [[nodiscard]] std::shared_ptr<LogMarks> logMarks(const QString &cluster) const override
    {
        return std::make_shared<MarkStore>(m_journal, m_readOnly, std::make_shared<QString>(cluster));
    }

    QCoro::Task<Result<bool>> mark(LetterKey letter) override { return write<bool>(addMark, std::move(letter)); }
    QCoro::Task<Result<bool>> mark(LogMark mark) override { return write<bool>(flipLogMark, std::move(mark)); }
    QCoro::Task<Result<bool>> reopen(LogMark mark, LetterKey letter) override
    {
        return write<bool>(reopenLogMark, std::move(mark), std::move(letter));
    }
    QCoro::Task<Result<void>> withdraw(std::vector<LogMark> marks) override
    {
        return write<void>(withdrawLogMarks, std::move(marks));
    }
    QCoro::Task<Result<void>> noteShared(std::vector<LogMark> marks) override
    {
        return write<void>(noteLogMarksShared, std::move(marks));
    }
    QCoro::Task<Result<void>> prune(QString log, int partition, qint64 offset) override
    {
        return write<void>(pruneLogMarks, std::move(log), partition, offset);
    }
    QCoro::Task<Result<Changes>> changes(qint64 cursor) override
    {
        return read<Changes>(u"log_marks"_s, std::bind_front(readLogChanges, *m_scope, cursor));
    }

    QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) override
    {
        constexpr std::size_t atOnce = 1000; // writes get their turn in between
        const auto self = shared_from_this();
        QSet<LetterKey> marked;
        for (std::size_t from = 0; from < letters.size(); from += atOnce) {
            const auto some = std::span(letters).subspan(from, std::min(atOnce, letters.size() - from));
            const auto found
                = co_await read<QSet<LetterKey>>(u"handled_marks"_s, std::bind_front(readMarked, *m_scope, some));
            if (!found)
                co_return found;
            marked += *found;
        }
        co_return marked;
    }

    QCoro::Task<Result<qint64>> count(QString queue) override
    {
        return read<qint64>(u"handled_marks"_s, [values = QVariantList{*m_scope, queue}](Database &database) {
            return database.query(u"SELECT count(*) FROM handled_marks WHERE broker=? AND queue=?"_s, values).number();
        });
    }

private:
    template <typename T>
    QCoro::Task<Result<T>> read(const QString &table, const std::function<Result<T>(Database &)> &query)
    {
        if (m_readOnly)
            return m_readOnly->read<T>(table, query);
        return callJournal<JournalAccess::Peek>(m_journal,
                                                [query](JournalFile &file) { return query(file.database()); });
    }

    template <typename T, typename Function, typename... Arguments>
    QCoro::Task<Result<T>> write(Function function, Arguments... arguments)
    {
        if (m_readOnly)
            co_return fail({.kind = ErrorKind::Rejected, .code = u"read-only"_s, .component = Component::Program});
        co_return co_await callJournal<JournalAccess::Write>(m_journal, function, *m_scope, std::move(arguments)...);
    }

    QPointer<Journal> m_journal;
    std::shared_ptr<MarksFile> m_readOnly;
    SharedBrokerKey m_scope;
};

} // namespace

std::shared_ptr<HandledMarks> handledMarks(Journal &journal, SharedBrokerKey brokerKey)
{
    return std::make_shared<MarkStore>(&journal, nullptr, std::move(brokerKey));
}

std::shared_ptr<HandledMarks> handledMarks(Journal &journal, const QString &brokerKey)
{
    return handledMarks(journal, std::make_shared<QString>(brokerKey));
}

std::shared_ptr<HandledMarks> readOnlyMarks(const QString &file, SharedBrokerKey brokerKey)
{
    return std::make_shared<MarkStore>(nullptr, std::make_shared<MarksFile>(file), std::move(brokerKey));
}

} // namespace dlo
