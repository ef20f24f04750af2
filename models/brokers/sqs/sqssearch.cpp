// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of SqsHold that looks for messages that are to be deleted.

#include "brokers/sqs/sqshold.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! A queue that answers so often in a row with nothing new has nothing more to give.
constexpr int emptyEndsSearch = 2;
constexpr int staleEndsSearch = 10;
//! The end of the visibility time-out: what came first would come a second time.
constexpr std::chrono::seconds endsBefore{5};

Error notHad(const QString &code, const QueueFacts &facts)
{
    return {.kind = ErrorKind::Conflict,
            .code = code,
            .serverText = u"ApproximateNumberOfMessages %1\nApproximateNumberOfMessagesNotVisible %2\n"
                          "ApproximateNumberOfMessagesDelayed %3"_s.arg(facts.visible.value_or(0))
                              .arg(facts.inFlight.value_or(0))
                              .arg(facts.delayed.value_or(0))};
}

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<SqsHold::Found>> SqsHold::find(QString rowId)
{
    const auto self = shared_from_this();
    // Too short to act on, but hidden still: a search would not meet it and take it for gone.
    if (!take(rowId) && !m_held.value(rowId).until.hasExpired())
        co_await extend(rowId);
    if (auto handle = take(rowId))
        co_return Found{.handle = *std::move(handle)};
    const auto wanted = std::make_shared<Wanted>();
    wanted->rowId = rowId;
    m_wanted.push_back(wanted);
    if (!m_searching) {
        m_searching = true;
        // Goes on by itself, for this caller and those who come meanwhile.
        const auto runs = search(self);
        Q_UNUSED(runs);
    }
    co_await wanted->found;
    co_return wanted->result;
}

//! Given back instead, it would not come again while others of its FIFO group are held.
QCoro::Task<> SqsHold::extend(QString rowId)
{
    const auto self = shared_from_this();
    const auto longer = m_link->patience().visibility;
    const QDeadlineTimer until(longer);
    const std::vector handles{m_held.value(rowId).message.handle};
    m_reserved.insert(rowId);
    const auto answer = co_await m_link->send({.operation = operation::changeMessageVisibilityBatch,
                                               .body = writeVisibility(m_facts.url, handles, longer),
                                               .queueUrl = m_facts.url});
    m_reserved.remove(rowId);
    const auto refused = answer ? readBatch(*answer, 1) : fail(answer.error());
    if (refused && refused->empty() && m_held.contains(rowId))
        m_held[rowId].until = until;
    else
        forget(rowId);
}

//! Those that are held now get them.
void SqsHold::serve()
{
    for (const auto &wanted : std::vector(m_wanted)) {
        auto handle = take(wanted->rowId);
        if (!handle)
            continue;
        std::erase(m_wanted, wanted);
        wanted->result = Found{.handle = *std::move(handle)};
        wanted->found.open();
    }
}

void SqsHold::settle(const Result<Found> &result)
{
    for (const auto &wanted : std::exchange(m_wanted, {})) {
        wanted->result = result;
        wanted->found.open();
    }
}

QCoro::Task<> SqsHold::search(std::shared_ptr<SqsHold> self)
{
    co_await Turns::enter(self->m_turns);
    const auto end = co_await sweep(self);
    self->m_searching = false;
    self->settle(end);
    Turns::leave(self->m_turns);
    self->giveBackLater();
}

//! Receives until nobody wants anything any more, or nothing more comes: then with what is to be said to the others.
QCoro::Task<Result<SqsHold::Found>> SqsHold::sweep(std::shared_ptr<SqsHold> self)
{
    self->serve(); // a reading may have had it
    if (self->m_wanted.empty())
        co_return Found{};
    if (const auto facts = co_await self->begin(); !facts)
        co_return fail(facts.error());
    const QDeadlineTimer budget(self->m_visibility - endsBefore);
    int empty = 0;
    int stale = 0;
    bool wasJudged = false;
    while (!self->m_wanted.empty()) {
        const auto caught
            = co_await self->receive(empty == 0 ? std::chrono::seconds(0) : self->m_link->patience().poll);
        if (!caught)
            co_return fail(caught.error());
        self->serve();
        empty = caught->messages == 0 ? empty + 1 : 0;
        stale = caught->fresh == 0 ? stale + 1 : 0;
        if (empty >= emptyEndsSearch || stale >= staleEndsSearch) {
            auto end = co_await self->judge();
            // What the count calls visible may have come back since the last receive.
            const bool someLie
                = !end && (end.error().code == u"not-received" || end.error().code == u"behind-its-group");
            if (!someLie || std::exchange(wasJudged, true))
                co_return end;
        }
        if (budget.hasExpired())
            co_return fail(notHad(u"not-found-in-time"_s, self->m_facts));
    }
    co_return Found{};
}

//! Nothing more came. It is gone only if nothing else lies there that we do not hold ourselves.
QCoro::Task<Result<SqsHold::Found>> SqsHold::judge()
{
    const auto self = shared_from_this();
    const auto now = co_await m_catalogue->facts(m_queue);
    if (!now)
        co_return fail(now.error());
    if (now->inFlight.value_or(0) > ours())
        co_return fail(notHad(u"held-by-another"_s, *now));
    if (now->delayed.value_or(0) > 0)
        co_return fail(notHad(u"delayed"_s, *now));
    if (now->visible.value_or(0) > 0)
        co_return fail(notHad(now->fifo ? u"behind-its-group"_s : u"not-received"_s, *now));
    if (!now->visible)
        co_return fail(notHad(u"not-received"_s, *now));
    co_return Found{.gone = true};
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::sqs
