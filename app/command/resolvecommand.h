// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/command.h"
#include "redrive/unfinishedbatch.h"

#include <map>
#include <vector>

namespace dlo {

//! `resolve`: finds out what became of actions with an unknown outcome, or takes the user's word for it, and
//! finishes removals.
class ResolveCommand : public Command
{
public:
    using Command::Command;
    [[nodiscard]] static CommandPage page();
    QCoro::Task<ExitCode> run() override;

private:
    //! By the broker they were begun at.
    using Entries = std::map<QString, std::vector<JournalEntry>>;
    QCoro::Task<std::expected<std::optional<qint64>, ExitCode>> wantedRun();
    QCoro::Task<std::expected<Entries, ExitCode>> wanted();
    QCoro::Task<CommandContext::Opened> connectionFor(QString broker, QString profileId);
    QCoro::Task<ExitCode> resolveAt(QString broker, std::vector<JournalEntry> entries);
    void tell(const UnfinishedBatch::Report &report);
    void warnOfWrongAnswer();
    void tellSummary();

    UnfinishedBatch::Mode m_mode = UnfinishedBatch::Mode::FindOut;
    UnfinishedBatch::Summary m_summary; //!< over all brokers
};

} // namespace dlo
