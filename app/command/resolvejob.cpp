// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/resolvejob.h"

#include "command/commandcontext.h"
#include "command/jsonrecord.h"
#include "command/counted.h"
#include "redrive/recoverypass.h"
#include "views/common/text/sentences.h"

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
    QObject::connect(&m_batch, &UnfinishedBatch::searched, &m_batch,
                     [this](const ReturnedOriginals &found) { reportFound(found); });
    QObject::connect(&context, &CommandContext::interrupted, &m_batch, &UnfinishedBatch::stop);
    if (context.isInterrupted() || context.out().isBroken())
        m_batch.stop();
    context.setSending(true);
}

ResolveJob::~ResolveJob()
{
    m_context.setSending(false);
}

QCoro::Task<ExitCode> ResolveJob::finishReturned(CommandContext *context, const CommandConnection *connection)
{
    if (!context->historyOf(*connection->broker).first)
        co_return ExitCode::Done;
    ResolveJob job(*context, *connection);
    if (connection->lock) {
        const ReturnedOriginals::Scope everywhere;
        const auto found = co_await ReturnedOriginals::find(&job.m_redriver, &context->journal(), everywhere,
                                                            std::make_shared<RecoveryPass>());
        job.reportFound(found);
        co_return found.pending.empty() ? ExitCode::Done : ExitCode::Unknown;
    }
    const auto summary = co_await job.m_batch.resolve({}, UnfinishedBatch::Dlqs::All);
    job.reportDeleted(summary);
    co_return summary.stillOpen + summary.notStarted == 0 ? ExitCode::Done : ExitCode::Unknown;
}

void ResolveJob::reportFound(const ReturnedOriginals &found)
{
    CommandOutput &out = m_context.out();
    QMap<QString, qsizetype> returned;
    for (const JournalEntry &entry : found.pending)
        ++returned[entry.letter.queue];
    for (const auto &[queue, count] : returned.asKeyValueRange())
        out.warn(u"originals-returned"_s,
                 u"%1: %2 returned, because the broker lost their deletes. `journal` names them."_s.arg(
                     queue, counted(count, u"original", u"originals")));
    for (const auto &[queue, count] : found.lookAlikes.asKeyValueRange())
        out.warn(u"originals-may-have-returned"_s,
                 u"%1: %2 identical to originals whose deletes the broker may have lost. It is not certain that "
                 "deleting is safe, so check with the consumer before you delete or redrive them."_s.arg(
                     queue, counted(count, u"message is", u"messages are")));
    for (const auto &[queue, error] : found.unread.asKeyValueRange())
        out.warn(u"originals-unchecked"_s,
                 u"%1 could not be searched for originals whose deletes the broker may have lost. %2"_s.arg(
                     queue, sentences::ofError(error).what));
}

void ResolveJob::reportDeleted(const UnfinishedBatch::Summary &summary)
{
    if (summary.returned > 0)
        m_context.out().note(
            u"Deleted %1 again."_s.arg(counted(summary.returned, u"returned original", u"returned originals")),
            JsonRecord().number("returnedOriginalsDeleted", summary.returned).take());
}

} // namespace dlo
