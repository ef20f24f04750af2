// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenoffsets.h"

#include "brokers/queen/queenjson.h"
#include "base/json/jsonwrite.h"

#include <QDateTime>

#include <algorithm>

namespace dlo::queen {

QByteArray writePositions(const QString &queue, const QString &group, const QStringList &partitions)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "consumerGroup", group);
    body += R"(,"entries":[)";
    for (const QString &partition : partitions) {
        body += body.endsWith('[') ? "{" : ",{";
        jsonwrite::appendMember(body, "queue", queue);
        jsonwrite::appendMember(body, "partition", partition);
        body += '}';
    }
    return body + "]}";
}

Result<Offsets> readPositions(const QByteArray &body, Generation /*generation*/)
{
    return JsonList::read(body, "entries").transform([](const JsonList &list) {
        Offsets positions;
        for (const JsonValue &row : list.rows) {
            const JsonMembers members(row);
            if (const auto offset = boundedCount(members, "offset"))
                positions.insert(textIn(members, "partition"), *offset);
        }
        return positions;
    });
}

void ReceiptLog::note(const std::vector<Destination> &to, const QByteArray &response)
{
    constexpr EpochMs longestRequestMs = 60'000;
    if (to.empty() || !m_queues.contains(to.front().queue))
        return;
    const auto answer = JsonAnswer::read(response);
    const JsonValue root = answer ? answer->root() : JsonValue();
    const auto items = root.isArray() ? root.elements() : std::vector{JsonMembers(root).value("replayedAs")};
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    auto &ends = m_queues[to.front().queue];
    for (std::size_t at = 0; at < to.size(); ++at) {
        const QString partition = to[at].partition.isEmpty() ? QString(unnamedPartition) : to[at].partition;
        const JsonMembers item(at < items.size() ? items[at] : JsonValue());
        const End last = ends.take(partition); // without a new offset, the last copy may be anywhere
        const auto offset = textIn(item, "status") == u"queued" ? boundedCount(item, "offset") : std::nullopt;
        // Responses can overtake each other, but an old offset may be from before the queue was deleted.
        if (offset)
            ends.insert(partition, {std::max(*offset + 1, now - last.at < longestRequestMs ? last.offset : 0), now});
    }
}

QMap<QString, Offsets> ReceiptLog::endsSince(EpochMs time) const
{
    QMap<QString, Offsets> found;
    for (const auto &[queue, ends] : m_queues.asKeyValueRange()) {
        for (const auto &[partition, end] : ends.asKeyValueRange()) {
            if (end.at >= time)
                found[queue].insert(partition, end.offset);
        }
    }
    return found;
}

} // namespace dlo::queen
