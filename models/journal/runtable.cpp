// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/runtable.h"

#include "journal/entries/entrywriter.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "base/core/errorcode.h"
#include "journal/entries/restores.h"
#include "journal/journalworker.h"
#include "journal/outcometable.h"
#include "journal/entries/possibleduplicates.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::runtable {

namespace {

constexpr std::array stateNames = {"open"_L1, "ended"_L1, "stopped"_L1};
//! In the order of RowState. Those that are under way are written as what they are for somebody who goes on: begun.
constexpr std::array countNames
    = {"not-started"_L1, "under-way"_L1,        "done"_L1,    "refused"_L1, "failed"_L1, "gone"_L1,
       "duplicate"_L1,   "sent-not-removed"_L1, "unknown"_L1, "skipped"_L1};
static_assert(countNames.size() == std::size_t(RowState::Repeated));

constexpr auto overtakenName = "overtaken"_L1;

//! A skipped message is checked again on resume. So is any refused delete, whose note holds the user's reason instead.
constexpr auto resumedStep = "iif(step='refused' AND (note='side-effects' OR action='remove'), 'failed', step)"_L1;

//! Stored after the counts, where earlier releases ignore it.
constexpr auto orderedMark = " ordered=1"_L1;

QString runStateName(RunRecord::State state)
{
    return stateNames[std::size_t(state)];
}

//! A state not known here is of a newer version and no business of this one's: never Open.
RunRecord::State runStateOf(QStringView name)
{
    return name == stateNames[0] || name == u"team-open" ? RunRecord::State::Open
        : name == stateNames[2]                          ? RunRecord::State::Stopped
                                                         : RunRecord::State::Ended;
}

//! "done=12 failed=1": words, as more may come.
QString textOf(const RedriveCounts &counts)
{
    QStringList parts;
    for (std::size_t i = 0; i < countNames.size(); ++i) {
        if (const auto letters = counts.of(RowState(i)); letters > 0)
            parts.append(u"%1=%2"_s.arg(countNames[i]).arg(letters));
    }
    if (counts.overtaken > 0)
        parts.append(u"%1=%2"_s.arg(overtakenName).arg(counts.overtaken));
    return parts.join(u' ');
}

QString textOf(const RunRecord &run)
{
    return textOf(run.counts) + (run.keepsOrder ? orderedMark : ""_L1);
}

RedriveCounts countsOf(const QString &text)
{
    RedriveCounts counts;
    for (const QString &part : text.split(u' ', Qt::SkipEmptyParts)) {
        const QString word = part.section(u'=', 0, 0);
        const qsizetype value = part.section(u'=', 1).toLongLong();
        if (const auto *state = std::find(countNames.begin(), countNames.end(), word); state != countNames.end())
            counts.set(RowState(state - countNames.begin()), value);
        if (word == overtakenName)
            counts.overtaken = value;
    }
    return counts;
}

//! A kept plan lies in the folder "plans" beside the journal, wherever both were when its path was stored.
QString currentPlanFile(const QString &stored, const QString &journalFile)
{
    const QFileInfo plan(stored);
    if (plan.dir().dirName() != "plans"_L1)
        return stored;
    return QFileInfo(journalFile).absoluteDir().filePath(u"plans/"_s + plan.fileName());
}

//! The stored counts of an interrupted run are older than its entries. A message that it sent again counts once.
Result<void> recount(JournalFile &file, RunRecord &run)
{
    auto rows
        = file.query(u"SELECT step, count(*) FROM (SELECT %1 AS step, max(id) FROM entries "
                     "WHERE run=? AND run<>0 AND NOT side_effect AND letter_key NOT IN (SELECT died_as FROM entries "
                     "INDEXED BY died_of_run WHERE run=? AND died_at IS NOT NULL AND died_as<>letter_key) "
                     "GROUP BY letter_key) GROUP BY step"_s.arg(resumedStep),
                     {run.id, run.id});
    const RedriveCounts stored = run.counts;
    for (std::size_t state = 0; state < countNames.size(); ++state)
        run.counts.set(RowState(state), 0);
    while (rows.next()) {
        const RowState state = stateOf(run.action, journalrow::stepOf(rows.value(0).toString()));
        if (state != RowState::NotStarted)
            run.counts.set(state, run.counts.of(state) + rows.value(1).toLongLong());
    }
    const auto uncounted = [&] { return std::max<qsizetype>(0, stored.matched() - run.counts.matched()); };
    // These outcomes need no entry.
    for (const RowState state :
         {RowState::Refused, RowState::Failed, RowState::Gone, RowState::Duplicate, RowState::Skipped})
        run.counts.set(state, std::clamp(stored.of(state), run.counts.of(state), run.counts.of(state) + uncounted()));
    run.counts.add(uncounted());
    return rows.result();
}

Result<std::vector<RunRecord>> selectRuns(JournalFile &file, QLatin1StringView clauses, const QVariantList &values)
{
    const auto runOf = [&file](const QSqlQuery &row) {
        RunRecord run{.id = row.value(0).toLongLong(),
                      .at = row.value(1).toLongLong(),
                      .changedAt = row.value(2).toLongLong(),
                      .broker = row.value(3).toString(),
                      .connection = row.value(4).toString(),
                      .connectionName = row.value(5).toString(),
                      .who = row.value(6).toString(),
                      .name = row.value(7).toString(),
                      .action = journalrow::actionOf(row.value(8).toString()),
                      .state = runStateOf(row.value(9).toString()),
                      .counts = countsOf(row.value(10).toString()),
                      .planFile = currentPlanFile(row.value(11).toString(), file.path()),
                      .diedAgain = row.value(13).toLongLong(),
                      .keepsOrder = row.value(10).toString().contains(orderedMark),
                      .isWorkedOn = file.isWorkedOn(row.value(12).toString())};
        run.counts.alsoRemoved = row.value(14).toLongLong();
        run.firstLetter = readLetterKey(row.value(15).toString()).value_or(LetterKey());
        run.isRestore = row.value(16).toBool();
        run.counts.possibleDuplicates = row.value(17).toLongLong();
        run.computer = row.value(18).toString();
        run.isWorkedOn = run.isWorkedOn || (run.state == RunRecord::State::Open && !run.computer.isEmpty());
        return run;
    };
    const auto sql
        = u"SELECT id, at, changed_at, broker, connection, connection_name, who, name, action, state, "
          "counts, plan_file, owner, "
          "(SELECT count(*) %1), "
          "(SELECT count(*) FROM entries WHERE run=runs.id AND side_effect), "
          "(SELECT letter_key FROM entries WHERE run=runs.id AND run<>0 LIMIT 1), "
          "(SELECT %2 FROM entries WHERE run=runs.id AND run<>0 LIMIT 1), "
          "(SELECT count(*) FROM entries INDEXED BY possible_duplicates WHERE run=runs.id AND %3), computer FROM runs "_s
              .arg(journalrow::fromOpenFailuresOf("runs.id"_L1), isRestoreRow(), isPossibleDuplicateRow);
    auto runs = file.query(sql + clauses, values).list(runOf);
    if (!runs)
        return runs;
    for (RunRecord &run : *runs) {
        if (run.state != RunRecord::State::Open || run.isWorkedOn)
            continue;
        if (const auto counted = recount(file, run); !counted)
            return fail(counted.error());
    }
    return runs;
}

} // namespace

RowState stateOf(RedriveAction action, Step step)
{
    if (step == Step::Planned || step == Step::Failed)
        return RowState::NotStarted;
    return action == RedriveAction::Remove && isOpen(step) ? RowState::Unknown : statesOf(step).row;
}

Result<qint64> begin(JournalFile &file, const RunRecord &run)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    return file
        .query(u"INSERT INTO runs (at, changed_at, broker, connection, connection_name, who, name, action, state, "
               "counts, plan_file, owner) VALUES (?,?,?,?,?,?,?,?,?,?,?,?)"_s,
               {run.at > 0 ? run.at : now, now, run.broker, run.connection, run.connectionName, file.who(), run.name,
                journalrow::nameOf(run.action), runStateName(RunRecord::State::Open), textOf(run), run.planFile,
                file.owner()})
        .insertedId();
}

Result<void> note(JournalFile &file, qint64 id, RunRecord::State state, const RedriveCounts &counts)
{
    const auto changed
        = file.query(u"UPDATE runs SET state=?, counts=? || iif(instr(counts, '%1'), '%1', ''), changed_at=?, "
                     "owner=CASE WHEN ? THEN owner END WHERE id=? AND owner=?"_s.arg(orderedMark),
                     {runStateName(state), textOf(counts), QDateTime::currentMSecsSinceEpoch(),
                      state == RunRecord::State::Open, id, file.owner()})
              .changedRows();
    if (!changed.value_or(false))
        return fail(changed.error_or(journalConflict(ErrorCode::Claimed)));
    return {};
}

Result<void> leave(JournalFile &file, qint64 id)
{
    return file.query(u"UPDATE runs SET owner=NULL WHERE id=? AND owner=?"_s, {id, file.owner()}).result();
}

Result<RunRecord> takeOver(JournalFile &file, qint64 id)
{
    // The entries that its process left open are settled before anything else is done with its letters.
    auto found = entrywriter::settleAbandoned(file).and_then([&] { return selectRuns(file, "WHERE id=?"_L1, {id}); });
    if (!found)
        return fail(found.error());
    if (found->empty() || found->front().state != RunRecord::State::Open)
        return fail(journalConflict(ErrorCode::Settled));
    if (std::exchange(found->front().isWorkedOn, true))
        return fail(journalConflict(ErrorCode::Claimed));
    return file.query(u"UPDATE runs SET owner=?, counts=? WHERE id=?"_s, {file.owner(), textOf(found->front()), id})
        .result(found->front());
}

Result<std::optional<RunRecord>> find(JournalFile &file, qint64 id)
{
    return selectRuns(file, "WHERE id=?"_L1, {id}).transform([](const std::vector<RunRecord> &runs) {
        return runs.empty() ? std::nullopt : std::optional(runs.front());
    });
}

Result<std::vector<RunRecord>> newest(JournalFile &file, int limit)
{
    return selectRuns(file, "ORDER BY at DESC, id DESC LIMIT ?"_L1, {limit});
}

Result<std::vector<RunRecord>> interrupted(JournalFile &file)
{
    auto open = selectRuns(file, "WHERE state=? ORDER BY id DESC"_L1, {runStateName(RunRecord::State::Open)});
    if (open)
        std::erase_if(*open, [](const RunRecord &run) { return run.isWorkedOn; });
    return open;
}

QCoro::Task<Result<std::optional<Stretch>>> stretchAround(Journal *journal, const JournalEntry &entry)
{
    return callJournal(journal, [entry](JournalFile &file) -> Result<std::optional<Stretch>> {
        auto run = file.query(u"SELECT counts FROM runs WHERE id=?"_s, {entry.run});
        if (!run.next() || !run.value(0).toString().contains(orderedMark))
            return run.result(std::optional<Stretch>());
        auto rows
            = file.query(u"SELECT id, letter_key FROM entries WHERE run=? AND run<>0 AND NOT side_effect AND "
                         "step IN ('sent', 'removing', 'done') AND to_queue=? AND to_partition=? ORDER BY id DESC"_s,
                         {entry.run, entry.to.queue, entry.to.partition});
        Stretch stretch;
        while (stretch.after == 0 && rows.next()) {
            const qint64 id = rows.value(0).toLongLong();
            const LetterKey key = readLetterKey(rows.value(1).toString()).value_or(entry.letter);
            if (key.queue == entry.letter.queue && key.partitionId == entry.letter.partitionId)
                (id > entry.id ? stretch.before : stretch.after) = id;
        }
        return rows.result(std::optional(stretch));
    });
}

Result<QHash<QString, Step>> steps(JournalFile &file, qint64 id)
{
    auto rows = file.query(
        u"SELECT letter_key, %1 FROM entries WHERE run=? AND run<>0 AND NOT side_effect ORDER BY id"_s.arg(resumedStep),
        {id});
    QHash<QString, Step> last;
    while (rows.next())
        last.insert(rows.value(0).toString(), journalrow::stepOf(rows.value(1).toString()));
    return rows.result(std::move(last));
}

} // namespace dlo::runtable
