// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/movepane.h"

#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/redrive/movetexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

MovePane::MovePane(const QString &queue, Session *session, QWidget *parent)
    : ProgressPane(parent)
    , m_queue(queue)
    , m_session(session)
    , m_banner(hiddenBanner("moveBanner"_L1, this))
    , m_what(wrappedLabel("moveProgressWhat"_L1, this))
    , m_bar(progressBar("moveProgressBar"_L1, tr("Redrive progress"), this))
    , m_text(wrappedLabel("moveProgressText"_L1, this))
    , m_note(wrappedLabel("moveProgressNote"_L1, this))
    , m_stop(plainButton("moveProgressStop"_L1, tr("Stop redrive"), this))
{
    setObjectName("moveProgress"_L1);
    setWindowTitle(tr("Server-side redrive: %1").arg(visible(queue)));
    buildLayout();
    connect(&session->moves(), &MoveWatch::changed, this, &MovePane::reflect);
    connect(session, &Session::permissionsChanged, this, &MovePane::reflect);
    connect(m_stop, &QPushButton::clicked, this, &MovePane::stop);
    reflect();
}

void MovePane::buildLayout()
{
    m_banner->setClosable(false);
    auto *column = innerColumn(this, 8);
    column->addWidget(m_banner);
    column->addWidget(m_what);
    column->addWidget(m_bar);
    column->addWidget(m_text);
    column->addWidget(m_note);
    column->addWidget(m_stop, 0, Qt::AlignLeading);
}

std::optional<MoveTask> MovePane::task() const
{
    return m_session ? m_session->moves().task(m_queue) : std::nullopt;
}

bool MovePane::isOpen() const
{
    return m_session && m_session->moves().isRunning(m_queue);
}

RunStatus MovePane::status() const
{
    using Kind = RunStatus::Kind;
    const auto known = task();
    if (!known)
        return {};
    const QString progress = movetexts::progress(*known);
    if (!known->hasEnded()) {
        if (!m_stopTrouble.isEmpty())
            return {Kind::Failed, progress + u" · "_s + m_stopTrouble};
        if (m_session->moves().error())
            return {Kind::Incomplete, tr("%1 · status check failed, retrying").arg(progress)};
        return {Kind::Running, progress};
    }
    const auto ending = movetexts::ending(*known);
    if (ending.next.isEmpty())
        return {Kind::Unchecked, tr("%1 · repeat failures not checked").arg(progress),
                tr("Messages moved by a server-side redrive cannot be tracked. Watch the DLQ depth.")};
    const bool isUnknown = known->state == MoveState::Lost || known->state == MoveState::Unknown;
    return {isUnknown                               ? Kind::Unknown
                : known->state == MoveState::Failed ? Kind::Failed
                                                    : Kind::Incomplete,
            progress, ending.next};
}

ProgressPane::Controls MovePane::controls() const
{
    const bool isKnown = m_bar->maximum() > 0;
    return {.share = isKnown ? std::optional(double(m_bar->value()) / m_bar->maximum()) : std::nullopt,
            .canStop = m_stop->isEnabled()};
}

void MovePane::reflect()
{
    const auto task = this->task();
    if (!task)
        return;
    m_what->setText(task->destination ? tr("From %1 to %2").arg(visible(m_queue), visible(*task->destination))
                                      : tr("From %1 to each message's source queue").arg(visible(m_queue)));
    const qint64 moved = task->moved.value_or(0);
    const qint64 all = std::max(moved, task->toMove.value_or(0));
    constexpr int steps = 1000;
    // Without a figure of all: busy while it lasts.
    m_bar->setRange(0, task->toMove || task->hasEnded() ? steps : 0);
    m_bar->setValue(task->hasEnded() && task->state == MoveState::Done ? steps
                        : all > 0                                      ? int(double(moved) / double(all) * steps)
                                                                       : 0);
    m_text->setText(movetexts::progress(*task));
    reflectNotes(*task);
    reflectEnding(*task);
    if (isVisible()) // the tabs do not pass on in time how high wrapped text is
        setMinimumHeight(heightForWidth(width()));
    const Permission able = m_session->info().capabilities.can(Ability::CancelMove);
    const bool lock = m_session->writeLock().isLocked();
    m_stop->setEnabled(able && !lock && !task->hasEnded() && task->state != MoveState::Cancelling);
    m_stop->setToolTip(!able      ? sentences::whyNot(able.reason)
                           : lock ? sentences::whyNot(Reason::ReadOnlyConnection)
                                  : tr("Messages already redriven stay in their destination"));
    Q_EMIT progressed();
}

void MovePane::reflectNotes(const MoveTask &task)
{
    QStringList notes{movetexts::skipped(task)};
    if (task.joined)
        notes.append(tr(
            "Your redrive was not started: this one was already running, and the broker allows only one at a time."));
    if (!task.failure.isEmpty())
        notes.append(tr("Broker response: %1").arg(visible(task.failure)));
    if (m_session->info().capabilities.replayed.of(Trait::EnqueuedAt).fate == Fate::Kept)
        notes.append(tr("Messages older than the destination's retention period expire on arrival. The broker does not "
                        "report how many."));
    if (task.hasEnded())
        m_stopTrouble.clear();
    else if (const auto &error = m_session->moves().error())
        notes.append(tr("Status check failed: %1 Retrying…").arg(sentences::ofError(*error).what));
    else
        notes.append(tr("The redrive continues if you quit Dead Letter Office."));
    notes.append(m_stopTrouble);
    notes.removeAll(QString());
    showLine(m_note, notes.join(u'\n'));
}

void MovePane::reflectEnding(const MoveTask &task)
{
    const auto ending = movetexts::ending(task);
    if (std::exchange(m_ending, ending.what) == ending.what)
        return; // a screen reader would say it again
    if (task.hasEnded())
        m_banner->show(ending.next.isEmpty() ? Banner::Kind::Success : Banner::Kind::Warning, ending);
    else
        m_banner->dismiss();
}

void MovePane::stop()
{
    if (!m_session || !m_stop->isEnabled())
        return;
    m_stopTrouble.clear();
    m_stop->setEnabled(false);
    Q_EMIT progressed();
    QCoro::connect(m_session->moves().cancel(m_queue), this, [this](const Result<void> &result) {
        if (!result)
            m_stopTrouble = tr("Could not stop the redrive: %1").arg(sentences::ofError(result.error()).what);
        reflect();
    });
}

} // namespace dlo
