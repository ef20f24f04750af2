// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planrun.h"

#include "command/counted.h"
#include "command/plantrial.h"
#include "command/preflightoutput.h"
#include "command/repeatedoptions.h"
#include "command/jsonrecord.h"
#include "journal/journal.h"
#include "command/progressline.h"
#include "redrive/plan/checkedplan.h"
#include "redrive/pacing/runpacer.h"
#include "redrive/preflight/plancheck.h"
#include "redrive/send/idempotencykeys.h"
#include "redrive/send/surplusrows.h"
#include "views/common/text/pacingtexts.h"
#include "views/common/text/preflightsentences.h"
#include "base/core/errorcode.h"
#include "base/platform/console.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

PlanRun::PlanRun(CommandContext &context, CommandConnection &connection, const PlanCheck &check, const SavedPlan &plan)
    : m_context(context)
    , m_connection(connection)
    , m_check(check)
    , m_report(context, std::ssize(check.letters()))
{
    m_launcher = RunLauncher::create(planAfter(check, plan), std::bind_front(&PlanRun::makeRunner, this),
                                     context.journal(), RunKeeper::Attended::No);
}

PlanRun::PlanRun(CommandContext &context, CommandConnection &connection, const PlanCheck &check,
                 const RunKeeper::Rest &rest)
    : m_context(context)
    , m_connection(connection)
    , m_check(check)
    , m_report(context, std::ssize(check.letters()))
{
    m_launcher = RunLauncher::create(restAfter(check, rest), std::bind_front(&PlanRun::makeRunner, this),
                                     context.journal(), RunKeeper::Attended::No);
}

RedriveCounts PlanRun::counts() const
{
    const RunKeeper &keeper = m_launcher->keeper();
    RedriveCounts all = keeper.counts();
    all.set(RowState::NotStarted, all.of(RowState::NotStarted) - keeper.before().of(RowState::NotStarted));
    return all;
}

RedriveRunner *PlanRun::makeRunner(RedrivePlan plan)
{
    m_runner = std::make_unique<RedriveRunner>(m_context.withKeys(std::move(plan)), originOf(m_connection),
                                               m_context.journal());
    m_runner->redriver().setBroker(m_connection.broker.get());
    m_runner->redriver().setLocked(m_connection.lock.has_value());
    m_runner->setRestCheck(std::bind_front(PlanTrial::makeCheck, std::ref(m_context), std::ref(m_connection)));
    connect(m_runner.get(), &RedriveRunner::restChecked, this, [this](const PlanCheck &check) {
        for (const Finding &harm : check.leftOut())
            preflightoutput::show(m_context.out(), harm);
    });
    connect(m_runner.get(), &RedriveRunner::progressed, this, &PlanRun::onProgress);
    connect(m_runner.get(), &RedriveRunner::stateChanged, this, &PlanRun::onState);
    connect(m_runner.get(), &RedriveRunner::slowedDown, this,
            [this] { m_context.out().warn(u"slowed-down"_s, pacingtexts::slowedDown(*m_runner)); });
    connect(&m_context, &CommandContext::interrupted, m_runner.get(), &RedriveRunner::cancel);
    // To a terminal more often than into the log of a night.
    m_progress.setInterval(platform::isTerminal(platform::standardError) ? 1'000 : 10'000);
    connect(&m_progress, &QTimer::timeout, this, &PlanRun::reportProgress);
    return m_runner.get();
}

ExitCode PlanRun::notLaunched(const Error &error)
{
    if (error.code == ErrorCode::BeingPurged)
        return m_context.out().fail(
            ExitCode::Refused, u"Nothing was sent: another window or process is purging this queue's dead letters."_s,
            error);
    if (error.code == ErrorCode::PayloadsNotRead)
        return m_context.out().fail(
            exitCodeOf(error),
            u"Nothing was sent. Cannot read the remaining messages from the DLQ: %1"_s.arg(error.serverText), error);
    if (isJournalTrouble(error.code))
        return m_context.out().fail(error, m_context.journalFile());
    return m_context.out().fail(
        isPlanFileAccessCode(error.code.value()) ? ExitCode::File : ExitCode::Journal,
        u"Nothing was sent. Cannot store a working copy of the plan in \"%1\": %2"_s.arg(
            m_context.plansFolder(), error.serverText.isEmpty() ? error.code.text() : error.serverText),
        error);
}

QCoro::Task<ExitCode> PlanRun::run()
{
    co_await m_report.loadNames(m_connection.broker.get(), m_check.plan().letters);
    m_report.leftOut(m_check);
    m_context.setSending(true);
    if (m_context.isInterrupted())
        m_runner->cancel();
    const auto launched = co_await m_launcher->launch();
    if (!launched) {
        m_context.setSending(false);
        co_return notLaunched(launched.error());
    }
    m_progress.start();
    ProgressLine line(m_context.out());
    line.follow([this] {
        return isWaiting() ? waitingText() : PlanReport::progressText(counts(), m_runner->rate(), m_runner->timeLeft());
    });
    co_await m_over;
    line.clear();
    m_progress.stop();
    m_context.setSending(false);
    // What waits still can be gone on with, whoever stopped it.
    const auto noted = co_await m_launcher->keeper().settle();
    if (!noted)
        m_context.out().warn(noted.error().code, u"Could not record the run's result in the journal."_s);
    if (const qsizetype count = m_launcher->keeper().counts().overtaken; count > 0)
        m_context.out().warn(u"overtaken"_s, sentences::overtaken(count));
    if (m_runner->finishedWithinCanary())
        m_context.out().warn(u"canary-skipped"_s, sentences::finishedWithinCanary());
    m_report.sum(m_runner->run(), counts(), m_runner->haltReason(), m_runner->alsoRemoved());
    ExitCode code = m_report.result(counts(), m_runner->haltReason(), m_runner->haltError(), haltDetails(), hasRest());
    if (m_runner->pacer().isPaced() || counts().alsoRemoved > 0) {
        const bool hasFailedCopies = co_await warnOfFailedCopies();
        if (hasFailedCopies && code == ExitCode::Done)
            code = ExitCode::Incomplete;
    }
    printNextSteps();
    co_return code;
}

//! Empty if the run's error says more.
QString PlanRun::haltDetails() const
{
    const HaltReason reason = m_runner->haltReason();
    if (const auto canary = m_runner->pacer().canaryStatus();
        reason == HaltReason::CanaryUnchecked && canary && !canary->error)
        return QString(canary->text() + u". "_s + canary->advice()).trimmed();
    return reason == HaltReason::FailedAgain ? pacingtexts::cause(*m_runner) : QString();
}

QCoro::Task<bool> PlanRun::warnOfFailedCopies()
{
    const auto failed = co_await m_context.journal().diedOfRun(m_runner->run());
    if (!failed || failed->isEmpty())
        co_return false;
    m_context.out().warn(
        u"failed-again"_s,
        u"Failed again so far: %1 of this run."_s.arg(counted(failed->size(), u"message", u"messages")));
    if (const auto deleted = std::ranges::count_if(*failed, surplusrows::isSurplusRow); deleted > 0)
        m_context.out().warn(
            u"failed-copy-deleted"_s,
            u"%1 failed again so quickly that Queen deleted the new dead letter with the old one, which has the same "
            "transaction ID. To send it again, find it with `trash`, and restore it with `trash ENTRY --plan FILE`."_s
                .arg(counted(deleted, u"message", u"messages")));
    const auto keys = IdempotencyKeys::of(m_runner->redriver().broker());
    m_hasKeptIds
        = std::ranges::any_of(*failed, [&keys](const LetterKey &key) { return keys.hasChosenId(key.transactionId); });
    co_return true;
}

bool PlanRun::isWaiting() const
{
    return m_runner->state() == RedriveRunner::State::Watching || m_runner->retries().due();
}

QString PlanRun::waitingText() const
{
    QString text = pacingtexts::waiting(*m_runner);
    if (m_runner->pacer().step() == RunPacer::Step::Canary)
        return text;
    return u"%1 of %2. %3"_s.arg(QString::number(counts().ended()), QString::number(counts().matched()), text);
}

void PlanRun::setAttended()
{
    m_isAttended = true;
    m_report.omitDoneRows();
}

bool PlanRun::hasSent() const
{
    return counts().of(RowState::Done) > 0 && m_runner->plan().action != RedriveAction::Remove;
}

QSet<LetterKey> PlanRun::handled() const
{
    QSet<LetterKey> keys;
    const PlannedLetters &letters = m_runner->plan().letters;
    for (size_t row = 0; row < letters.size(); ++row) {
        if (const RowState state = m_runner->row(qsizetype(row)).state;
            state == RowState::Done || state == RowState::Gone)
            keys += letters.key(row);
    }
    return keys;
}

QSet<QString> PlanRun::copyIds() const
{
    QSet<QString> ids;
    for (qsizetype row = 0; row < std::ssize(m_runner->plan().letters); ++row) {
        if (const auto &verdict = m_runner->row(row).verdict)
            ids.insert(verdict->newMessageId);
    }
    return ids;
}

void PlanRun::reportProgress()
{
    CommandOutput &out = m_context.out();
    if (m_runner->isThrottled() && !std::exchange(m_hasNotedThrottling, true))
        out.warn(u"throttled"_s, u"The broker is throttling requests. The run waits, and stays below its limit."_s);
    if (!isWaiting() || out.isJson())
        m_report.progress(id(), counts(), m_runner->rate(), m_runner->timeLeft());
    if (m_runner->state() == RedriveRunner::State::Watching && !out.showsProgress())
        noteWaiting(waitingText());
}

void PlanRun::noteWaiting(const QString &text)
{
    const bool isCanary = m_runner->pacer().step() == RunPacer::Step::Canary;
    m_context.out().note(
        text, JsonRecord().text("message", text).number("run", id()).takeAs(isCanary ? "canary" : "waiting"));
}

//! The commands repeat the options without which they would not work.
void PlanRun::printNextSteps()
{
    const QString run = QString::number(m_runner->run()) + repeatedConnection(m_context.arguments());
    const QString resume
        = u"dead-letter-office resume "_s + run + repeatedOptions(m_context.arguments(), {u"unlock"_s});
    CommandOutput &out = m_context.out();
    if (hasSent() && (!m_isAttended || hasRest()))
        out.note(u"To see whether the fix holds: dead-letter-office verify "_s + run);
    if (!hasRest())
        return;
    if (m_runner->haltReason() == HaltReason::CanaryUnchecked) // another canary would pause too
        out.note(u"To resume without a canary: %1 --canary 0"_s.arg(resume));
    else
        out.note(u"To resume: "_s + resume);
    if (m_runner->haltReason() == HaltReason::FailedAgain && m_hasKeptIds)
        out.note(
            u"Messages that failed again with their original transaction ID need a new redrive after the queue's deduplication window."_s);
    else if (m_runner->haltReason() == HaltReason::FailedAgain)
        out.note(u"That sends the messages that failed again first. To wait for a recovery, add --retry-for 2h."_s);
    else if (m_runner->haltReason() == HaltReason::ConsumerStalled
             || m_runner->haltReason() == HaltReason::PacingUnchecked)
        out.note(u"To send the rest at once, add --unpaced."_s);
    if (m_runner->plan().pace.keepOrder && counts().of(RowState::Unknown) > 0)
        out.note(u"To keep the order, resume only after `resolve` has left no unknown outcome."_s);
}

void PlanRun::onState()
{
    if (m_runner->retries().due())
        return noteWaiting(QString(pacingtexts::cause(*m_runner) + u' ' + pacingtexts::waiting(*m_runner)).trimmed());
    // A colleague was first by a moment, so there is nothing to resume.
    if (m_runner->state() == RedriveRunner::State::Paused && m_runner->haltReason() == HaltReason::ClaimedByColleague
        && counts().of(RowState::NotStarted) == counts().matched()) {
        QMetaObject::invokeMethod(m_runner.get(), &RedriveRunner::cancel, Qt::QueuedConnection);
        return;
    }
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
    const RedrivePlan &plan = m_runner->plan();
    m_context.out().gather([&] {
        for (const qsizetype row : rows) {
            const LetterEntry letter = plan.letters.entry(std::size_t(row));
            if (!plan.failedCopies.isEmpty() && plan.failedCopies.contains(letter.key()))
                m_report.reopen(row, letter.key());
            m_report.row(row, letter, m_runner->row(row));
        }
    });
    if (m_context.out().isBroken())
        QMetaObject::invokeMethod(m_runner.get(), &RedriveRunner::cancel, Qt::QueuedConnection);
}

} // namespace dlo
