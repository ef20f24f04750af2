// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/redrivesummary.h"

#include "base/core/job.h"
#include "redrive/plan/savedplan.h"
#include "journal/entries/causeactions.h"
#include "journal/entries/journalrow.h"
#include "journal/journalsql.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"
#include "journal/runtable.h"
#include "journal/outcometable.h"
#include "redrive/verification/verificationstore.h"
#include "journal/entries/possibleduplicates.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QUrl>

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <ranges>

using namespace Qt::StringLiterals;

qsizetype dlo::RedriveSummary::sentCount() const
{
    return run.action == RedriveAction::Remove || run.isRestore
        ? 0
        : run.counts.of(RowState::Done) + run.counts.of(RowState::SentNotRemoved);
}

std::optional<dlo::Verification> dlo::RedriveSummary::verdict() const
{
    const bool isSending = run.state == RunRecord::State::Open && run.isWorkedOn;
    if (isOfAll(run.action) || (run.diedAgain == 0 && (isSending || sentCount() == 0)))
        return std::nullopt;
    Verification result = verification;
    result.failedAgain = run.diedAgain;
    return result;
}

namespace dlo::redrivesummary {

namespace {

//! In the order of RunNote::Kind.
constexpr std::array changeNames
    = {"none"_L1, "payload"_L1, "json-patch"_L1, "merge-patch"_L1, "replace"_L1, "lookup"_L1, "convert"_L1, "steps"_L1};
constexpr int sampledEntries = 200; //!< of a run without a note, to name its queues
constexpr size_t runsPerTurn = 20; //!< other work on the journal gets its turn in between
constexpr EpochMs noLimit = std::numeric_limits<EpochMs>::max();

//! Remembers the first error of its statements.
struct Sql
{
    JournalFile &file;
    Result<void> result = {};

    std::vector<QSqlRecord> rows(const QString &statement, const QVariantList &values)
    {
        auto found = file.query(statement, values).list(std::mem_fn(&QSqlQuery::record));
        if (result && !found)
            result = fail(found.error());
        return std::move(found).value_or(std::vector<QSqlRecord>());
    }
    std::optional<qint64> number(const QString &statement, const QVariantList &values)
    {
        const auto found = rows(statement, values);
        return found.empty() ? std::nullopt : std::optional(found.front().value(0).toLongLong());
    }
};

RunNote readNote(Sql &sql, const RunRecord &run)
{
    RunNote note;
    for (const auto &stored :
         sql.rows(u"SELECT queues, more_queues, change, patch FROM run_notes WHERE run=?"_s, {run.id})) {
        note.queues = QJsonDocument::fromJson(stored.value(0).toString().toUtf8()).toVariant().toStringList();
        note.mayHaveMoreQueues = stored.value(1).toBool();
        if (const auto name = std::ranges::find(changeNames, stored.value(2).toString()); name != changeNames.end())
            note.change = RunNote::Kind(name - changeNames.begin());
        note.patch = stored.value(3).toString();
        return note;
    }
    note.mayHaveMoreQueues = run.counts.ended() > sampledEntries;
    for (const auto &entry : sql.rows(u"SELECT to_queue, letter_key FROM entries WHERE run=? AND run<>0 LIMIT ?"_s,
                                      {run.id, sampledEntries})) {
        if (const QString to = entry.value(0).toString(); !to.isEmpty())
            note.addQueue(to);
        else if (const auto letter = readLetterKey(entry.value(1).toString()))
            note.addQueue(letter->queue);
    }
    return note;
}

//! Call it after readVerification().
void readReturned(Sql &sql, RedriveSummary &summary)
{
    static const QString statement
        = u"SELECT %1, count(*), max(step IN %2) FROM returned_originals CROSS JOIN entries ON id=entry "
          "WHERE run=? AND ? IN (0, id) GROUP BY 1"_s.arg(journalrow::letterQueue, journalrow::openSteps);
    for (const auto &row : sql.rows(statement, {summary.run.id, summary.entry})) {
        summary.returned += row.value(1).toLongLong();
        if (row.value(2).toBool())
            summary.verification.combine({.reason = Verification::Reason::OriginalsReturned,
                                          .queue = QUrl::fromPercentEncoding(row.value(0).toByteArray()),
                                          .failedAgain = summary.run.diedAgain});
    }
}

//! \a hasSentAfter: whether a message of the redrive was sent after a time, which voids a check.
void readVerification(Sql &sql, RedriveSummary &summary, const std::function<bool(EpochMs)> &hasSentAfter,
                      bool hasUnknown)
{
    using Reason = Verification::Reason;
    const auto record = verificationstore::read(sql.file, summary.id());
    if (!record) {
        sql.result = fail(record.error());
        return;
    }
    const EpochMs covers = record->covers > 0 ? record->covers : record->checkedAt.value_or(0);
    const bool isCurrent = covers > 0 && !hasSentAfter(covers);
    Verification &result = summary.verification;
    result = isCurrent || record->isInDoubt ? record->result : Verification();
    summary.checkedAt = isCurrent && !hasUnknown ? record->checkedAt : std::nullopt;
    const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - summary.run.changedAt);
    if (hasUnknown) // a copy whose outcome is unknown is not followed
        result.combine({.reason = Reason::UnknownOutcome});
    else if (summary.run.diedAgain > 0 && summary.run.diedAgain >= summary.sentCount())
        result.reason = Reason::None;
    else if (age > trackingPeriod && result.reason != Reason::None)
        result.combine({.reason = Reason::Expired});
    result.failedAgain = summary.run.diedAgain;
}

//! \a sentUntil limits the search for messages that were sent after the check.
RedriveSummary summariseRun(Sql &sql, const RunRecord &run, EpochMs sentUntil)
{
    RedriveSummary summary{.run = run, .note = readNote(sql, run)};
    QMap<std::pair<QString, QString>, qint64> failedByRoute;
    for (const auto &row : sql.rows(u"SELECT %1, to_queue, count(*) %2 GROUP BY 1, 2"_s.arg(
                                        journalrow::letterQueue, journalrow::fromOpenFailuresOf("?"_L1)),
                                    {run.id}))
        failedByRoute[{QUrl::fromPercentEncoding(row.value(0).toByteArray()), row.value(1).toString()}]
            += row.value(2).toLongLong();
    summary.run.diedAgain = std::reduce(failedByRoute.cbegin(), failedByRoute.cend());
    summary.unresolved = sql.number(u"SELECT count(*) FROM entries INDEXED BY one_open_entry "
                                    "WHERE broker=? AND run=? AND step IN %1"_s.arg(journalrow::openSteps),
                                    {run.broker, run.id})
                             .value_or(0);
    const auto hasSentAfter = [&](EpochMs at) {
        return sql
            .number(u"SELECT 1 FROM entries INDEXED BY followed WHERE broker=? AND changed_at>? AND changed_at<=? "
                    "AND run=? AND %1 LIMIT 1"_s.arg(journalrow::isFollowed),
                    {run.broker, at, sentUntil, run.id})
            .has_value();
    };
    const bool hasUnknown = summary.unresolved > 0
        && sql.number(u"SELECT 1 FROM entries INDEXED BY one_open_entry WHERE broker=? AND run=? AND step IN %1 "
                      "AND step IN ('sending','unknown') LIMIT 1"_s.arg(journalrow::openSteps),
                      {run.broker, run.id});
    readVerification(sql, summary, hasSentAfter, hasUnknown);
    readReturned(sql, summary);
    summary.verification.failedByRoute = failedByRoute;
    for (const auto &row : sql.rows(
             u"SELECT id FROM entries INDEXED BY possible_duplicates WHERE run=? AND %1"_s.arg(isPossibleDuplicateRow),
             {run.id}))
        summary.possibleDuplicates += row.value(0).toLongLong();
    return summary;
}

RowState rowStateOf(Step step, bool isOwned)
{
    return isOwned && isOpen(step) && step != Step::Unknown ? RowState::UnderWay : statesOf(step).row;
}

//! Leaves out what a run did in other queues.
void narrowTo(Sql &sql, RedriveSummary &summary, const QString &queue)
{
    summary.verification = summary.verification.ofQueue(queue);
    summary.run.diedAgain = summary.verification.failedAgain;
    if (summary.note.queues.size() < 2)
        return;
    RedriveCounts counts;
    for (
        const auto &row : sql.rows(
            u"SELECT %1, to_queue, step, count(*) FROM entries WHERE run=? AND run<>0 AND NOT side_effect GROUP BY 1, 2, 3"_s
                .arg(journalrow::letterQueue),
            {summary.run.id})) {
        const RowState state = rowStateOf(journalrow::stepOf(row.value(2).toString()), summary.run.isWorkedOn);
        if (QUrl::fromPercentEncoding(row.value(0).toByteArray()) == queue || row.value(1).toString() == queue)
            counts.set(state, counts.of(state) + row.value(3).toLongLong());
    }
    summary.run.counts = counts;
}

bool concerns(const JournalEntry &entry, const QString &queue)
{
    return queue.isEmpty() || entry.letter.queue == queue || entry.to.queue == queue;
}

bool concerns(Sql &sql, qint64 run, const QString &queue)
{
    auto query = sql.file.query(u"SELECT %1 FROM entries WHERE run=? AND run<>0 LIMIT ?"_s.arg(journalrow::columns),
                                {run, sampledEntries});
    while (query.next()) {
        if (const JournalEntry entry = journalrow::entryOf(query.row()); concerns(entry, queue))
            return entry.action != RedriveAction::Remove;
    }
    return readNote(sql, {.id = run}).queues.contains(queue);
}

RedriveSummary summariseSingle(Sql &sql, const JournalEntry &entry, bool isOwned)
{
    const RowState state = rowStateOf(entry.step, isOwned);
    const bool isInFlight = state == RowState::UnderWay;
    RedriveSummary summary{.run = {.at = entry.at,
                                   .changedAt = entry.changedAt,
                                   .broker = entry.broker,
                                   .connection = entry.connection,
                                   .connectionName = entry.connectionName,
                                   .who = entry.who,
                                   .action = entry.action,
                                   .state = isInFlight ? RunRecord::State::Open : RunRecord::State::Ended,
                                   .diedAgain = entry.diedAgainAt ? 1 : 0,
                                   .isWorkedOn = isInFlight,
                                   .firstLetter = entry.letter,
                                   .computer = entry.computer},
                           .entry = entry.id,
                           .note = {.queues = {repeatmatch::destinationOf(entry)}},
                           .unresolved = isOpen(entry.step) ? 1 : 0};
    summary.run.counts.set(state, 1);
    readVerification(sql, summary, [&entry](EpochMs at) { return entry.changedAt > at; }, state == RowState::Unknown);
    readReturned(sql, summary);
    if (mayHaveArrivedTwice(entry))
        summary.possibleDuplicates = {entry.id};
    return summary;
}

std::optional<RedriveSummary> latestSingle(Sql &sql, const QString &broker, ServerSide serverSide,
                                           const std::function<bool(const JournalEntry &)> &isWanted)
{
    auto query = sql.file.query(u"SELECT %1, owner IS NOT NULL AS is_owned FROM entries INDEXED BY single_actions "
                                "WHERE broker=? AND run=0 AND (action IN ('replay','republish','push') "
                                "OR (? AND action='move-all' AND step='done')) AND NOT "
                                "side_effect AND origin IS NULL ORDER BY id DESC LIMIT 1000"_s.arg(journalrow::columns),
                                {broker, serverSide == ServerSide::Included});
    sql.result = query.result();
    while (query.next()) {
        if (const JournalEntry entry = journalrow::entryOf(query.row()); isWanted(entry))
            return summariseSingle(sql, entry, query.value(u"is_owned"_s).toBool());
    }
    return std::nullopt;
}

EpochMs lastSendOf(const RunRecord &run)
{
    return run.state == RunRecord::State::Open || run.counts.of(RowState::Unknown) > 0 ? noLimit : run.changedAt;
}

std::optional<RedriveSummary> summarise(Sql &sql, RedriveId id)
{
    if (id.run != 0) {
        return runtable::find(sql.file, id.run).value_or(std::nullopt).transform([&sql](const RunRecord &run) {
            return summariseRun(sql, run, lastSendOf(run));
        });
    }
    auto query = sql.file.query(
        u"SELECT %1, owner IS NOT NULL AS is_owned FROM entries WHERE id=?"_s.arg(journalrow::columns), {id.entry});
    if (!query.next())
        return std::nullopt;
    return summariseSingle(sql, journalrow::entryOf(query.row()), query.value(u"is_owned"_s).toBool());
}

//! A message has failed again since \a since, and the journal has no later action that removed its new dead letter.
bool hasOpenFailure(Sql &sql, const RedriveSummary &summary, EpochMs since)
{
    static const QString statement
        = u"SELECT 1 FROM (SELECT id AS sent, died_as AS failure FROM entries INDEXED BY died_of_run WHERE run=? "
          "AND died_at IS NOT NULL AND ? IN (0, id) AND max(died_at, changed_at)>=? ORDER BY id DESC LIMIT ?) "
          "WHERE NOT EXISTS (SELECT 1 FROM entries INDEXED BY by_message WHERE broker=? AND %1=%2 AND id>sent "
          "AND step IN ('done','gone')) LIMIT 1"_s.arg(
              journalrow::messageKey, QString(journalrow::messageKey).replace("letter_key"_L1, "failure"_L1));
    return sql.number(statement, {summary.run.id, summary.entry, since, sampledEntries, summary.run.broker})
        .has_value();
}

bool needsAttention(Sql &sql, const RedriveSummary &summary, EpochMs now)
{
    const EpochMs since = now - std::chrono::milliseconds(std::chrono::days(1)).count();
    if (!summary.verdict())
        return false;
    const auto ofTheRest = Verification{.reason = summary.verification.reason}.state();
    return ofTheRest == Verification::State::Waiting
        || (ofTheRest == Verification::State::CannotTell && summary.run.changedAt >= since)
        || (summary.run.diedAgain > 0 && hasOpenFailure(sql, summary, since));
}

Result<std::vector<RedriveSummary>> findUnsettled(JournalFile &file, const QString &broker, RedriveId except)
{
    static const QString notHeld
        = u"SELECT run, entry FROM (SELECT id AS run, 0 AS entry, changed_at, EXISTS (SELECT 1 FROM entries "
          "INDEXED BY died_of_run WHERE run=runs.id AND died_at IS NOT NULL) AS failed FROM runs "
          "WHERE broker=? AND action<>'remove' AND origin IS NULL UNION ALL SELECT * FROM (SELECT 0, id, changed_at, "
          "died_at IS NOT NULL "
          "FROM entries INDEXED BY single_actions WHERE broker=? AND run=0 AND action IN ('replay','republish','push') "
          "AND origin IS NULL "
          "ORDER BY id DESC LIMIT 1000)) sent WHERE changed_at>=? AND (failed OR NOT EXISTS (SELECT 1 FROM "
          "verifications WHERE run=sent.run AND entry=sent.entry AND reason='' AND at>=sent.changed_at)) "
          "ORDER BY changed_at DESC LIMIT 50"_s;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const EpochMs since = now - std::chrono::milliseconds(trackingPeriod).count();
    Sql sql{file};
    std::vector<RedriveSummary> found;
    for (const auto &row : sql.rows(notHeld, {broker, broker, since})) {
        const RedriveId id{row.value(0).toLongLong(), row.value(1).toLongLong()};
        if (auto summary = id == except ? std::nullopt : summarise(sql, id);
            summary && needsAttention(sql, *summary, now))
            found.push_back(*std::move(summary));
    }
    std::ranges::stable_sort(found, std::greater(),
                             [](const RedriveSummary &each) { return each.verification.state(); });
    return sql.result.transform([&found] { return found; });
}

Result<std::optional<RedriveSummary>> findLatest(JournalFile &file, const QString &broker,
                                                 std::optional<RunRecord> known, const QString &queue,
                                                 ServerSide serverSide)
{
    Sql sql{file};
    auto summary
        = latestSingle(sql, broker, serverSide, [&queue](const JournalEntry &entry) { return concerns(entry, queue); });
    for (
        const auto &row : sql.rows(
            u"SELECT id, changed_at FROM runs WHERE broker=? AND changed_at>=? AND origin IS NULL ORDER BY changed_at DESC, id DESC LIMIT 50"_s,
            {broker, summary ? summary->run.at : 0})) {
        const qint64 id = row.value(0).toLongLong();
        if (!queue.isEmpty() && !concerns(sql, id, queue))
            continue;
        if (!known || !queue.isEmpty() || known->id != id || known->changedAt != row.value(1).toLongLong()
            || known->state == RunRecord::State::Open) {
            const auto run = runtable::find(file, id);
            if (!run)
                return fail(run.error());
            known = *run;
        }
        summary = known.transform([&sql](const RunRecord &run) { return summariseRun(sql, run, noLimit); });
        if (summary && !queue.isEmpty())
            narrowTo(sql, *summary, queue);
        break;
    }
    return sql.result.transform([&summary] { return summary; });
}

} // namespace

QCoro::Task<Result<std::optional<RedriveSummary>>> latest(QPointer<Journal> journal, QString broker,
                                                          std::optional<RunRecord> known, QString queue,
                                                          ServerSide serverSide)
{
    co_return co_await callJournal(journal, findLatest, broker, known, queue, serverSide);
}

QCoro::Task<Result<std::optional<RedriveSummary>>> latestOfLetter(QPointer<Journal> journal, QString broker,
                                                                  LetterKey letter)
{
    const auto find = [&](JournalFile &file) {
        Sql sql{file};
        auto summary = latestSingle(sql, broker, ServerSide::Excluded,
                                    [&letter](const JournalEntry &entry) { return entry.letter == letter; });
        return sql.result.transform([&summary] { return summary; });
    };
    co_return co_await callJournal(journal, find);
}

QCoro::Task<Result<std::vector<RedriveSummary>>> unsettled(QPointer<Journal> journal, QString broker, RedriveId except)
{
    co_return co_await callJournal(journal, findUnsettled, broker, except);
}

QCoro::Task<Verdicts> verdicts(QPointer<Journal> journal, std::vector<RedriveId> redrives)
{
    Verdicts found;
    for (size_t first = 0; first < redrives.size(); first += runsPerTurn) {
        const auto readSome = [&](JournalFile &file) {
            Sql sql{file};
            for (const RedriveId id : redrives | std::views::drop(first) | std::views::take(runsPerTurn)) {
                if (const auto verdict = summarise(sql, id).and_then(&RedriveSummary::verdict); verdict && sql.result)
                    found.emplace(id, *verdict);
            }
            return sql.result;
        };
        std::ignore = co_await callJournal(journal, readSome); // the journal reports its own errors
    }
    co_return found;
}

QCoro::Task<CauseActions> withVerdicts(QPointer<Journal> journal, CauseActions found)
{
    for (CauseAction &action : found.actions) {
        if (action.isSideEffect || action.done + action.open == 0)
            continue;
        std::vector<RedriveId> redrives;
        if (action.run != 0)
            redrives.push_back({.run = action.run});
        for (const qint64 entry : std::as_const(action.entries))
            redrives.push_back({.entry = entry});
        const Verdicts all = co_await verdicts(journal, redrives);
        std::map<QString, int> counts;
        for (const Verification &verdict : all | std::views::values)
            ++counts[verdict.text()];
        QStringList parts;
        for (const auto &[text, count] : counts)
            parts += all.size() == 1 ? text : u"%1 × %2"_s.arg(QString::number(count), text);
        action.verdict = parts.join("; "_L1);
    }
    co_return found;
}

Result<std::optional<RedriveSummary>> read(JournalFile &file, RedriveId id)
{
    Sql sql{file};
    auto summary = summarise(sql, id);
    return sql.result.transform([&summary] { return summary; });
}

QCoro::Task<Result<std::vector<RedriveSummary>>> runs(QPointer<Journal> journal)
{
    const auto records = co_await callJournal(journal, runtable::newest, 500);
    if (!records)
        co_return fail(records.error());
    std::vector<RedriveSummary> summaries;
    const auto readSome = [&](JournalFile &file) {
        Sql sql{file};
        for (const RunRecord &run : *records | std::views::drop(summaries.size()) | std::views::take(runsPerTurn))
            summaries.push_back(summariseRun(sql, run, lastSendOf(run)));
        return sql.result;
    };
    while (summaries.size() < records->size()) {
        if (const auto read = co_await callJournal(journal, readSome); !read)
            co_return fail(read.error());
    }
    co_return summaries;
}

QCoro::Task<Result<void>> storeNote(QPointer<Journal> journal, qint64 run, SavedPlan plan)
{
    const RunNote note = co_await onWorker(&RunNote::of, std::move(plan));
    if (!journal || !note.change)
        co_return fail(closedError());
    const QJsonDocument queues(QJsonArray::fromStringList(note.queues));
    const QVariantList values{run, QString::fromUtf8(queues.toJson(QJsonDocument::Compact)), note.mayHaveMoreQueues,
                              QString(changeNames[size_t(*note.change)]), note.patch};
    const auto write = [&values](JournalFile &file) {
        return file.query(u"INSERT OR REPLACE INTO run_notes VALUES (?,?,?,?,?)"_s, values).result();
    };
    co_return co_await callJournal(journal, write);
}

} // namespace dlo::redrivesummary
