// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsreader.h"

#include "brokers/blocks/letterblock.h"
#include "base/core/errorcode.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! A page is shown after this time, however few letters it has.
constexpr qint64 pageMs = 2000;
constexpr qint64 pageBytes = qint64(32) * 1024 * 1024;

} // namespace

SqsReader::SqsReader(std::shared_ptr<SqsConnection> connection, LetterQuery query, qint64 rows)
    : m_sqs(std::move(connection))
    , m_query(std::move(query))
    , m_rows(rows)
{ }

SqsReader::~SqsReader()
{
    if (m_drain)
        m_queues[m_at]->removeReader();
}

/*! The queues are checked before a message is received: one that has a policy itself would hand on what was received
   too often, and the count is carried over from where the message died (brokers-http.md section 2.4). */
QCoro::Task<Result<void>> SqsReader::chooseQueues()
{
    if (m_query.queue) {
        const auto name = canonicalQueueName(*m_query.queue, m_sqs->link->scope());
        if (!name)
            co_return fail(name.error());
        m_query.queue = *name;
    }
    // There are no consumer groups, so nothing need be received to say that one has no letters.
    if (m_query.group && !m_query.group->isEmpty())
        co_return Result<void>();
    // Accepted once, it also holds for the later checks and removals of those letters.
    if (m_query.queue && m_query.whateverItDoes)
        m_sqs->readAnyway.insert(*m_query.queue);
    else if (m_query.queue)
        m_query.whateverItDoes = m_sqs->readAnyway.contains(*m_query.queue);
    const auto &catalogue = m_sqs->catalogue;
    if (!m_query.queue && !catalogue->isComplete()) {
        if (const auto read = co_await catalogue->readAll(); !read)
            co_return fail(read.error());
    }
    for (const auto &name : m_query.queue ? QStringList{*m_query.queue} : catalogue->deadLetterQueues()) {
        const auto *facts = catalogue->known(name);
        const bool movesOn = facts && !facts->deadLetterArn.isEmpty() && !m_query.whateverItDoes;
        if (movesOn && m_query.queue)
            co_return fail(rejected(ErrorCode::ReadingMovesLetters,
                                    name + u'\n' + shownName(facts->deadLetterArn, facts->parsedArn())));
        if (movesOn)
            m_unseen += facts->lying().value_or(0); // of all queues, those that it does no harm to are read
        else
            m_queues.push_back(m_sqs->holdOf(name));
    }
    co_return Result<void>();
}

bool SqsReader::isFull(const LetterPage &page) const
{
    return qint64(page.letters.size()) >= m_rows || m_pageBytes >= pageBytes;
}

//! Into the page whatever is held and was not told yet, also what somebody else's search received.
void SqsReader::deliver(LetterPage &page)
{
    while (!isFull(page)) {
        const auto *received = m_queues[m_at]->next(&m_from);
        if (!received)
            return;
        const auto &letter = received->letter;
        if (m_told.contains(letter.rowId) || m_inPage.contains(letter.rowId))
            continue;
        m_inPage.insert(letter.rowId);
        m_pageBytes += letter.payload.size();
        if (received->isDiscarded) { // it could not be released and received again
            noteUnseen(1, UnseenReason::Hidden);
        } else if (!received->readable) {
            page.unreadable.push_back(letter.key());
        } else if (m_query.matches(letter)) {
            m_sqs->noteIds(letter);
            page.letters.push_back(letter);
        }
    }
}

//! A filtered read keeps only the start of a queue for other readers, who otherwise have to receive it again.
void SqsReader::limitMemory(const LetterPage &page)
{
    constexpr qint64 maxSharedBytes = qint64(2) * 1024 * 1024;
    for (const DeadLetter &letter : page.letters) {
        if (m_sharedBytes < maxSharedBytes)
            m_sharedBytes += LetterBlock::contentSize(letter);
        else
            m_queues[m_at]->discardContent(letter.rowId);
    }
}

//! Of several queues, the first specific reason is reported.
void SqsReader::noteUnseen(qint64 count, UnseenReason reason)
{
    m_unseen += count;
    if (count > 0 && m_report.unseenReason == UnseenReason::Hidden)
        m_report.unseenReason = reason;
}

QCoro::Task<Result<SqsReader::Ended>> SqsReader::readQueue(LetterPage *page)
{
    const auto hold = m_queues[m_at];
    if (!m_drain) {
        if (hold->hasDiscardedContent())
            co_await hold->giveBack();
        const auto facts = co_await hold->begin();
        if (!facts)
            co_return fail(facts.error());
        if (!facts->deadLetterArn.isEmpty() && !m_query.whateverItDoes)
            co_return fail(
                rejected(ErrorCode::ReadingMovesLetters, shownName(facts->deadLetterArn, facts->parsedArn())));
        if (const auto allowed = co_await hold->guard().begin(*facts, ReceivePurpose::Read); !allowed)
            co_return fail(allowed.error());
        m_drain.emplace(hold);
        hold->addReader();
    } else if (hold->size() == 0) {
        if (const auto allowed = hold->guard().mayRepeat(); !allowed)
            co_return fail(allowed.error());
    }
    QElapsedTimer elapsed;
    elapsed.start();
    const std::function<bool()> pageIsReady = [&] {
        deliver(*page);
        // The first pages are small, so that rows appear at once and a caller that needs few can stop.
        const qint64 rows = std::ssize(page->letters);
        return isFull(*page) || (rows > 0 && (rows > m_delivered * 4 || elapsed.hasExpired(pageMs)));
    };
    const auto end = co_await m_drain->run(pageIsReady);
    if (!end)
        co_return fail(end.error());
    if (!*end)
        co_return Ended::PageFull;
    m_report.areUnseenBehindGroups = (*end)->isBehindGroups && m_query.queue && m_unseen == 0;
    noteUnseen((*end)->missed, (*end)->reason);
    if (hold->guard().isActive()) {
        const qint64 remaining = std::max(m_told.size() + m_inPage.size(), (*end)->facts.lying().value_or(0));
        const qint64 moved = std::max<qint64>(0, hold->facts().lying().value_or(0) - remaining);
        m_report.moved += moved;
        co_await hold->guard().noteMoved(hold->facts().name, moved);
        if ((*end)->missed == 0 && hold->size() >= remaining)
            co_await hold->guard().noteComplete(hold->highestReceiveCount());
    }
    co_return Ended::Queue;
}

QCoro::Task<Result<LetterPage>> SqsReader::fetch()
{
    if (m_sqs->link->isClosed())
        co_return fail(closedError());
    if (!m_chosen) {
        if (const auto chosen = co_await chooseQueues(); !chosen)
            co_return fail(chosen.error());
        m_chosen = true;
    }
    LetterPage page;
    m_inPage.clear();
    m_pageBytes = 0;
    while (m_at < m_queues.size()) {
        const auto hold = m_queues[m_at];
        co_await Turns::enter(hold->turns());
        const auto ended = co_await readQueue(&page);
        if (ended && m_query.prefilter)
            limitMemory(page);
        Turns::leave(hold->turns());
        if (!ended) {
            m_from = 0; // the page is lost, so its letters are due again
            hold->giveBackLater();
            co_return fail(ended.error());
        }
        m_told.unite(std::exchange(m_inPage, {}));
        if (*ended == Ended::PageFull) {
            hold->giveBackLater();
            m_delivered += std::ssize(page.letters);
            page.next = LetterCursor();
            co_return page;
        }
        co_await hold->giveBack();
        if (m_sqs->link->isClosed())
            co_return fail(closedError());
        m_report.unreleased.add(hold->takeUnreleased());
        m_told.clear();
        m_drain.reset();
        hold->removeReader();
        m_from = 0;
        // An error of the next queue would take along what is in the page, and this queue is not read again.
        if (++m_at < m_queues.size() && (!page.letters.empty() || !page.unreadable.empty())) {
            page.next = LetterCursor();
            co_return page;
        }
    }
    page.unseen = m_unseen;
    page.report = m_report;
    co_return page;
}

} // namespace dlo::sqs
