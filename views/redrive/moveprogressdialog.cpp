// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/moveprogressdialog.h"

#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/sentences.h"
#include "views/common/visibletext.h"
#include "views/redrive/movetexts.h"
#include "views/common/growtofit.h"

#include <QDialogButtonBox>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

MoveProgressDialog::MoveProgressDialog(const QString &queue, Session *session, QWidget *parent)
    : QDialog(parent)
    , m_queue(queue)
    , m_session(session)
    , m_what(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_bar(new QProgressBar(this))
    , m_text(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_note(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_stop(new QPushButton(tr("&Stop the move"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName("moveProgress"_L1);
    setWindowTitle(tr("Move by the broker"));
    buildLayout();
    connect(&session->moves(), &MoveWatch::changed, this, &MoveProgressDialog::update);
    connect(session, &Session::permissionsChanged, this, &MoveProgressDialog::update);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    connect(m_stop, &QPushButton::clicked, this, &MoveProgressDialog::stop);
    update();
    resize(480, sizeHint().height());
}

void MoveProgressDialog::buildLayout()
{
    m_what->setObjectName("moveProgressWhat"_L1);
    m_bar->setObjectName("moveProgressBar"_L1);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("How far the move is"));
    m_text->setObjectName("moveProgressText"_L1);
    m_note->setObjectName("moveProgressNote"_L1);
    m_stop->setObjectName("moveProgressStop"_L1);
    m_stop->setAutoDefault(false);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->addButton(m_stop, QDialogButtonBox::ActionRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 16);
    column->setSpacing(8);
    column->addWidget(m_what);
    column->addWidget(m_bar);
    column->addWidget(m_text);
    column->addWidget(m_note);
    column->addStretch(1);
    column->addWidget(buttons);
}

void MoveProgressDialog::update()
{
    const auto task = m_session ? m_session->moves().task(m_queue) : std::nullopt;
    if (!task)
        return;
    m_what->setText(task->destination ? tr("From %1 to %2").arg(visible(m_queue), visible(*task->destination))
                                      : tr("From %1, each back to the queue it came from").arg(visible(m_queue)));
    const qint64 moved = task->moved.value_or(0);
    const qint64 all = std::max(moved, task->toMove.value_or(0));
    constexpr int steps = 1000;
    // Without a figure of all: busy while it lasts.
    m_bar->setRange(0, task->toMove || task->hasEnded() ? steps : 0);
    m_bar->setValue(task->hasEnded() && task->state == MoveState::Done ? steps
                        : all > 0                                      ? int(double(moved) / double(all) * steps)
                                                                       : 0);
    m_text->setText(movetexts::progress(*task));
    QStringList notes{movetexts::skipped(*task)};
    if (!task->failure.isEmpty())
        notes.append(tr("The broker says: %1").arg(visible(task->failure)));
    if (const auto &error = m_session->moves().error(); error && !task->hasEnded())
        notes.append(tr("The broker was asked and did not answer as it should: %1 It is asked again.")
                         .arg(sentences::ofError(*error).what));
    notes.append(m_stopTrouble);
    notes.removeAll(QString());
    m_note->setText(notes.join(u'\n'));
    m_note->setVisible(!notes.isEmpty());
    growToFit(*this);
    const Permission able = m_session->info().capabilities.can(Ability::CancelMove);
    const bool lock = m_session->isReadOnly();
    m_stop->setEnabled(able && !lock && !task->hasEnded() && task->state != MoveState::Cancelling);
    m_stop->setToolTip(!able      ? sentences::whyNot(able.reason)
                           : lock ? sentences::whyNot(Reason::ReadOnlyConnection)
                                  : tr("What was moved until then stays moved"));
}

void MoveProgressDialog::stop()
{
    if (!m_session)
        return;
    m_stopTrouble.clear();
    m_stop->setEnabled(false);
    QCoro::connect(m_session->moves().cancel(m_queue), this, [this](const Result<void> &result) {
        if (!result)
            m_stopTrouble = tr("It could not be stopped: %1").arg(sentences::ofError(result.error()).what);
        update();
    });
}

} // namespace dlo
