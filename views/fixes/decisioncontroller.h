// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/causes/causerequest.h"
#include "views/common/banner.h"

#include <QCoroTask>

namespace dlo {

class GroupNotes;
class SavedFixes;
class Workspace;

//! Edits and forgets what is stored about the overview's causes. GUI thread.
class DecisionController final : public QObject
{
    Q_OBJECT
public:
    DecisionController(Workspace &workspace, GroupNotes &notes, SavedFixes &fixes, QWidget *window);

    void edit(const OverviewCause &cause, bool waits);
    void askToForget(const OverviewCause &cause); //!< its decision, or else its saved fix

Q_SIGNALS:
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    [[nodiscard]] CauseNote storedNote(const CausePart &part) const;
    void store(const CausePart &part, const CauseNote &note, bool removesUntied);
    QCoro::Task<> removeFix(QString name);

    Workspace &m_workspace;
    GroupNotes &m_notes;
    SavedFixes &m_fixes;
    QWidget *m_window;
};

} // namespace dlo
