// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QPointer>
#include <QWidget>

class QFormLayout;

namespace dlo {

class RunCard;
class Session;
class Workspace;

/*! A RunCard for each of several connections. Hidden while it is empty. The window's own card is hidden while this
    list shows the same connection. Object name: runCardList. */
class RunCardList final : public QWidget
{
    Q_OBJECT
public:
    RunCardList(Workspace &workspace, RunCard &windowCard, QWidget *parent);

    void add(dlo::Session *session); //!< its card stays until the connection closes
    void removeFinished(); //!< keeps the runs that are in progress or need the user

protected:
    bool event(QEvent *event) override;

private:
    void remove(Session *session);
    void updateWindowCard();

    QPointer<Workspace> m_workspace;
    QPointer<RunCard> m_windowCard;
    QFormLayout *m_rows;
    QHash<Session *, RunCard *> m_cards;
};

} // namespace dlo
