// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterordering.h"

#include <QThreadPool>
#include <QThread>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr qint64 betweenEarly = 150; //!< milliseconds
constexpr qint64 restAfterEarly = 5; //!< times what making it took

} // namespace

LetterOrdering::LetterOrdering(LetterSorter sorter, Letters letters, Early early, qsizetype from)
    : m_sorter(std::move(sorter))
    , m_letters(std::move(letters))
    , m_from(size_t(from))
    , m_early(std::move(early))
    , m_found((m_letters->size() - m_from + piece - 1) / piece)
    , m_done(std::make_unique<std::atomic_bool[]>(m_found.size()))
{
    m_nextEarly = m_early.after.count();
}

void LetterOrdering::run(QThreadPool &pool, const std::function<void()> &offered)
{
    m_since.start();
    for (const quint32 row : m_early.wanted ? m_early.first : Rows()) {
        if (!m_cancelled && m_sorter.test((*m_letters)[row]) == Observed::Yes)
            m_foundFirst.push_back(row);
    }
    const QThread *const own = QThread::currentThread();
    forEachChunk(pool, chunksOfSize(m_letters->size() - m_from, piece), [&](const Chunk &chunk) {
        if (m_cancelled)
            return;
        searchPiece(chunk);
        if (QThread::currentThread() == own)
            offerEarly(offered);
    });
    finish();
}

void LetterOrdering::searchPiece(const Chunk &chunk)
{
    qsizetype untested = 0;
    m_found[chunk.number] = m_sorter.filter(*m_letters, m_from + chunk.from, m_from + chunk.to, m_cancelled, untested);
    m_untested += untested;
    m_done[chunk.number].store(true, std::memory_order_release);
    QThread::yieldCurrentThread(); // all cores search: the window is not to wait for the end of a time slice
}

LetterOrdering::Rows LetterOrdering::foundSoFar() const
{
    Rows rows = m_foundFirst;
    for (size_t number = 0; number < m_found.size(); ++number) {
        if (m_done[number].load(std::memory_order_acquire))
            rows.insert(rows.end(), m_found[number].begin(), m_found[number].end());
    }
    std::ranges::sort(rows);
    const auto again = std::ranges::unique(rows);
    rows.erase(again.begin(), again.end());
    return rows;
}

void LetterOrdering::offerEarly(const std::function<void()> &offered)
{
    const qint64 began = m_since.elapsed();
    if (!m_early.wanted || m_cancelled || began < m_nextEarly)
        return;
    {
        const std::scoped_lock lock(m_mutex);
        if (m_soFar)
            return; // nobody has time for it
    }
    Rows rows = foundSoFar();
    if (rows.size() > m_offered) {
        m_offered = rows.size();
        m_sorter.sort(rows, *m_letters, m_cancelled);
        {
            const std::scoped_lock lock(m_mutex);
            m_soFar = std::move(rows);
        }
        offered();
    }
    const qint64 now = m_since.elapsed();
    m_nextEarly = now + std::max(betweenEarly, restAfterEarly * (now - began));
}

void LetterOrdering::finish()
{
    if (m_cancelled)
        return;
    size_t count = 0;
    for (const Rows &found : m_found)
        count += found.size();
    Rows rows;
    rows.reserve(count);
    for (const Rows &found : m_found)
        rows.insert(rows.end(), found.begin(), found.end());
    m_sorter.sort(rows, *m_letters, m_cancelled);
    const std::scoped_lock lock(m_mutex);
    m_soFar.reset(); // nobody needs it any more
    if (!m_cancelled)
        m_all = std::move(rows);
}

std::optional<LetterOrdering::Rows> LetterOrdering::takeEarly()
{
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_soFar, std::nullopt);
}

std::optional<LetterOrdering::Rows> LetterOrdering::takeAll()
{
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_all, std::nullopt);
}

} // namespace dlo
