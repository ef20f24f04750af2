// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/causes/causerequest.h"
#include "views/common/banner.h"

#include <QCoroTask>

namespace dlo {

class DecisionStore;
class Workspace;
struct CauseEdit;

//! Edits and forgets what is stored about the overview's causes. GUI thread.
class DecisionController final : public QObject
{
    Q_OBJECT
public:
    DecisionController(Workspace &workspace, DecisionStore &notes, QWidget *window);

    void edit(const OverviewCause &cause, bool waits);
    void askToForget(const OverviewCause &cause); //!< its decision, or else its saved fix

Q_SIGNALS:
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    void store(const CausePart &part, const CauseEdit &edit);

    Workspace &m_workspace;
    DecisionStore &m_notes;
    QWidget *m_window;
};

} // namespace dlo
