// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QAction;
class QMenu;

namespace dlo {

class CurrentLetter;
class LetterHeading;
class PayloadPanel;

//! Shows the name of the current message, and offers each of its fields as the identifying field of its queue.
class NameController final : public QObject
{
    Q_OBJECT
public:
    NameController(const CurrentLetter &current, LetterHeading &heading, PayloadPanel &payload);

    void showName();

private:
    void extendEditorMenu(QMenu *menu);
    void choose(const QString &pointer);

    const CurrentLetter &m_current;
    LetterHeading &m_heading;
    PayloadPanel &m_payload;
};

} // namespace dlo
