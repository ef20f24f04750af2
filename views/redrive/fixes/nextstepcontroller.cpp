// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/nextstepcontroller.h"

#include "session/fileconnection.h"
#include "session/healthysamples.h"
#include "session/heldfixes.h"
#include "views/overview/causes/causespane.h"
#include "views/common/dialogparts.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/review/send/reviewdialog.h"
#include "views/review/send/unlockdialog.h"
#include "views/common/text/runtexts.h"

namespace dlo {

NextStepController::NextStepController(Workspace &workspace, CausesPane &pane, FixController &fixes,
                                       BulkRedriveController &redrives, QWidget *window)
    : SessionController(window)
    , m_pane(pane)
    , m_fixes(fixes)
    , m_redrives(redrives)
    , m_window(window)
{
    setUpDelay(m_searchSoon, std::chrono::milliseconds(20), this, &NextStepController::search);
    connect(&pane.list(), &CauseList::visibleRowsChanged, this, &NextStepController::updateUi);
    connect(&pane, &CausesPane::stepRequested, this, &NextStepController::take);
    connect(&pane.groups(), &LetterGroupsModel::computed, this, &NextStepController::invalidate);
    connect(&fixes.saved(), &DecisionStore::changed, this, &NextStepController::invalidate);
    connect(&fixes, &FixController::dismissed, this, &NextStepController::invalidate);
    follow(workspace);
}

void NextStepController::sessionChanged()
{
    forget();
    if (!m_session)
        return;
    connect(&m_session->healthySamples(), &HealthySamples::changed, this, &NextStepController::invalidate,
            Qt::UniqueConnection);
    connect(&m_session->heldFixes(), &HeldFixes::changed, this, &NextStepController::invalidate, Qt::UniqueConnection);
}

void NextStepController::updateUi()
{
    if (!m_searchSoon.isActive())
        m_searchSoon.start();
}

void NextStepController::forget()
{
    m_search.cancel();
    m_taking.cancel();
    m_searched.clear();
    m_pane.rows().setSteps({});
}

//! The buttons stay until their successors are known, unless the list was replaced.
void NextStepController::invalidate()
{
    if (m_pane.rows().rowCount() == 0)
        return forget();
    m_searched.clear();
    updateUi();
}

void NextStepController::search()
{
    if (!m_session || m_search.isRunning() || !m_pane.rows().hasCauses())
        return;
    // While messages arrive or leave in bulk, each row is searched only once.
    const bool isChanging = m_session->isBusy() || m_session->loader().state() == LetterLoader::State::Loading;
    QByteArrayList keys = m_pane.list().visibleIds();
    keys.removeIf([&](const QByteArray &key) {
        return m_searched.contains(key) || (isChanging && m_pane.rows().steps().contains(key));
    });
    if (keys.isEmpty())
        return;
    m_searched.unite({keys.cbegin(), keys.cend()});
    // Nothing can be sent from a file, so no message of one is examined.
    const LetterSnapshot snapshot
        = isFileConnection(m_session->profile()) ? LetterSnapshot() : m_pane.groups().snapshot();
    m_search.start(
        this,
        [snapshot, keys, sources = m_fixes.storedSources(*m_session)](const std::atomic_bool &cancelled) {
            return std::optional(findCauseSteps(snapshot, keys, sources, cancelled));
        },
        [this](const CauseSteps &found) {
            showSteps(found);
            updateUi();
        });
}

void NextStepController::showSteps(const CauseSteps &found)
{
    CauseSteps steps = m_pane.rows().steps();
    for (const auto &[key, step] : found.asKeyValueRange()) {
        const bool isDismissed = step.source == FixOffer::Source::Suggested && m_fixes.isDismissed(step.fix);
        steps[key] = isDismissed ? CauseStep() : step;
        steps[key].letters = {};
    }
    m_pane.rows().setSteps(steps);
}

//! The step is found again, so that the review has the messages that are listed now.
void NextStepController::take(const QByteArray &key)
{
    if (!m_session)
        return;
    if (m_session->writeLock().isLocked()) {
        auto *unlock = new UnlockDialog(m_session, m_window);
        connect(
            unlock, &QDialog::accepted, this,
            [this, key, session = m_session] {
                if (session == m_session)
                    take(key);
            },
            Qt::QueuedConnection);
        return unlock->open();
    }
    m_taking.start(
        this,
        [snapshot = m_pane.groups().snapshot(), key,
         sources = m_fixes.storedSources(*m_session)](const std::atomic_bool &cancelled) {
            return std::optional(findCauseSteps(snapshot, {key}, sources, cancelled).value(key));
        },
        [this, key](const CauseStep &step) { review(key, step); });
}

void NextStepController::review(const QByteArray &key, const CauseStep &step)
{
    using enum CauseStep::Kind;
    const CauseStep::Kind offered = m_pane.rows().steps().value(key).kind;
    showSteps({{key, step}});
    if (!m_session || step.kind != offered || !step.opensReview())
        return m_pane.showCause(key);
    const RedriveAction action
        = step.redrivesUnchanged() ? m_session->policy().preferredRedrive() : RedriveAction::Republish;
    if (const QString whyNot = runtexts::whyNotRun(m_session, action); !whyNot.isEmpty())
        return Q_EMIT notified(Banner::Kind::Info, {whyNot, {}});
    if (step.redrivesUnchanged()) {
        m_redrives.ask(action, step.letters);
        m_redrives.avoidHarmfulReplay();
        return;
    }
    auto *plan = new PlanReview(step.fix, PlannedLetters::of(step.letters), m_session, m_window);
    plan->dialog()->setNotice(notice(step));
    m_redrives.review(plan, step.letters);
    if (step.kind == FillIn)
        plan->prepareLookup(step.missingFields);
}

QString NextStepController::notice(const CauseStep &step) const
{
    QStringList lines;
    if (step.excluded > 0)
        lines.append(
            tr("%Ln message(s) of other queues or consumer groups are not included.", nullptr, int(step.excluded)));
    if (!m_session->loader().tellsAll())
        lines.append(tr("The list is incomplete. Only loaded messages are included."));
    const LetterTableModel &list = m_session->letters();
    if (std::ranges::any_of(list.drafts(), [&list](const LetterKey &key) { return list.store().find(key) >= 0; }))
        lines.append(tr("Your drafts are not sent."));
    return lines.join(u' ');
}

} // namespace dlo
