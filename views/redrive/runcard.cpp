// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runcard.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "triage/history/latestredrive.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "triage/repeats/repeatfailuretracker.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/progresslist.h"
#include "views/redrive/restorecontroller.h"
#include "views/redrive/runpane.h"
#include "views/common/text/restoretexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/visibletext.h"

#include <QAccessible>
#include <QAction>
#include <QApplication>
#include <QHBoxLayout>
#include <QPainter>
#include <QProgressBar>
#include <QToolButton>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int cardBarSteps = 1000;

QString newErrorsText(QStringList errors)
{
    constexpr qsizetype longest = 200;
    for (QString &error : errors)
        error = visible(error.section(u'\n', 0, 0).left(longest));
    return RunCard::tr("New errors: %1").arg(errors.join(u"; "_s));
}

//! Which redrive it is, for the tooltip.
QString cardSubject(const RedriveSummary &summary)
{
    QStringList parts{DisplayTime::dateTime(summary.run.at) + u' ' + DisplayTime::zoneName(),
                      runtexts::queues(summary.note)};
    if (summary.run.action != RedriveAction::Remove)
        parts.append(runtexts::patch(summary.note));
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace

RunCard::RunCard(Workspace &workspace, BulkRedriveController &flow, QWidget *parent)
    : QFrame(parent)
    , m_workspace(&workspace)
    , m_flow(&flow)
    , m_latest(new LatestRedrive(workspace.journal(), this))
    , m_icon(namedWidget<QLabel>("runCardIcon"_L1, this))
    , m_text(elidedLabel("runCardText"_L1, this))
    , m_bar(progressBar("runCardBar"_L1, tr("Redrive progress"), this))
{
    for (const auto type : {QEvent::PaletteChange, QEvent::FontChange})
        onEvent(this, type, [this] { applyColours(); });
    setObjectName("runCard"_L1);
    setAccessibleDescription(tr("Latest redrive"));
    buildLayout();
    connectButtons();
    m_tick.setInterval(std::chrono::seconds(1));
    connect(&m_tick, &QTimer::timeout, this, &RunCard::refresh);
    connect(m_latest, &LatestRedrive::changed, this, &RunCard::refresh);
    connect(&flow, &BulkRedriveController::lineChanged, this, &RunCard::refresh);
    workspace.forEachSession(this, &RunCard::watch);
    hide();
    refresh();
}

RunCard *RunCard::copyFor(Session *session, QWidget *parent) const
{
    auto *card = new RunCard(*m_workspace, *m_flow, parent);
    card->m_ownSession = session;
    card->m_watch = m_watch;
    card->setUnfinishedAction(m_unfinished);
    return card;
}

void RunCard::setSuppressed(bool suppressed)
{
    if (std::exchange(m_isSuppressed, suppressed) != suppressed)
        setVisible(!suppressed && m_status.kind != RunStatus::Kind::None);
}

Session *RunCard::shownSession() const
{
    return m_ownSession ? m_ownSession->get() : m_flow ? m_flow->session() : nullptr;
}

ProgressList *RunCard::progress() const
{
    return m_flow ? m_flow->progressOf(shownSession()) : nullptr;
}

RunPane *RunCard::latestRun() const
{
    return progress() ? progress()->run() : nullptr;
}

void RunCard::watch(Session *session)
{
    connect(session, &Session::brokerChanged, this, &RunCard::refresh);
}

void RunCard::buildLayout()
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_bar->setFixedSize(14 * fontMetrics().averageCharWidth(), fontMetrics().ascent());
    auto *row = paddedRow(this, {8, 0, 2, 0}, 6);
    row->addWidget(m_icon);
    row->addWidget(m_text, 1);
    row->addWidget(m_bar);
    m_pause = addButton("runCardPause", tr("Pause"));
    m_stop = addButton("runCardStop", tr("Stop"));
    m_resolve = addButton("runCardResolve", tr("Resolve…"));
    m_check = addButton("runCardCheck", tr("Check now"));
    m_check->setToolTip(tr("Read the DLQ now to see whether any of these messages failed again"));
    m_undo = addButton("runCardUndo", restoretexts::undoButton(true));
    m_details = addButton("runCardDetails", tr("Details…"));
    row->addStrut(m_details->sizeHint().height()); // the same height with and without buttons
}

QToolButton *RunCard::addButton(const char *name, const QString &text)
{
    auto *button = toolButton(QLatin1StringView(name), text, this);
    button->setFocusPolicy(Qt::TabFocus);
    layout()->addWidget(button);
    return button;
}

void RunCard::connectButtons()
{
    connect(m_pause, &QToolButton::clicked, this, [this] {
        if (ProgressPane *pane = shownPane())
            pane->toggle();
    });
    connect(m_stop, &QToolButton::clicked, this, [this] {
        if (ProgressPane *pane = shownPane())
            pane->stop();
    });
    connect(m_resolve, &QToolButton::clicked, this, [this] {
        if (m_ownSession && *m_ownSession && m_workspace) // the action is for the current connection
            m_workspace->setCurrent(*m_ownSession);
        if (m_unfinished)
            m_unfinished->trigger();
    });
    connect(m_check, &QToolButton::clicked, this, [this] {
        if (follower())
            follower()->verification().checkNow(checkable());
    });
    connect(m_undo, &QToolButton::clicked, this, [this] {
        if (const auto &summary = m_latest->summary(); summary && m_flow)
            Q_EMIT m_flow->undoRequested(summary->run);
    });
    connect(m_details, &QToolButton::clicked, this, &RunCard::showDetails);
}

void RunCard::setWatch(RepeatFailureMonitor &watch)
{
    m_watch = &watch;
    refresh();
}

void RunCard::setUnfinishedAction(QAction *action)
{
    m_unfinished = action;
    refresh();
}

bool RunCard::reports(const RedriveId &redrive) const
{
    return !shownPane() && m_latest->summary() && m_latest->summary()->id() == redrive;
}

RepeatFailureTracker *RunCard::follower() const
{
    return m_watch && m_flow ? m_watch->follower(shownSession()) : nullptr;
}

ProgressPane *RunCard::shownPane() const
{
    ProgressPane *pane = progress() ? progress()->foremost() : nullptr;
    const auto &summary = m_latest->summary();
    if (!pane || !summary)
        return pane;
    const RunPane *run = pane == latestRun() ? latestRun() : nullptr;
    const bool hasEnded = summary->run.state != RunRecord::State::Open;
    if (pane->isOpen()) // a server-side redrive needs no attention, unknown outcomes do
        return !run && hasEnded && summary->unresolved > 0 ? nullptr : pane;
    if (run && run->run() && summary->entry == 0 && run->run()->run() == summary->run.id)
        return hasEnded ? nullptr : pane;
    return pane->endedAt() > summary->run.changedAt ? pane : nullptr;
}

std::vector<RedriveId> RunCard::checkable() const
{
    std::vector<RedriveId> redrives;
    if (!m_latest->summary() || !follower() || !follower()->verification().canCheckNow())
        return redrives;
    const auto add = [&redrives](const RedriveSummary &summary) {
        if (summary.sentCount() > summary.run.diedAgain && summary.verification.reason != Verification::Reason::Expired)
            redrives.push_back(summary.id());
    };
    add(*m_latest->summary());
    std::ranges::for_each(m_latest->unsettled(), add);
    return redrives;
}

void RunCard::refresh()
{
    if (!m_flow)
        return;
    const Session *session = shownSession();
    const RunPane *run = latestRun();
    m_latest->setSuspended(run && run->isOpen());
    m_latest->setBroker(session ? session->broker() : QString());
    const ProgressPane *pane = shownPane();
    const auto &summary = m_latest->summary();
    RunStatus status;
    QString subject;
    if (pane) {
        status = pane->status();
        status.text = progress()->line();
        subject = pane->windowTitle();
    } else if (summary && session) {
        RedriveSummary shown = *summary;
        const bool isOnline = session->state() == Session::State::Ready && !session->isUnreachable();
        if (!isOnline && shown.verification.state() == Verification::State::Waiting)
            shown.verification = {.reason = Verification::Reason::Offline};
        status = runstatus::of(shown, QDateTime::currentMSecsSinceEpoch(), m_latest->unsettled());
        if (const QStringList errors = follower() ? follower()->newErrorsOf(shown.id()) : QStringList();
            !errors.isEmpty()
            && DisplayMask::activeFor(session->profile().id).isEmpty()) // an error may quote a masked value
            status.hint = QString(status.hint + u' ' + newErrorsText(errors)).trimmed();
        if (const SequenceTotals all = m_flow->sequenceOf(summary->run.id); !all.runs.isEmpty())
            status = runstatus::ofSequence(all, status);
        subject = cardSubject(*summary);
    }
    setToolTip(PlainLabel::literalToolTip((subject + u'\n' + status.hint).trimmed()));
    showButtons(pane);
    showStatus(status);
}

void RunCard::showButtons(const ProgressPane *pane)
{
    const bool isLive = pane && pane->isOpen();
    const auto controls = isLive ? pane->controls() : ProgressPane::Controls();
    m_bar->setRange(0, controls.share || !isLive ? cardBarSteps : 0);
    m_bar->setValue(int(controls.share.value_or(0) * cardBarSteps));
    m_bar->setVisible(isLive && !pane->status().isUrgent());
    m_pause->setText(controls.toggle);
    m_pause->setVisible(!controls.toggle.isEmpty());
    m_stop->setEnabled(controls.canStop);
    m_stop->setVisible(isLive);

    const RedriveSummary *summary = !pane && m_latest->summary() ? &*m_latest->summary() : nullptr;
    m_resolve->setVisible(summary && summary->unresolved > 0 && !summary->run.isWorkedOn && m_unfinished);
    m_check->setVisible(summary && !checkable().empty());
    if (summary)
        m_undo->setText(restoretexts::undoButton(RestoreController::canRestore(summary->run)));
    m_undo->setVisible(summary && summary->run.action == RedriveAction::Remove && !summary->run.isWorkedOn
                       && summary->run.counts.of(RowState::Done) > 0);
    m_details->setText(pane && pane->status().kind == RunStatus::Kind::Halted ? tr("Review…") : tr("Details…"));
    m_details->setVisible(pane || summary);
}

void RunCard::showStatus(const RunStatus &status)
{
    if (status == m_status)
        return;
    const bool isNewKind = std::exchange(m_status, status).kind != status.kind;
    m_text->setText(status.text);
    setAccessibleName((status.text + u' ' + status.hint).trimmed());
    updateGeometry();
    if (!isNewKind)
        return;
    applyColours();
    const bool isEmpty = status.kind == RunStatus::Kind::None;
    setVisible(!isEmpty && !m_isSuppressed);
    if (isEmpty)
        m_tick.stop();
    else
        m_tick.start();
    if (status.isUrgent() || status.kind == RunStatus::Kind::FailedAgain) {
        QApplication::alert(window());
        QAccessibleEvent event(m_text, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
}

void RunCard::applyColours()
{
    const auto state = runstatus::colourOf(m_status.kind);
    auto pair = state ? colours::state(*state, palette()) : colours::Pair{{}, palette().color(QPalette::WindowText)};
    if (m_status.isUrgent()) // nothing else in the window is a solid bar, and the contrast stays the same
        std::swap(pair.background, pair.text);
    m_fill = pair.background;
    setTextColour(m_text, pair.text);
    QFont weight;
    weight.setBold(m_status.isUrgent() || m_status.kind == RunStatus::Kind::FailedAgain);
    m_text->setFont(weight);
    m_icon->setPixmap(runstatus::icon(m_status.kind, pair.text, fontMetrics().height(), devicePixelRatioF()));
    update();
}

void RunCard::showDetails()
{
    if (!m_flow)
        return;
    if (ProgressPane *pane = shownPane())
        Q_EMIT m_flow->progressRequested(pane);
    else if (const auto &summary = m_latest->summary())
        Q_EMIT m_flow->actionRequested(summary->id());
}

QSize RunCard::sizeHint() const
{
    // An eliding label asks for no width.
    return QFrame::sizeHint() + QSize(m_text->fontMetrics().horizontalAdvance(m_text->fullText()) + 4, 0);
}

void RunCard::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(m_fill.isValid() ? m_fill : palette().color(QPalette::Mid));
    painter.setBrush(m_fill.isValid() ? QBrush(m_fill) : QBrush());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
}

} // namespace dlo
