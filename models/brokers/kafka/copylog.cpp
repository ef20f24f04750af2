// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/copylog.h"

#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"

#include <algorithm>
#include <ranges>

namespace dlo::kafka {

namespace {

//! The part of a redrive ID that names the original's topic, partition and offset. Empty if the ID has none.
QString positionInRedriveId(const QString &id)
{
    return id.count(u'.') >= 2 ? id.section(u'.', 0, 1) : QString();
}

} // namespace

OffsetRange CopyLog::newestUnread(const OffsetRange &range, qint64 most) const
{
    OffsetRange unread = range;
    if (const auto read = m_read.constFind(range.partition); read != m_read.cend()) {
        for (const auto &[begin, end] : *read | std::views::reverse) {
            if (end < unread.end) {
                unread.begin = std::max(unread.begin, end);
                break;
            }
            unread.end = std::min(unread.end, begin);
        }
    }
    unread.begin = std::min(std::max(unread.begin, unread.end - most), unread.end);
    return unread;
}

std::vector<RedriveSearch::Copy> CopyLog::candidates(const PushItem &item) const
{
    std::vector<RedriveSearch::Copy> found;
    if (m_copies.empty())
        return found;
    for (const QString &key : {item.redrivenFrom, positionInRedriveId(item.transactionId)}) {
        for (auto [at, end] = m_index.equal_range(key); at != end; ++at)
            found.push_back(m_copies[*at]);
    }
    return found;
}

void CopyLog::add(const Record &record)
{
    RedriveSearch::Copy copy;
    for (const RecordHeader &header : record.headers) {
        const QLatin1StringView name(header.name);
        if (!header.value)
            continue;
        if (name == redriveIdHeader)
            copy.id = QString::fromUtf8(*header.value);
        else if (name == redrivenFromHeader)
            copy.from = QString::fromUtf8(*header.value);
        else if (name == redrivenAtHeader)
            copy.sentAt = header.value->toLongLong();
        else if (name == redriveCountHeader)
            copy.redrives = header.value->toInt();
    }
    if (copy.id.isEmpty())
        return;
    if (copy.sentAt <= 0)
        copy.sentAt = record.timestamp.value_or(0);
    for (const QString &key : {copy.from, positionInRedriveId(copy.id)}) {
        if (!key.isEmpty())
            m_index.insert(key, m_copies.size());
    }
    m_copies.push_back(std::move(copy));
}

void CopyLog::noteRead(const std::vector<OffsetRange> &ranges, qint64 records)
{
    qint64 offsets = 0;
    for (const OffsetRange &range : ranges) {
        qint64 &end = m_read[range.partition][range.begin];
        end = std::max(end, range.end);
        offsets += range.end - range.begin;
    }
    m_hasHoles = m_hasHoles || records < offsets;
}

} // namespace dlo::kafka
