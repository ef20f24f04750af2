// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsreading.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! A queue that answers so often in a row with nothing new has nothing more to give. When as many were seen as it is
//! said to hold, one empty answer will do.
constexpr int enoughEmpty = 2;
constexpr int enoughStale = 10;
//! A page is shown after this time, however few letters it has.
constexpr qint64 pageMs = 2000;
constexpr qint64 pageBytes = qint64(32) * 1024 * 1024;

} // namespace

LetterReading::LetterReading(LetterQuery query, std::vector<std::shared_ptr<SqsHold>> queues,
                             std::shared_ptr<SqsLink> link)
    : m_query(std::move(query))
    , m_queues(std::move(queues))
    , m_link(std::move(link))
{ }

bool LetterReading::isFull(const LetterPage &page, qint64 rows) const
{
    return qint64(page.letters.size()) >= rows || m_pageBytes >= pageBytes;
}

//! Into the page whatever is held and was not told yet, also what somebody else's search received.
void LetterReading::deliver(LetterPage &page, qint64 rows)
{
    quint64 next = 0;
    for (const auto *received : m_queues[m_at]->held(m_from, &next)) {
        const auto &letter = received->letter;
        if (isFull(page, rows))
            return;
        if (m_told.contains(letter.rowId) || m_inPage.contains(letter.rowId))
            continue;
        m_inPage.insert(letter.rowId);
        m_pageBytes += letter.payload.size();
        if (!received->readable)
            page.unreadable.push_back(letter.key());
        else if (m_query.matches(letter))
            page.letters.push_back(letter);
    }
    m_from = next;
}

QCoro::Task<Result<LetterReading::Ended>> LetterReading::readQueue(LetterPage *page, qint64 rows)
{
    const auto self = shared_from_this();
    const auto hold = m_queues[m_at];
    if (!m_begun) {
        const auto facts = co_await hold->begin();
        if (!facts)
            co_return fail(facts.error());
        if (!facts->deadLetterArn.isEmpty() && !m_query.whateverItDoes)
            co_return fail({.kind = ErrorKind::Rejected,
                            .code = u"reading-moves-letters"_s,
                            .serverText = shownName(facts->deadLetterArn, facts->parsedArn())});
        m_lying = facts->lying().value_or(0);
        m_begun = true;
    }
    QElapsedTimer elapsed;
    elapsed.start();
    int empty = 0;
    int stale = 0;
    for (;;) {
        deliver(*page, rows);
        if (isFull(*page, rows) || (elapsed.hasExpired(pageMs) && !page->letters.empty()))
            co_return Ended::PageFull;
        // Nobody waits for what is not expected: the long poll is for when the broker owes us some.
        const bool all = seen() > 0 && seen() >= m_lying;
        if (empty >= (all ? 1 : enoughEmpty) || stale >= enoughStale)
            co_return Ended::Queue;
        const auto caught
            = co_await hold->receive(all || empty == 0 ? std::chrono::seconds(0) : m_link->patience().poll);
        if (!caught)
            co_return fail(caught.error());
        empty = caught->messages == 0 ? empty + 1 : 0;
        stale = caught->unmet == 0 ? stale + 1 : 0;
    }
}

QCoro::Task<Result<LetterPage>> LetterReading::next(qint64 rows)
{
    const auto self = shared_from_this();
    LetterPage page;
    m_inPage.clear();
    m_pageBytes = 0;
    m_from = 0;
    while (m_at < m_queues.size()) {
        const auto hold = m_queues[m_at];
        co_await Turns::enter(hold->turns());
        const auto ended = co_await readQueue(&page, rows);
        Turns::leave(hold->turns());
        if (!ended) {
            hold->giveBackLater();
            co_return fail(ended.error());
        }
        m_told.unite(std::exchange(m_inPage, {}));
        if (*ended == Ended::PageFull) {
            hold->giveBackLater();
            page.next = LetterCursor();
            co_return page;
        }
        co_await hold->giveBack();
        if (m_link->isClosed())
            co_return fail(closedError());
        m_unseen += std::max<qint64>(0, m_lying - m_told.size());
        m_told.clear();
        m_begun = false;
        m_from = 0;
        // An error of the next queue would take along what is in the page, and this queue is not read again.
        if (++m_at < m_queues.size() && (!page.letters.empty() || !page.unreadable.empty())) {
            page.next = LetterCursor();
            co_return page;
        }
    }
    page.unseen = m_unseen;
    co_return page;
}

} // namespace dlo::sqs
