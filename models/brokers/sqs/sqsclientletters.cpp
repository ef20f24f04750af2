// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of SqsClient that reads lists of dead letters.

#include "brokers/sqs/sqsclient.h"

#include <QPointer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! Readings that somebody stopped are kept, so that they can be gone on with; so many of them.
constexpr qsizetype readingsKept = 8;
constexpr size_t idsKept = 200'000;

Error movesLetters(const QString &queue, const QueueFacts &facts)
{
    return {.kind = ErrorKind::Rejected,
            .code = u"reading-moves-letters"_s,
            .serverText = queue + u"\n"_s + shownName(facts.deadLetterArn, facts.parsedArn())};
}

} // namespace

std::shared_ptr<SqsHold> SqsClient::holdOf(const QString &queue)
{
    auto &hold = m_holds[queue];
    if (!hold)
        hold = std::make_shared<SqsHold>(m_link, m_catalogue, queue);
    return hold;
}

QCoro::Task<> SqsClient::giveBack()
{
    const auto holds = m_holds.values();
    for (const auto &hold : holds)
        co_await hold->giveBack();
}

void SqsClient::noteId(const QString &queue, const QString &messageId)
{
    const QString id = queue + u'/' + messageId;
    if (messageId.isEmpty() || m_ids.contains(id))
        return;
    m_ids.insert(id);
    m_idOrder.push_back(id);
    if (m_idOrder.size() > idsKept) {
        m_ids.remove(m_idOrder.front());
        m_idOrder.pop_front();
    }
}

//! A message keeps its id when it is dead-lettered, so these ids are known to the queues that they came from.
void SqsClient::noteIds(const std::vector<DeadLetter> &letters)
{
    for (const auto &letter : letters) {
        noteId(letter.address.queue, letter.messageId);
        noteId(letter.sourceQueue, letter.messageId);
    }
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

/*! The queues are asked for before a message is received: one that has a policy itself would hand on what was received
   too often, and the count is carried over from where the message died (brokers-http.md section 2.4). */
QCoro::Task<Result<std::shared_ptr<LetterReading>>> SqsClient::startReading(LetterQuery query)
{
    const QPointer<SqsClient> alive(this);
    const auto catalogue = m_catalogue;
    if (!query.queue && !catalogue->isComplete()) {
        const auto read = co_await catalogue->readAll();
        if (!read)
            co_return fail(read.error());
    }
    if (!alive || m_link->isClosed())
        co_return fail(closedError());
    std::vector<std::shared_ptr<SqsHold>> holds;
    qint64 unseen = 0;
    for (const auto &name : query.queue ? QStringList{*query.queue} : catalogue->deadLetterQueues()) {
        const auto *facts = catalogue->known(name);
        const bool movesOn = facts && !facts->deadLetterArn.isEmpty() && !query.whateverItDoes;
        if (movesOn && query.queue)
            co_return fail(movesLetters(name, *facts));
        if (movesOn)
            unseen += facts->lying().value_or(0); // of all queues, those that it does no harm to are read
        else
            holds.push_back(holdOf(name));
    }
    auto reading = std::make_shared<LetterReading>(std::move(query), std::move(holds), m_link);
    reading->addUnseen(unseen);
    co_return reading;
}

QCoro::Task<Result<LetterPage>> SqsClient::lettersAsTold(LetterQuery query, LetterCursor cursor)
{
    const QPointer<SqsClient> alive(this);
    if (m_link->isClosed())
        co_return fail(closedError());
    if (query.queue) {
        const auto name = canonicalName(*query.queue);
        if (!name)
            co_return fail(name.error());
        query.queue = *name;
    }
    // There are no groups: nothing of one can lie here, and nothing need be received to say so.
    if (query.group && !query.group->isEmpty())
        co_return LetterPage{.unseen = 0};
    // Said once, it also holds for the looks and removals of what is then done with those letters.
    if (query.queue && query.whateverItDoes)
        m_readAnyway.insert(*query.queue);
    else if (query.queue)
        query.whateverItDoes = m_readAnyway.contains(*query.queue);
    auto reading = m_readings.value(cursor.offset);
    if (!reading) {
        const auto started = co_await startReading(query);
        if (!started)
            co_return fail(started.error());
        if (!alive)
            co_return fail(closedError());
        reading = *started;
        cursor.offset = ++m_lastReading;
        m_readings.remove(m_lastReading - readingsKept);
        m_readings.insert(cursor.offset, reading);
    }
    const auto rows = cursor.rows > 0 ? std::min(cursor.rows, m_pageRows) : m_pageRows;
    auto page = co_await reading->next(rows);
    if (!alive)
        co_return fail(closedError());
    if (!page)
        co_return page;
    noteIds(page->letters);
    if (page->next)
        page->next->offset = cursor.offset;
    else
        m_readings.remove(cursor.offset);
    co_return page;
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::sqs
