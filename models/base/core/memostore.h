// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/messagememo.h"

#include <QHash>

#include <atomic>
#include <mutex>

namespace dlo {

/*! Carries the results of MessageMemo::keep() from one stage of an action to the next, in memory only. Once it is full,
    further messages are worked out again by each stage. Any thread. */
class MemoStore
{
public:
    static constexpr qsizetype defaultCapacity = qsizetype(256) * 1024 * 1024; //!< bytes

    explicit MemoStore(qsizetype capacity = defaultCapacity)
        : m_capacity(capacity)
    { }

    [[nodiscard]] std::shared_ptr<const MessageMemo::Entries> find(const void *message) const; //!< null: none
    //! Replaces those of \a message, if there is room.
    void put(const void *message, MessageMemo::Entries entries);
    void remove(const void *message);
    [[nodiscard]] qsizetype bytes() const { return m_bytes; } //!< an estimate

private:
    struct Kept
    {
        std::shared_ptr<const MessageMemo::Entries> entries;
        qsizetype bytes = 0;
    };

    const qsizetype m_capacity;
    mutable std::mutex m_mutex;
    QHash<const void *, Kept> m_messages;
    std::atomic<qsizetype> m_bytes = 0;
};

} // namespace dlo
