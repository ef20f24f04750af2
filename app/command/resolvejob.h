// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriver.h"
#include "redrive/unfinishedbatch.h"
#include "command/exitcode.h"

namespace dlo {

class CommandContext;
struct CommandConnection;

//! An UnfinishedBatch on the connection of a command. A signal stops it. It announces its waits, and
//! the ReturnedOriginals that it finds.
class ResolveJob
{
public:
    ResolveJob(CommandContext &context, const CommandConnection &connection);
    ~ResolveJob();
    Q_DISABLE_COPY_MOVE(ResolveJob)

    [[nodiscard]] UnfinishedBatch &batch() { return m_batch; }

    //! Looks for ReturnedOriginals, and deletes them unless the connection is locked. Unknown if some remain.
    static QCoro::Task<ExitCode> finishReturned(CommandContext *context, const CommandConnection *connection);
    void reportDeleted(const UnfinishedBatch::Summary &summary); //!< of UnfinishedBatch::resolve()

private:
    void reportFound(const ReturnedOriginals &found);

    CommandContext &m_context;
    Redriver m_redriver;
    UnfinishedBatch m_batch;
};

} // namespace dlo
