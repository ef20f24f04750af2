// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/alertrecord.h"

#include <QDialog>

class QLineEdit;

namespace dlo {

//! Asks for a note on an alert that somebody has seen. Deletes itself when closed. objectName "acknowledgeDialog".
class AcknowledgeDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a others: how many more are acknowledged with it.
    AcknowledgeDialog(const AlertRecord &alert, int others, QWidget *parent);
    static constexpr int longestNote = 1000; //!< characters

Q_SIGNALS:
    void acknowledged(const QString &note);

private:
    QLineEdit *m_note;
};

} // namespace dlo
