// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/blockbuilder.h"

#include "base/core/job.h"
#include "brokers/blocks/letterentry.h"
#include "brokers/letterreader.h"
#include "base/core/errorcode.h"

namespace dlo {

BlockBuilder::BlockBuilder(const LetterQuery &query, std::shared_ptr<BlockMemory> memory)
    : m_pages(query)
    , m_memory(std::move(memory))
    , m_isFiltered(query.group || query.range.since || query.range.until)
{ }

QCoro::Task<Result<LetterPage>> BlockBuilder::add(LetterPage page, std::function<void(LetterPage &)> prepare)
{
    constexpr qsizetype small = qsizetype(64) * 1024; // a larger page is packed on a worker
    if (page.isProvisional) {
        if (!page.packed)
            co_await onWorker([&page] {
                page.packed
                    = std::make_shared<std::vector<LetterEntry>>(LetterEntry::ofAll(std::exchange(page.letters, {})));
            });
        co_return page;
    }
    qsizetype bytes = 0;
    for (const auto &letter : page.letters)
        bytes += LetterBlock::contentSize(letter);
    // Rows, IDs and indexes are never spilled, so room is kept for those of all letters that are known to come.
    constexpr qint64 residentPerLetter = 256;
    m_expected = std::max(m_pages.read(), page.total.value_or(m_expected));
    const bool isBeyond = m_expected > (m_memory->limit - m_memory->used) / residentPerLetter;
    const auto spill = isBeyond && std::ranges::all_of(page.letters, m_memory->maySpill) ? m_memory->spill : nullptr;
    m_memory->isExceeded = m_memory->isExceeded || (isBeyond && !spill);
    const auto pack = [&] {
        unpack(page);
        if (prepare)
            prepare(page);
        if (m_pages.take(page))
            page.packed = std::make_shared<std::vector<LetterEntry>>(
                LetterEntry::ofAll(std::exchange(page.letters, {}), spill.get()));
    };
    if (page.packed && !isBeyond && !m_isFiltered)
        m_pages.count(std::ssize(*page.packed));
    else if (bytes <= small && !spill && !page.packed && !prepare)
        pack();
    else
        co_await onWorker(pack);
    if (!page.packed)
        co_return fail({.kind = ErrorKind::Malformed, .code = ErrorCode::EndlessPages});
    for (const auto &entry : *page.packed)
        m_memory->used += entry.at() == 0 ? entry.block().memory() : 0;
    co_return page;
}

} // namespace dlo
