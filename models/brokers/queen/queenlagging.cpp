// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenlagging.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queentemporarygroup.h"

#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr qint64 largestLagFigure = qint64(1) << 40;

//! Differs between two neighbouring messages if a cursor stands between them.
std::pair<std::optional<qint64>, bool> consumptionOf(const JsonValue &row)
{
    JsonMembers members(row);
    const QString status = textIn(members, "status");
    return {members.object("busStatus").count("consumedBy"), status == "completed"_L1 || status == "dead_letter"_L1};
}

} // namespace

std::optional<EpochMs> LaggingPartition::leasedAt() const
{
    const QUuid id = QUuid::fromString(lease);
    if (id.data3 >> 12 != 7)
        return std::nullopt;
    // A long poll makes its ID before the message arrives.
    return std::max(createdAt, ((EpochMs(id.data1) << 16) | id.data2) + zoneOffset);
}

Result<std::vector<LaggingPartition>> readLagging(const QByteArray &body, Generation /*generation*/)
{
    constexpr std::size_t maxRows = 5000;
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isArray())
        return fail(wrongMember(u"lagging"_s));
    std::vector<LaggingPartition> rows;
    QHash<QString, int> inQueue;
    QHash<std::pair<QString, QString>, int> inPartition;
    for (const JsonValue &row : answer->root().elements()) {
        JsonMembers members(row);
        const Blockage place{.queue = textIn(members, "queue_name"),
                             .group = textIn(members, "consumer_group"),
                             .partition = textIn(members, "partition_name"),
                             .waiting = members.count("offset_lag")};
        const auto createdAt = members.time("oldest_unconsumed_at");
        const auto age = members.count("time_lag_seconds");
        if (place.queue.isEmpty() || place.group.isEmpty() || !createdAt || !age || place.waiting <= 0
            || std::max(age, place.waiting) > largestLagFigure || temporarygroup::isTemporary(place.group))
            continue;
        rows.push_back(
            {.place = place, .createdAt = *createdAt, .ageMs = *age * 1000, .lease = textIn(members, "worker_id")});
        ++inQueue[place.queue];
        ++inPartition[{place.queue, place.partition}];
    }
    if (rows.size() > maxRows) {
        std::ranges::sort(rows, {}, [&inQueue](const LaggingPartition &row) {
            return std::tuple(row.lease.isEmpty(), inQueue.value(row.place.queue), row.createdAt);
        });
        rows.resize(maxRows);
    }
    for (LaggingPartition &row : rows) {
        row.isAloneInQueue = inQueue.value(row.place.queue) == 1;
        row.isAloneInPartition = inPartition.value({row.place.queue, row.place.partition}) == 1;
    }
    return rows;
}

Result<QueueActivity> readActivity(const QByteArray &body, Generation /*generation*/)
{
    auto list = JsonList::read(body, "partitions");
    if (!list)
        return fail(list.error());
    const qint64 leaseSeconds = list->members.object("queue").object("config").count("leaseTime").value_or(0);
    QueueActivity activity{.leaseMs = std::min(leaseSeconds, largestLagFigure) * 1000};
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        activity.partitions.insert(textIn(members, "name"),
                                   {.deliveredAt = members.time("lastActivity"),
                                    .consumed = members.object("cursor").count("totalConsumed"),
                                    .messages = members.object("messages").count("total")});
    }
    return activity;
}

Result<BlockingMessage> readFirstWaiting(const QByteArray &body, Generation generation, EpochMs createdAt,
                                         qint64 pushed, qint64 skip)
{
    const auto list = JsonList::read(body, "messages");
    auto page = readLetters(body, generation);
    if (!list || !page)
        return fail(list ? page.error() : list.error());
    if (page->letters.empty() || !page->unreadable.empty())
        return BlockingMessage(std::unexpect, NoBlockingMessage::NotListed);
    const auto &rows = list->rows;
    std::vector<std::size_t> candidates;
    for (auto at = std::size_t(skip); at < rows.size() && qint64(at) <= skip + pushed; ++at) {
        if (page->letters[at].enqueuedAt == createdAt)
            candidates.push_back(at);
    }
    if (candidates.size() > 1) {
        std::erase_if(candidates, [&rows](std::size_t at) {
            return at + 1 < rows.size() && consumptionOf(rows[at]) == consumptionOf(rows[at + 1]);
        });
    }
    if (candidates.size() != 1)
        return BlockingMessage(std::unexpect,
                               candidates.empty() ? NoBlockingMessage::NotListed : NoBlockingMessage::Ambiguous);
    DeadLetter message = std::move(page->letters[candidates.front() - std::size_t(skip)]);
    message.messageId = std::exchange(message.rowId, {});
    message.unknownFields.clear();
    return BlockingMessage(std::move(message));
}

} // namespace dlo::queen
