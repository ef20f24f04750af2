// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runpane.h"

#include "journal/journal.h"
#include "redrive/pacing/runpacer.h"
#include "redrive/preflight/plancheck.h"
#include "triage/history/redrivesummary.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/text/pacingtexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/style.h"

#include <QAction>
#include <QDateTime>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString whyLeftOut(const PlanCheck &check)
{
    QStringList texts;
    for (const Finding &harm : check.leftOut())
        texts.append(visible(harm.text()));
    return texts.join(u' ');
}

} // namespace

RunPane::RunPane(RedriveRunner *run, QWidget *parent)
    : ProgressPane(parent)
    , m_run(run)
    , m_banner(hiddenBanner("runBanner"_L1, this))
    , m_warnings(hiddenBanner("runWarnings"_L1, this))
    , m_state(elidedLabel("runState"_L1, this))
    , m_counts(wrappedLabel("runCounts"_L1, this))
    , m_bar(progressBar("runBar"_L1, tr("Redrive progress"), this))
    , m_pause(plainButton("runPause"_L1, {}, this))
    , m_stop(plainButton("runStop"_L1, tr("Stop"), this))
    , m_again(plainButton("runAgain"_L1, tr("Retry failed…"), this))
    , m_retry(plainButton("runRetry"_L1, tr("Redrive when it recovers"), this))
    , m_rest(plainButton("runRest"_L1, tr("Send the rest without pacing"), this))
{
    setObjectName("runPane"_L1);
    setWindowTitle(runtexts::title(run->plan().action, run->counts().matched(), runtexts::settlement(*run)));
    buildLayout();
    connect(run, &RedriveRunner::progressed, this, &RunPane::reflect);
    connect(run, &RedriveRunner::stateChanged, this, &RunPane::reflect);
    connect(run, &RedriveRunner::restChecked, this, &RunPane::showRestCheck);
    connect(run, &QObject::destroyed, this, &QObject::deleteLater);
    connect(m_pause, &QPushButton::clicked, this, &RunPane::toggle);
    connect(m_stop, &QPushButton::clicked, run, &RedriveRunner::cancel);
    connect(m_again, &QPushButton::clicked, this, &RunPane::againRequested);
    connect(m_rest, &QPushButton::clicked, run, &RedriveRunner::sendRest);
    connect(run, &RedriveRunner::slowedDown, this,
            [this] { m_warnings->show(Banner::Kind::Warning, {pacingtexts::slowedDown(*m_run), {}}); });
    m_retry->setMenu(new QMenu(m_retry));
    for (const int hours : {1, 4, 12, 24})
        m_retry->menu()->addAction(tr("Try for %Ln hour(s)", nullptr, hours), this,
                                   [this, hours] { Q_EMIT retryRequested(std::chrono::hours(hours)); });
    setUpDelay(m_later, std::chrono::milliseconds(500), this, &RunPane::readVerdict);
    m_clock.setInterval(1000);
    connect(&m_clock, &QTimer::timeout, this, &RunPane::reflect);
    reflect();
}

void RunPane::buildLayout()
{
    m_banner->setClosable(false);
    m_bar->setFixedSize(12 * style::gap, style::gap);
    auto *row = nestedRow(style::gap);
    row->addWidget(m_bar);
    row->addWidget(m_state, 1);
    for (QPushButton *button : {m_pause, m_retry, m_rest, m_stop, m_again})
        row->addWidget(button, 0, Qt::AlignLeading);
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    column->addWidget(m_warnings);
    column->addWidget(m_banner);
    column->addLayout(row);
    column->addWidget(m_counts);
}

bool RunPane::isOpen() const
{
    return m_run && m_run->state() != RedriveRunner::State::Finished
        && m_run->state() != RedriveRunner::State::Cancelled;
}

bool RunPane::isReadyToResume() const
{
    return m_run->link() == RedriveRunner::Link::Restored && m_run->counts().of(RowState::Unknown) == 0;
}

RunStatus RunPane::status() const
{
    using Kind = RunStatus::Kind;
    if (!m_run)
        return {};
    if (!m_notBegun.what.isEmpty())
        return {Kind::Halted, m_notBegun.what, m_notBegun.next};
    if (!isOpen())
        return finalStatus();
    const auto &counts = m_run->counts();
    if (m_run->startsAt())
        return {Kind::Running,
                tr("%1: %2", "when a run starts, and what it does")
                    .arg(runtexts::state(*m_run),
                         runtexts::title(m_run->plan().action, counts.matched(), runtexts::settlement(*m_run)))};
    if (m_run->retries().due())
        return {Kind::Running, runtexts::state(*m_run), pacingtexts::cause(*m_run)};
    if (const auto why = runtexts::halt(*m_run); m_run->state() == RedriveRunner::State::Paused && !why.what.isEmpty())
        return {isReadyToResume() ? Kind::Incomplete : Kind::Halted, why.what, why.next};
    if (m_run->state() == RedriveRunner::State::Watching && m_run->pacer().step() == RunPacer::Step::Canary
        && m_run->pacer().canaryStatus())
        return {Kind::Running, runtexts::state(*m_run)};
    const QLocale locale;
    QString text
        = tr("%1 %2 of %3", "what a run does, how many letters have ended, of how many")
              .arg(runtexts::state(*m_run), locale.toString(counts.ended()), locale.toString(counts.matched()));
    RedriveCounts problems;
    for (const RowState state : {RowState::Refused, RowState::Failed, RowState::SentNotRemoved, RowState::Unknown})
        problems.set(state, counts.of(state));
    if (problems.matched() > 0)
        text += u" · "_s + runtexts::counts(problems, runtexts::settlement(*m_run));
    if (m_died > 0)
        text += u" · "_s + tr("%Ln failed again", nullptr, int(m_died));
    if (counts.of(RowState::Unknown) > 0)
        return {Kind::Unknown, text};
    return {m_died > 0 ? Kind::FailedAgain : problems.matched() > 0 ? Kind::Incomplete : Kind::Running, text};
}

//! Until the journal has it.
RunStatus RunPane::finalStatus() const
{
    const bool isStopped = m_run->state() == RedriveRunner::State::Cancelled;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    RedriveSummary summary{.run = {.changedAt = now,
                                   .action = m_run->plan().action,
                                   .state = isStopped ? RunRecord::State::Stopped : RunRecord::State::Ended,
                                   .counts = m_run->counts(),
                                   .diedAgain = m_died}};
    RedriveCounts &counts = summary.run.counts;
    for (int state = 0; state < int(RowState::Repeated); ++state)
        counts.set(RowState(state), counts.of(RowState(state)) + m_earlier.of(RowState(state)));
    counts.set(RowState::Skipped, counts.of(RowState::Skipped) + m_leftOut);
    summary.unresolved = counts.of(RowState::Unknown) + counts.of(RowState::SentNotRemoved);
    return runstatus::of(summary, now);
}

ProgressPane::Controls RunPane::controls() const
{
    if (!m_run)
        return {};
    Controls controls{.canStop = m_stop->isEnabled()};
    if (m_bar->maximum() > 0)
        controls.share = double(m_bar->value()) / m_bar->maximum();
    // After a guard's pause, Resume is offered only here, beside the errors.
    if (m_run->startsAt())
        controls.toggle = tr("Start now");
    else if (m_run->state() == RedriveRunner::State::Paused)
        controls.toggle = m_run->haltReason() == HaltReason::None || isReadyToResume() ? tr("Resume") : QString();
    else if (m_pause->isEnabled())
        controls.toggle = tr("Pause");
    return controls;
}

void RunPane::say(const sentences::Message &message)
{
    m_notBegun = message;
    m_banner->show(Banner::Kind::Error, message);
    Q_EMIT progressed();
}

void RunPane::showCheck(const PlanCheck &check)
{
    if (check.state() != PlanCheck::State::Finished)
        return m_warnings->show(Banner::Kind::Warning,
                                {sentences::ofStoppedCheck(check.preflight()), tr("The run tries again in a minute.")});
    addLeftOut(check.leftOutCount(), whyLeftOut(check));
}

//! The run itself counts these messages, as skipped rows.
void RunPane::showRestCheck(const PlanCheck &check)
{
    if (const auto count = int(check.leftOutCount()); count > 0)
        m_warnings->show(Banner::Kind::Warning,
                         {tr("The check after the pause left out %Ln message(s).", nullptr, count), whyLeftOut(check)});
}

void RunPane::addLeftOut(qsizetype messages, const QString &why)
{
    m_leftOut += messages;
    if (m_leftOut > 0)
        m_warnings->show(Banner::Kind::Warning, {tr("%Ln message(s) were left out.", nullptr, int(m_leftOut)), why});
    else
        m_warnings->dismiss();
}

void RunPane::stop()
{
    if (m_run)
        m_run->cancel();
}

void RunPane::toggle()
{
    if (!m_run)
        return;
    if (m_run->state() == RedriveRunner::State::Ready)
        m_run->start();
    else if (m_run->state() == RedriveRunner::State::Paused)
        m_run->resume();
    else
        m_run->pause();
}

void RunPane::reflect()
{
    if (!m_run)
        return;
    using State = RedriveRunner::State;
    const auto state = m_run->state();
    const auto &counts = m_run->counts();
    m_bar->setMaximum(state == State::Ready && !m_run->startsAt() ? 0 : std::max(1, int(counts.matched())));
    m_bar->setValue(int(counts.ended()));
    const auto pace = runtexts::pace(*m_run);
    m_state->setText(pace.isEmpty() ? runtexts::state(*m_run) : runtexts::state(*m_run) + u" · "_s + pace);
    m_counts->setText(runtexts::counts(counts, m_died, runtexts::settlement(*m_run))
                      + (isResumed() ? u" · "_s + earlierText() : QString()));
    const bool waits = m_run->startsAt().has_value();
    m_pause->setText(waits ? tr("Start now") : state == State::Paused ? tr("Resume") : tr("Pause"));
    // Disabling it while the run pauses would pass the focus to Stop.
    m_pause->setEnabled(waits || (isOpen() && state != State::Ready && state != State::Cancelling));
    m_stop->setEnabled(isOpen() && state != State::Cancelling);
    m_again->setVisible(!isOpen() && counts.of(RowState::Failed) > 0);
    for (QWidget *progress : std::initializer_list<QWidget *>{m_bar, m_state, m_pause, m_stop, m_counts})
        progress->setVisible(isOpen());
    const RunPacer &pacer = m_run->pacer();
    m_retry->setVisible(m_run->mayRetry() && !m_run->retries().due());
    m_rest->setVisible(pacer.isPaced() && pacer.step() != RunPacer::Step::Canary && isOpen() && !waits);
    const bool ticks = waits || state == State::Running || state == State::Watching;
    if (ticks && !m_clock.isActive())
        m_clock.start();
    else if (!ticks)
        m_clock.stop();
    const std::tuple shown(state, m_run->link(), m_run->haltReason(), counts.of(RowState::Unknown),
                           counts.of(RowState::SentNotRemoved), m_run->retries().due());
    if (std::exchange(m_shown, shown) != shown) {
        auto why = runtexts::halt(*m_run);
        if (const auto unknown = int(counts.of(RowState::Unknown)); unknown > 0
            && m_run->haltReason() != HaltReason::OrderInDoubt && m_run->link() != RedriveRunner::Link::Lost)
            why.next.prepend(runtexts::resolveHint(unknown) + u' ');
        if (m_run->overtaken() > 0)
            why.what = QString(why.what + u' ' + sentences::overtaken(m_run->overtaken())).trimmed();
        if (state == State::Paused && !why.what.isEmpty())
            m_banner->show(Banner::Kind::Warning, why);
        else if (!isOpen())
            showEnding();
        else
            m_banner->dismiss();
    }
    Q_EMIT progressed();
}

void RunPane::setEarlier(const RedriveCounts &counts)
{
    m_earlier = counts;
    if (m_run && !isOpen())
        showEnding();
}

QString RunPane::earlierText() const
{
    return tr("Before the interruption: %1.").arg(runtexts::counts(m_earlier, runtexts::settlement(*m_run)));
}

void RunPane::showEnding()
{
    auto message = runtexts::ending(*m_run);
    if (isResumed())
        message.what += u' ' + earlierText();
    if (m_verdict) {
        message.what += u" %1."_s.arg(visible(m_verdict->text()));
        message.next = QString(message.next + u' ' + visible(m_verdict->advice())).trimmed();
    }
    const bool isWell = m_run->counts().of(RowState::Done) == m_run->counts().matched() && m_died == 0
        && m_run->overtaken() + m_earlier.overtaken == 0 && !m_run->finishedWithinCanary()
        && m_earlier.of(RowState::Done) == m_earlier.matched() && m_leftOut == 0;
    const bool deletes = m_run->plan().action == RedriveAction::Remove;
    const bool hasHeld = m_verdict && m_verdict->state() == Verification::State::Held;
    const auto good = deletes || hasHeld ? Banner::Kind::Success : Banner::Kind::Info;
    const auto bad = m_died > 0 ? Banner::Kind::Error : Banner::Kind::Warning;
    m_banner->show(isWell ? good : bad, message);
}

void RunPane::setJournal(Journal &journal)
{
    m_journal = &journal;
    connect(&journal, &Journal::changed, this, [this] {
        if (!m_later.isActive())
            m_later.start();
    });
    readVerdict();
}

QCoro::Task<void> RunPane::readVerdict()
{
    if (!m_run || !m_journal || m_run->run() == 0)
        co_return;
    const QPointer self(this);
    const std::vector<RedriveId> own{{.run = m_run->run()}};
    auto reading = redrivesummary::verdicts(m_journal, isOpen() ? std::vector<RedriveId>() : own);
    const auto died = co_await m_journal->diedOfRun(m_run->run());
    const auto verdicts = co_await reading;
    if (!self || !died) // the journal reports its own errors
        co_return;
    const auto before = std::pair(m_died, m_verdict.transform(&Verification::text));
    m_died = died->size();
    m_verdict = verdicts.empty() ? std::nullopt : std::optional(verdicts.begin()->second);
    if (before != std::pair(m_died, m_verdict.transform(&Verification::text)) && m_run && !isOpen())
        showEnding();
    reflect();
}

} // namespace dlo
