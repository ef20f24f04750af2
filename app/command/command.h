// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"

#include <QCoroTask>

#include <memory>
#include <vector>

namespace dlo {

//! One thing that the program does without a window. Lives until the event loop has ended.
class Command
{
public:
    explicit Command(CommandContext &context)
        : m_context(context)
    { }
    virtual ~Command() = default;
    Command(const Command &) = delete;
    Command &operator=(const Command &) = delete;

    //! Does it. What goes wrong has been said when it ends.
    virtual QCoro::Task<ExitCode> run() = 0;

protected:
    [[nodiscard]] const CommandArguments &arguments() const { return m_context.arguments(); }
    [[nodiscard]] CommandOutput &out() { return m_context.out(); }
    [[nodiscard]] CommandContext &context() { return m_context; }

private:
    CommandContext &m_context;
};

// A command that keeps no state is a function.
[[nodiscard]] CommandPage connectionsPage();
QCoro::Task<ExitCode> runConnections(CommandContext *context);
[[nodiscard]] CommandPage queuesPage();
QCoro::Task<ExitCode> runQueues(CommandContext *context);
[[nodiscard]] CommandPage markPage();
QCoro::Task<ExitCode> runMark(CommandContext *context);
[[nodiscard]] CommandPage decodersPage();
QCoro::Task<ExitCode> runDecoders(CommandContext *context);
[[nodiscard]] CommandPage templatePage();
QCoro::Task<ExitCode> runTemplate(CommandContext *context);
[[nodiscard]] CommandPage listPage();
QCoro::Task<ExitCode> runList(CommandContext *context);
[[nodiscard]] CommandPage showPage();
QCoro::Task<ExitCode> runShow(CommandContext *context);
[[nodiscard]] CommandPage exportPage();
QCoro::Task<ExitCode> runExport(CommandContext *context);
[[nodiscard]] CommandPage importPage();
QCoro::Task<ExitCode> runImport(CommandContext *context);
[[nodiscard]] CommandPage purgePage();
QCoro::Task<ExitCode> runPurge(CommandContext *context);
[[nodiscard]] CommandPage reopenPage();
QCoro::Task<ExitCode> runReopen(CommandContext *context);
[[nodiscard]] CommandPage trashPage();
QCoro::Task<ExitCode> runTrash(CommandContext *context);
[[nodiscard]] CommandPage causesPage();
QCoro::Task<ExitCode> runCauses(CommandContext *context);
[[nodiscard]] CommandPage fixesPage();
QCoro::Task<ExitCode> runFixes(CommandContext *context);
[[nodiscard]] CommandPage helpPage();
QCoro::Task<ExitCode> runHelp(CommandContext *context);
[[nodiscard]] CommandPage runsPage();
QCoro::Task<ExitCode> runRuns(CommandContext *context);
[[nodiscard]] CommandPage journalPage();
QCoro::Task<ExitCode> runJournal(CommandContext *context);

//! A command as it is found by its name.
struct CommandEntry
{
    CommandPage page = {};
    std::unique_ptr<Command> (*make)(CommandContext &context) = nullptr;
};

//! All there are, in the order of the help.
[[nodiscard]] const std::vector<CommandEntry> &commandList();

} // namespace dlo
