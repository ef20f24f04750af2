// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/plancheck.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QTreeView;

namespace dlo {

class LeftOutModel;
class NameCache;
class PlainLabel;

/*! The result of the review's dry run: how many messages are ready, where they go, and which are left out and
   why. Object names: dryRunResult, planDestinations, planRefusals, dryRunTable. */
class DryRunView final : public QWidget
{
    Q_OBJECT
public:
    DryRunView(NameCache &names, QWidget *parent);

    void showDryRun(const PlanCheck *dryRun); //!< whenever its state changes; null: none is running
    void setLeftAlone(const PlannedLetters &messages) { m_leftAlone = messages; } //!< that a fix does not match

private:
    void showResult();

    QPointer<const PlanCheck> m_dryRun;
    PlannedLetters m_leftAlone;
    LeftOutModel *m_leftOut;
    PlainLabel *m_result;
    PlainLabel *m_destinations;
    PlainLabel *m_reasons;
    QTreeView *m_table;
    QTimer m_progress; //!< showing it costs more than checking a batch
};

} // namespace dlo
