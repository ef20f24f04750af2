// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqssearch.h"

#include "base/core/errorcode.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

Error notHad(const ErrorId &code, const QueueFacts &facts)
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
                     const QString &queue, const std::shared_ptr<DeliveryStore> &deliveries)
    : m_hold(std::make_shared<SqsHold>(link, catalogue, queue, deliveries))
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
        // It is held, but its timeout is about to expire and could not be extended.
        const bool isThere = end && m_hold->holds(wanted->rowId);
        wanted->result = isThere ? fail(notHad(ErrorCode::NotReceived, m_hold->facts())) : end;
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
    if (const auto allowed = co_await m_hold->guard().begin(m_hold->facts(), ReceivePurpose::Action); !allowed)
        co_return fail(allowed.error());
    const std::function<bool()> allFound = [this] {
        serve();
        return m_wanted.empty();
    };
    SqsDrain drain(m_hold);
    while (!m_wanted.empty()) {
        const auto end = co_await drain.run(allFound);
        if (!end)
            co_return fail(end.error());
        if (*end) {
            serve();
            co_return judge(**end);
        }
    }
    co_return Found();
}

SqsSearch::Found SqsSearch::judge(const SqsDrain::End &end) const
{
    const QueueFacts &now = end.facts;
    if (end.missed == 0)
        return end.countIsStale || !now.visible ? fail(notHad(ErrorCode::NotReceived, now)) : Found();
    switch (end.reason) {
    case UnseenReason::InFlightLimit:
        return fail(notHad(ErrorCode::InFlightLimit, now));
    case UnseenReason::LostResponse:
        return fail(notHad(ErrorCode::ReceiveResponseLost, now));
    case UnseenReason::Hidden:
        if (now.inFlight.value_or(0) > m_hold->heldCount())
            return fail(notHad(ErrorCode::HeldByAnother, now));
        return fail(notHad(now.delayed.value_or(0) > 0 ? codeName(ErrorCode::Delayed) : u"behind-its-group"_s, now));
    default:
        break;
    }
    return fail(notHad(ErrorCode::NotReceived, now));
}

} // namespace dlo::sqs
