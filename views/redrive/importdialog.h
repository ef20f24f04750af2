// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/importtarget.h"
#include "views/redrive/fileworkdialog.h"

#include <QPointer>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QPlainTextEdit;

namespace dlo {

class Session;

/*! Reads a file to import on a worker and shows what it holds: its format, the changed payloads and the rejected lines.
   Asks for what the plan still needs. objectName "importDialog". */
class ImportDialog : public FileWorkDialog
{
    Q_OBJECT
public:
    //! \a session is connected.
    ImportDialog(QString file, Session *session, QWidget *parent);

Q_SIGNALS:
    //! The user wants to review \a plan. The dialog has closed.
    void chosen(const dlo::SavedPlan &plan, const QString &notice);

private:
    struct Reading
    {
        ImportedLetters imported = {}; //!< its plan is the fitted one
        qint64 withoutSource = 0;
        qint64 withHeaders = 0;
    };

    void build();
    void read();
    void take(Reading reading);
    void reflectForm();
    void proceed();
    [[nodiscard]] QString destination() const;

    QString m_file;
    QPointer<Session> m_session;
    std::optional<Reading> m_reading;
    QFormLayout *m_fields;
    QComboBox *m_format;
    QComboBox *m_queue;
    PlainLabel *m_queueNote;
    QPlainTextEdit *m_lines;
    QCheckBox *m_acceptChanges;
    QCheckBox *m_acceptMasked;
    QCheckBox *m_dropHeaders;
    QPushButton *m_review;
};

} // namespace dlo
