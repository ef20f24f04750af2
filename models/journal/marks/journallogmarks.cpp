// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/marks/journallogmarks.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Replacing a row gives it the next seq, which is how other processes learn of the change.
constexpr QLatin1StringView replaceLogMark(
    "INSERT OR REPLACE INTO log_marks (cluster, log, part, position, state, who, at, reason, shared) ");
constexpr QLatin1StringView isThatLogMark("cluster=? AND log=? AND part=? AND position=?");

QString logStateName(HandledState state)
{
    if (state == HandledState::Open)
        return u"open"_s;
    return state == HandledState::Redriven ? u"redriven"_s : u"discarded"_s;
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
               {cluster, mark.log, mark.partition, mark.offset, logStateName(handling.state), handling.who, handling.at,
                handling.reason, int(handling.state == HandledState::Open), cluster, mark.log, mark.partition,
                mark.offset})
        .changedRows();
}

Result<bool> reopenLogMark(JournalFile &file, const QString &cluster, LogMark mark, const LetterKey &letter)
{
    mark.handling = {.who = journalrow::userName(), .at = QDateTime::currentMSecsSinceEpoch()};
    const auto logged = file.query(u"INSERT INTO reopens (letter_key, at, who, last_entry) "
                                   "SELECT ?, ?, ?, ifnull(max(id), 0) FROM entries"_s,
                                   {letter.toString(), mark.handling.at, mark.handling.who})
                            .result();
    return logged.and_then([&] { return flipLogMark(file, cluster, mark); });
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

class JournalLogMarks final : public LogMarks
{
public:
    JournalLogMarks(Journal *journal, QString cluster)
        : m_journal(journal)
        , m_cluster(std::move(cluster))
    { }

    QCoro::Task<Result<Changes>> changes(qint64 cursor) override
    {
        return callJournal<JournalAccess::Peek>(m_journal, [cluster = m_cluster, cursor](JournalFile &file) {
            return readLogChanges(file.database(), cluster, cursor);
        });
    }

    QCoro::Task<Result<bool>> mark(LogMark mark) override
    {
        return callJournal<JournalAccess::Write>(m_journal, flipLogMark, m_cluster, std::move(mark));
    }

    QCoro::Task<Result<bool>> reopen(LogMark mark, LetterKey letter) override
    {
        return callJournal<JournalAccess::Write>(m_journal, reopenLogMark, m_cluster, std::move(mark),
                                                 std::move(letter));
    }

    QCoro::Task<Result<void>> noteShared(std::vector<LogMark> marks) override
    {
        return callJournal<JournalAccess::Write>(m_journal, noteLogMarksShared, m_cluster, std::move(marks));
    }

    QCoro::Task<Result<void>> prune(QString log, int partition, qint64 offset) override
    {
        return callJournal<JournalAccess::Write>(m_journal, pruneLogMarks, m_cluster, std::move(log), partition,
                                                 offset);
    }

private:
    QPointer<Journal> m_journal;
    QString m_cluster;
};

} // namespace

Result<LogMarks::Changes> readLogChanges(Database &database, const QString &cluster, qint64 cursor)
{
    constexpr int atOnce = 5000; // writes get their turn in between
    LogMarks::Changes changes{.cursor = cursor};
    // Rows of other clusters move the cursor too, so that they are read only once.
    JournalQuery rows(database,
                      u"SELECT seq, cluster=?, log, part, position, state, who, at, reason, shared FROM log_marks "
                      "WHERE seq>? ORDER BY seq LIMIT ?"_s,
                      {cluster, cursor, atOnce});
    int count = 0;
    for (; rows.next(); ++count) {
        changes.cursor = rows.value(0).toLongLong();
        if (!rows.value(1).toBool())
            continue;
        changes.marks.push_back({.log = rows.value(2).toString(),
                                 .partition = rows.value(3).toInt(),
                                 .offset = rows.value(4).toLongLong(),
                                 .handling = {.state = logStateOf(rows.value(5).toString()),
                                              .who = rows.value(6).toString(),
                                              .at = rows.value(7).toLongLong(),
                                              .reason = rows.value(8).toString()},
                                 .isShared = rows.value(9).toBool()});
    }
    changes.hasMore = count == atOnce;
    return rows.result(std::move(changes));
}

std::shared_ptr<LogMarks> journalLogMarks(Journal *journal, QString cluster)
{
    return std::make_shared<JournalLogMarks>(journal, std::move(cluster));
}

} // namespace dlo
