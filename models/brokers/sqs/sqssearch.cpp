// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqssearch.h"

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

SqsSearch::SqsSearch(const std::shared_ptr<SqsLink> &link, const std::shared_ptr<SqsCatalogue> &catalogue,
                     const QString &queue)
    : m_link(link)
    , m_catalogue(catalogue)
    , m_hold(std::make_shared<SqsHold>(link, catalogue, queue))
{ }

QCoro::Task<SqsSearch::Found> SqsSearch::find(QString rowId)
{
    const auto self = shared_from_this();
    if (auto handle = co_await m_hold->reserveOrExtend(rowId))
        co_return handle;
    const auto wanted = std::make_shared<Wanted>();
    wanted->rowId = std::move(rowId);
    m_wanted.push_back(wanted);
    if (!std::exchange(m_running, true))
        run();
    co_await wanted->found;
    co_return wanted->result;
}

//! Those that are held now get them.
void SqsSearch::serve()
{
    for (const auto &wanted : std::vector(m_wanted)) {
        auto handle = m_hold->reserve(wanted->rowId);
        if (!handle)
            continue;
        std::erase(m_wanted, wanted);
        wanted->result = std::move(handle);
        wanted->found.open();
    }
}

//! Nobody waits for it: it serves the first caller and those who come meanwhile.
QCoro::Task<> SqsSearch::run()
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_hold->turns());
    const auto end = co_await sweep();
    m_running = false;
    for (const auto &wanted : std::exchange(m_wanted, {})) {
        wanted->result = end;
        wanted->found.open();
    }
    Turns::leave(m_hold->turns());
    m_hold->giveBackLater();
}

//! Receives until nobody wants anything any more, or nothing more comes: then with what is to be said to the others.
QCoro::Task<SqsSearch::Found> SqsSearch::sweep()
{
    serve(); // a reading may have had it
    if (m_wanted.empty())
        co_return Found();
    if (const auto facts = co_await m_hold->begin(); !facts)
        co_return fail(facts.error());
    const QDeadlineTimer budget(m_hold->visibility() - endsBefore);
    int empty = 0;
    int stale = 0;
    bool wasJudged = false;
    while (!m_wanted.empty()) {
        const auto caught = co_await m_hold->receive(empty == 0 ? std::chrono::seconds(0) : m_link->patience().poll);
        if (!caught)
            co_return fail(caught.error());
        serve();
        empty = caught->messages == 0 ? empty + 1 : 0;
        stale = caught->fresh == 0 ? stale + 1 : 0;
        if (empty >= emptyEndsSearch || stale >= staleEndsSearch) {
            auto end = co_await judge();
            // What the count calls visible may have come back since the last receive.
            const bool someLie
                = !end && (end.error().code == u"not-received" || end.error().code == u"behind-its-group");
            if (!someLie || std::exchange(wasJudged, true))
                co_return end;
        }
        if (budget.hasExpired())
            co_return fail(notHad(u"not-found-in-time"_s, m_hold->facts()));
    }
    co_return Found();
}

//! Nothing more came. It is gone only if nothing else lies there that we do not hold ourselves.
QCoro::Task<SqsSearch::Found> SqsSearch::judge()
{
    const auto now = co_await m_catalogue->facts(m_hold->queue());
    if (!now)
        co_return fail(now.error());
    if (now->inFlight.value_or(0) > m_hold->heldCount())
        co_return fail(notHad(u"held-by-another"_s, *now));
    if (now->delayed.value_or(0) > 0)
        co_return fail(notHad(u"delayed"_s, *now));
    if (now->visible.value_or(0) > 0)
        co_return fail(notHad(now->fifo ? u"behind-its-group"_s : u"not-received"_s, *now));
    if (!now->visible)
        co_return fail(notHad(u"not-received"_s, *now));
    co_return Found();
}

} // namespace dlo::sqs
