// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "plan/savedplan.h"
#include "views/send/confirmationdialog.h"

#include <QPointer>

namespace dlo {

class PlainLabel;
class PreflightPanel;
class SentBeforeForm;
class Session;

/*! Confirms that one message from the trash is published, unchanged, to the queue it came from. objectName
    "trashRepublishDialog". */
class TrashRepublishDialog final : public ConfirmationDialog
{
    Q_OBJECT
public:
    TrashRepublishDialog(const DeadLetter &letter, Session *session, QWidget *parent);

    //! With no side effects but those shown.
    [[nodiscard]] SavedPlan confirmedPlan() const;
    //! The queue that \a letter would go to. Empty if it has neither a source nor a default destination.
    [[nodiscard]] static QString queueOf(const DeadLetter &letter, const Session &session);

Q_SIGNALS:
    void optionsRequested(); //!< it has closed, in favour of the full form

private:
    [[nodiscard]] SavedPlan plan() const;
    void updateButton();

    SavedPlan m_plan;
    QPointer<Session> m_session;
    SentBeforeForm *m_sentBefore;
    PreflightPanel *m_preflight;
    PlainLabel *m_whyNot;
    QPushButton *m_confirm;
};

} // namespace dlo
