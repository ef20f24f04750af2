// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterpages.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <functional>

namespace dlo {

class SpillFile;

//! The memory of one list. Payloads and headers beyond its limit go into a file. GUI thread.
struct BlockMemory
{
    qint64 limit = 0; //!< bytes
    std::shared_ptr<SpillFile> spill = nullptr;
    std::function<bool(const DeadLetter &)> maySpill = {};
    qint64 used = 0;
    bool isExceeded = false; //!< by letters that may not be spilled
};

//! What a reader fills in one pass: blocks with each letter of the query once. GUI thread, one page at a time.
class BlockBuilder
{
public:
    BlockBuilder(const LetterQuery &query, std::shared_ptr<BlockMemory> memory);

    //! Returns \a page with its letters in LetterPage::packed. The caller keeps the builder alive.
    //! \a prepare runs on the worker that then packs the page. It must not change what may be spilled.
    QCoro::Task<Result<LetterPage>> add(LetterPage page, std::function<void(LetterPage &)> prepare = {});
    [[nodiscard]] const LetterPages &pages() const { return m_pages; } //!< not during add()

private:
    LetterPages m_pages;
    std::shared_ptr<BlockMemory> m_memory;
    bool m_isFiltered;
    qint64 m_expected = 0; //!< letters
};

} // namespace dlo
