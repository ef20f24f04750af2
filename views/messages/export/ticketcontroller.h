// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/messages/export/tickettext.h"

#include <QObject>

class QAction;
class QSettings;

namespace dlo {

class DecisionStore;
class LetterPane;
class LettersPane;
class WindowActions;
class Workspace;

/*! "Copy for ticket": copies ticketText() for the failure cause of the selected message. Without a selection it uses
   the message that was shown last, so that a cause can still be reported once all of its messages are fixed. */
class TicketController final : public QObject
{
    Q_OBJECT
public:
    TicketController(const WindowActions &actions, Workspace &workspace, LettersPane &letters, const LetterPane &letter,
                     const DecisionStore &notes, const QSettings &settings, QWidget *window);

Q_SIGNALS:
    void told(const QString &sentence); //!< the outcome, as plain text

private:
    void updateAction();
    void rememberSample();
    [[nodiscard]] MaskRules rulesOf(const QString &connection) const;
    void start();
    void copyCauseLink();
    void askAboutDecrypted(const Ticket &ticket);
    QCoro::Task<void> copy(Ticket ticket);

    Workspace &m_workspace;
    LettersPane &m_letters;
    const LetterPane &m_letter;
    const DecisionStore &m_notes;
    const QSettings &m_settings;
    QWidget *m_window;
    QAction *m_action;
    QAction *m_causeLink;
    std::optional<DeadLetter> m_sample;
    quint64 m_generation = 0; //!< a later copy or another connection supersedes the one in progress
};

} // namespace dlo
