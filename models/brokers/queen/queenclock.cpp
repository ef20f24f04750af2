// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenclock.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenlink.h"

#include <QDateTime>

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
struct ReportedRange
{
    EpochMs from = 0; //!< the request's, in the database's zone
    EpochMs to = 0; //!< the database's present time
};

namespace {

constexpr std::chrono::minutes clockRefreshInterval{10};

Result<ReportedRange> readReportedRange(const QByteArray &body, Generation /*generation*/)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    auto range = JsonMembers(answer->root()).object("timeRange");
    const auto from = range.time("from");
    const auto to = range.time("to");
    if (!from || !to)
        return fail(wrongMember(QStringLiteral("timeRange")));
    return ReportedRange{*from, *to};
}

} // namespace

QueenClock::QueenClock(QueenLink *link, BrokerClock clock)
    : m_link(link)
    , m_clock(std::move(clock))
{ }

QCoro::Task<> QueenClock::measure()
{
    if (m_link->generation() == Generation::Raft) {
        if (m_server)
            m_clock.observe(*m_server);
        co_return;
    }
    if (!m_link->info().capabilities.can(Ability::ListLetters))
        co_return;
    m_due.setRemainingTime(clockRefreshInterval);
    // The range is empty, so the database has nothing to add up.
    const QDateTime sentAt = QDateTime::currentDateTimeUtc();
    const HttpRequest request{
        .url = m_link->paths().route("/api/v1/analytics/retention", {{"from", sentAt.toString(Qt::ISODateWithMs)}}),
        .timeout = std::chrono::seconds(10)};
    const auto range = co_await m_link->get(std::nullopt, request, &readReportedRange);
    if (!range) // this object may be gone
        co_return;
    m_clock.observe({range->to, sentAt.toMSecsSinceEpoch(), QDateTime::currentMSecsSinceEpoch()});
    m_link->setZoneOffset(range->from - sentAt.toMSecsSinceEpoch());
}

QCoro::Task<> QueenClock::refresh()
{
    if (m_due.hasExpired())
        co_await measure();
}

void QueenClock::observeServer(const ClockSample &sample)
{
    m_server = sample;
    if (m_link->generation() == Generation::Raft)
        m_clock.observe(sample);
}

} // namespace dlo::queen
