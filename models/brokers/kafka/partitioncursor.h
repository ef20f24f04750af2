// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/letterwindow.h"
#include "brokers/kafka/topiccensus.h"
#include "brokers/blocks/letterentry.h"

#include <deque>

namespace dlo::kafka {

//! Goes backward through one partition. Kafka reads only forward, so it asks for windows, which grow from a small one.
class PartitionCursor
{
public:
    //! \a wanted is not empty. \a firstWindow is in offsets, \a windowBytes in LetterWindow::Part::bytes.
    PartitionCursor(OffsetRanges wanted, qint64 firstWindow, qint64 windowBytes)
        : m_unread(std::move(wanted))
        , m_window(firstWindow)
        , m_windowBytes(windowBytes)
    { }

    [[nodiscard]] bool hasLetter() const { return m_buffered > 0; }
    //! Nothing can be said about the next letter before a window is read.
    [[nodiscard]] bool isStarved() const { return m_buffered == 0 && !m_unread.isEmpty(); }
    //! At most three windows are requested or buffered.
    [[nodiscard]] bool wantsWindow() const;

    //! Only if wantsWindow(). The window ends where the last requested one begins.
    [[nodiscard]] OffsetRange requestWindow();
    //! In the order of the requests.
    void takeWindow(const OffsetRange &range, LetterWindow::Part part);
    //! \a part is the beginning of \a range, which had too many bytes.
    void shrinkWindow(const OffsetRange &range, const LetterWindow::Part &part);
    //! The windows that were not taken will be requested again.
    void forgetRequests() { m_requested.clear(); }

    //! Only if hasLetter(), like take().
    [[nodiscard]] EpochMs nextTime() const { return m_chunks.front()->failedAt(nextRow()).value_or(0); }
    [[nodiscard]] LetterEntry take();

private:
    [[nodiscard]] quint32 nextRow() const { return m_chunks.front()->size() - 1 - m_taken; }

    OffsetRanges m_unread;
    std::vector<qint64> m_requested; //!< where each pending window begins
    qint64 m_window;
    qint64 m_windowBytes;
    std::deque<std::shared_ptr<const LetterBlock>> m_chunks; //!< the newest chunk first, and its newest letter last
    quint32 m_taken = 0; //!< of the first chunk
    qint64 m_buffered = 0;
    qint64 m_lastYield = 0; //!< letters of the last window
};

} // namespace dlo::kafka
