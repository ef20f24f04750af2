// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/profiles.h"
#include "practice/reprint.h"
#include "practice/state.h"

namespace dlo::practice {

namespace {

QByteArray listedPayload(Profile profile, const QByteArray &payload)
{
    constexpr int pageLevels = 3; // {"messages":[{"data":…}]}
    return isPg(profile) ? reprintedFromJsonb(payload, pageLevels).value_or(QByteArray())
                         : displayedPayload(profile, payload);
}

} // namespace

QByteArray State::replayedPayload(const DeadLetter &letter) const
{
    // A payload that cannot be opened travels as the envelope it is (queen-http.md section 9).
    if (const auto plain = letter.encrypted ? opened(letter.payload) : std::nullopt)
        return movesAtomically(m_profile) ? *plain : displayedPayload(m_profile, *plain);
    if (!isPg(m_profile))
        return letter.payload;
    return (movesAtomically(m_profile) ? jsonbText(letter.payload) : reprintedFromJsonb(letter.payload))
        .value_or("null");
}

DeadLetter *State::bury(Partition &partition, qint64 offset, const QByteArray &group, const QByteArray &error,
                        int retries, qint64 us)
{
    const Message &message = partition.log[std::size_t(offset)];
    DeadLetter letter;
    letter.rowId = m_ids.timed(us);
    letter.messageId = message.id;
    letter.partition = &partition;
    letter.group = group.isEmpty() ? QByteArray(queueMode) : group;
    letter.transactionId = message.transactionId;
    letter.payload = message.stored;
    letter.encrypted = message.encrypted;
    // 2.x keeps a plain snapshot even of an encrypted queue's message (queen-http.md section 2).
    if (isRaft(m_profile) && !isQueen3(m_profile) && message.encrypted) {
        letter.payload = readable(message);
        letter.encrypted = false;
    }
    letter.headers = message.headers;
    letter.error = error;
    using enum DlqBudget::Filing;
    const auto filing = m_profile >= Profile::Raft27 ? budget.decide(letter, m_letters) : Whole;
    if (!subCluster.has(partition.queue->name)) // each node counts only what it decided itself
        budget.record(filing);
    if (filing == OverTotal || filing == OverQueue)
        return nullptr;
    if (filing == WithoutBody) {
        letter.payload.clear();
        letter.bodyDropped = true;
        letter.encrypted = false;
        letter.error += DlqBudget::errorSuffix;
    }
    letter.listed = listedPayload(m_profile, letter.payload);
    letter.producerSub = message.producerSub;
    letter.retries = retries;
    letter.createdUs = message.createdUs;
    letter.failedUs = us;
    letter.offset = offset;
    return &m_letters.add(std::move(letter));
}

void State::takeAway(const std::vector<DeadLetter *> &rows)
{
    for (DeadLetter *letter : rows) {
        takenRows.push_back(letter->payload);
        m_letters.remove(letter);
    }
}

std::optional<int> State::erase(Partition &partition, const QByteArray &transactionId)
{
    const auto rows = m_letters.at(partition, transactionId);
    if (isRust(m_profile)) {
        if (rows.empty())
            return std::nullopt;
    } else {
        const auto found = partition.offsets.constFind(transactionId);
        if (found == partition.offsets.cend())
            return std::nullopt;
        partition.log[std::size_t(*found)].deleted = true;
        ++partition.deletedCount;
        partition.offsets.erase(found);
    }
    for (DeadLetter *letter : rows)
        m_letters.remove(letter);
    return int(rows.size());
}

State::Moved State::republish(const DeadLetter &letter, const QByteArray &queue, const QByteArray &partition,
                              const QByteArray &transactionId, qint64 us)
{
    Push item{.queue = queue.isEmpty() ? m_letters.listedUnder(*letter.partition->queue).name : queue,
              .partition = partition.isEmpty() ? letter.partition->name : partition,
              .transactionId = transactionId,
              .payload = replayedPayload(letter),
              .headers = letter.headers};
    return {.pushed = push(item, us), .queue = item.queue, .partition = item.partition};
}

} // namespace dlo::practice
