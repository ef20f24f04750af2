// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "messages/list/letterstore.h"

#include <list>
#include <optional>

namespace dlo {

//! A complete list that is no longer shown.
struct CachedList
{
    LetterQuery query = {};
    LetterStore::Snapshot letters = nullptr;
    qint64 bytes = 0;
    EpochMs startedAt = 0;
    EpochMs readAt = 0;
    qint64 unreadable = 0;
    std::optional<qint64> unseen = std::nullopt;
    UnseenReason unseenReason = UnseenReason::Hidden;
};

//! The lists that were shown last, in memory only. Plain C++.
class ListCache
{
public:
    static constexpr size_t maxMessages = 100'000; //!< of all lists together, like the next
    static constexpr qint64 maxBytes = qint64(256) * 1024 * 1024;

    void add(CachedList list); //!< drops the oldest ones to make room
    [[nodiscard]] std::optional<CachedList> take(const LetterQuery &query);
    void remove(const QString &queue); //!< every list that covers it
    void clear() { m_lists.clear(); }

private:
    std::list<CachedList> m_lists; //!< newest first
};

} // namespace dlo
