// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/causenote.h"

#include <QDialog>

class QComboBox;
class QLineEdit;

namespace dlo {

class PlainLabel;

//! The form for a failure cause's status, owner, ticket and note. Deletes itself when closed. objectName
//! "causeNoteDialog".
class CauseNoteDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a cause is plain text.
    CauseNoteDialog(const QString &cause, const CauseNote &note, QWidget *parent);

    [[nodiscard]] CauseNote note() const;

private:
    void explainTicket();

    QComboBox *m_status;
    QLineEdit *m_owner;
    QLineEdit *m_ticket;
    PlainLabel *m_ticketHint;
    QLineEdit *m_text;
};

} // namespace dlo
