// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/memostore.h"

#include <QVarLengthArray>

#include <utility>

namespace dlo {

namespace {

//! The result of one entry is often the input of the next, and counts once.
qsizetype bytesOfEntries(const MessageMemo::Entries &entries)
{
    constexpr qsizetype perEntry = 400;
    qsizetype bytes = perEntry * std::ssize(entries);
    QVarLengthArray<const char *, 2 * MessageMemo::mostEntries> counted;
    for (const MessageMemo::Entry &entry : entries) {
        for (const QByteArrayView each : {QByteArrayView(entry.input), entry.held.value_or(QByteArrayView())}) {
            if (!counted.contains(each.data())) {
                counted += each.data();
                bytes += each.size();
            }
        }
    }
    return bytes;
}

} // namespace

std::shared_ptr<const MessageMemo::Entries> MemoStore::find(const void *message) const
{
    if (m_bytes == 0)
        return nullptr;
    const std::scoped_lock lock(m_mutex);
    return m_messages.value(message).entries;
}

void MemoStore::put(const void *message, MessageMemo::Entries entries)
{
    const qsizetype size = bytesOfEntries(entries);
    Kept kept{std::make_shared<const MessageMemo::Entries>(std::move(entries)), size};
    const std::scoped_lock lock(m_mutex);
    const auto earlier = m_messages.constFind(message);
    const qsizetype total = m_bytes + size - (earlier == m_messages.cend() ? 0 : earlier->bytes);
    if (total > m_capacity)
        return;
    m_bytes = total;
    std::swap(m_messages[message], kept);
}

void MemoStore::remove(const void *message)
{
    if (m_bytes == 0)
        return;
    const std::scoped_lock lock(m_mutex);
    m_bytes -= m_messages.take(message).bytes;
}

} // namespace dlo
