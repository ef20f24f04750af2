// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/lettersorter.h"
#include "messages/groups/chunks.h"

#include <QElapsedTimer>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

class QThreadPool;

namespace dlo {

/*! Carries a LetterSorter out on many letters, once: in pieces, which idle threads of a pool take part in. What was
   found so far can be had long before the end. Made and asked on one thread, run() on another. */
class LetterOrdering
{
public:
    using Letters = LetterStore::Snapshot;
    using Rows = LetterSorter::Rows;
    //! Whether and when what was found so far is wanted.
    struct Early
    {
        bool wanted = false;
        std::chrono::milliseconds after = {}; //!< and not before
        Rows first = {}; //!< rows that are looked at before all others
    };

    //! \a from: the first row that is looked at.
    LetterOrdering(LetterSorter sorter, Letters letters, Early early, qsizetype from = 0);

    //! On a worker of \a pool; returns when all is done or cancel() was called. Calls \a offered on that thread
    //! whenever takeEarly() has something.
    void run(QThreadPool &pool, const std::function<void()> &offered);
    void cancel() { m_cancelled = true; } //!< any thread; run() returns soon

    //! Rows found so far, in order; nothing when it was taken already. The next ones are not made before.
    [[nodiscard]] std::optional<Rows> takeEarly();
    [[nodiscard]] std::optional<Rows> takeAll(); //!< nothing: it was cancelled
    [[nodiscard]] qsizetype untested() const { return m_untested; }

private:
    static constexpr size_t piece = 256; //!< letters

    void searchPiece(const Chunk &chunk);
    void offerEarly(const std::function<void()> &offered);
    void finish();
    [[nodiscard]] Rows foundSoFar() const;

    LetterSorter m_sorter;
    Letters m_letters;
    size_t m_from;
    Early m_early;
    std::atomic_bool m_cancelled = false;
    std::atomic<qsizetype> m_untested = 0;
    std::vector<Rows> m_found; //!< of each piece
    std::unique_ptr<std::atomic_bool[]> m_done; //!< of each piece
    Rows m_foundFirst; //!< of Early::first
    QElapsedTimer m_since;
    qint64 m_nextEarly = 0; //!< milliseconds
    size_t m_offered = 0; //!< rows
    std::mutex m_mutex; //!< of what follows
    std::optional<Rows> m_soFar;
    std::optional<Rows> m_all;
};

} // namespace dlo
