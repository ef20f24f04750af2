// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenprefetcher.h"

#include <algorithm>
#include <utility>

namespace dlo::queen {

namespace {

QCoro::Task<Result<LetterRows>> noteIfFull(QCoro::Task<Result<LetterRows>> request, qint64 limit,
                                           std::shared_ptr<bool> isFull)
{
    auto rows = co_await std::move(request);
    *isFull = rows && std::ssize(rows->letters) >= limit;
    co_return rows;
}

} // namespace

Prefetcher::Prefetcher(QueenLink *link, LetterQuery query, ReadAhead ahead)
    : m_link(link)
    , m_query(std::move(query))
    , m_mostWidth(ahead == ReadAhead::Allowed ? mostRequests : 0)
{ }

HttpRequest Prefetcher::requestFor(qint64 offset, qint64 limit) const
{
    return {.url = m_link->paths().letters(m_query, limit, offset), .timeout = listTimeout, .stop = m_stop.get_token()};
}

QCoro::Task<Result<LetterRows>> Prefetcher::send(HttpRequest request)
{
    return m_link->get(Ability::ListLetters, std::move(request), &readLetters,
                       [](LetterRows &rows) { return rows.isPartial = true; });
}

//! A short or failed page keeps its place in the window, which bounds the requests beyond the end of the list.
bool Prefetcher::hasRoom() const
{
    const auto pages = std::ssize(m_window);
    if (pages < m_width)
        return true;
    const auto open = std::ranges::count_if(m_window, [](const Pending &page) { return !*page.isFull; });
    return open < m_width && pages < mostBuffered && (pages + 1) * m_pageBytes <= mostPageBytes;
}

void Prefetcher::fillWindow(qint64 offset, qint64 limit)
{
    while (hasRoom() && m_link->http().inFlight() < mostRequests) {
        const auto next = (m_window.empty() ? offset : m_window.back().offset) + m_step;
        if (next > m_lastOffset.value_or(next))
            return;
        auto request = requestFor(next, limit);
        request.maxBody = mostPageBytes;
        const auto isFull = std::make_shared<bool>(false);
        m_window.push_back({.offset = next,
                            .limit = limit,
                            .isFull = isFull,
                            .rows = noteIfFull(send(std::move(request)), limit, isFull)});
    }
}

QCoro::Task<Result<LetterRows>> Prefetcher::rows(qint64 offset, qint64 limit)
{
    using namespace std::chrono_literals;
    constexpr auto longestPause = 10s;
    if (!m_window.empty() && (m_window.front().offset != offset || m_window.front().limit != limit))
        reset();
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const bool prefetched = !m_window.empty();
    auto asked = prefetched ? std::move(m_window.front().rows) : send(requestFor(offset, limit));
    if (prefetched)
        m_window.pop_front();
    fillWindow(offset, limit);
    auto result = co_await std::move(asked);
    if (result) {
        m_pageBytes = result->bytes;
        if (!m_window.empty() && std::ssize(result->letters) >= limit && QueenLink::isOpen(m_link))
            fillWindow(offset, limit);
        co_return result;
    }
    const bool concurrent = prefetched || !m_window.empty();
    reset();
    const Error &error = result.error();
    const bool overloaded = error.kind == ErrorKind::RateLimited || error.httpStatus == 503;
    if (overloaded)
        m_mostWidth /= 2;
    const auto pause = error.retryAfter.value_or(overloaded ? 1s : 0s);
    if (!concurrent || error.kind == ErrorKind::Timeout || pause > longestPause || !QueenLink::isOpen(m_link))
        co_return result;
    co_await m_link->http().wait(pause);
    co_return co_await rows(offset, limit);
}

void Prefetcher::advance(qint64 step, std::optional<qint64> lastOffset)
{
    m_step = step;
    m_lastOffset = lastOffset;
    m_width = m_pageBytes > mostPageBytes / 2 ? 0 : std::min(m_width + 1, m_mostWidth);
}

void Prefetcher::reset()
{
    m_width = 0;
    m_window.clear();
    std::exchange(m_stop, {}).request_stop();
}

} // namespace dlo::queen
