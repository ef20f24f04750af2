// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenreader.h"

#include "base/core/job.h"
#include "brokers/queen/queenoptions.h"
#include "brokers/queen/queenrouting.h"
#include "brokers/queen/queenunlisted.h"
#include "brokers/blocks/blockbuilder.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr int serverError = 500; //!< HTTP
constexpr qint64 smallPage = qint64(64) * 1024; //!< bytes; the rows of a larger one are compared on a worker

bool isUnparsed(const Error &error)
{
    return error.code == u"page-unreadable";
}

bool mayBeCausedByRow(const Error &error)
{
    return error.httpStatus == serverError || isUnparsed(error);
}

} // namespace

QueenReader::QueenReader(QueenLink *link, QueueEncryption *encryption, DlqCounter *counter, LetterQuery query,
                         PageSize size, ReadAhead ahead, LetterCursor cursor, FailureRules rules)
    : m_link(link)
    , m_encryption(encryption)
    , m_counter(counter)
    , m_listed(query)
    , m_query(std::move(query))
    , m_size(size)
    , m_cursor(std::move(cursor))
    , m_rules(std::move(rules))
    , m_prefetcher(link, m_listed, ahead)
{
    m_query.queue = m_listed.queue.transform(&shownQueue);
    constexpr qint64 knownRows = 4; // they show the caller that it has reached what it has read before
    constexpr qint64 sampleRows = 20; // they show how large a page can be
    if (m_query.expected > 0)
        m_size = m_size.narrowedTo(m_query.expected < m_size.rows ? m_query.expected + knownRows : sampleRows);
}

//! A page costs the database about the same whatever its size, so the rest of what is expected comes in one.
void QueenReader::growPages(qint64 rowsRead)
{
    constexpr qint64 mostRows = 20'100;
    constexpr qint64 mostBytes = qint64(32) * 1024 * 1024;
    constexpr qint64 growth = 8;
    const PageSize usual;
    const qint64 wanted = std::max(m_query.expected - rowsRead + 2 * usual.overlap, growth * m_size.rows);
    const qint64 rows = std::clamp<qint64>(std::min(wanted, mostBytes / std::max<qint64>(m_rowBytes, 1)), 1, mostRows);
    m_size = PageSize{.rows = rows}.narrowedTo(rows);
}

QCoro::Task<Result<LetterPage>> QueenReader::fill(std::shared_ptr<BlockBuilder> blocks)
{
    if (m_hasDeliveredPart)
        co_return fail(partialListError());
    PageSize size = m_cursor.rows > 0 ? m_size.narrowedTo(m_cursor.rows) : m_size;
    auto page = co_await readPage(m_cursor, size, blocks.get());
    // The C++ broker always sends all.
    while (!page && mayBeCausedByRow(page.error()) && m_link && m_link->generation() != Generation::Cpp015) {
        m_checksPosition = m_checksPosition || isUnparsed(page.error());
        if (size.rows == 1) {
            page = co_await pastHole(page.error());
            if (page && blocks)
                page = co_await blocks->add(*std::move(page));
            break;
        }
        size = m_size.narrowedTo(size.rows / 2);
        page = co_await readPage(m_cursor, size, blocks.get());
    }
    if (page)
        m_unreadable += QSet(page->unreadable.begin(), page->unreadable.end());
    if (!page || !page->next) {
        m_prefetcher.finish();
        if (page && m_isPartial) { // the rows that there are can be used, but the list does not end here
            m_hasDeliveredPart = true;
            page->next = m_cursor;
            co_return page;
        }
        if (page && m_hasUnparsedRows && !m_mayHaveGap && m_query.queue && !m_query.group) {
            page->report.unreadableIds
                = co_await identifyUnlisted(m_link, *m_query.queue, m_unreadable.size(), m_listedAsNull);
            if (!QueenLink::isOpen(m_link))
                co_return fail(closedError());
        }
        co_return page;
    }
    if (page->holes.empty() && size.rows * 2 < m_size.rows)
        page->next->rows = size.rows * 2;
    if (m_query.expected > 0 && page->holes.empty() && size.rows == m_size.rows)
        growPages(page->next->offset);
    m_cursor = *page->next;
    // Without a tail to check it against, a page that was requested early could hide a gap.
    if (size.rows == m_size.rows && !m_cursor.tail.empty()) {
        const auto lastOffset = page->total.transform([&](qint64 total) { return total - size.overlap; });
        m_prefetcher.advance(m_cursor.offset - m_offset, lastOffset);
    } else {
        m_prefetcher.reset();
    }
    co_return page;
}

void QueenReader::addExpiry(LetterRows &rows) const
{
    const std::chrono::milliseconds age = maxAgeOf(m_link->options());
    if (age.count() == 0 || !isAtLeast27(m_link->info()))
        return;
    for (DeadLetter &letter : rows.letters)
        letter.expiresAt = letter.failedAt.transform([age](EpochMs at) { return at + age.count(); });
}

void QueenReader::annotate(LetterPage &page)
{
    for (DeadLetter &letter : page.letters) {
        m_rules.annotate(letter);
        if (letter.payload.view() == "null")
            m_listedAsNull.insert(letter.transactionId);
    }
}

//! It is a hole only if there is something to be read behind it: otherwise the broker as such is in trouble.
QCoro::Task<Result<LetterPage>> QueenReader::pastHole(Error error)
{
    constexpr qint64 longestHole = 3;
    const qint64 hole = m_offset; // further up than the cursor, where rows have left
    LetterPage page;
    for (qint64 at = hole; at < hole + longestHole; ++at) {
        page.holes.push_back(at + 1);
        page.unreadable.push_back({.rowId = u"unanswered-%1"_s.arg(at)});
        page.next = LetterCursor{.offset = at + 1, .rows = 1};
        // Any number of such rows may follow, so only the end of the list shows that the broker works.
        const LetterCursor further = isUnparsed(error) ? LetterCursor{.offset = offsetBeyondEnd} : *page.next;
        Result<LetterPage> behind;
        if (!isUnparsed(error) || !m_hasUnparsedRows)
            behind = co_await readPage(further, m_size.narrowedTo(1));
        if (behind) {
            m_hasUnparsedRows = m_hasUnparsedRows || isUnparsed(error);
            co_return page;
        }
        if (!mayBeCausedByRow(behind.error()))
            co_return fail(behind.error());
    }
    co_return fail(error);
}

//! Pages beside an unreadable row cannot overlap. They leave nothing out as long as the rows before them have not
//! moved.
QCoro::Task<bool> QueenReader::isLastRowInPlace()
{
    if (!m_lastRow)
        co_return true;
    const auto rows = co_await m_prefetcher.rows(m_lastRow->first, 1);
    co_return rows &&m_lastRow && !rows->letters.empty() && rows->letters.front().key() == m_lastRow->second;
}

QCoro::Task<Result<LetterPage>> QueenReader::readPage(LetterCursor cursor, PageSize size, BlockBuilder *blocks)
{
    if (!m_link)
        co_return fail(closedError());
    const bool overlaps = !cursor.tail.empty();
    Pager pager(m_query, std::move(cursor), m_link->generation(), size);
    for (;;) {
        m_offset = pager.offset();
        auto rows = co_await m_prefetcher.rows(m_offset, pager.limit());
        if (!rows)
            co_return fail(rows.error());
        m_isPartial = m_isPartial || rows->isPartial;
        if (m_checksPosition && !overlaps && !m_mayHaveGap)
            m_mayHaveGap = !co_await isLastRowInPlace();
        m_rowBytes = rows->bytes / std::max<qint64>(std::ssize(rows->letters), 1);
        if (!rows->letters.empty())
            m_lastRow = {m_offset + std::ssize(rows->letters) - 1, rows->letters.back().key()};
        if (!QueenLink::isOpen(m_link))
            co_return fail(closedError());
        if (m_offset == 0 && m_listed.queue && !m_listed.group)
            m_counter->noteNewest(*m_listed.queue, rows->letters.empty() ? QString() : rows->letters.front().rowId);
        addExpiry(*rows);
        if (const auto marked = co_await m_encryption->mark(rows->letters); !marked)
            co_return fail(marked.error());
        bool joins = false;
        std::function<void(LetterPage &)> select = [&](LetterPage &all) {
            rows->letters = std::move(all.letters);
            auto taken = pager.take(*std::move(rows));
            joins = taken.has_value();
            all = std::move(taken).value_or(LetterPage());
            annotate(all);
        };
        Result<LetterPage> page = LetterPage{.letters = std::move(rows->letters), .total = rows->total};
        const auto mayParse = [this](const DeadLetter &letter) { return m_rules.mayAnnotate(letter); };
        if (rows->bytes <= smallPage && std::ranges::none_of(page->letters, mayParse))
            std::exchange(select, nullptr)(*page);
        if (blocks)
            page = co_await blocks->add(*std::move(page), select);
        else if (select)
            co_await onWorker([&] { select(*page); });
        if (!QueenLink::isOpen(m_link))
            co_return fail(closedError());
        if (joins || !page)
            co_return page;
        m_prefetcher.reset();
    }
}

} // namespace dlo::queen
