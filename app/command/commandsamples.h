// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "session/sampleloader.h"

#include <QSet>

namespace dlo {

//! --healthy and --schema: gives a command's broker the expectations that the window would have.
class CommandSamples
{
public:
    explicit CommandSamples(CommandContext &context)
        : m_context(context)
    { }

    [[nodiscard]] static std::vector<CommandOption> options();
    //! Unless Done, the fault has been reported.
    [[nodiscard]] ExitCode readArguments();
    //! For each queue of \a letters that was not sampled yet. Unless Done, the fault has been reported.
    QCoro::Task<ExitCode> load(Broker *broker, const std::vector<DeadLetter> *letters);

private:
    CommandContext &m_context;
    SampleLoader::Given m_given;
    QSet<QString> m_sampled;
};

} // namespace dlo
