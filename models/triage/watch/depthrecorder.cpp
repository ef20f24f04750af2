// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/depthrecorder.h"

#include "monitoring/depth/archiveloader.h"
#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/depthtally.h"
#include "session/blockagewatch.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/arrivalinputs.h"

#include <QFuture>
#include <QPointer>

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

        connect(&session.index(), &DlqIndex::changed, this, &Follower::forwardFailures);
        for (const Queue &queue : session.queues())
            forwardFailures(queue.name);
        session.index().start();
        session.blockages().start();
    }
    ~Follower() override { delete m_archive; }

private:
    void onSampled();

    void markStart();
    void markCreated(EpochMs at);
    void updateArchive();
    void forwardFailures(const QString &queue);
    void keep(EpochMs at, std::vector<DepthSample> samples);

    Session &m_session;
    DepthKeeper &m_keeper;
    DepthTally m_tally;

    QString m_broker;

    QPointer<ArchiveLoader> m_archive; //!< a child of the client that it reads from
    QHash<QString, QMap<QString, SharedFailureHistory>> m_forwarded; //!< by queue and group
};

void DepthRecorder::Follower::onSampled()
{
    const DepthSampler &sampler = m_session.depth();
    if (const QString broker = m_session.addressKey(); std::exchange(m_broker, broker) != broker) {
        m_tally.clear();

        markStart();
    }
    updateArchive();
    const EpochMs at = sampler.sampledAt();
    markCreated(at - 1);
    auto samples = m_tally.take(latestPoll(m_session, at), sampler.readings());
    if (samples.empty())
        return;
    for (DepthSample &sample : samples) {
        const auto history = m_session.index().history(sample.key);
        if (sample.oldest)
            sample.oldest = m_session.brokerClock().toLocal(*sample.oldest);
        else if (history && history->isComplete && history->count() == sample.depth
                 && !m_session.index().mayHaveShrunk(sample.key.first))
            sample.oldest = history->oldest;
    }
    keep(at, std::move(samples));
}

void DepthRecorder::Follower::keep(EpochMs at, std::vector<DepthSample> samples)
{
    const bool isPractice = !m_session.profile().instance.isEmpty();
    m_keeper.keep(m_broker, at, std::move(samples), isPractice, m_session.depth().gapLimit());
}

//! Records the time before the first poll as a gap, however briefly the program was closed.
void DepthRecorder::Follower::markStart()
{
    std::vector<DepthSample> unknown;
    for (const DepthReading &reading : m_session.depth().readings())
        unknown.push_back({.key = {reading.queue, reading.group}});
    if (!unknown.empty())
        keep(m_session.depth().sampledAt() - 1, std::move(unknown));
}

//! A queue that has just been created began empty, so what it holds has arrived.
void DepthRecorder::Follower::markCreated(EpochMs at)
{
    std::vector<DepthSample> empty;
    for (const DepthReading &reading : m_session.depth().readings()) {
        const DepthKey key(reading.queue, reading.group);
        if (m_session.catalogue().isNew(reading.queue) && reading.depth && m_tally.beginEmpty(key, at))
            empty.push_back({.key = key, .depth = 0});
    }
    if (!empty.empty())
        keep(at, std::move(empty));
}

void DepthRecorder::Follower::updateArchive()
{
    Broker *client = m_session.client();
    if (m_archive && m_archive->parent() != client)
        delete m_archive;
    if (!client || !client->depthArchive())
        return;
    if (!m_archive)
        m_archive = new ArchiveLoader(*client->depthArchive(), m_keeper, m_broker, client);
    m_archive->update(m_session.depth());
}

void DepthRecorder::Follower::forwardFailures(const QString &queue)
{
    if (queue.isEmpty())
        return;
    const DlqIndex &index = m_session.index();
    QMap<QString, SharedFailureHistory> byGroup;
    for (const DepthKey &key : index.keys(queue))
        byGroup.insert(key.second, index.history(key));
    if (std::exchange(m_forwarded[queue], byGroup) != byGroup)
        m_keeper.setFailures(m_session.addressKey(), queue, std::move(byGroup));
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
