// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/names/namesurvey.h"

#include <QMenu>

namespace dlo {

//! Chooses the identifying field for the queue of one message. objectName "nameFieldMenu".
class NameFieldMenu final : public QMenu
{
    Q_OBJECT
public:
    //! \a parent is a menu of the list, whose own parent gets the dialogs.
    NameFieldMenu(LetterTableModel &letters, const LetterEntry &letter, const NameSurvey &survey, bool hasHeaders,
                  QMenu *parent);

private:
    void addChoice(const QString &text, const std::optional<FieldPath> &field);
    void askForField(bool hasHeaders);

    QPointer<LetterTableModel> m_letters;
    QString m_dlq;
    QWidget *m_list;
    QActionGroup *m_choices;
    std::optional<FieldPath> m_chosen;
};

} // namespace dlo
