// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHashFunctions>

#include <algorithm>
#include <array>
#include <mutex>
#include <unordered_set>
#include <vector>

namespace dlo {

//! Values that are computed for the rows of one block. Equal values are stored once, and live as long as it. Any
//! thread.
template <typename Value>
class RowCache
{
public:
    //! What a value depends on besides its row. Only the latest few are cached.
    using Context = std::array<quint64, 4>;

    //! Calls \a compute, without a lock, unless the value is known.
    template <typename Compute>
    [[nodiscard]] const Value &get(const Context &context, quint32 row, const Compute &compute)
    {
        std::unique_lock lock(m_mutex);
        if (row < m_preset.size() && m_preset[row])
            return *m_preset[row];
        if (const Value *known = slot(rowsOf(context), row))
            return *known;
        lock.unlock();
        Value value = compute();
        lock.lock();
        return *(slot(rowsOf(context), row) = &*m_distinct.insert(std::move(value)).first);
    }

    //! For every context, of a row that stands in for a message which is not kept.
    void preset(quint32 row, const Value &value)
    {
        const std::scoped_lock lock(m_mutex);
        slot(m_preset, row) = &*m_distinct.insert(value).first;
    }

private:
    using Rows = std::vector<const Value *>;
    struct Hash
    {
        size_t operator()(const Value &value) const { return qHashMulti(0, value); }
    };

    static const Value *&slot(Rows &rows, quint32 row)
    {
        if (row >= rows.size())
            rows.resize(row + 1);
        return rows[row];
    }

    Rows &rowsOf(const Context &context)
    {
        constexpr size_t mostContexts = 6;
        const auto found = std::ranges::find(m_contexts, context, &std::pair<Context, Rows>::first);
        if (found != m_contexts.end()) {
            std::rotate(m_contexts.begin(), found, found + 1);
        } else {
            if (m_contexts.size() == mostContexts)
                m_contexts.pop_back();
            m_contexts.emplace(m_contexts.begin(), context, Rows());
        }
        return m_contexts.front().second;
    }

    std::mutex m_mutex;
    std::unordered_set<Value, Hash> m_distinct;
    Rows m_preset;
    std::vector<std::pair<Context, Rows>> m_contexts; //!< the most recently used first
};

} // namespace dlo
