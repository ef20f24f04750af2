// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/runregistry.h"

#include "monitoring/dlq/dlqindex.h"
#include "messages/names/namecache.h"
#include "redrive/preflight/plancheck.h"
#include "redrive/redriverunner.h"
#include "session/linkrecovery.h"
#include "session/blockagewatch.h"
#include "session/session.h"
#include "session/schemastore.h"
#include "journal/journal.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

bool isActive(const RedriveRunner &run)
{
    using State = RedriveRunner::State;
    switch (run.state()) {
    case State::Running:
    case State::Watching:
    case State::Pausing:
    case State::Cancelling:
        return true;
    case State::Ready:
    case State::Paused:
    case State::Cancelled:
    case State::Finished:
        break;
    }
    return run.counts().of(RowState::UnderWay) > 0;
}

bool isOpen(const RedriveRunner &run)
{
    using State = RedriveRunner::State;
    switch (run.state()) {
    case State::Ready:
        return run.startsAt().has_value();
    case State::Running:
    case State::Watching:
    case State::Pausing:
    case State::Paused:
        return run.counts().ended() < run.counts().matched() || run.isInBackground();
    case State::Cancelling:
    case State::Cancelled:
    case State::Finished:
        break;
    }
    return false;
}

LoadedList::Coverage listCoverage(Session &session, const RedrivePlan &plan)
{
    const LetterKey &key = plan.letters.anyKey();
    if ((!plan.letters.isFromList() && !plan.isAddressed) || session.letters().store().find(key) < 0
        || session.isUnreachable())
        return LoadedList::Coverage::None;
    const LetterQuery &query = session.loader().query();
    // One group's list lacks the older messages of the others, if they have any.
    const bool hasAllGroups = !query.group
        || (query.queue && query.range.isDefault() && session.counts().of(key.queue) == session.letters().total());
    const bool isComplete
        = hasAllGroups && session.loader().hasWholeRange() && !query.range.since && !query.range.until;
    return isComplete && !session.counts().isListOutdated() ? LoadedList::Coverage::Queues : LoadedList::Coverage::Plan;
}

} // namespace

RedriveRunner *RunRegistry::make(RedrivePlan plan)
{
    plan.keys = m_keys;
    auto *run = new RedriveRunner(std::move(plan), m_session.origin(), m_session.journal(), {}, &m_session);
    m_session.writeLock().guard(run->redriver());
    run->redriver().shareUnwritten(m_session.redriver());
    if (m_session.isReady())
        run->redriver().setBroker(m_session.client());
    run->setRestCheck([this](RedrivePlan rest, QObject *parent) { return makeCheck(std::move(rest), parent); });
    new LinkRecovery(m_session, *run);
    std::erase(m_runs, nullptr);
    m_runs.emplace_back(run);
    connect(&run->redriver(), &Redriver::finished, &m_session.counts(), &DeadLetterCounts::noteAction);
    connect(&run->redriver(), &Redriver::finished, this, &RunRegistry::acted);
    connect(run, &RedriveRunner::progressed, this,
            [this, run](const QList<qsizetype> &rows) { onProgress(*run, rows); });
    connect(run, &RedriveRunner::stateChanged, this, [this, run] { onState(*run); });
    connect(run, &QObject::destroyed, this, &RunRegistry::stopped);
    return run;
}

Preflight *RunRegistry::makePreflight(RedrivePlan plan, QObject *parent) const
{
    plan.keys = m_keys;
    auto *preflight = new Preflight(std::move(plan), m_session.origin(), m_session.journal(), parent);
    if (m_session.isReady())
        preflight->setBroker(m_session.client());
    // The loaded list may be of another DLQ than search results, or older.
    if (const PlannedLetters &letters = preflight->plan().letters; letters.foundIn())
        preflight->setListed({letters.foundIn(), LoadedList::Coverage::Queues});
    else if (!letters.foundAt())
        preflight->setListed({m_session.letters().store().snapshot(), listCoverage(m_session, preflight->plan())});
    preflight->setUnlistedSiblings(m_session.index().unlistedSiblings());
    preflight->setNamer(m_session.names().namer());
    if (m_waits)
        preflight->setWaits(m_waits());
    preflight->setBlockages(m_session.blockages().blockages());
    preflight->setSchemaFiles(SchemaStore::filesOf(m_session.journal().file(), {m_session.profile().id}));
    return preflight;
}

PlanCheck *RunRegistry::makeCheck(RedrivePlan plan, QObject *parent, const QueueAnswers &given) const
{
    const AnswerStore *store = m_session.answerStore();
    QueueAnswers answers = store ? store->answers(m_session.decisionScope()) : QueueAnswers();
    for (const QueueAnswers::Answer &answer : given.all())
        answers.add(answer);
    // A later pass that finds the session closed has no broker, and stops.
    const auto make = [self = QPointer(this), origin = m_session.origin(),
                       &journal = m_session.journal()](RedrivePlan pass, QObject *check) {
        return self ? self->makePreflight(std::move(pass), check)
                    : new Preflight(std::move(pass), origin, journal, check);
    };
    return new PlanCheck(std::move(plan), std::move(answers), make, parent);
}

std::vector<RedriveRunner *> RunRegistry::open() const
{
    std::vector<RedriveRunner *> runs;
    std::ranges::copy_if(m_runs, std::back_inserter(runs), [](const auto &run) { return run && isOpen(*run); });
    return runs;
}

void RunRegistry::forEach(const std::function<void(RedriveRunner &)> &call) const
{
    for (const auto &run : std::vector(m_runs)) {
        if (run)
            call(*run);
    }
}

bool RunRegistry::isAnyActive() const
{
    return std::ranges::any_of(m_runs, [](const auto &run) { return run && isActive(*run); });
}

void RunRegistry::onProgress(const RedriveRunner &run, const QList<qsizetype> &rows)
{
    std::vector<LetterKey> gone;
    for (const auto row : rows) {
        const auto &verdict = run.row(row).verdict;
        if (verdict && verdict->error)
            m_session.health().noteError(*verdict->error);
        if (verdict && verdict->letterGone)
            gone.push_back(verdict->letter);
    }
    m_session.listUpdater().removeSoon(gone);
}

//! The list is read again when the run stands still: of other groups, whose dead letters went along, it knows nothing.
void RunRegistry::onState(RedriveRunner &run)
{
    const bool willRetry = run.retries().due().has_value();
    if (run.state() == RedriveRunner::State::Paused && !willRetry) // any permission to outlast the unlock ends here
        m_session.writeLock().guard(run.redriver());
    Q_EMIT changed();
    if (isActive(run) || run.state() == RedriveRunner::State::Ready)
        return;
    Q_EMIT stopped();
    m_session.listUpdater().noteWrite();
    if (willRetry && m_session.info().capabilities.reading != ReadEffect::None)
        return;
    // Later: it may have halted because the broker is being taken from it.
    const auto refresh = [this] { m_session.refreshAfterRun(); };
    QMetaObject::invokeMethod(this, refresh, Qt::QueuedConnection);
}

} // namespace dlo
