// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/redrivesummary.h"

#include "plan/savedplan.h"
#include "journal/entries/journalrow.h"
#include "journal/journalsql.h"
#include "journal/entries/letterrecord.h"

#include <QCoroFuture>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QtConcurrentRun>

#include <algorithm>
#include <array>
#include <limits>
#include <memory>

using namespace Qt::StringLiterals;

namespace dlo::redrivesummary {

namespace {

//! In the order of ChangeSpecification::Kind.
constexpr std::array changeNames = {"none"_L1, "payload"_L1, "json-patch"_L1, "merge-patch"_L1, "replace"_L1};
constexpr int sampledEntries = 200; //!< of a run without a note, to name its queues
constexpr size_t runsPerTurn = 20; //!< other work on the journal gets its turn in between
constexpr EpochMs noLimit = std::numeric_limits<EpochMs>::max();

//! Runs statements until one fails, and remembers that error.
class Sql
{
public:
    explicit Sql(const QSqlDatabase &db)
        : m_db(db)
    { }

    //! After an error the query has no rows.
    QSqlQuery run(const QString &statement, const QVariantList &values = {})
    {
        QSqlQuery query(m_db);
        if (m_error)
            return query;
        query.setForwardOnly(true);
        const bool isPrepared = query.prepare(statement);
        for (const QVariant &value : values)
            query.addBindValue(value);
        if (!isPrepared || !query.exec())
            m_error = journalError(query.lastError());
        return query;
    }
    std::optional<qint64> number(const QString &statement, const QVariantList &values)
    {
        QSqlQuery query = run(statement, values);
        return query.next() ? std::optional(query.value(0).toLongLong()) : std::nullopt;
    }
    [[nodiscard]] Result<void> result() const { return m_error ? Result<void>(fail(*m_error)) : Result<void>(); }

private:
    const QSqlDatabase &m_db;
    std::optional<Error> m_error;
};

QCoro::Task<Result<void>> onTables(Journal &journal, std::function<void(Sql &)> work)
{
    return journal.onFile([work = std::move(work)](const QSqlDatabase &db) {
        Sql sql(db);
        work(sql);
        return sql.result();
    });
}

RunNote readNote(Sql &sql, const RunRecord &run)
{
    RunNote note;
    QSqlQuery stored = sql.run(u"SELECT queues, more_queues, change, patch FROM run_notes WHERE run=?"_s, {run.id});
    if (stored.next()) {
        note.queues = QJsonDocument::fromJson(stored.value(0).toString().toUtf8()).toVariant().toStringList();
        note.mayHaveMoreQueues = stored.value(1).toBool();
        if (const auto name = std::ranges::find(changeNames, stored.value(2).toString()); name != changeNames.end())
            note.change = ChangeSpecification::Kind(name - changeNames.begin());
        note.patch = stored.value(3).toString();
        return note;
    }
    QSqlQuery entries = sql.run(u"SELECT to_queue, letter_key FROM entries WHERE run=? AND run<>0 LIMIT ?"_s,
                                {run.id, sampledEntries});
    note.mayHaveMoreQueues = run.counts.ended() > sampledEntries;
    while (entries.next()) {
        if (const QString to = entries.value(0).toString(); !to.isEmpty())
            note.addQueue(to);
        else if (const auto letter = readLetterKey(entries.value(1).toString()))
            note.addQueue(letter->queue);
    }
    return note;
}

std::optional<EpochMs> readCheck(Sql &sql, RedriveId id)
{
    return sql.number(u"SELECT at FROM repeat_checks WHERE run=? AND entry=?"_s, {id.run, id.entry});
}

//! \a sentUntil limits the search for messages that were sent after the check.
RedriveSummary summariseRun(Sql &sql, const RunRecord &run, EpochMs sentUntil)
{
    RedriveSummary summary{.run = run, .note = readNote(sql, run), .checkedAt = readCheck(sql, {.run = run.id})};
    summary.run.diedAgain
        = sql.number(u"SELECT count(*) FROM entries INDEXED BY died_of_run WHERE run=? AND died_at IS NOT NULL"_s,
                     {run.id})
              .value_or(0);
    summary.unresolved = sql.number(u"SELECT count(*) FROM entries INDEXED BY one_open_entry "
                                    "WHERE broker=? AND run=? AND step IN %1"_s.arg(journalrow::openSteps),
                                    {journalrow::text(run.broker), run.id})
                             .value_or(0);
    if (summary.checkedAt
        && sql.number(u"SELECT 1 FROM entries INDEXED BY followed WHERE broker=? AND changed_at>? AND changed_at<=? "
                      "AND run=? AND %1 LIMIT 1"_s.arg(journalrow::isFollowed),
                      {journalrow::text(run.broker), *summary.checkedAt, sentUntil, run.id}))
        summary.checkedAt.reset();
    return summary;
}

RowState rowStateOf(Step step, bool isOwned)
{
    switch (step) {
    case Step::Planned:
    case Step::Sending:
        return isOwned ? RowState::UnderWay : RowState::Unknown;
    case Step::Sent:
    case Step::Removing:
        return isOwned ? RowState::UnderWay : RowState::SentNotRemoved;
    case Step::Done:
        return RowState::Done;
    case Step::Refused:
        return RowState::Refused;
    case Step::Failed:
        return RowState::Failed;
    case Step::Gone:
        return RowState::Gone;
    case Step::Duplicate:
        return RowState::Duplicate;
    case Step::Unknown:
        break;
    }
    return RowState::Unknown;
}

std::optional<RedriveSummary> latestSingle(Sql &sql, const QString &broker)
{
    QSqlQuery query = sql.run(u"SELECT %1, owner IS NOT NULL AS is_owned FROM entries INDEXED BY single_actions "
                              "WHERE broker=? AND run=0 AND action IN ('replay','republish','push') AND NOT "
                              "side_effect ORDER BY id DESC LIMIT 1"_s.arg(journalrow::columns),
                              {journalrow::text(broker)});
    if (!query.next())
        return std::nullopt;
    const JournalEntry entry = journalrow::entryOf(query);
    const RowState state = rowStateOf(entry.step, query.value(u"is_owned"_s).toBool());
    const bool isInFlight = state == RowState::UnderWay;
    RedriveSummary summary{.run = {.at = entry.at,
                                   .changedAt = entry.changedAt,
                                   .broker = broker,
                                   .action = entry.action,
                                   .state = isInFlight ? RunRecord::State::Open : RunRecord::State::Ended,
                                   .diedAgain = entry.diedAgainAt ? 1 : 0,
                                   .isWorkedOn = isInFlight},
                           .entry = entry.id,
                           .note = {.queues = {kinship::queueOf(entry)}},
                           .unresolved = isOpen(entry.step) ? 1 : 0,
                           .checkedAt = readCheck(sql, {.entry = entry.id})};
    summary.run.counts.set(state, 1);
    if (summary.checkedAt < entry.changedAt)
        summary.checkedAt.reset();
    return summary;
}

struct Newest
{
    std::optional<RedriveSummary> summary = std::nullopt;
    qint64 run = 0; //!< if that is newer than any single redrive
    EpochMs runChangedAt = 0;
    int runsSince = 0; //!< itself included
};

Newest findNewest(Sql &sql, const QString &broker)
{
    Newest newest{.summary = latestSingle(sql, broker)};
    QSqlQuery run = sql.run(u"SELECT id, changed_at FROM runs WHERE broker=? ORDER BY changed_at DESC, id DESC "
                            "LIMIT 1"_s,
                            {journalrow::text(broker)});
    if (run.next() && (!newest.summary || newest.summary->run.at <= run.value(1).toLongLong())) {
        newest.run = run.value(0).toLongLong();
        newest.runChangedAt = run.value(1).toLongLong();
        newest.runsSince = int(sql.number(u"SELECT count(*) FROM runs WHERE id>=?"_s, {newest.run}).value_or(1));
    }
    return newest;
}

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<std::optional<RedriveSummary>>> latest(QPointer<Journal> journal, QString broker,
                                                          std::optional<RunRecord> known)
{
    if (!journal)
        co_return fail(closedError());
    const auto newest = std::make_shared<Newest>();
    auto finding = onTables(*journal, [newest, broker](Sql &sql) { *newest = findNewest(sql, broker); });
    if (const auto found = co_await finding; !found || !journal)
        co_return fail(found ? closedError() : found.error());
    if (newest->run == 0)
        co_return newest->summary;
    if (!known || known->id != newest->run || known->changedAt != newest->runChangedAt
        || known->state == RunRecord::State::Open) {
        constexpr int begunMeanwhile = 2;
        const auto all = co_await journal->runs(newest->runsSince + begunMeanwhile);
        if (!all || !journal)
            co_return fail(all ? closedError() : all.error());
        const auto run = std::ranges::find(*all, newest->run, &RunRecord::id);
        if (run == all->end())
            co_return std::optional<RedriveSummary>();
        known = *run;
    }
    auto reading
        = onTables(*journal, [newest, run = *known](Sql &sql) { newest->summary = summariseRun(sql, run, noLimit); });
    co_return (co_await reading).transform([&newest] { return newest->summary; });
}

QCoro::Task<Result<std::vector<RedriveSummary>>> runs(QPointer<Journal> journal)
{
    if (!journal)
        co_return fail(closedError());
    auto found = co_await journal->runs();
    if (!found)
        co_return fail(found.error());
    const auto records = std::make_shared<const std::vector<RunRecord>>(*std::move(found));
    const auto summaries = std::make_shared<std::vector<RedriveSummary>>();
    while (summaries->size() < records->size()) {
        if (!journal)
            co_return fail(closedError());
        auto reading = onTables(*journal, [records, summaries](Sql &sql) {
            const size_t end = std::min(records->size(), summaries->size() + runsPerTurn);
            while (summaries->size() < end) {
                const RunRecord &run = (*records)[summaries->size()];
                const bool maySendLater = run.state == RunRecord::State::Open || run.counts.of(RowState::Unknown) > 0;
                summaries->push_back(summariseRun(sql, run, maySendLater ? noLimit : run.changedAt));
            }
        });
        if (const auto read = co_await reading; !read)
            co_return fail(read.error());
    }
    co_return std::move(*summaries);
}

QCoro::Task<Result<void>> storeNote(QPointer<Journal> journal, qint64 run, SavedPlan plan)
{
    auto noting = QtConcurrent::run(&RunNote::of, std::move(plan));
    const RunNote note = co_await qCoro(noting).takeResult();
    if (!journal || !note.change)
        co_return fail(closedError());
    const QJsonDocument queues(QJsonArray::fromStringList(note.queues));
    const QVariantList values{run, QString::fromUtf8(queues.toJson(QJsonDocument::Compact)), note.mayHaveMoreQueues,
                              QString(changeNames[size_t(*note.change)]), journalrow::text(note.patch)};
    auto writing = onTables(
        *journal, [values](Sql &sql) { sql.run(u"INSERT OR REPLACE INTO run_notes VALUES (?,?,?,?,?)"_s, values); });
    co_return co_await writing;
}
// NOLINTEND(performance-unnecessary-value-param)

QCoro::Task<Result<void>> storeChecks(Journal &journal, std::vector<RepeatCheck> checks)
{
    return onTables(journal, [checks = std::move(checks)](Sql &sql) {
        QStringList rows; // one statement, so that the disk is synchronised once
        for (const RepeatCheck &check : checks)
            rows.append(u"(%1,%2,%3)"_s.arg(check.redrive.run).arg(check.redrive.entry).arg(check.at));
        if (!rows.isEmpty())
            sql.run(u"INSERT OR REPLACE INTO repeat_checks VALUES "_s + rows.join(u','));
    });
}

} // namespace dlo::redrivesummary
