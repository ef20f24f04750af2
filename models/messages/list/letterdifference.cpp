// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterdifference.h"

#include "messages/exchange/letterline.h"

#include <QHash>

#include <tuple>

namespace dlo {

namespace {

//! What the newer listing does not tell, but was known.
DeadLetter withKnown(DeadLetter letter, const DeadLetter &known)
{
    if (!letter.payload.isPresent() || (letter.protection == Protection::Envelope && isDecrypted(known.protection))) {
        letter.payload = known.payload;
        letter.protection = known.protection;
        letter.protectionAssumed = known.protectionAssumed;
    }
    letter.enqueuedAt = letter.enqueuedAt ? letter.enqueuedAt : known.enqueuedAt;
    letter.expiresAt = letter.expiresAt ? letter.expiresAt : known.expiresAt;
    for (const auto member : {&DeadLetter::messageId, &DeadLetter::producer, &DeadLetter::traceId}) {
        if ((letter.*member).isEmpty()) {
            letter.*member = known.*member;
        }
    }
    return letter;
}

bool looksSame(const DeadLetter &a, const DeadLetter &b)
{
    const auto view = [](const DeadLetter &l) {
        return std::tie(l.rowId, l.messageId, l.transactionId, l.address, l.failedAt, l.enqueuedAt, l.expiresAt,
                        l.statedFailedAt, l.retries, l.error, l.exceptionType, l.producer, l.traceId, l.protection,
                        l.protectionAssumed, l.deliveriesLeft, l.handling);
    };
    return view(a) == view(b) && a.payload.isPresent() == b.payload.isPresent() && a.payload.view() == b.payload.view();
}

} // namespace

LetterDifference compareLetters(const EntryList &entries, const std::vector<quint64> &serials,
                                const std::vector<LetterStore::Entry> &letters)
{
    QHash<LetterKey, size_t> rows;
    rows.reserve(qsizetype(entries.size()));
    for (size_t row = 0; row < entries.size(); ++row) {
        rows.insert(entries[row].key(), row);
    }
    LetterDifference difference;
    std::vector<LetterStore::Entry> after(entries.size());
    std::vector<DeadLetter> added;
    std::vector<quint32> addedPositions;
    for (const auto &letter : letters) {
        const auto found = rows.constFind(letter.key());
        if (found == rows.cend()) {
            added.push_back(letter.letter());
            addedPositions.push_back(letter.listPosition());
            continue;
        }
        const auto before = entries[*found].letter();
        auto merged = withKnown(letter.letter(), after[*found] ? after[*found].letter() : before);
        after[*found] = (looksSame(merged, before) ? entries[*found] : LetterStore::Entry::of(merged))
                            .withListPosition(letter.listPosition());
    }
    // Packed anew: otherwise a few new letters would keep the whole of the newer list in memory.
    difference.added = LetterStore::Entry::ofAll(std::move(added));
    for (size_t at = 0; at < addedPositions.size(); ++at) {
        difference.added[at] = difference.added[at].withListPosition(addedPositions[at]);
    }
    for (size_t row = 0; row < entries.size(); ++row) {
        if (const quint32 position = after[row].listPosition();
            position > 0 && position != entries[row].listPosition()) {
            difference.moved.push_back(serials[row]);
            difference.positions.push_back(position);
        }
        if (!after[row]) {
            difference.gone.push_back(serials[row]);
        } else if (after[row] != entries[row]) {
            difference.changed.push_back(serials[row]);
            difference.letters.push_back({.before = entries[row], .after = after[row]});
        }
    }
    return difference;
}

} // namespace dlo
