// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of QueenClient that reads lists of dead letters, page by page.

#include "brokers/queen/queenclient.h"

#include "core/offload.h"

#include <QPointer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr int serverError = 500; //!< HTTP

} // namespace

//! One row that the broker cannot read spoils the answer to the whole page: then smaller and smaller pages are read up
//! to that row, it is left out, and after it they grow again.
QCoro::Task<Result<LetterPage>> QueenClient::lettersAsTold(LetterQuery query, LetterCursor cursor)
{
    const QPointer<QueenClient> alive(this);
    PageSize size = cursor.rows > 0 ? m_pageSize.narrowedTo(cursor.rows) : m_pageSize;
    qint64 failedAt = 0; // further up than the cursor, where rows have left
    for (;;) {
        auto page = co_await readPage(query, cursor, size, &failedAt);
        if (!alive)
            co_return page;
        if (page) {
            if (page->next && size.rows * 2 < m_pageSize.rows)
                page->next->rows = size.rows * 2;
            co_return page;
        }
        // The C++ broker always sends all.
        if (page.error().httpStatus != serverError || m_generation == Generation::Cpp015)
            co_return page;
        if (size.rows == 1)
            co_return co_await pastHole(query, failedAt, page.error());
        size = m_pageSize.narrowedTo(size.rows / 2);
    }
}

//! It is a hole only if there is something to be read behind it: otherwise the broker as such is in trouble.
QCoro::Task<Result<LetterPage>> QueenClient::pastHole(LetterQuery query, qint64 hole, Error error)
{
    const QPointer<QueenClient> alive(this);
    constexpr qint64 longestHole = 3;
    qint64 failedAt = 0;
    LetterPage page;
    for (qint64 at = hole; at < hole + longestHole; ++at) {
        page.holes.push_back(at + 1);
        page.unreadable.push_back({.rowId = u"unanswered-%1"_s.arg(at)});
        const auto behind = co_await readPage(query, {.offset = at + 1}, m_pageSize.narrowedTo(1), &failedAt);
        if (!alive || m_link.http().isClosed())
            co_return fail(closedError());
        if (behind) {
            page.next = LetterCursor{.offset = at + 1, .rows = 1};
            co_return page;
        }
        if (behind.error().httpStatus != serverError)
            co_return fail(behind.error());
    }
    co_return fail(error);
}

QCoro::Task<Result<LetterPage>> QueenClient::readPage(LetterQuery query, LetterCursor cursor, PageSize size,
                                                      qint64 *failedAt)
{
    const QPointer<QueenClient> alive(this);
    Pager pager(query, std::move(cursor), m_generation, size);
    for (;;) {
        const auto url = listUrl(query, pager.limit(), pager.offset());
        auto response = co_await get(Ability::ListLetters, url);
        if (!alive || m_link.http().isClosed())
            co_return fail(closedError());
        if (!response) {
            *failedAt = pager.offset();
            co_return fail(response.error());
        }
        constexpr qsizetype few = qsizetype(64) * 1024; // there may be thousands of pages
        auto rows = co_await offload(
            std::move(response->body),
            [generation = m_generation](QByteArray body) { return readLetters(std::move(body), generation); }, few);
        if (!alive || m_link.http().isClosed())
            co_return fail(closedError());
        if (!rows)
            co_return fail(rows.error());
        if (auto page = pager.take(std::move(*rows))) {
            auto marked = co_await markDecrypted(std::move(page->letters));
            if (!marked)
                co_return fail(marked.error());
            page->letters = std::move(*marked);
            co_return std::move(*page);
        }
    }
}

} // namespace dlo::queen
