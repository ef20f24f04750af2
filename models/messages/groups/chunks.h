// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QRunnable>
#include <QSemaphore>
#include <QThreadPool>

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace dlo {

//! A stretch of a list that one thread works on.
struct Chunk
{
    size_t number = 0;
    size_t from = 0;
    size_t to = 0; //!< behind the last
};

[[nodiscard]] inline std::vector<Chunk> chunksOfSize(size_t count, size_t size)
{
    std::vector<Chunk> chunks;
    chunks.reserve(count / size + 1);
    for (size_t from = 0; from < count; from += size)
        chunks.push_back({.number = chunks.size(), .from = from, .to = std::min(from + size, count)});
    return chunks;
}

//! \a count rows in stretches for the threads of \a pool, a few for each, as they are not all equally quick.
[[nodiscard]] inline std::vector<Chunk> chunksOf(size_t count, const QThreadPool &pool)
{
    constexpr size_t least = 4096;
    constexpr size_t forEachThread = 4;
    const size_t wanted = size_t(std::max(pool.maxThreadCount(), 1)) * forEachThread;
    return chunksOfSize(count, std::max(least, (count + wanted - 1) / wanted));
}

/*! Calls \a work for each chunk, on this thread and on those of \a pool that are free, and returns when all is done.
   May be called on a thread of the pool: it waits for nothing but chunks that were begun. */
template <typename Work>
void forEachChunk(QThreadPool &pool, const std::vector<Chunk> &chunks, const Work &work)
{
    std::atomic<size_t> next = 0;
    const auto done = std::make_shared<QSemaphore>();
    const auto takeChunks = [&] {
        for (size_t at = next++; at < chunks.size(); at = next++)
            work(chunks[at]);
    };
    const auto help = [&takeChunks, done] {
        takeChunks();
        // Whoever waits may be quicker away than release() comes to its end, and this lambda with it.
        const auto last = done; // NOLINT(performance-unnecessary-copy-initialization)
        last->release();
    };
    std::vector<std::unique_ptr<QRunnable>> helpers;
    const auto most = std::min(size_t(std::max(pool.maxThreadCount(), 1)), chunks.size());
    helpers.reserve(most);
    for (size_t i = 1; i < most; ++i) {
        std::unique_ptr<QRunnable> helper(QRunnable::create(help));
        helper->setAutoDelete(false);
        if (!pool.tryStart(helper.get()))
            break;
        helpers.push_back(std::move(helper));
    }
    takeChunks();
    for (const auto &helper : helpers) {
        if (!pool.tryTake(helper.get())) // it has begun
            done->acquire();
    }
}

} // namespace dlo
