// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/advancedform.h"

#include "base/core/displaytime.h"
#include "redrive/plan/plandraft.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/review/destinationform.h"
#include "views/review/paceform.h"
#include "views/review/routeform.h"
#include "views/review/startform.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"

#include <QCheckBox>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

AdvancedForm::AdvancedForm(const QString &name, const PlanDraft &draft, bool choosesDestination, Session &session,
                           QWidget *parent)
    : QWidget(parent)
    , m_session(&session)
    , m_destination(new DestinationForm(name, draft, choosesDestination, session, this))
    , m_defaults(draft.defaultPace())
{
    auto *column = innerColumn(this, 6);
    column->addWidget(m_destination);
    connect(m_destination, &DestinationForm::changed, this, &AdvancedForm::effectsChanged);
    connect(this, &AdvancedForm::effectsChanged, this, &AdvancedForm::changed);
    if (draft.message())
        return;
    column->addWidget(m_pace
                      = new PaceForm(draft.action() != RedriveAction::Remove && !draft.choices().copy.restores, this));
    column->addWidget(m_start = new StartForm(this));
    m_outlasts = checkBox("planOutlastsUnlock"_L1, tr("Let this run send after the connection locks again"), this);
    m_outlasts->setToolTip(tr("Only this run may. Locking the connection yourself ends the permission."));
    m_outlasts->hide();
    column->addWidget(m_outlasts);
    column->addWidget(m_details = wrappedLabel("planDetails"_L1, this));
    m_pace->setPace(draft.choices().pace.value_or(m_defaults));
    if (session.policy().partitionKind() == PartitionKind::None)
        m_pace->setStopText(tr("Stop a queue at its first failure"));
    else if (session.policy().partitionKind() == PartitionKind::FifoGroup)
        setHasFifoGroups(true);
    connect(m_pace, &PaceForm::effectsChanged, this, &AdvancedForm::effectsChanged);
    connect(m_pace, &PaceForm::changed, this, &AdvancedForm::changed);
    connect(m_start, &StartForm::changed, this, &AdvancedForm::changed);
    connect(m_outlasts, &QCheckBox::toggled, this, &AdvancedForm::changed);
    const auto offerPermission = [this] { m_outlasts->setVisible(needsUnlockLater()); };
    connect(this, &AdvancedForm::changed, this, offerPermission);
    offerPermission();
}

bool AdvancedForm::needsUnlockLater() const
{
    return m_pace && m_session && m_session->writeLock().hasLock() && (startsAt() || m_pace->pace().retryFor);
}

bool AdvancedForm::outlastsUnlock() const
{
    return needsUnlockLater() && m_outlasts->isChecked();
}

void AdvancedForm::turnOffPacing()
{
    if (m_pace)
        m_pace->setPaced(false);
}

QStringList AdvancedForm::summary() const
{
    QStringList parts;
    if (const auto to = m_destination->destination(); m_pace && to && !to->queue.isEmpty())
        parts.append(tr("to %1", "a destination queue").arg(sentences::destination(*to)));
    parts.append(m_destination->route().summary());
    parts.append(plantexts::differences(pace().value_or(m_defaults), m_defaults));
    if (const auto at = startsAt())
        parts.append(tr("starts %1 %2", "time and zone").arg(DisplayTime::dateAndMinute(*at), DisplayTime::zoneName()));
    if (outlastsUnlock())
        parts.append(tr("outlasts the unlock"));
    return parts;
}

std::optional<RunOptions> AdvancedForm::pace() const
{
    return m_pace ? std::optional(m_pace->pace()) : std::nullopt;
}

void AdvancedForm::setDefaults(const RunOptions &defaults, bool follows)
{
    const auto orderOf = [](const RunOptions &of) { return std::pair(of.keepOrder, of.stopPartition); };
    const bool wasPaced = m_defaults.isPaced;
    const auto before = orderOf(std::exchange(m_defaults, defaults));
    if (follows && m_pace && wasPaced != defaults.isPaced && !m_pace->pace().retryFor)
        m_pace->setPaced(defaults.isPaced);
    auto shown = pace();
    if (!follows || !shown || before == orderOf(defaults) || (orderOf(*shown) != before && !defaults.stopPartition))
        return;
    std::tie(shown->keepOrder, shown->stopPartition) = orderOf(defaults);
    m_pace->setPace(*shown);
}

std::optional<EpochMs> AdvancedForm::startsAt() const
{
    return m_start ? m_start->at() : std::nullopt;
}

QString AdvancedForm::problem() const
{
    QString problem = m_destination->problem();
    if (!problem.isEmpty() || !m_start)
        return problem;
    if (needsUnlockLater() && m_pace->pace().retryFor && !m_outlasts->isChecked())
        return tr("To wait for a recovery, let this run send after the connection locks again.");
    return m_start->problem();
}

void AdvancedForm::setDetails(const QString &text)
{
    if (m_details)
        m_details->setText(text);
}

bool AdvancedForm::hasChanges() const
{
    return m_pace && !summary().isEmpty();
}

void AdvancedForm::setHasFifoGroups(bool has)
{
    if (m_pace)
        m_pace->setStopText(has ? tr("Stop a FIFO group at its first failure")
                                : tr("Stop a queue at its first failure"));
    m_destination->setHasFifoGroups(has);
}

} // namespace dlo
