// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/preflightpanel.h"

#include "content/maskmarker.h"
#include "journal/trash/trashencryption.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/send/effectsview.h"
#include "views/send/trashoffer.h"
#include "views/text/preflightsentences.h"
#include "views/text/sentences.h"
#include "views/text/trashtexts.h"
#include "views/text/visibletext.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <QCheckBox>
#include <QDialog>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! A check box cannot wrap, so long and numerous names are cut; the effects above it list them in full.
QString createQueuesText(const QStringList &queues)
{
    constexpr qsizetype longest = 60;
    auto names = queues.join(u", "_s);
    if (names.size() > longest)
        names = names.left(longest) + u'…';
    return PreflightPanel::tr("Create the new queue(s) “%1”", nullptr, int(queues.size()))
        .arg(visible(names).replace(u'&', u"&&"_s));
}
} // namespace

PreflightPanel::PreflightPanel(Session *session, const QString &effectsName, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_effects(new EffectsView(this))
    , m_outcome(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_skip(new QCheckBox(tr("S&kip messages with side effects"), this))
    , m_force(new QCheckBox(tr("Force: also delete messages with the same transaction ID"), this))
    , m_create(new QCheckBox(QString(), this))
    , m_offer(new TrashOffer(session, this))
    , m_accept(new QCheckBox(tr("Delete payloads that cannot be restored"), this))
    , m_confirm(new QCheckBox(tr("Redrive again anyway"), this))
    , m_reset(new QCheckBox(tr("Reset the retry count in the payload"), this))
    , m_plainText(new QCheckBox(tr("Send as plain text instead of encrypted"), this))
    , m_export(new QPushButton(tr("E&xport first…"), this))
    , m_retry(new QPushButton(tr("Check &again"), this))
    , m_read(new QPushButton(tr("Read the DLQ again"), this))
{
    setObjectName("preflightPanel"_L1);
    m_effects->setObjectName(effectsName);
    auto *column = innerColumn(this, 4);
    column->addWidget(m_effects);
    const auto add = [column](QWidget *widget, QLatin1StringView name, Qt::Alignment alignment = {}) {
        widget->setObjectName(name);
        widget->hide();
        column->addWidget(widget, 0, alignment);
    };
    add(m_outcome, "preflightOutcome"_L1);
    add(m_skip, "preflightSkip"_L1);
    add(m_force, "preflightForce"_L1);
    add(m_create, "preflightCreate"_L1);
    add(m_offer, "preflightKeep"_L1);
    connect(m_offer, &TrashOffer::chosen, this, &PreflightPanel::restart);
    connect(m_offer, &TrashOffer::notSaved, this, [this](const Error &error) {
        m_outcome->setText(u"⚠ "_s + sentences::ofError(error).what);
        m_outcome->show();
    });
    add(m_accept, "preflightAccept"_L1);
    add(m_confirm, "preflightConfirm"_L1);
    add(m_reset, "preflightReset"_L1);
    m_reset->setChecked(true);
    connect(m_reset, &QCheckBox::clicked, this, &PreflightPanel::restart);
    add(m_plainText, "preflightPlainText"_L1);
    connect(m_plainText, &QCheckBox::clicked, this, &PreflightPanel::restart);
    add(m_export, "preflightExport"_L1, Qt::AlignLeading);
    add(m_retry, "preflightRetry"_L1, Qt::AlignLeading);
    add(m_read, "preflightRead"_L1, Qt::AlignLeading);
    m_read->setToolTip(tr("On some brokers, reading is audited or counts as receiving."));
    for (auto *button : {m_export, m_retry, m_read})
        button->setAutoDefault(false);

    for (auto *box : {m_skip, m_force}) {
        connect(box, &QCheckBox::clicked, this, [this, box] {
            (box == m_skip ? m_force : m_skip)->setChecked(false);
            restart();
        });
    }
    for (auto *box : {m_create, m_accept, m_confirm})
        connect(box, &QCheckBox::toggled, this, &PreflightPanel::changed);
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
    m_readings = std::make_shared<PreflightReadings>();
    m_readings->payloads = std::make_shared<PayloadRecovery::Recovered>();
}

void PreflightPanel::setOverrides(const Overrides &overrides)
{
    m_skip->setChecked(overrides.skipped.contains(u"side-effects"_s));
    m_force->setChecked(overrides.allows(u"other-messages"_s));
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

Overrides PreflightPanel::overrides() const
{
    return Overrides::ofSideEffects(m_force->isChecked()      ? u"force"
                                        : m_skip->isChecked() ? u"skip"
                                                              : u"allow")
        .value_or(Overrides());
}

const PreflightReport *PreflightPanel::report() const
{
    return m_preflight && m_preflight->state() == Preflight::State::Finished ? &m_preflight->report() : nullptr;
}

void PreflightPanel::check(RedrivePlan plan)
{
    m_plan = std::move(plan);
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
    const QString mapping = report()->proposal.addedTo(m_session->profile().options.value(failureMappingOption));
    QString problem = FailureRules::mappingProblem(mapping);
    if (const auto saved = problem.isEmpty() ? m_session->setFailureMapping(mapping) : Result<void>(); !saved)
        problem = sentences::ofError(saved.error()).what;
    if (dialog && problem.isEmpty()) {
        dialog->close();
    } else if (dialog) {
        m_outcome->setText(u"⚠ "_s + problem);
        m_outcome->show();
    }
}

void PreflightPanel::invalidate()
{
    m_plan.reset();
    restart();
}

void PreflightPanel::restart()
{
    if (m_preflight) { // it may be on the stack
        m_preflight->disconnect(this);
        m_preflight->cancel();
        std::exchange(m_preflight, nullptr)->deleteLater();
    }
    m_retry->hide();
    if (m_plan && m_session) {
        if (m_session->catalogue().readAt() > 0)
            m_readings->queues = m_session->queues();
        m_plan->overrides.add(overrides());
        m_plan->copy = withChoices(m_plan->copy);
        m_preflight = m_session->runs().makePreflight(*m_plan, this);
        m_preflight->setMode(m_mode);
        m_preflight->setReadings(m_readings);
        connect(m_preflight, &Preflight::stateChanged, this, &PreflightPanel::showReport);
        m_preflight->start();
    }
    Q_EMIT changed();
}

void PreflightPanel::showReport()
{
    const PreflightReport *found = report();
    m_retry->setVisible(m_preflight->state() == Preflight::State::Stopped);
    m_offer->showFor(*m_preflight);
    if (found == nullptr) {
        Q_EMIT changed();
        return;
    }
    const bool isBulk = m_plan->letters.size() > 1;
    m_effects->showReport(*found);
    m_outcome->hide();
    m_skip->setVisible(m_skip->isChecked() || (isBulk && !found->alsoRemoved.isEmpty()));
    m_force->setVisible(m_force->isChecked() || found->findings.contains(finding::otherMessages)
                        || found->findings.contains(finding::sideEffectsUnchecked));
    // An answer holds for what it was given to.
    if (std::exchange(m_newQueues, found->newQueues) != found->newQueues)
        m_create->setChecked(false);
    m_create->setText(createQueuesText(m_newQueues));
    m_create->setVisible(!m_newQueues.isEmpty());
    const bool deletes = m_plan->action == RedriveAction::Remove || found->findings.contains(finding::otherMessages);
    const qsizetype irreversible = deletes ? found->irreversible : 0;
    if (std::exchange(m_irreversible, irreversible) < irreversible)
        m_accept->setChecked(false);
    m_accept->setVisible(m_irreversible > 0);
    QStringList loops;
    for (const Finding &each : found->findings) {
        if (&each.type() == &finding::redriveLoop || &each.type() == &finding::changedTwice)
            loops += each.text();
    }
    if (std::exchange(m_toConfirm, loops) != loops)
        m_confirm->setChecked(false);
    m_confirm->setVisible(!m_toConfirm.isEmpty());
    m_reset->setVisible(keepsRetryState() || found->republished.resetsPayloads);
    m_plainText->setVisible(m_plainText->isChecked() || found->mayDecrypt);
    m_export->setVisible(found->irreversible > 0);
    m_read->setVisible(m_session && m_session->policy().previewReadsOnRequest()
                       && found->findings.contains(finding::presenceUnchecked));
    layout()->activate();
    Q_EMIT changed();
}

QString PreflightPanel::whyNot() const
{
    if (m_preflight && m_preflight->state() == Preflight::State::Stopped) {
        if (m_preflight->haltReason() == HaltReason::ServerRedriveRunning)
            return tr("A server-side redrive of this DLQ is running. Wait for it to end.");
        const auto &error = m_preflight->haltError();
        if (error && isTrashKeyError(*error))
            return trashtexts::keyUnavailable(*error);
        const QString why = m_preflight->haltReason() == HaltReason::OtherAccount
            ? tr("The plan was created for a different account or cluster.")
            : error ? sentences::ofError(*error).what
                    : QString();
        return tr("Could not check the effects of this action. %1").arg(why).trimmed();
    }
    const PreflightReport *found = report();
    if (found == nullptr)
        return tr("Checking the effects of this action…");
    const LetterRefusal masked{VerdictCode::BrokerRule, maskmarker::refusalCode};
    if (found->counts.of(RowState::Done) == 0 && found->refusals.contains(masked))
        return tr("Masked text cannot be sent.");
    const auto isGuarded = [found](VerdictCode code) { return found->refusals.contains({code}); };
    if (found->counts.of(RowState::Done) == 0
        && (isGuarded(VerdictCode::SharedId) || isGuarded(VerdictCode::SideEffectsUnknown)
            || isGuarded(VerdictCode::InvalidDestination) || isGuarded(VerdictCode::DestinationIsDlq)
            || isGuarded(VerdictCode::NoOriginal)))
        return tr("No message can be processed.");
    if (!m_newQueues.isEmpty() && !m_create->isChecked())
        return tr("Correct the queue name, or confirm that you want to create the queue.");
    if (m_irreversible > 0 && !m_accept->isChecked())
        return tr("Export the payloads first, or confirm that they cannot be restored.");
    if (!m_toConfirm.isEmpty() && !m_confirm->isChecked())
        return tr("Fix the cause first, or confirm that you want to redrive again.");
    return {};
}

} // namespace dlo
