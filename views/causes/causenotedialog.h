// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/causenote.h"

#include <QDialog>

class QCheckBox;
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
    //! \a cause is plain text. \a notes has an entry for each queue that the cause occurs in.
    CauseNoteDialog(const QString &cause, const NotesByQueue &notes, QWidget *parent);

    [[nodiscard]] NoteEdit edit() const; //!< the changed notes, or else the one that is shown

private:
    [[nodiscard]] CauseNote note() const;
    void listQueues();
    void showQueue();
    void explainTicket();

    NotesByQueue m_stored;
    NotesByQueue m_changed;
    QString m_shownQueue;
    CauseNote m_shownNote; //!< before the user typed
    QComboBox *m_queue;
    QComboBox *m_status;
    QLineEdit *m_owner;
    QLineEdit *m_ticket;
    PlainLabel *m_ticketHint;
    QLineEdit *m_text;
    PlainLabel *m_untiedHint;
    QCheckBox *m_removesUntied;
};

} // namespace dlo
