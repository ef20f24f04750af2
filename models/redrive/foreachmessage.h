// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/chunks.h"

namespace dlo {

//! Calls \a work with each index below \a count, on all free cores. For a worker.
template <typename Work>
void forEachMessage(size_t count, const Work &work)
{
    constexpr size_t roundSize = 2048; // the pool's other jobs get their turn after each
    constexpr size_t chunkSize = 32;
    for (const Chunk &round : chunksOfSize(count, roundSize)) {
        const std::vector<Chunk> chunks = chunksOfSize(round.to - round.from, chunkSize);
        forEachChunk(*QThreadPool::globalInstance(), chunks, [&](const Chunk &chunk) {
            for (size_t at = chunk.from; at < chunk.to; ++at)
                work(round.from + at);
        });
    }
}

} // namespace dlo
