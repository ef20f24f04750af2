// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriverequest.h"
#include "views/send/confirmationdialog.h"

#include <QPointer>

class QLineEdit;

namespace dlo {

class DialogBody;
class PlainLabel;
class PreflightPanel;
class Session;

/*! Before a dead letter is deleted: what goes with it, what is kept of it, and why it is done (a reason is kept in the
   journal). */
class DeleteDialog : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! \a letter as it is shown; \a row as the broker listed it, which is what the journal keeps.
    DeleteDialog(const DeadLetter &letter, const DeadLetter &row, Session *session, QWidget *parent);
    [[nodiscard]] QString reason() const;
    [[nodiscard]] RedriveRequest request() const; //!< as the fields are now

private:
    void update();

    DeadLetter m_row;
    QPointer<Session> m_session;
    DialogBody *m_body;
    PreflightPanel *m_preflight;
    QLineEdit *m_reason;
    PlainLabel *m_why;
    QPushButton *m_confirm;
};

} // namespace dlo
