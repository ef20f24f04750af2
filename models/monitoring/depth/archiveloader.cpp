// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/archiveloader.h"

#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/depthsampler.h"
#include "monitoring/depth/keptpoint.h"

#include <algorithm>

namespace dlo {

namespace {

constexpr EpochMs archiveAge = 14 * depthDay;
constexpr EpochMs archivePause = 5 * depthMinute;
constexpr qsizetype archiveQueuesPerPoll = 100;

bool isArchiveRefusal(const Error &error)
{
    using enum ErrorKind;
    return std::ranges::contains(std::array{Forbidden, RouteMissing, Rejected, Malformed, TooLarge}, error.kind);
}

} // namespace

ArchiveLoader::ArchiveLoader(DepthArchive &archive, DepthKeeper &keeper, QString broker, QObject *parent)
    : QObject(parent)
    , m_archive(archive)
    , m_keeper(keeper)
    , m_broker(std::move(broker))
{ }

void ArchiveLoader::update(const DepthSampler &sampler)
{
    const EpochMs now = sampler.sampledAt();
    const EpochMs previousPoll = std::exchange(m_polledAt, now);
    std::vector<const DepthReading *> due;
    for (const DepthReading &reading : sampler.readings()) {
        if (!reading.group.isEmpty() || !reading.depth)
            continue;
        QueueState &state = m_queues[reading.queue];
        const EpochMs before = std::exchange(state.sampledAt, now);
        const bool missedPoll = before != previousPoll;
        if (!state.missingSince && now - before > (missedPoll ? depthMinute : sampler.gapLimit()))
            state.missingSince = before;
        if (state.missingSince && now >= state.nextLoad)
            due.push_back(&reading);
    }
    if (due.empty() || m_isLoading || now < m_pausedUntil)
        return;
    std::ranges::stable_sort(due, std::greater(), &DepthReading::depth);
    QStringList queues;
    for (const DepthReading *reading : due)
        queues += reading->queue;
    load(queues.mid(0, archiveQueuesPerPoll), now);
}

QCoro::Task<> ArchiveLoader::load(QStringList queues, EpochMs now)
{
    const QPointer<ArchiveLoader> self(this);
    EpochMs from = now;
    for (const QString &queue : std::as_const(queues)) {
        QueueState &state = m_queues[queue];
        from = std::min(from, std::exchange(state.missingSince, std::nullopt).value_or(now));
        state.nextLoad = now + archivePause;
    }
    m_isLoading = true;
    auto depths = co_await m_archive.pastDepths(queues, std::max(from, now - archiveAge), now);
    if (!self || (!depths && depths.error().kind == ErrorKind::Cancelled))
        co_return;
    m_isLoading = false;
    m_keeper.setArchiveNote(m_broker, depths ? QString() : m_archive.explain(depths.error()));
    if (!depths) {
        for (const QString &queue : std::as_const(queues))
            m_queues[queue].missingSince = from;
        m_pausedUntil = isArchiveRefusal(depths.error()) ? std::numeric_limits<EpochMs>::max()
                                                         : now + (archivePause << std::min(m_failures++, 6));
        co_return;
    }
    m_failures = 0;
    // A broker may round the time of its last sample up.
    for (auto &[queue, samples] : *depths)
        samples.erase(std::ranges::lower_bound(samples, now, {}, &PastDepth::at), samples.end());
    m_keeper.addArchive(m_broker, std::move(*depths));
}

} // namespace dlo
