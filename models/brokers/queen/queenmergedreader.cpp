// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenmergedreader.h"

#include "base/core/job.h"
#include "brokers/blocks/blockbuilder.h"
#include "brokers/queen/queenrouting.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace dlo::queen {

QueenMergedReader::QueenMergedReader(QueenLink *link, QueenCatalogue *catalogue, LetterQuery query, Open open)
    : m_link(link)
    , m_catalogue(catalogue)
    , m_query(std::move(query))
    , m_open(std::move(open))
{ }

QCoro::Task<Result<void>> QueenMergedReader::openParts()
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const auto listed = co_await m_catalogue->recentList();
    if (!listed && (isCancelled(listed) || isLinkError(listed.error())))
        co_return fail(listed.error());
    LetterQuery part = m_query;
    m_readsAllQueues = !listed; // without the names of the hidden queues, only that list is complete
    if (m_readsAllQueues) {
        part.queue.reset();
        m_parts.push_back({m_open(part)});
        co_return {};
    }
    const QString source = m_query.queue.value_or(QString());
    for (const QString &name : listed->withHidden(source, m_query.group)) {
        part.queue = name;
        m_parts.push_back({m_open(part)});
    }
    co_return {};
}

//! Takes the letters that no unread row can be newer than.
LetterPage QueenMergedReader::takePage()
{
    const auto timeOf = [](const DeadLetter &letter) { return letter.failedAt.value_or(0); };
    EpochMs horizon = std::numeric_limits<EpochMs>::min();
    for (const Part &part : m_parts) {
        if (part.reader->atEnd())
            continue;
        horizon = part.letters.empty() ? std::numeric_limits<EpochMs>::max()
                                       : std::max(horizon, timeOf(*std::ranges::min_element(part.letters, {}, timeOf)));
    }
    LetterPage page = std::exchange(m_page, {});
    page.total = m_readsAllQueues ? std::nullopt : std::optional<qint64>(0);
    for (Part &part : m_parts) {
        for (DeadLetter &letter : std::exchange(part.letters, {})) {
            if (letter.address.queue == m_query.queue)
                (timeOf(letter) >= horizon ? page.letters : part.letters).push_back(std::move(letter));
        }
        page.total = page.total && part.total ? std::optional(*page.total + *part.total) : std::nullopt;
        if (!part.reader->atEnd())
            page.next = LetterCursor();
    }
    std::ranges::stable_sort(page.letters, std::greater(), timeOf);
    return page;
}

QCoro::Task<Result<LetterPage>> QueenMergedReader::fill(std::shared_ptr<BlockBuilder> blocks)
{
    if (m_parts.empty()) {
        if (const auto opened = co_await openParts(); !opened)
            co_return fail(opened.error());
    }
    if (m_parts.size() == 1 && !m_readsAllQueues)
        co_return co_await m_parts.front().reader->nextPacked(blocks);
    for (Part &part : m_parts) {
        if (!part.letters.empty() || part.reader->atEnd())
            continue;
        auto page = co_await part.reader->next();
        if (!page)
            co_return page;
        part.letters = std::move(page->letters);
        part.total = page->total;
        std::ranges::copy(page->unreadable, std::back_inserter(m_page.unreadable));
        std::ranges::copy(page->holes, std::back_inserter(m_page.holes));
    }
    LetterPage page = co_await onWorker([this] { return takePage(); });
    if (blocks)
        co_return co_await blocks->add(std::move(page));
    co_return page;
}

} // namespace dlo::queen
