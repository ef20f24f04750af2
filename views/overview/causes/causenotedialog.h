// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/causenote.h"
#include "views/overview/causes/decisionform.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace dlo {

class Banner;
class PlainLabel;

//! What a CauseNoteDialog has changed.
struct CauseEdit
{
    NoteEdit notes = {};
    QList<std::pair<QString, DecisionStore::DecisionChange>> decisions = {}; //!< with their queues, in order
};

//! The form for a failure cause's decision, owner, ticket and note. Deletes itself when closed. objectName
//! "causeNoteDialog".
class CauseNoteDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a cause is plain text. \a notes has an entry for each queue that the cause occurs in.
    CauseNoteDialog(const QString &cause, const NotesByQueue &notes, QMap<QString, DecisionSubject> subjects,
                    QWidget *parent);

    [[nodiscard]] DecisionForm &decision() const { return *m_decision; }

    [[nodiscard]] CauseEdit edit() const;

    void setAuthors(const QStringList &colleagues); //!< of the stored note
    //! Someone else has stored \a version meanwhile. Enter then no longer saves.
    void showChangedElsewhere(const QString &version);

private:
    [[nodiscard]] CauseNote note() const; //!< the text fields
    [[nodiscard]] QStringList shownQueues() const;
    void addShown(CauseEdit &edit, bool tiesNotes) const; //!< as the form is now
    void listQueues();
    void showQueue();
    void explainTicket();

    NotesByQueue m_stored;
    CauseEdit m_changed; //!< of the queues that were shown earlier
    QMap<QString, DecisionSubject> m_subjects; //!< by queue
    QString m_shownQueue; //!< empty: all
    CauseNote m_shownNote; //!< before the user typed
    QComboBox *m_queue;
    DecisionForm *m_decision;
    QLineEdit *m_owner;
    QLineEdit *m_ticket;
    PlainLabel *m_ticketHint;
    QLineEdit *m_text;
    PlainLabel *m_untiedHint;
    QCheckBox *m_removesUntied;
    PlainLabel *m_authors;
    Banner *m_changedElsewhere;
    QPushButton *m_save = nullptr;
};

} // namespace dlo
