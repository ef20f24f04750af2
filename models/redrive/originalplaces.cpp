// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/originalplaces.h"

#include "brokers/messageidentity.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"
#include "redrive/sourceorder.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

LetterKey placeKeyOf(const LetterKey &key)
{
    return addressOf(key).value_or(key);
}

//! Equal where nothing but the DLQ's order tells two messages apart.
SourcePosition comparablePosition(const DeadLetter &letter, RedriveLanes::Order order)
{
    if (order == RedriveLanes::Order::OfQueue)
        return {0, {}, {}, {}, letter.failureTime(), {}, {}, 0};
    return sourcePositionOf(letter, 0, order);
}

} // namespace

QCoro::Task<OriginalPlaces> OriginalPlaces::read(QPointer<Journal> journal, QString broker, FailureRules rules)
{
    const auto select = [broker, rules](JournalFile &file) {
        // Copies that failed before the newest of these lose their original's place.
        constexpr int mostFailures = 50'000;
        auto rows = file.query(
            u"SELECT id, letter, died_as, (SELECT new_transaction_id FROM entries INDEXED BY by_message WHERE "
            "broker=failed.broker AND %1=%2 AND id>failed.id AND new_transaction_id<>'' ORDER BY id DESC LIMIT 1) "
            "FROM entries failed WHERE id IN (SELECT id FROM entries INDEXED BY died_as WHERE broker=? AND died_at IS "
            "NOT NULL ORDER BY id DESC LIMIT ?) ORDER BY id"_s.arg(
                journalrow::messageKey, QString(journalrow::messageKey).replace("letter_key"_L1, "failed.died_as"_L1)),
            {broker, mostFailures});
        OriginalPlaces places;
        while (rows.next()) {
            auto sent = readLetterRecord(rows.value(1).toByteArray());
            const auto failure = readLetterKey(rows.value(2).toString());
            if (!sent || !failure)
                continue;
            restoreStatedFailure(*sent, rules);
            places.add(*std::move(sent), rows.value(0).toLongLong(), *failure, rows.value(3).toString());
        }
        return rows.result(std::move(places));
    };
    co_return (co_await callJournal(journal, select)).value_or(OriginalPlaces());
}

void OriginalPlaces::add(DeadLetter sent, qint64 entry, const LetterKey &failure, const QString &movedAs)
{
    const Place *earlier = find(sent.key());
    sent.headers.clear();
    sent.error.clear();
    const Place place = earlier ? *earlier : Place{std::move(sent), entry};
    m_places.insert(placeKeyOf(failure), place);
    if (!movedAs.isEmpty())
        m_moved.insert(movedAs, placeKeyOf(failure));
}

const OriginalPlaces::Place *OriginalPlaces::find(const LetterKey &key) const
{
    if (isEmpty())
        return nullptr;
    auto found = m_places.constFind(placeKeyOf(key));
    if (const auto moved = m_moved.constFind(key.transactionId); found == m_places.cend() && moved != m_moved.cend())
        found = m_places.constFind(*moved);
    return found == m_places.cend() ? nullptr : &*found;
}

bool OriginalPlaces::contains(const LetterKey &key) const
{
    return find(key) != nullptr;
}

const OriginalPlaces::Place *OriginalPlaces::of(const DeadLetter &letter) const
{
    const Place *place = isEmpty() ? nullptr : find(letter.key());
    return place && place->original.home() == letter.home() ? place : nullptr;
}

std::optional<DeadLetter> OriginalPlaces::atOriginalPlace(const DeadLetter &letter) const
{
    const Place *place = of(letter);
    if (!place)
        return std::nullopt;
    const DeadLetter &original = place->original;
    DeadLetter placed = letter;
    placed.rowId = original.rowId;
    placed.transactionId = original.transactionId;
    placed.sequence = original.sequence;
    placed.failedAt = original.failedAt;
    placed.statedFailedAt = original.statedFailedAt;
    placed.redrives = original.redrives;
    // The journal may have details of the original that a list does not have of any message.
    if (letter.enqueuedAt)
        placed.enqueuedAt = original.enqueuedAt;
    if (!letter.messageId.isEmpty())
        placed.messageId = original.messageId;
    if (letter.isLogRecord())
        placed.address.partitionId = original.address.partitionId;
    return placed;
}

//! Among equal positions a copy comes first, because a run begins with the oldest message.
std::vector<RedriveLanes::Row> inOriginalOrder(const std::vector<RedriveLanes::Row> &rows,
                                               const PlannedLetters &letters, const OriginalPlaces &places,
                                               RedriveLanes::Order order)
{
    std::vector<std::tuple<SourcePosition, qint64, RedriveLanes::Row>> copies;
    std::vector<RedriveLanes::Row> others;
    for (const RedriveLanes::Row row : rows) {
        const DeadLetter letter = places.contains(letters.key(row)) ? letters[row] : DeadLetter();
        if (const auto placed = places.atOriginalPlace(letter))
            copies.emplace_back(comparablePosition(*placed, order), places.of(letter)->entry, row);
        else
            others.push_back(row);
    }
    std::ranges::sort(copies);
    std::vector<RedriveLanes::Row> merged;
    auto next = others.cbegin();
    for (const auto &[position, entry, row] : copies) {
        for (; next != others.cend() && comparablePosition(letters[*next], order) < position; ++next)
            merged.push_back(*next);
        merged.push_back(row);
    }
    merged.insert(merged.end(), next, others.cend());
    return merged;
}

} // namespace dlo
