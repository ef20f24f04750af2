// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/trashselection.h"

#include "journal/entries/entryfate.h"
#include "journal/entries/runentries.h"
#include "journal/journalworker.h"
#include "journal/trash/trashquery.h"
#include "session/brokerkey.h"

#include <algorithm>

namespace dlo {

namespace {

std::optional<TrashSelection::LeftOut> whyLeftOut(const TrashSelection &selection, const JournalEntry &entry,
                                                  const EntryFate &since)
{
    using enum TrashSelection::LeftOut;
    const auto fate = fateOf(entry);
    if (!fate)
        return NotRemoved;
    if (fate != TrashFate::Removed)
        return fate == TrashFate::Moved ? Replayed : Unresolved;
    if (!selection.letters.empty() && entry.broker != selection.first.broker)
        return OtherBroker;
    if (since.isBackInDlq) // A redrive from the trash would leave it open there.
        return AlreadyBack;
    if (selection.purpose == TrashSelection::Purpose::Redrive) // the review asks about what was sent before
        return std::nullopt;
    if (!isRestorable(entry))
        return entry.action == RedriveAction::Remove ? CannotReturn : AlreadyBack;
    if (since.fate != LetterFate::Deleted && since.fate != LetterFate::DeletedAlong)
        return AlreadyBack;
    return std::nullopt;
}

//! Returns the bytes that it has added.
qint64 addToSelection(TrashSelection &selection, runentries::Message message, const EntryFate &since)
{
    auto &[entry, letter] = message;
    const bool reopens = selection.purpose == TrashSelection::Purpose::Restore
        && restoreMethodOf(entry.broker, entry.letter) == RestoreMethod::Reopen;
    auto why = whyLeftOut(selection, entry, since);
    if (!why && !reopens && !letter.payload.isPresent())
        why = TrashSelection::LeftOut::NoPayload;
    if (why) {
        ++selection.leftOut[*why];
        return 0;
    }
    if (reopens) {
        letter.payload = {};
        letter.headers = {};
    }
    if (selection.letters.empty())
        selection.first = entry;
    return selection.letters.emplace_back(std::move(letter)).payload.size();
}

} // namespace

bool isRestorable(const JournalEntry &entry)
{
    return entry.action == RedriveAction::Remove && fateOf(entry) == TrashFate::Removed
        && restoreMethodOf(entry.broker, entry.letter) != RestoreMethod::None;
}

QCoro::Task<Result<TrashSelection>> TrashSelection::read(QPointer<Journal> journal, QList<qint64> ids, Purpose purpose,
                                                         std::function<bool(qsizetype)> proceed)
{
    constexpr qsizetype piece = 100;
    std::ranges::sort(ids);
    TrashSelection selection{.purpose = purpose};
    qint64 bytes = 0;
    for (qsizetype done = 0; done < ids.size(); done += piece) {
        if (!journal || !proceed(done))
            co_return fail(Error{.kind = ErrorKind::Cancelled});
        const QList<qint64> some = ids.mid(done, piece);
        auto reading = runentries::read(journal, some);
        const auto fates = co_await callJournal(journal, readFates, some);
        auto messages = co_await reading;
        if (!messages || !fates)
            co_return fail(messages ? fates.error() : messages.error());
        for (size_t at = 0; at < messages->size(); ++at)
            bytes += addToSelection(selection, std::move((*messages)[at]), (*fates)[at]);
        if (bytes > mostBytes)
            co_return TrashSelection{.purpose = purpose, .isTooLarge = true};
    }
    co_return selection;
}

} // namespace dlo
