// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planrun.h"

#include "redrive/canarylook.h"
#include "redrive/journal.h"
#include "command/origin.h"

#include <unistd.h>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

PlanRun::PlanRun(CommandContext &context, CommandConnection &connection, const SavedPlan &plan)
    : m_context(context)
    , m_connection(connection)
    , m_name(plan.head.name)
    , m_report(context.out(), qsizetype(plan.letters.size()))
{
    RedrivePlan redrive = plan.redrivePlan();
    const QPointer<Broker> broker(connection.broker.get());
    if (redrive.pace.canary) {
        redrive.pace.canary->look
            = [broker](std::vector<Verdict> sent) { return countDiedAgain(broker, std::move(sent)); };
    }
    m_runner = std::make_unique<RedriveRunner>(std::move(redrive), originOf(connection.profile), context.journal());
    m_runner->redriver().setBroker(broker);
    m_runner->redriver().setLocked(connection.lock.has_value());
    connect(m_runner.get(), &RedriveRunner::progressed, this, &PlanRun::onProgress);
    connect(m_runner.get(), &RedriveRunner::stateChanged, this, &PlanRun::onState);
    connect(&context, &CommandContext::interrupted, m_runner.get(), &RedriveRunner::cancel);
    // To a terminal more often than into the log of a night.
    m_progress.setInterval(::isatty(STDERR_FILENO) == 1 ? 1'000 : 10'000);
    connect(&m_progress, &QTimer::timeout, this,
            [this] { m_report.progress(counts(), m_runner->rate(), m_runner->timeLeft()); });
}

PlanRun::~PlanRun() = default;

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<ExitCode> PlanRun::run(QString file)
{
    const auto origin = originOf(m_connection.profile);
    m_keeper = new RunKeeper(m_runner.get(), m_context.journal(),
                             {.broker = origin.broker,
                              .connection = origin.connection,
                              .connectionName = origin.connectionName,
                              .name = m_name,
                              .action = m_runner->plan().action,
                              .planFile = file},
                             RunKeeper::Attended::No);
    const auto begun = co_await m_keeper->beginKept();
    if (!begun && begun.error().code == "being-purged"_L1)
        co_return m_context.out().fail(ExitCode::Refused,
                                       u"Nothing was sent: the dead letters of this queue are being purged right now, "
                                       "from another window or process."_s,
                                       begun.error());
    if (!begun)
        co_return m_context.out().fail(begun.error(), m_context.journalFile());
    co_return co_await carryOut();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<ExitCode> PlanRun::goOn(RunKeeper::Rest rest)
{
    m_keeper = new RunKeeper(m_runner.get(), m_context.journal(), rest.run, RunKeeper::Attended::No);
    m_keeper->goOn(rest);
    co_return co_await carryOut();
}

QCoro::Task<ExitCode> PlanRun::carryOut()
{
    m_context.setSending(true);
    if (!m_context.isInterrupted()) {
        m_runner->start();
        m_progress.start();
        co_await m_over;
        m_progress.stop();
    }
    m_context.setSending(false);
    // What waits still can be gone on with, whoever stopped it.
    const auto noted = co_await m_keeper->settle();
    if (!noted)
        m_context.out().warn(noted.error().code, u"How the run ended could not be written to the journal."_s);
    m_report.sum(m_runner->run(), counts(), m_runner->haltCode());
    if (counts().of(RowState::NotStarted) > 0)
        m_context.out().note(u"Go on with: dead-letter-office resume %1"_s.arg(m_runner->run()));
    co_return m_report.result(counts(), m_runner->haltCode(), m_runner->haltError());
}

void PlanRun::onState()
{
    switch (m_runner->state()) {
    case RedriveRunner::State::Paused:
    case RedriveRunner::State::Cancelled:
    case RedriveRunner::State::Finished:
        break;
    default:
        return;
    }
    if (!std::exchange(m_isOver, true)) {
        // From the event loop: the runner is in the middle of telling.
        QMetaObject::invokeMethod(this, [this] { m_over.open(); }, Qt::QueuedConnection);
    }
}

void PlanRun::onProgress(const QList<qsizetype> &rows)
{
    for (const qsizetype row : rows)
        m_report.row(row, m_runner->plan().letters[std::size_t(row)], m_runner->row(row));
    if (m_context.out().isBroken())
        QMetaObject::invokeMethod(m_runner.get(), &RedriveRunner::cancel, Qt::QueuedConnection);
}

} // namespace dlo
