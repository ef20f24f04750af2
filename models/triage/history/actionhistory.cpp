// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/actionhistory.h"

#include "journal/entries/entryreader.h"
#include "journal/entries/journalrow.h"
#include "journal/trash/trashencryption.h"
#include "journal/trash/trashfile.h"
#include "journal/entries/possibleduplicates.h"
#include "journal/entries/removalchecks.h"

#include <QSqlQuery>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::actionhistory {

namespace {

struct TimedAction
{
    EpochMs at = 0;
    RedriveId id = {};

    auto operator<=>(const TimedAction &) const = default;
};

qint64 firstNumber(const QSqlQuery &row)
{
    return row.value(0).toLongLong();
}

QString runCondition(HistoryScope scope)
{
    if (scope == HistoryScope::Unfinished)
        return u"(state='open' OR id IN (SELECT run FROM entries INDEXED BY one_open_entry WHERE step IN %1))"_s.arg(
            journalrow::openSteps);
    if (scope == HistoryScope::FailedAgain)
        return u"EXISTS (SELECT 1 %1)"_s.arg(journalrow::fromOpenFailuresOf("runs.id"_L1));
    return trashfile::conditionOf(scope); // both tables have the column "action"
}

//! Steps through the index from one broker to the next, where DISTINCT would read all of it.
Result<QStringList> brokersWithSingleActions(JournalFile &file)
{
    for (QStringList brokers;;) {
        auto next = file.query(u"SELECT broker FROM entries INDEXED BY single_actions WHERE run=0 AND broker%1? "
                               "ORDER BY broker LIMIT 1"_s.arg(brokers.isEmpty() ? ">="_L1 : ">"_L1),
                               {brokers.value(brokers.size() - 1)});
        if (!next.next())
            return next.result(brokers);
        brokers += next.value(0).toString();
    }
}

Result<std::vector<RedriveId>> selectNewest(JournalFile &file, const TrashQuery &query, qsizetype limit,
                                            std::optional<qint64> onlyRun)
{
    std::vector<TimedAction> found;
    const auto collect = [&](const QString &select, const QVariantList &values) {
        auto rows
            = file.query(select + " AND (? OR connection=?) ORDER BY at DESC, id DESC LIMIT ?"_L1,
                         values + QVariantList{!query.connection, query.connection.value_or(u""_s), qint64(limit)});
        while (rows.next() && firstNumber(rows.row()) >= query.from.value_or(0))
            found.push_back({firstNumber(rows.row()), {rows.value(1).toLongLong(), rows.value(2).toLongLong()}});
        return rows.result();
    };
    const auto brokers = onlyRun ? QStringList() : brokersWithSingleActions(file);
    if (!brokers)
        return fail(brokers.error());
    const QString runs = "SELECT at, id, 0 FROM runs WHERE "_L1 + runCondition(query.scope);
    auto collected = onlyRun ? collect(runs + " AND id=?"_L1, {*onlyRun}) : collect(runs, {});
    const QLatin1StringView index = query.scope == HistoryScope::Unfinished ? "one_open_entry"_L1
        : query.scope == HistoryScope::FailedAgain                          ? "died_of_run"_L1
                                                                            : "single_actions"_L1;
    const QString singles = u"SELECT at, 0, id FROM entries INDEXED BY %1 WHERE broker=? AND run=0 AND %2"_s.arg(
        index, trashfile::conditionOf(query.scope));
    for (const QString &broker : *brokers)
        collected = collected.and_then([&] { return collect(singles, {broker}); });
    return collected.transform([&] {
        std::ranges::sort(found, std::greater());
        std::vector<RedriveId> ids;
        for (const TimedAction &action : found | std::views::take(limit))
            ids.push_back(action.id);
        return ids;
    });
}

Result<std::vector<qint64>> sampleEntries(JournalFile &file, qint64 run)
{
    return file
        .query(u"WITH own AS NOT MATERIALIZED (SELECT id FROM entries WHERE run=? AND run<>0 AND NOT side_effect), "
               "ends AS (SELECT (SELECT id FROM own ORDER BY id LIMIT 1) AS low, "
               "(SELECT id FROM own ORDER BY id DESC LIMIT 1) AS high) "
               "SELECT id FROM (SELECT low AS id FROM ends UNION SELECT high FROM ends UNION "
               "SELECT (SELECT id FROM own WHERE id>=(low+high)/2 ORDER BY id LIMIT 1) FROM ends) "
               "WHERE id IS NOT NULL ORDER BY id"_s,
               {run})
        .list(firstNumber);
}

Result<std::vector<Action>> readActions(JournalFile &file, const std::vector<RedriveId> &ids)
{
    std::vector<Action> actions;
    for (const RedriveId id : ids) {
        const auto summary = redrivesummary::read(file, id);
        auto samples = id.run != 0 ? sampleEntries(file, id.run) : std::vector{id.entry};
        if (!summary || !samples)
            return fail(summary ? samples.error() : summary.error());
        const auto hasOtherBytes
            = file.query("SELECT 1 FROM entries WHERE id=? AND ifnull(letter_hash, origin) IS NOT NULL AND "_L1
                             + journalrow::sentOtherBytes,
                         {samples->empty() ? 0 : samples->front()})
                  .hasRow();
        if (!hasOtherBytes)
            return fail(hasOtherBytes.error());
        Action action{.summary = summary->value_or(RedriveSummary{.run = {.id = id.run}, .entry = id.entry}),
                      .samples = *std::move(samples)};
        const auto change = action.summary.note.change;
        action.changesPayloads = change ? change != RunNote::Kind::None : *hasOtherBytes;
        actions.push_back(std::move(action));
    }
    return actions;
}

QString outcomeCondition(Outcomes which)
{
    switch (which) {
    case Outcomes::All:
        break;
    case Outcomes::Problems:
        return u"(step<>'done' OR died_at IS NOT NULL OR %1)"_s.arg(isPossibleDuplicateRow);
    case Outcomes::FailedAgain:
        return trashfile::conditionOf(HistoryScope::FailedAgain);
    case Outcomes::Unfinished:
        return trashfile::conditionOf(HistoryScope::Unfinished);
    }
    return trashfile::conditionOf(HistoryScope::All);
}

Result<std::vector<Message>> readMessages(JournalFile &file, TrashKeyring &keyring, const QList<qint64> &ids,
                                          qint64 largestPayload)
{
    const auto returned = removalchecks::returnedAmong(file, ids);
    if (!returned)
        return fail(returned.error());
    std::vector<Message> messages;
    for (const qint64 id : ids) {
        auto stored = id != 0 ? trashfile::entry(file, keyring, id) : TrashedLetter();
        if (!stored)
            return fail(stored.error());
        if (id != 0 && stored->kept == TrashKept::Whole && stored->payloadBytes <= largestPayload)
            stored->letter = entryreader::kept(file, keyring, id).value_or(stored->letter);
        const bool isDeleted = stored->entry.action == RedriveAction::Remove && stored->entry.step == Step::Done;
        const auto fates = readFates(file, isDeleted ? QList{id} : QList<qint64>());
        if (!fates)
            return fail(fates.error());
        const EntryFate since = isDeleted ? fates->front() : EntryFate();
        messages.push_back(
            {*std::move(stored), isDeleted && since.fate != LetterFate::Deleted, since, returned->contains(id)});
    }
    return messages;
}

} // namespace

QCoro::Task<Result<std::vector<RedriveId>>> newest(Journal *journal, const TrashQuery &query, qsizetype limit,
                                                   std::optional<qint64> onlyRun)
{
    return callJournal(journal, selectNewest, query, limit, onlyRun);
}

QCoro::Task<Result<std::vector<Action>>> read(Journal *journal, const std::vector<RedriveId> &actions)
{
    return callJournal(journal, readActions, actions);
}

QCoro::Task<Result<QList<qint64>>> entries(Journal *journal, const std::vector<RedriveId> &actions, Outcomes which)
{
    return callJournal(journal, [actions, which](JournalFile &file) -> Result<QList<qint64>> {
        // In SQLite, the other columns of a group with one max() are those of the row that has the maximum.
        const QString ofRun
            = u"SELECT latest FROM (SELECT max(id) AS latest, step, died_at, note, action, side_effect FROM entries "
              "WHERE run=? AND run<>0 GROUP BY letter_key) WHERE %1 ORDER BY side_effect, latest"_s.arg(
                  outcomeCondition(which));
        const QString single = "SELECT id FROM entries WHERE id=? AND "_L1 + outcomeCondition(which);
        QList<qint64> ids;
        for (const RedriveId action : actions) {
            auto rows = action.run != 0 ? file.query(ofRun, {action.run}) : file.query(single, {action.entry});
            while (rows.next())
                ids += firstNumber(rows.row());
            if (const auto read = rows.result(); !read)
                return fail(read.error());
        }
        return ids;
    });
}

QCoro::Task<Result<QList<qint64>>> allEntries(QPointer<Journal> journal, TrashQuery query, Outcomes which,
                                              std::stop_token stop)
{
    constexpr qint64 idsAtOnce = 2000;
    const auto isListed = "(? OR connection=?) AND at>=?"_L1;
    // A run does not try a message again once it is done.
    const QString isLatest
        = u"(run=0 OR step='done' OR NOT EXISTS (SELECT 1 FROM entries INDEXED BY by_message "
          "WHERE broker=e.broker AND %1=%2 AND run=e.run AND id>e.id))"_s.arg(
              journalrow::messageKey, QString(journalrow::messageKey).replace("letter_key"_L1, "e.letter_key"_L1));
    const QString ofRun
        = u"run IN (SELECT id FROM runs WHERE id IN (SELECT run FROM entries WHERE id<=? AND id>?) AND %1 AND %2)"_s
              .arg(runCondition(query.scope), isListed);
    const QString select
        = u"SELECT id FROM entries e NOT INDEXED WHERE id<=? AND id>? AND %1 AND iif(run=0, %2 AND %3, %4) "
          "AND %5 ORDER BY id DESC"_s.arg(outcomeCondition(which), trashfile::conditionOf(query.scope), isListed, ofRun,
                                          isLatest);
    const QVariantList listed{!query.connection, query.connection.value_or(u""_s), query.from.value_or(0)};
    const auto last = co_await callJournal(
        journal, [](JournalFile &file) { return file.query(u"SELECT max(id) FROM entries"_s).number(); });
    if (!last)
        co_return fail(last.error());
    QList<qint64> ids;
    for (qint64 top = *last; top > 0; top -= idsAtOnce) {
        if (stop.stop_requested())
            co_return fail({.kind = ErrorKind::Cancelled});
        const auto read = co_await callJournal(journal, [&](JournalFile &file) {
            const QVariantList values = QVariantList{top, top - idsAtOnce} + listed;
            auto rows = file.query(select, values + values);
            while (rows.next())
                ids += firstNumber(rows.row());
            return rows.result();
        });
        if (!read)
            co_return fail(read.error());
    }
    co_return ids;
}

QCoro::Task<Result<QList<qint64>>> entriesOf(Journal *journal, qint64 run, const std::vector<LetterKey> &letters)
{
    return callJournal(journal, [run, letters](JournalFile &file) -> Result<QList<qint64>> {
        const QString select
            = u"SELECT max(id) FROM entries INDEXED BY by_message WHERE "
              "broker=(SELECT broker FROM runs WHERE id=?) AND %1=? AND run=?"_s.arg(journalrow::messageKey);
        QList<qint64> ids;
        for (const LetterKey &letter : letters) {
            const auto id = file.query(select, {run, journalrow::messageKeyOf(letter.toString()), run}).number();
            if (!id)
                return fail(id.error());
            ids += *id;
        }
        return ids;
    });
}

QCoro::Task<Result<std::vector<Message>>> messages(Journal *journal, const QList<qint64> &entries,
                                                   qint64 largestPayload)
{
    return callJournalWithKeys(journal, readMessages, entries, largestPayload);
}

QCoro::Task<bool> areAllRecovered(QPointer<Journal> journal, RedriveId action)
{
    constexpr qsizetype piece = 100;
    const auto ids = co_await entries(journal, {action}, Outcomes::All);
    for (qsizetype first = 0; ids && first < ids->size(); first += piece) {
        const auto fates = co_await callJournal(journal, readFates, ids->mid(first, piece));
        if (!fates || std::ranges::contains(*fates, LetterFate::Deleted, &EntryFate::fate))
            co_return false;
    }
    co_return ids.has_value();
}

} // namespace dlo::actionhistory
