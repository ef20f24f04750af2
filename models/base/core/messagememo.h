// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <memory>
#include <vector>

namespace dlo {

/*! While one exists, its thread decodes and indexes the same bytes only once, so that a fix and all its checks share
    that work. Make one on the stack around the work on a single message, and never across a co_await. An inner one
    joins the outer one. What it holds may be decrypted, and ends with it. */
class MessageMemo
{
public:
    MessageMemo() { ++depth; }
    ~MessageMemo()
    {
        if (--depth == 0) {
            entries.clear();
            inputBytes = 0;
        }
    }
    Q_DISABLE_COPY_MOVE(MessageMemo)

    /*! The result of compute(input), which must depend only on \a input and \a key. Each call site has its own results.
        \a input may be raw data: \a compute then gets a copy, to which the result may refer. */
    template <typename Key, typename Compute>
    [[nodiscard]] static auto get(const QByteArray &input, const Key &key, const Compute &compute)
    {
        using Stored = std::pair<Key, decltype(compute(input))>;
        static char site = 0;
        if (depth == 0)
            return compute(input);
        const QByteArray *equal = nullptr;
        for (const Entry &entry : entries) {
            const bool isSameCall
                = entry.site == &site && static_cast<const Stored *>(entry.stored.get())->first == key;
            if (entry.input.size() != input.size() || (equal && !isSameCall)
                || (entry.input.constData() != input.constData() && entry.input != input))
                continue;
            if (isSameCall)
                return static_cast<const Stored *>(entry.stored.get())->second;
            equal = &entry.input;
        }
        const qsizetype bytes = inputBytes + (equal ? 0 : input.size());
        if (bytes > mostBytes || entries.size() >= mostEntries)
            return compute(input);
        inputBytes = bytes;
        QByteArray own = equal ? *equal : input;
        if (own.capacity() == 0)
            own.detach();
        const auto stored = std::make_shared<const Stored>(key, compute(own));
        entries.push_back({&site, std::move(own), stored});
        return stored->second;
    }

    static constexpr qsizetype mostBytes = qsizetype(16) * 1024 * 1024; //!< of input; beyond these, nothing is kept
    static constexpr size_t mostEntries = 128;

private:
    struct Entry
    {
        const char *site;
        QByteArray input;
        std::shared_ptr<const void> stored;
    };

    static inline thread_local int depth = 0;
    static inline thread_local std::vector<Entry> entries;
    static inline thread_local qsizetype inputBytes = 0;
};

} // namespace dlo
