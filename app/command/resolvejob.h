// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriver.h"
#include "redrive/unfinishedbatch.h"

namespace dlo {

class CommandContext;
struct CommandConnection;

//! An UnfinishedBatch on the connection of a command. A signal stops it, and its waits are announced.
class ResolveJob
{
public:
    ResolveJob(CommandContext &context, const CommandConnection &connection);
    ~ResolveJob();
    Q_DISABLE_COPY_MOVE(ResolveJob)

    [[nodiscard]] UnfinishedBatch &batch() { return m_batch; }

private:
    CommandContext &m_context;
    Redriver m_redriver;
    UnfinishedBatch m_batch;
};

} // namespace dlo
