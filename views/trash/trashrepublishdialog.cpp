// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashrepublishdialog.h"

#include "plan/runlauncher.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/redrive/sentbeforeform.h"
#include "views/send/fidelityview.h"
#include "views/send/preflightpanel.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"
#include "views/common/theme.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

TrashRepublishDialog::TrashRepublishDialog(const DeadLetter &letter, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_plan{.head = {.action = RedriveAction::Push}, .letters = {letter}, .payloadBytes = letter.payload.view().size()}
    , m_session(session)
    , m_sentBefore(new SentBeforeForm(session->journal(), this))
    , m_preflight(new PreflightPanel(session, u"trashRepublishEffects"_s, this))
    , m_whyNot(wrappedLabel("trashRepublishWhyNot"_L1, this))
    , m_confirm(new QPushButton(tr("&Republish"), this))
{
    setObjectName("trashRepublishDialog"_L1);
    Destination to = letter.home();
    if (const QString queue = queueOf(letter, *session); !queue.isEmpty())
        to.queue = queue;
    setWindowTitle(tr("Republish to %1").arg(visible(to.queue)));
    const Capabilities &can = session->info().capabilities;
    stampPlan(m_plan.head, session->broker(), session->info(), session->profile().name, session->profile().url);
    m_plan.head.pace = defaultPace(RedriveAction::Push, can, m_plan.letters, session->queues());

    auto *connection = new PlainLabel(sentences::connection(session->profile()), PlainLabel::Fit::Wrap, this);
    setFontWeight(connection, QFont::Bold);
    auto *what = wrappedLabel("trashRepublishText"_L1, this);
    auto *fidelity = new FidelityView(this);
    const auto describe = [this, what, fidelity, letter, to, can] {
        const auto question = FidelityQuestion{.action = RedriveAction::Push}.with(m_preflight->report());
        QString text = question.unwraps || question.stripsHeaders || question.observed.contains(Trait::Payload)
            ? tr("Publishes %1 to %2 without its failure data. It does not return to the DLQ.")
            : tr("Publishes %1 unchanged to %2. It does not return to the DLQ.");
        if (m_session && m_session->policy().marksHandled())
            text += u' ' + tr("The original stays handled. To undo that, reopen it in the list of handled messages.");
        what->setText(text.arg(visible(letter.name()), sentences::destination(to)));
        fidelity->showFidelity(fidelityOf(letter, question, can));
    };
    describe();
    connect(m_preflight, &PreflightPanel::changed, this, describe);
    m_confirm->setProperty(theme::primary, true);
    auto *buttons = buttonRow(u"trashRepublish"_s, m_confirm, true);
    auto *options = buttons->addButton(tr("&More options…"), QDialogButtonBox::ResetRole);
    options->setObjectName("trashRepublishOptions"_L1);
    options->setToolTip(tr("Choose another queue or apply a patch"));
    options->setAutoDefault(false);

    auto *column = dialogColumn(this);
    for (QWidget *row :
         std::initializer_list<QWidget *>{connection, what, fidelity, m_sentBefore, m_preflight, m_whyNot})
        column->addWidget(row);
    column->addStretch(1);
    column->addWidget(buttons);

    connect(options, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT optionsRequested();
    });
    const auto check = [this] { m_preflight->check(plan().redrivePlan()); };
    connect(m_sentBefore, &SentBeforeForm::wantedChanged, this, check);
    connect(m_sentBefore, &SentBeforeForm::shown, this, &TrashRepublishDialog::updateButton);
    connect(m_preflight, &PreflightPanel::changed, this, &TrashRepublishDialog::updateButton);
    connect(session, &Session::permissionsChanged, this, &TrashRepublishDialog::updateButton);
    connect(session, &Session::stateChanged, this, &TrashRepublishDialog::updateButton);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    resize(560, sizeHint().height());
    m_sentBefore->setLetters(session->broker(), m_plan.letters);
    check();
    updateButton();
}

QString TrashRepublishDialog::queueOf(const DeadLetter &letter, const Session &session)
{
    if (session.policy().hasDlqs() && letter.sourceQueue.isEmpty())
        return RepublishRules::of(session.client()).defaultDestination(letter);
    return letter.home().queue;
}

SavedPlan TrashRepublishDialog::plan() const
{
    SavedPlan plan = m_plan;
    plan.head.knowsSentBefore = m_sentBefore->isWanted();
    plan.head.copy = m_preflight->withChoices(plan.head.copy);
    return plan;
}

SavedPlan TrashRepublishDialog::confirmedPlan() const
{
    return m_preflight->confirmed(plan());
}

void TrashRepublishDialog::updateButton()
{
    const Reason reason = m_session ? m_session->policy().may(RedriveAction::Push, nullptr).reason : Reason::NotProbed;
    const QString why = reason == Reason::NothingSelected ? m_preflight->whyNot() : sentences::whyNot(reason);
    const PreflightReport *report = m_preflight->report();
    showLine(m_whyNot, why);
    m_confirm->setEnabled(why.isEmpty() && report && report->refusals.isEmpty()); // the panel names a refusal
    QMetaObject::invokeMethod(
        this, [this] { resize(width(), std::max(height(), layout()->totalHeightForWidth(width()))); },
        Qt::QueuedConnection);
}

} // namespace dlo
