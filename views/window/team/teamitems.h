// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QScrollArea>

class QVBoxLayout;

namespace dlo {

class Team;

/*! What a member has to choose: conflicting edits, and the connections that colleagues offer. Hidden if there is
    nothing. Object names: teamItem, teamKeepMine, teamKeepTheirs, teamAccept. */
class TeamItems final : public QScrollArea
{
    Q_OBJECT
public:
    TeamItems(Team &team, QWidget *parent);

    void refresh();

Q_SIGNALS:
    void failed(const dlo::Error &error);

private:
    struct Choice
    {
        QString name;
        QString text;
        std::function<void()> take;
    };
    struct Item
    {
        QString section;
        QString text;
        std::vector<Choice> choices;
    };

    [[nodiscard]] std::vector<Item> items();

    Team &m_team;
    QStringList m_shown;
};

} // namespace dlo
