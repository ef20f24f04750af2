// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"

#include <QCoroTask>

#include <memory>

namespace dlo {

class CommandContext;
class Team;
struct CommandConnection;

//! The team of a command. Unless the user is a member, only model() touches a file. It warns once of a failure.
class CommandTeam
{
public:
    explicit CommandTeam(CommandContext &context);
    ~CommandTeam();
    Q_DISABLE_COPY_MOVE(CommandTeam)

    [[nodiscard]] Team &model();
    [[nodiscard]] Team *ifMember(); //!< or null

    void start(); //!< connects in the background
    QCoro::Task<> catchUp();
    QCoro::Task<> attach(const CommandConnection *connection);
    QCoro::Task<> finish(); //!< hands over what the command has done

private:
    CommandContext &m_context;
    std::unique_ptr<Team> m_team;
    std::vector<const CommandConnection *> m_connections;
    bool m_isStarted = false;
    bool m_hasWarned = false;
};

//! Refuses to resume, resolve or restore what a colleague has done.
ExitCode failOnOtherComputer(CommandOutput &out, const QString &who, const QString &computer);

} // namespace dlo
