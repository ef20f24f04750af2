// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/depthrecorder.h"

#include "core/workerresult.h"
#include "depth/depthkeeper.h"
#include "depth/depthtally.h"
#include "session/workspace.h"
#include "watch/arrivalinputs.h"
#include "watch/oldestletters.h"

#include <QFuture>
#include <QPointer>
#include <QSet>

#include <algorithm>
#include <utility>

namespace dlo {

//! Of one session.
class DepthRecorder::Follower : public QObject
{
public:
    Follower(Session &session, DepthKeeper &keeper)
        : m_session(session)
        , m_keeper(keeper)
    {
        connect(&session.depth(), &DepthSampler::sampled, this, &Follower::onSampled);
        connect(&session, &Session::acted, this, [this](const Verdict &verdict) {
            for (const OwnRemoval &each : removalsOf(verdict))
                m_tally.removed(m_session.depth().now(), each.key, each.letters, each.redriven);
        });
        connect(&session.loader(), &LetterLoader::changed, this, &Follower::onList);
        onList();
    }

private:
    void onSampled();
    void onList();
    QCoro::Task<> backfill();

    Session &m_session;
    DepthKeeper &m_keeper;
    DepthTally m_tally;
    OldestLetters m_oldest;
    QString m_broker;
    EpochMs m_listed = 0;
    QSet<QString> m_backfilled;
    bool m_backfilling = false;
};

void DepthRecorder::Follower::onSampled()
{
    const DepthSampler &sampler = m_session.depth();
    if (const QString broker = m_session.addressKey(); std::exchange(m_broker, broker) != broker) {
        m_tally.clear();
        m_oldest.clear();
        m_backfilled.clear();
    }
    if (sampler.error())
        m_backfilled.clear(); // the broker may have samples of the outage
    const EpochMs at = sampler.sampledAt();
    auto samples = m_tally.take(latestPoll(m_session, at), sampler.readings());
    if (samples.empty())
        return;
    for (DepthSample &sample : samples) {
        if (!sample.oldest)
            sample.oldest = m_oldest.of(sample.key, sample.depth);
    }
    const bool isPractice = !m_session.profile().instance.isEmpty();
    m_keeper.keep(m_broker, at, std::move(samples), isPractice, sampler.gapLimit());
    if (!m_backfilling)
        backfill();
}

//! One request for each queue, so a few queues after each sample, the deepest first.
QCoro::Task<> DepthRecorder::Follower::backfill()
{
    constexpr size_t mostAtOnce = 20;
    const QPointer<Follower> self(this);
    const QPointer<Broker> client(m_session.client());
    if (!client || !client->depthArchive())
        co_return;
    const QString broker = m_broker;
    auto due = m_session.depth().readings();
    std::erase_if(due, [this](const DepthReading &reading) {
        return !reading.group.isEmpty() || m_backfilled.contains(reading.queue);
    });
    std::ranges::stable_sort(due, std::greater(), &DepthReading::depth);
    due.resize(std::min(due.size(), mostAtOnce));
    const EpochMs until = m_session.depth().sampledAt();
    m_backfilling = true;
    for (const DepthReading &reading : due) {
        DepthArchive *archive = client && broker == m_broker ? client->depthArchive() : nullptr;
        if (!archive)
            break;
        m_backfilled.insert(reading.queue);
        auto samples = co_await archive->pastDepth(reading.queue);
        if (!self)
            co_return;
        if (samples)
            std::erase_if(*samples, [until](const PastDepth &sample) { return sample.at >= until; });
        if (samples && !samples->empty())
            m_keeper.backfill(broker, {reading.queue, {}}, *samples);
    }
    m_backfilling = false;
}

void DepthRecorder::Follower::onList()
{
    const LetterLoader &loader = m_session.loader();
    if (!loader.tellsAll() || loader.readAt() == m_listed)
        return;
    m_listed = loader.readAt();
    // A list may be long: not on this thread.
    onWorker([letters = m_session.letters().store().snapshot(), query = loader.query()] {
        return OldestLetters::of(*letters, query);
    }).then(this, [this](const OldestLetters::Table &table) { m_oldest.learn(table); });
}

DepthRecorder::DepthRecorder(Workspace &workspace, DepthKeeper &keeper, QObject *parent)
    : QObject(parent)
    , m_keeper(keeper)
{
    connect(&workspace, &Workspace::sessionClosing, this, [this](Session *session) { m_followers.erase(session); });
    workspace.forEachSession(this, &DepthRecorder::follow);
}

void DepthRecorder::follow(Session *session)
{
    m_followers.insert_or_assign(session, std::make_unique<Follower>(*session, m_keeper));
}

} // namespace dlo
