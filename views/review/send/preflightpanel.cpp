// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/preflightpanel.h"

#include "payload/fields/maskmarker.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/review/send/effectsview.h"
#include "views/review/send/harmcard.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/text/sentences.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <QCheckBox>
#include <QDialog>

using namespace Qt::StringLiterals;

namespace dlo {

PreflightPanel::PreflightPanel(Session *session, RedriveAction action, const QString &effectsName, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_harms(new HarmCard(action, session->names(), this))
    , m_effects(new EffectsView(this))
    , m_outcome(wrappedLabel("preflightOutcome"_L1, this))
    , m_reset(checkBox("preflightReset"_L1, tr("Reset the retry count in the payload"), this))
    , m_plainText(checkBox("preflightPlainText"_L1, tr("Send as plain text instead of encrypted"), this))
    , m_export(plainButton("preflightExport"_L1, tr("E&xport first…"), this))
    , m_retry(plainButton("preflightRetry"_L1, tr("Check &again"), this))
    , m_read(plainButton("preflightRead"_L1, tr("Read the DLQ again"), this))
{
    setObjectName("preflightPanel"_L1);
    m_effects->setObjectName(effectsName);
    auto *column = innerColumn(this, 4);
    column->addWidget(m_harms);
    column->addWidget(m_effects);
    for (QWidget *line : QWidgetList{m_outcome, m_reset, m_plainText}) {
        line->hide();
        column->addWidget(line);
    }
    for (QPushButton *button : {m_export, m_retry, m_read}) {
        button->hide();
        column->addWidget(button, 0, Qt::AlignLeading);
    }
    m_reset->setChecked(true);
    m_read->setToolTip(tr("On some brokers, reading is audited or counts as receiving."));

    connect(m_reset, &QCheckBox::clicked, this, &PreflightPanel::restart);
    connect(m_plainText, &QCheckBox::clicked, this, &PreflightPanel::restart);

    connect(m_harms, &HarmCard::allowed, this, [this](const QString &code, bool isAllowed) {
        m_consent.setAllowed(code, isAllowed);
        restart();
    });
    connect(m_harms, &HarmCard::answered, this, [this](const QString &code, bool isAnswered) {
        m_consent.setAnswered(code, isAnswered);
        restart();
    });
    connect(m_export, &QPushButton::clicked, this, &PreflightPanel::exportRequested);
    connect(m_effects, &EffectsView::mappingAccepted, this, &PreflightPanel::acceptMapping, Qt::QueuedConnection);
    connect(m_retry, &QPushButton::clicked, this, &PreflightPanel::restart);
    connect(m_read, &QPushButton::clicked, this, &PreflightPanel::readQueue);
    connect(session, &Session::stateChanged, this, &PreflightPanel::restart);
    forgetReadings();
}

void PreflightPanel::forgetReadings()
{
    m_mode = Preflight::Mode::Preview; // readQueue() permits one reading, which may count as receiving
    m_consent.forgetMessages();
    m_readings = std::make_shared<PreflightReadings>();
    m_readings->payloads = std::make_shared<PayloadRecovery::Recovered>();
}

void PreflightPanel::setChoices(const CopyOptions &copy)
{
    m_reset->setChecked(!copy.keepsRetryState);
    m_plainText->setChecked(copy.sendsPlainText);
}

CopyOptions PreflightPanel::withChoices(CopyOptions copy) const
{
    copy.keepsRetryState = keepsRetryState();
    copy.sendsPlainText = m_plainText->isChecked();
    return copy;
}

bool PreflightPanel::keepsRetryState() const
{
    return !m_reset->isChecked();
}

const PreflightReport *PreflightPanel::report() const
{
    return m_check && m_check->state() == PlanCheck::State::Finished ? &m_check->report() : nullptr;
}

void PreflightPanel::check(RedrivePlan plan)
{
    m_plan = std::move(plan);
    m_consent.notePlanChanged();
    restart();
}

void PreflightPanel::readQueue()
{
    m_mode = Preflight::Mode::DryRun;
    m_read->hide();
    restart();
}

//! The selected messages were read without the mapping, so the dialog ends.
void PreflightPanel::acceptMapping()
{
    if (!m_session || !report())
        return;
    QPointer<QWidget> dialog = this;
    while (!dialog->isWindow() && !qobject_cast<QDialog *>(dialog)) // a review may be a page of another dialog
        dialog = dialog->parentWidget();
    const QString mapping
        = m_check->whole().report().proposal.addedTo(m_session->profile().options.value(failureMappingOption));
    QString problem = FailureRules::mappingProblem(mapping);
    if (const auto saved = problem.isEmpty() ? m_session->setFailureMapping(mapping) : Result<void>(); !saved)
        problem = sentences::ofError(saved.error()).what;
    if (dialog && problem.isEmpty())
        dialog->close();
    else if (dialog)
        showLine(m_outcome, u"⚠ "_s + problem);
}

void PreflightPanel::invalidate()
{
    m_plan.reset();
    restart();
}

void PreflightPanel::restart()
{
    if (m_check) { // it may be on the stack
        m_check->disconnect(this);
        m_check->cancel();
        std::exchange(m_check, nullptr)->deleteLater();
    }
    m_retry->hide();
    if (m_plan && m_session) {
        if (m_session->catalogue().readAt() > 0)
            m_readings->queues = m_session->queues();
        m_plan->overrides = m_consent.overrides();
        m_plan->copy = withChoices(m_plan->copy);
        m_check = m_session->runs().makeCheck(*m_plan, this, m_consent.answers());
        m_check->setMode(m_mode);
        m_check->setReadings(m_readings);
        connect(m_check, &PlanCheck::stateChanged, this, &PreflightPanel::showReport);
        m_check->start();
    }
    Q_EMIT changed();
}

void PreflightPanel::showReport()
{
    const PreflightReport *found = report();
    m_retry->setVisible(m_check->state() == PlanCheck::State::Stopped);
    if (found == nullptr) {
        Q_EMIT changed();
        return;
    }
    if (!m_consent.take(*m_check))
        return restart();
    m_harms->showHarms(m_consent.harms(), m_plan->letters,
                       leftOutCount() + found->refusals.value({VerdictCode::SentBefore}));
    std::vector<Finding> inCard;
    for (const ReviewConsent::Harm &harm : m_consent.harms())
        std::ranges::copy(harm.findings, std::back_inserter(inCard));
    m_effects->showReport(*found, inCard);
    m_outcome->hide();
    const PreflightReport &whole = m_check->whole().report();
    m_reset->setVisible(keepsRetryState() || whole.republished.resetsPayloads);
    m_plainText->setVisible(m_plainText->isChecked() || whole.mayDecrypt);
    m_export->setVisible(whole.irreversible > 0);
    m_read->setVisible(m_session && m_session->policy().previewReadsOnRequest()
                       && found->findings.contains(finding::presenceUnchecked));
    layout()->activate();
    Q_EMIT changed();
}

QString PreflightPanel::whyNot() const
{
    if (m_check && m_check->state() == PlanCheck::State::Stopped)
        return sentences::ofStoppedCheck(m_check->preflight());
    const PreflightReport *found = report();
    if (found == nullptr)
        return tr("Checking the effects of this action…");
    if (const qsizetype sentBefore = found->refusals.value({VerdictCode::SentBefore});
        found->ready() == 0 && leftOutCount() + sentBefore > 0)
        return tr("Every message is left out, for the reasons above.");
    const LetterRefusal masked{VerdictCode::BrokerRule, maskmarker::refusalCode};
    if (found->counts.of(RowState::Done) == 0 && found->refusals.contains(masked))
        return tr("Masked text cannot be sent.");
    const auto isGuarded = [found](VerdictCode code) { return found->refusals.contains({code}); };
    if (found->counts.of(RowState::Done) == 0
        && (isGuarded(VerdictCode::SharedId) || isGuarded(VerdictCode::SideEffectsUnknown)
            || isGuarded(VerdictCode::InvalidDestination) || isGuarded(VerdictCode::DestinationIsDlq)
            || isGuarded(VerdictCode::NoOriginal)))
        return tr("No message can be processed.");
    return {};
}

} // namespace dlo
