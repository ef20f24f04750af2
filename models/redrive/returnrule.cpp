// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/returnrule.h"

#include "journal/entries/journalrescues.h"
#include "journal/entries/possibleduplicates.h"
#include "journal/repeatmatch.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

//! The original was deleted, or that is due.
bool deletesOriginal(const EntryOfListed &known)
{
    const JournalEntry &entry = known.entry;
    if (entry.action == RedriveAction::Remove)
        return rescueCodeOf(entry) == VerdictCode::None && (entry.step == Step::Done || isOpen(entry.step));
    return entry.action == RedriveAction::Republish && entry.removesOriginal
        && (entry.step == Step::Done || isKnownSent(entry));
}

} // namespace

ReturnRule::ReturnRule(const Broker &broker, const RecoveryPass::Listing &listing,
                       const std::vector<EntryOfListed> &entries, const std::vector<RemovalDoubt> &doubts,
                       std::optional<EpochMs> startedAt)
    : m_broker(broker)
    , m_listing(listing)
    , m_doubts(doubts)
    , m_startedAt(startedAt)
{
    auto byContent = entries | std::views::chunk_by([](const EntryOfListed &one, const EntryOfListed &other) {
                         return one.listed == other.listed;
                     });
    for (const auto same : byContent)
        noteUndeleted(same);
    for (const auto same : byContent)
        decide(same);
}

void ReturnRule::noteUndeleted(Entries entries)
{
    const Listed &listed = m_listing.contents[size_t(entries.front().listed)];
    const JournalEntry &entry = entries.back().entry;
    const bool hasStayed = entry.step == Step::Unknown || entry.step == Step::Failed;
    if (entry.run != 0 && hasStayed && listed.count == 1 && listed.keepsItsPlace
        && std::ranges::none_of(entries, deletesOriginal))
        m_undeletedPlaces[entry.run] = std::max(m_undeletedPlaces.value(entry.run), listed.place);
}

//! Those that the latest delete's run left, and those whose deletes are pending anyway.
qint64 ReturnRule::expectedCount(Entries entries) const
{
    auto deletes = entries | std::views::filter(deletesOriginal) | std::views::transform(&EntryOfListed::entry);
    const JournalEntry &latest = deletes.back();
    const qint64 taken = latest.run == 0 ? 1 : std::ranges::count(deletes, latest.run, &JournalEntry::run);
    const qint64 before = m_broker.twinsOf(latest.letter).value_or(Broker::Twins()).count;
    return std::max<qint64>(before - taken, 0) + std::ranges::count_if(deletes, isOpen, &JournalEntry::step);
}

void ReturnRule::decide(Entries entries)
{
    std::vector<const EntryOfListed *> inDoubt;
    for (const EntryOfListed &known : entries) {
        if (known.entry.step == Step::Done && deletesOriginal(known)
            && !m_broker.info().identity.contradicts(known.entry.account)
            && std::ranges::any_of(m_doubts, [&](const RemovalDoubt &doubt) { return doubt.covers(known.entry); }))
            inDoubt.push_back(&known);
    }
    if (inDoubt.empty())
        return;
    if (std::ranges::any_of(entries, [this](const EntryOfListed &known) {
            return known.isOwned || known.entry.changedAt > m_listing.begun;
        })) {
        m_isConclusive = false;
        return;
    }
    const Listed &listed = m_listing.contents[size_t(entries.front().listed)];
    const qint64 surplus = std::max<qint64>(listed.count - expectedCount(entries), 0);
    const bool haveMoreArrived = surplus > std::ssize(inDoubt);
    for (const EntryOfListed *known : inDoubt | std::views::reverse | std::views::take(surplus)) {
        if (!haveMoreArrived && isOlderThanDelete(listed, known->entry) && isSafeToDelete(listed, *known))
            m_returned.push_back(known->entry);
        else
            ++m_lookAlikes;
    }
}

bool ReturnRule::isOlderThanDelete(const Listed &listed, const JournalEntry &entry) const
{
    if (entry.diedAgainAt && entry.diedAs.rowId.startsWith(listed.content.rowId))
        return false; // it is the copy
    const bool hasFailedBefore
        = repeatmatch::failedBefore(listed.failedAt, m_broker.clock().fromLocal(entry.changedAt));
    const bool hasSignOfCrash = std::ranges::any_of(m_doubts, [&entry](const RemovalDoubt &doubt) {
        return doubt.kind != RemovalDoubt::Kind::Sighting && doubt.covers(entry);
    });
    if (!hasSignOfCrash) // two jobs can fail within a second, and the read may have come between them
        return hasFailedBefore && listed.hasId;
    // What arrived after the delete is behind every message that the run had listed.
    return hasFailedBefore || (listed.keepsItsPlace && listed.place < m_undeletedPlaces.value(entry.run));
}

bool ReturnRule::isSafeToDelete(const Listed &listed, const EntryOfListed &known) const
{
    const JournalEntry &entry = known.entry;
    if (!known.isInTrash || entry.action == RedriveAction::Remove)
        return known.isInTrash;
    const bool isCopyStored = verdictCodeOf(entry.note) != VerdictCode::SettledByHand
        && (listed.isPersistent || (m_startedAt && *m_startedAt < entry.at));
    return isCopyStored && !mayHaveArrivedTwice(entry); // a new outcome would replace that note
}

} // namespace dlo
