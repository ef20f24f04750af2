// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/historyexport.h"

#include "journal/entries/restores.h"
#include "journal/trash/journalarchive.h"
#include "redrive/plannames.h"
#include "redrive/redriverunner.h"
#include "triage/history/historycsv.h"
#include "views/common/text/entrytexts.h"
#include "views/redrive/history/actiontexts.h"
#include "views/redrive/history/historymessagemodel.h"

#include <ranges>

namespace dlo {

namespace {

constexpr qsizetype exportedAtOnce = 64; //!< messages, with their payloads

HistoryCsvRow csvRowOf(const HistoryMessage &message)
{
    const JournalEntry &entry = message.stored.entry;
    const bool isQueueAction = isOfAll(entry.action);
    const QString given = actiontexts::givenReason(entry);
    return {.entry = entry,
            .letter = message.stored.letter,
            .name = isQueueAction ? entrytexts::letterName(entry.letter) : QString(),
            .action = entrytexts::action(entry),
            .reason = given.isEmpty() ? actiontexts::reason(entry) : given,
            .result = message.outcome,
            .details = message.isRoutine && !isQueueAction ? QString() : message.details};
}

bool reachedConsumers(const JournalEntry &entry)
{
    return (entry.step == Step::Done || isKnownSent(entry)) && entry.action != RedriveAction::Remove
        && !isOfAll(entry.action) && !isRestore(entry);
}

//! The verdict of a redrive, narrowed to one of its messages: the failures of the others do not concern it.
QString verdictOfMessage(const JournalEntry &entry, const redrivesummary::Verdicts &verdicts)
{
    if (entry.diedAgainAt)
        return HistoryMessageModel::tr("Failed again");
    const auto found = verdicts.find(redriveOf(entry));
    if (!reachedConsumers(entry) || found == verdicts.cend())
        return {};
    Verification verdict = found->second;
    verdict.failedAgain = 0;
    return verdict.text();
}

class HistoryExporter
{
public:
    HistoryExporter(JournalArchive &archive, HistoryCsv &csv, std::stop_token stop)
        : m_journal(archive.journal())
        , m_csv(csv)
        , m_stop(std::move(stop))
    { }

    QCoro::Task<Result<void>> addEntries(QList<qint64> entries);
    //! The messages of \a run that have no entry. Without \a withWaiting, not those that it has yet to start.
    QCoro::Task<Result<void>> addLeftOut(QPointer<RedriveRunner> run, bool withWaiting);

private:
    QPointer<Journal> m_journal;
    HistoryCsv &m_csv;
    std::stop_token m_stop;
    redrivesummary::Verdicts m_verdicts;
};

QCoro::Task<Result<void>> HistoryExporter::addEntries(QList<qint64> entries)
{
    if (m_stop.stop_requested())
        co_return fail({.kind = ErrorKind::Cancelled});
    auto messages = co_await actionhistory::messages(m_journal, entries, MessageLabel::largestPayload);
    if (!messages)
        co_return fail(messages.error());
    std::vector<RedriveId> unread;
    for (const actionhistory::Message &message : *messages) {
        const RedriveId id = redriveOf(message.stored.entry);
        if (reachedConsumers(message.stored.entry) && !m_verdicts.contains(id) && !std::ranges::contains(unread, id))
            unread.push_back(id);
    }
    m_verdicts.merge(co_await redrivesummary::verdicts(m_journal, unread));
    std::vector<HistoryCsvRow> rows;
    for (actionhistory::Message &message : *messages) {
        HistoryCsvRow &row = rows.emplace_back(csvRowOf(HistoryMessage::of(std::move(message))));
        row.verdict = verdictOfMessage(row.entry, m_verdicts);
    }
    co_return co_await m_csv.append(std::move(rows));
}

QCoro::Task<Result<void>> HistoryExporter::addLeftOut(QPointer<RedriveRunner> run, bool withWaiting)
{
    if (!run)
        co_return {};
    const std::vector<RedriveId> ids{{.run = run->run()}};
    const auto actions = co_await actionhistory::read(m_journal, ids);
    if (!actions)
        co_return fail(actions.error());
    const RunRecord &record = actions->front().summary.run;
    for (size_t next = 0; run && next < run->plan().letters.size();) {
        if (m_stop.stop_requested())
            co_return fail({.kind = ErrorKind::Cancelled});
        std::vector<HistoryCsvRow> rows;
        std::vector<LetterKey> keys;
        for (; next < run->plan().letters.size() && std::ssize(rows) < exportedAtOnce; ++next) {
            const RowState state = run->row(qsizetype(next)).state;
            if (state == RowState::Done || state == RowState::UnderWay
                || (state == RowState::NotStarted && !withWaiting))
                continue;
            keys.push_back(run->plan().letters.key(next));
            const JournalEntry entry{.connectionName = record.connectionName,
                                     .action = record.action,
                                     .letter = keys.back(),
                                     .who = record.who,
                                     .run = record.id,
                                     .removesOriginal = run->plan().removeOriginal};
            rows.push_back(csvRowOf(HistoryMessage::of({.stored = {.entry = entry}}, *run, qsizetype(next))));
        }
        const auto whole = payloadLoader(run->plan().whole);
        const auto entries = co_await actionhistory::entriesOf(m_journal, record.id, keys);
        if (!entries)
            co_return fail(entries.error());
        std::vector<HistoryCsvRow> leftOut;
        for (auto &&[row, entry] : std::views::zip(rows, *entries)) {
            if (entry == 0)
                leftOut.push_back(std::move(row));
        }
        if (const auto written = co_await m_csv.append(std::move(leftOut), whole); !written)
            co_return written;
    }
    co_return {};
}

} // namespace

QCoro::Task<Result<qint64>> exportHistory(QPointer<JournalArchive> archive, HistoryExport what, QString path,
                                          std::stop_token stop, std::function<void(qint64 done, qint64 all)> progress)
{
    using actionhistory::Outcomes;
    if (!archive)
        co_return fail(closedError());
    HistoryCsv csv(path, *archive);
    HistoryExporter exporter(*archive, csv, stop);
    Result<void> written = co_await csv.begin();
    // These go first, so that a message that is sent meanwhile is not missed.
    const Outcomes which = what.shown.outcomes;
    for (const QPointer<RedriveRunner> &run : std::as_const(what.liveRuns)) {
        if (written && (which == Outcomes::All || which == Outcomes::Problems))
            written = co_await exporter.addLeftOut(run, which == Outcomes::All);
    }
    if (!written)
        co_return fail(written.error());
    const auto entries = co_await shownEntries(archive, what.shown, stop);
    if (!entries)
        co_return fail(entries.error());
    for (qsizetype first = 0; written && first < entries->size(); first += exportedAtOnce) {
        progress(first, entries->size());
        written = co_await exporter.addEntries(entries->mid(first, exportedAtOnce));
    }
    if (stop.stop_requested())
        co_return fail({.kind = ErrorKind::Cancelled});
    if (written)
        written = co_await csv.commit();
    co_return written.transform([&csv] { return csv.rowCount(); });
}

} // namespace dlo
