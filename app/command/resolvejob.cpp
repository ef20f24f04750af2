// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/resolvejob.h"

#include "command/commandcontext.h"
#include "command/jsonrecord.h"
#include "command/origin.h"

using namespace Qt::StringLiterals;

namespace dlo {

ResolveJob::ResolveJob(CommandContext &context, const CommandConnection &connection)
    : m_context(context)
    , m_redriver(originOf(connection), context.journal())
    , m_batch(m_redriver, context.journal())
{
    m_redriver.setBroker(connection.broker.get());
    QObject::connect(&m_redriver, &Redriver::awaitingCopy, &m_redriver, [&context](std::chrono::milliseconds wait) {
        const qint64 seconds = std::chrono::ceil<std::chrono::seconds>(wait).count();
        context.out().note(u"Waiting %1 s for requests that may still be in flight."_s.arg(seconds),
                           JsonRecord().number("waitSeconds", seconds).take());
    });
    QObject::connect(&context, &CommandContext::interrupted, &m_batch, &UnfinishedBatch::stop);
    if (context.isInterrupted() || context.out().isBroken())
        m_batch.stop();
    context.setSending(true);
}

ResolveJob::~ResolveJob()
{
    m_context.setSending(false);
}

} // namespace dlo
