// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failuresurvey.h"

#include "session/failures/historystore.h"
#include "session/failures/listclassifier.h"
#include "session/failures/removallog.h"
#include "session/failures/scanscheduler.h"
#include "session/fileconnection.h"
#include "session/healthysamples.h"
#include "session/session.h"

namespace dlo {

FailureSurvey::FailureSurvey(Session &session)
    : m_session(session)
    , m_store(std::make_unique<HistoryStore>(session, std::bind_front(&FailureSurvey::awaitsSamples, this)))
    , m_list(std::make_unique<ListClassifier>(session, std::bind_front(&FailureSurvey::addListed, this)))
    , m_removals(std::make_unique<RemovalLog>(session, *m_store))
    , m_scans(std::make_unique<ScanScheduler>(session, *m_store, std::bind_front(&FailureSurvey::isUpdating, this),
                                              std::bind_front(&FailureSurvey::addRead, this)))
{
    connect(m_store.get(), &HistoryStore::updated, this, [this](const QStringList &queues) {
        proceed();
        announce(queues);
    });
    connect(m_list.get(), &ListClassifier::finished, this, &FailureSurvey::proceed);
    connect(m_removals.get(), &RemovalLog::finished, this, &FailureSurvey::proceed);
    connect(m_scans.get(), &ScanScheduler::stateChanged, this, [this] { announce({}); });
    connect(&session.healthySamples(), &HealthySamples::loaded, this, &FailureSurvey::proceed);
    connect(&session.healthySamples(), &HealthySamples::changed, this, &FailureSurvey::onSamplesChanged);
    connect(&session, &Session::decodersChanged, this, &FailureSurvey::reclassify);
    connect(&session, &Session::acted, this, [this](const Verdict &verdict) { m_actedOn += verdict.letter.queue; });
    const auto mapping = [&session] { return session.profile().options.value(failureMappingOption); };
    connect(&session.loader(), &LetterLoader::changed, this, [this, mapping, used = mapping()] mutable {
        if (std::exchange(used, mapping()) != mapping())
            reclassify();
    });
    const auto masks = [&session] { return DisplayMask::instance().rules(session.profile().id); };
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this, masks, used = masks()] mutable {
        if (std::exchange(used, masks()) != masks() && !used.isEmpty())
            reclassify();
    });
}

FailureSurvey::~FailureSurvey() = default;

void FailureSurvey::start()
{
    m_scans->start();
}

void FailureSurvey::setPace(const Pace &pace)
{
    m_scans->setPace(pace);
}

void FailureSurvey::setMonitored(std::function<bool(const QString &)> isMonitored)
{
    m_scans->setMonitored(std::move(isMonitored));
}

SharedFailureHistory FailureSurvey::history(const DepthKey &key) const
{
    return m_store->history(key);
}

FailureSurvey::State FailureSurvey::state(const QString &queue) const
{
    if (m_list->willDeliver(queue) || m_store->isUpdating(queue) || m_store->entry(queue).isProvisional)
        return State::Pending;
    return m_scans->state(queue);
}

QList<DepthKey> FailureSurvey::keys(const QString &queue) const
{
    QList<DepthKey> keys;
    for (const QString &group : m_store->entry(queue).groups.keys())
        keys.emplace_back(queue, group);
    return keys;
}

bool FailureSurvey::mayHaveShrunk(const QString &queue) const
{
    return m_actedOn.contains(queue) || m_store->isUpdating(queue) || m_scans->mayHaveShrunk(queue);
}

bool FailureSurvey::isIdle() const
{
    return m_store->isIdle() && m_list->isIdle() && m_removals->isIdle() && m_scans->isIdle()
        && std::ranges::none_of(m_store->queues(),
                                [this](const QString &queue) { return m_store->entry(queue).isProvisional; });
}

bool FailureSurvey::isUpdating(const QString &queue) const
{
    return m_list->willDeliver(queue) || m_store->isUpdating(queue)
        || (m_actedOn.contains(queue) && !m_session.isBusy());
}

bool FailureSurvey::awaitsSamples(const QString &queue) const
{
    return m_unsampled.contains(queue) || m_session.healthySamples().isLoading(queue) || !m_list->isIdle();
}

void FailureSurvey::addRead(DlqRead read)
{
    m_store->add(std::move(read));
    if (!isFileConnection(m_session.profile()))
        m_removals->update();
}

void FailureSurvey::addListed(DlqRead read)
{
    m_scans->noteListed(read);
    // The list of all queues is not sampled by itself, so its causes would differ from those of a single queue.
    if (m_scans->isEnabled(read.queue) && read.records.needsSamples() && m_session.healthySamples().isDue(read.queue)
        && !m_unsampled.contains(read.queue)) {
        m_unsampled += read.queue;
        if (m_unsampled.size() == 1)
            sampleNext();
    }
    addRead(std::move(read));
}

void FailureSurvey::sampleNext()
{
    QCoro::connect(m_session.healthySamples().prepare(m_unsampled.first(), {}), this, [this] {
        if (const QString queue = m_unsampled.takeFirst();
            m_session.healthySamples().isDue(queue) && !m_session.healthySamples().isLoading(queue))
            m_scans->invalidate(queue); // the list has been replaced
        if (!m_unsampled.isEmpty())
            sampleNext();
        proceed();
    });
}

void FailureSurvey::onSamplesChanged(const QString &queue)
{
    if (m_removals->needsSamples(queue))
        m_removals->reload();
    const auto records = m_store->entry(queue).records;
    if (!isUpdating(queue) && (!records || !records->needsSamples()))
        return;
    m_list->update();
    if (!m_list->willDeliver(queue) && !m_scans->isScanning(queue))
        m_scans->invalidate(queue);
}

void FailureSurvey::reclassify()
{
    m_removals->reload();
    m_list->update();
    for (const QString &queue : m_store->queues()) {
        if (!m_list->willDeliver(queue))
            m_scans->invalidate(queue);
    }
}

void FailureSurvey::proceed()
{
    if (m_removals->isIdle())
        m_actedOn.clear();
    m_store->confirmCauses();
    m_scans->schedule();
}

void FailureSurvey::announce(const QStringList &updated)
{
    QSet<QString> changes(updated.begin(), updated.end());
    QStringList queues = m_store->queues();
    std::ranges::transform(m_session.depth().readings(), std::back_inserter(queues), &DepthReading::queue);
    for (const QString &queue : std::as_const(queues)) {
        if (const State now = state(queue); std::exchange(m_announced[queue], now) != now)
            changes += queue;
    }
    const QPointer self(this);
    for (const QString &queue : std::as_const(changes)) {
        if (self)
            Q_EMIT changed(queue);
    }
}

} // namespace dlo
