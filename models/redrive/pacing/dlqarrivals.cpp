// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/dlqarrivals.h"

#include "base/core/errorcode.h"
#include "journal/repeatmatch.h"

#include <ranges>

namespace dlo {

std::optional<qint64> DlqArrivals::Dlq::growth() const
{
    if (!base || !base->messages || !latest.messages)
        return std::nullopt;
    return std::max<qint64>(0, *latest.messages - *base->messages + removed);
}

QCoro::Task<> DlqArrivals::begin(QPointer<Broker> broker, std::vector<DestinationCopies> planned)
{
    m_planned = std::move(planned);
    const BrokerClock clock = clockOf(broker);
    constexpr EpochMs anyTimeZone = EpochMs(13) * 3'600'000;
    m_beganAt = clock.now() - (clock.isKnown() ? repeatmatch::clockTolerance : anyTimeZone);
    if (!co_await growth(broker))
        co_return;
    for (Dlq &dlq : m_dlqs | std::views::values)
        dlq.base = dlq.latest;
}

QCoro::Task<Result<void>> DlqArrivals::findDlqs(QPointer<Broker> broker)
{
    if (!broker)
        co_return fail(closedError());
    QSet<failurequeues::Route> routes;
    for (const DestinationCopies &copies : m_planned)
        routes.unite(copies.routes());
    const auto finder = broker->failureFinder();
    if (const auto loaded = co_await finder->load(routes); !loaded)
        co_return loaded;
    m_finder = finder;
    m_broker = broker;
    for (const DestinationCopies &copies : m_planned) {
        for (const QString &name : finder->dlqsOf(copies, true))
            m_dlqs[name].isWatched = true;
    }
    co_return {};
}

QCoro::Task<Result<DlqArrivals::Growth>> DlqArrivals::growth(QPointer<Broker> broker)
{
    // With a deeper DLQ, waiting for its late counts is quicker than reading it.
    constexpr qint64 quickToRead = 2000;
    if (!m_broker || m_broker != broker) {
        if (const auto found = co_await findDlqs(broker); !found)
            co_return fail(found.error());
    }
    Growth all;
    for (auto &[name, dlq] : m_dlqs) {
        if (!dlq.isWatched)
            continue;
        const auto level = co_await m_finder->levelOf(name);
        const auto isOrigin = [&name](const DestinationCopies &copies) { return copies.origins.contains(name); };
        // A framework may create its DLQ later, and another one may belong to another team.
        if (!level && level.error().kind != ErrorKind::NotFound
            && (level.error().kind != ErrorKind::Forbidden || std::ranges::any_of(m_planned, isOrigin)))
            co_return fail(level.error());
        dlq.latest = level.value_or(FailureFinder::Level{.messages = 0});
        const auto own = dlq.growth();
        all.messages = own && all.messages ? std::optional(*own + *all.messages) : std::nullopt;
        if (own > 0 && dlq.latest.messages > quickToRead)
            all.lagMs = std::max(all.lagMs, dlq.latest.lagMs);
    }
    co_return all;
}

QCoro::Task<Result<std::vector<DeadLetter>>> DlqArrivals::read()
{
    std::vector<DeadLetter> arrived;
    for (auto &[name, dlq] : m_dlqs) {
        if (!dlq.isWatched || dlq.growth() == 0 || (dlq.latest.messages == 0 && !dlq.base))
            continue;
        FailureFinder::Target target{.firstOffsets = dlq.base ? dlq.base->ends : FailureFinder::Offsets()};
        if (!dlq.latest.messages)
            target.since = std::max(m_beganAt, dlq.readUpTo + 1);
        EpochMs newest = dlq.readUpTo;
        QSet<LetterKey> keys;
        const auto visit = [&](const DeadLetter &letter) {
            newest = std::max(newest, letter.failedAt.value_or(0));
            const bool isOlderThanRun = letter.failedAt.value_or(m_beganAt) < m_beganAt;
            if (dlq.latest.messages || (!isOlderThanRun && !dlq.seen.contains(*keys.insert(letter.key()))))
                arrived.push_back(letter);
        };
        const auto visited = co_await m_finder->read(name, target, visit);
        if (!visited && visited.error().code != ErrorCode::NotSeen)
            co_return fail(visited.error());
        dlq.base = dlq.latest;
        dlq.removed = 0;
        dlq.readUpTo = newest;
        dlq.seen.unite(keys);
    }
    co_return arrived;
}

QCoro::Task<Result<bool>> DlqArrivals::keepFailures(QPointer<Broker> broker)
{
    if (const auto found = co_await findDlqs(broker); !found)
        co_return fail(found.error());
    for (const DestinationCopies &copies : m_planned) {
        if (const auto keeps = co_await m_finder->keepsFailures(&copies); !keeps || !*keeps)
            co_return keeps;
    }
    co_return true;
}

} // namespace dlo
