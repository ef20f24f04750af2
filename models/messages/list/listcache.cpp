// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/listcache.h"

#include <algorithm>
#include <utility>

namespace dlo {

void ListCache::add(CachedList list)
{
    constexpr size_t maxLists = 50;
    if (list.letters->size() > maxMessages || list.bytes > maxBytes)
        return;
    m_lists.push_front(std::move(list));
    size_t lists = 0;
    size_t messages = 0;
    qint64 bytes = 0;
    m_lists.remove_if([&](const CachedList &each) {
        messages += each.letters->size();
        bytes += each.bytes;
        return ++lists > maxLists || messages > maxMessages || bytes > maxBytes;
    });
}

std::optional<CachedList> ListCache::take(const LetterQuery &query)
{
    const auto found = std::ranges::find(m_lists, query, &CachedList::query);
    if (found == m_lists.end())
        return std::nullopt;
    CachedList list = std::move(*found);
    m_lists.erase(found);
    return list;
}

void ListCache::remove(const QString &queue)
{
    m_lists.remove_if([&queue](const CachedList &list) { return list.query.queue.value_or(queue) == queue; });
}

} // namespace dlo
