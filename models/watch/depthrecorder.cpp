// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/depthrecorder.h"

#include "core/workerresult.h"
#include "depth/depthkeeper.h"
#include "depth/depthtally.h"
#include "session/workspace.h"
#include "watch/oldestletters.h"
#include "watch/tallyremoval.h"

#include <QFuture>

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
        connect(&session, &Session::acted, this,
                [this](const Verdict &verdict) { tallyRemoval(m_tally, verdict, m_session.depth().now()); });
        connect(&session.loader(), &LetterLoader::changed, this, &Follower::onList);
        onList();
    }

private:
    void onSampled();
    void onList();

    Session &m_session;
    DepthKeeper &m_keeper;
    DepthTally m_tally;
    OldestLetters m_oldest;
    QString m_broker;
    EpochMs m_listed = 0;
};

void DepthRecorder::Follower::onSampled()
{
    const DepthSampler &sampler = m_session.depth();
    if (const QString broker = m_session.broker(); std::exchange(m_broker, broker) != broker) {
        m_tally.clear();
        m_oldest.clear();
    }
    const EpochMs at = sampler.sampledAt();
    auto samples = sampler.error() ? m_tally.takeNothing() : m_tally.take(at, sampler.readings(), sampler.gapLimit());
    if (samples.empty())
        return;
    for (DepthSample &sample : samples) {
        if (!sample.oldest)
            sample.oldest = m_oldest.of(sample.key, sample.depth);
    }
    const bool isPractice = !m_session.profile().instance.isEmpty();
    m_keeper.keep(m_broker, at, std::move(samples), isPractice, sampler.gapLimit());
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
