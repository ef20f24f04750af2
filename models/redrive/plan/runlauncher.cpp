// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/runlauncher.h"

#include "messages/exchange/letterline.h"
#include "redrive/plan/appliedfixes.h"
#include "redrive/plan/brokerpayloads.h"
#include "redrive/plan/keptplan.h"
#include "base/core/errorcode.h"
#include "redrive/team/teamguard.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

RunLauncher::RunLauncher(const SavedPlan &plan, const MakeRunner &make, Journal &journal, RunKeeper::Attended attended)
    : m_runner(make(plan.redrivePlan()))
    , m_journal(&journal)
    , m_folder(keptplan::folderOf(journal))
{
    setParent(m_runner);
    const Redriver::Origin &origin = m_runner->redriver().origin();
    m_keeper = new RunKeeper(
        m_runner, journal,
        {.broker = origin.broker, .connection = origin.connection, .connectionName = origin.connectionName}, attended);
    TeamGuard::announce(&journal, *m_runner);
}

RunLauncher *RunLauncher::create(const SavedPlan &plan, const MakeRunner &make, Journal &journal,
                                 RunKeeper::Attended attended)
{
    auto *launcher = new RunLauncher(plan, make, journal, attended);
    launcher->m_unwritten = plan;
    return launcher;
}

RunLauncher *RunLauncher::create(const RunKeeper::Rest &rest, const MakeRunner &make, Journal &journal,
                                 RunKeeper::Attended attended)
{
    auto *launcher = new RunLauncher(rest.plan, make, journal, attended);
    launcher->m_keeper->goOn(rest);
    launcher->m_runner->tolerateDuplicates();
    launcher->m_runner->noteWaited();
    return launcher;
}

QCoro::Task<Result<void>> RunLauncher::launch(std::optional<EpochMs> at)
{
    const QPointer<RunLauncher> self(this);
    if (auto plan = std::exchange(m_unwritten, std::nullopt)) {
        plan->head.startsAt = at;
        if (const Broker *broker = m_runner->redriver().broker())
            plan->head.payloadsAtBroker |= brokerpayloads::mayLeaveOut(*plan, broker->info().capabilities);
        if (auto begun = co_await m_keeper->begin(*plan); !begun || !self)
            co_return begun;
        if (m_record)
            m_record(m_keeper->id());
        const Redriver &redriver = m_runner->redriver();
        co_await appliedfixes::recordRun(m_journal, redriver.origin().broker, m_keeper->id(), *plan,
                                         RepublishRules::of(redriver.broker()));
        if (!self)
            co_return Result<void>();
    }
    if (m_runner->plan().payloadsAtBroker) {
        const auto isWanted = [self] { return self && self->m_runner->state() == RedriveRunner::State::Ready; };
        auto whole = co_await brokerpayloads::read(m_runner->redriver().broker(), m_runner->plan(), m_folder, isWanted);
        if (!isWanted())
            co_return Result<void>();
        if (!whole) {
            m_keeper->leave();
            const Error &error = whole.error();
            co_return fail({.kind = error.kind,
                            .code = ErrorCode::PayloadsNotRead,
                            .serverText = error.serverText.isEmpty() ? error.code.text() : error.serverText,
                            .component = error.component});
        }
        m_runner->setWhole(*std::move(whole));
    }
    if (at)
        m_runner->startAt(*at);
    else
        m_runner->start();
    co_return Result<void>();
}

} // namespace dlo
