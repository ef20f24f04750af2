// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/shownhistory.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/restores.h"
#include "journal/journalworker.h"
#include "journal/trash/journalarchive.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QCoro::Task<Result<QList<qint64>>> matchingEntries(QPointer<JournalArchive> archive, TrashQuery query,
                                                   std::stop_token stop)
{
    QList<qint64> ids;
    for (std::optional<qint64> below; archive;) {
        const auto page = co_await archive->trash(query, below, JournalArchive::pageSize, stop);
        if (!page)
            co_return fail(page.error());
        for (const TrashedLetter &match : page->letters)
            ids += match.entry.id;
        below = page->next;
        if (!below)
            co_return ids;
    }
    co_return fail(closedError());
}

Result<void> addEntriesToTotals(JournalFile &file, const QList<qint64> &ids, HistoryTotals &totals)
{
    static const QString select
        = u"SELECT id, action, step, note, owner, %1, died_at IS NOT NULL, run<>0 AND died_at IS NOT NULL AND NOT "
          "EXISTS (SELECT 1 %2 AND failed.id=e.id) FROM entries e WHERE id IN (SELECT value FROM json_each(?))"_s.arg(
              isRestoreRow(), journalrow::fromOpenFailuresOf("e.run"_L1));
    QStringList numbers;
    for (const qint64 id : ids)
        numbers += QString::number(id);
    auto rows = file.query(select, {u"[%1]"_s.arg(numbers.join(u','))});
    while (rows.next()) {
        const JournalEntry entry{.id = rows.value(0).toLongLong(),
                                 .action = journalrow::actionOf(rows.value(1).toString()),
                                 .step = journalrow::stepOf(rows.value(2).toString()),
                                 .note = rows.value(3).toString()};
        const bool isToDlq = rows.value(5).toBool();
        const bool wasResent = rows.value(7).toBool();
        if (entry.step == Step::Unknown
            || (entry.step == Step::Gone && verdictCodeOf(entry.note) == VerdictCode::GoneUnproven)) {
            ++totals.unknown;
        } else if (isOpen(entry.step) && !isKnownSent(entry)) {
            totals.unknown
                += entry.step != Step::Planned && !file.isWorkedOn(rows.value(4).toString(), entry.id) ? 1 : 0;
        } else if (isOfAll(entry.action)) {
            totals.queueActions += entry.step == Step::Done ? 1 : 0;
        } else if (entry.action == RedriveAction::Remove) {
            totals.deleted += entry.step == Step::Done || wasTakenAlong(entry) ? 1 : 0;
        } else if ((entry.step == Step::Done || isKnownSent(entry)) && !isToDlq && !wasResent) {
            ++totals.redriven;
            totals.failedAgain += rows.value(6).toBool() ? 1 : 0;
        }
    }
    return rows.result();
}

} // namespace

QCoro::Task<Result<QList<qint64>>> shownEntries(QPointer<JournalArchive> archive, ShownHistory shown,
                                                std::stop_token stop)
{
    if (!archive)
        co_return fail(closedError());
    if (shown.isSearch())
        co_return co_await matchingEntries(archive, shown.query, stop);
    if (shown.actions)
        co_return co_await actionhistory::entries(archive->journal(), *shown.actions, shown.outcomes);
    co_return co_await actionhistory::allEntries(archive->journal(), shown.query, shown.outcomes, stop);
}

QCoro::Task<Result<HistoryTotals>> historyTotals(QPointer<JournalArchive> archive, ShownHistory shown,
                                                 std::stop_token stop)
{
    constexpr qsizetype entriesAtOnce = 1000;
    const auto ids = co_await shownEntries(archive, shown, stop);
    if (!ids)
        co_return fail(ids.error());
    HistoryTotals totals;
    for (qsizetype first = 0; first < ids->size(); first += entriesAtOnce) {
        if (!archive || stop.stop_requested())
            co_return fail({.kind = ErrorKind::Cancelled});
        const auto added = co_await callJournal(archive->journal(), [&](JournalFile &file) {
            return addEntriesToTotals(file, ids->mid(first, entriesAtOnce), totals);
        });
        if (!added)
            co_return fail(added.error());
    }
    co_return totals;
}

} // namespace dlo
