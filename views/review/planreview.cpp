// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/planreview.h"

#include "brokers/queueroles.h"
#include "base/core/displaytime.h"
#include "base/core/job.h"
#include "messages/list/manyletters.h"
#include "messages/names/namecache.h"
#include "redrive/plan/checkedplan.h"
#include "redrive/changerefusal.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/review/advancedform.h"
#include "views/review/destinationform.h"
#include "views/review/lookupform.h"
#include "views/review/messagediffview.h"
#include "views/review/routeform.h"
#include "views/review/samplesview.h"
#include "views/review/rememberform.h"
#include "views/review/steplist.h"
#include "views/review/send/causenotesview.h"
#include "views/review/send/dryrunview.h"
#include "views/review/send/effectsview.h"
#include "views/review/send/preflightpanel.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/drafttexts.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "redrive/plan/savedfix.h"
#include "triage/notes/decisionstore.h"
#include "redrive/plan/readingsources.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

PlanConnection planConnectionOf(const Session &session)
{
    return {session.broker(), session.profile().name, session.profile().url, session.info(), session.queues()};
}

PlanDraft reopenedDraft(const Session &session, const SavedPlan &plan)
{
    return PlanDraft::reopened(planConnectionOf(session), session.client(), plan,
                               session.isBrokerOf(plan.head.broker, plan.head.account));
}

bool hasChangeIn(const PlanParts &parts)
{
    return std::ranges::any_of(parts.all, [](const PlanPart &part) { return !part.change.isNone(); });
}

//! As if nothing were left out, which is what the user judges a harm by. Null until the check has finished.
const PreflightReport *wholeReport(const PreflightPanel &panel)
{
    return panel.report() ? &panel.planCheck()->whole().report() : nullptr;
}

} // namespace

PlanReview::PlanReview(const QString &name, PlanDraft draft, Session *session, QWidget *window)
    : QObject(new ReviewDialog(name, draft.action(), session, window))
    , m_dialog(static_cast<ReviewDialog *>(parent()))
    , m_name(name)
    , m_preflight(&m_dialog->preflight())
    , m_keep(&m_dialog->keep())
    , m_session(session)
    , m_draft(std::move(draft))
{ }

PlanReview::PlanReview(const SavedPlan &plan, Session *session, QWidget *window)
    : PlanReview(u"plan"_s, reopenedDraft(*session, plan), session, window)
{
    buildRun(false);
    m_samples->setShowsExcerpt(action() == RedriveAction::Push);
}

PlanReview::PlanReview(const SavedFix &fix, PlannedLetters similar, Session *session, QWidget *window)
    : PlanReview(
          PlanChoices{.action = RedriveAction::Republish, .name = fix.name, .change = fix.change, .onlyRepaired = true},
          std::move(similar), session, window)
{ }

PlanReview::PlanReview(const PlanChoices &choices, PlannedLetters letters, Session *session, QWidget *window)
    : PlanReview(u"plan"_s,
                 PlanDraft(planConnectionOf(*session), session->client(), {.letters = std::move(letters)}, choices),
                 session, window)
{
    buildRun(!choices.onlyRepaired);
}

PlanReview::PlanReview(const SendPlan &message, const DeadLetter &listed, QSettings *settings, Session *session,
                       QWidget *window)
    : PlanReview(message.action == RedriveAction::Remove ? u"delete"_s : u"send"_s,
                 PlanDraft::ofMessage(planConnectionOf(*session), session->client(), message.action, listed,
                                      {message.letter, message.payload, message.headers, !message.wrapper.isEmpty(),
                                       message.isEnvelope}),
                 session, window)
{
    if (action() != RedriveAction::Remove) {
        m_dialog->showMethod(message.edited || message.headers, true);
        m_dialog->setEdited(message.edited || message.headers);
        addChoices();
        m_diff = new MessageDiffView(message, m_draft.sentHeaders(), *session, settings, m_dialog);
        addOptions(message.choosesDestination);
    }
    if (action() == RedriveAction::Replay && message.choosesDestination)
        m_dialog->expandOptions();
    start();
}

//! In tab order.
void PlanReview::buildRun(bool offersOtherAction)
{
    QVBoxLayout &fields = m_dialog->fields();
    const bool isFix = m_draft.choices().onlyRepaired;
    const PlanParts &parts = m_draft.choices().parts; // which no field can show or edit
    m_dialog->showMethod(isFix || !m_draft.choices().change.isNone() || hasChangeIn(parts),
                         offersOtherAction && parts.isEmpty());
    m_dialog->reason().setReadOnly(!parts.isEmpty());
    fields.addWidget(m_steps = new StepList(m_dialog));
    const bool restores = m_draft.choices().copy.restores;
    m_steps->setVisible(m_draft.pushes() && !restores && parts.isEmpty());
    m_steps->setChange(m_draft.choices().change);
    m_decrypted = m_dialog->addLine("planDecrypted"_L1);
    addChoices();
    m_markPassed = plainButton("planMarkPassed"_L1, tr("Discard records that a group has processed"), m_dialog);
    m_markPassed->setMenu(new QMenu(m_markPassed));
    m_move = plainButton("planMove"_L1, tr("Use server-side redrive instead…"), m_dialog);
    m_move->setToolTip(tr("The broker redrives the whole DLQ unchanged. No message passes through this computer."));
    for (auto *button : {m_markPassed, m_move}) {
        button->hide();
        fields.addWidget(button, 0, Qt::AlignLeading);
    }
    fields.addWidget(m_remember = new RememberForm(m_session, m_dialog));
    connect(m_remember, &RememberForm::changed, this, &PlanReview::updateButtons);
    m_samples = new SamplesView(
        m_draft.pushes() && !restores,
        [this](const DeadLetter &letter) {
            const Reason reason = forbids(letter);
            return reason == Reason::ReadOnlyConnection ? QString() : sentences::whyNot(reason); // the footer has it
        },
        m_session, m_dialog);
    m_samples->setWhole(m_draft.selected().whole);
    m_samples->setParts(parts);
    m_samples->setIdScheme(m_draft.selected().head.ids);
    m_dialog->content().addWidget(m_samples);
    const bool isMany = m_draft.letters().size() > 1;
    if (isFix || isMany)
        m_dialog->enlarge();
    const bool hasDestination = action() == RedriveAction::Replay ? bool(m_draft.can().can(Ability::ReplayElsewhere))
                                                                  : action() != RedriveAction::Remove && !restores;
    addOptions(hasDestination && parts.isEmpty());
    m_dialog->addButton(m_save = plainButton("planSave"_L1, tr("&Save plan…"), m_dialog));
    m_save->setToolTip(tr("Save the messages and the action to a file"));
    if (action() != RedriveAction::Remove && isMany)
        m_samples->setFocus();

    connect(&m_preflight->effects(), &EffectsView::unpacedRequested, m_advanced, &AdvancedForm::turnOffPacing);
    connect(m_save, &QPushButton::clicked, this, &PlanReview::saveRequested);
    connect(m_move, &QPushButton::clicked, this, [this] {
        m_dialog->reject();
        Q_EMIT moveRequested();
    });
    connect(m_steps, &StepList::templateRequested, this, [this](LookupForm *form, const QString &file) {
        form->writeTemplate(file, m_draft.selected().redrivePlan(), m_draft.rules());
    });
    connect(m_steps, &StepList::changed, this, &PlanReview::takeChange);
    connect(m_steps, &StepList::edited, this, [this] {
        m_hasChange = false;
        m_changeError.clear();
        m_samples->setStale();
        m_preflight->invalidate();
    });
    connect(m_session, &Session::permissionsChanged, m_samples, &SamplesView::showChosen);
    start();
    m_remember->setDraft(draft());
}

void PlanReview::addChoices()
{
    QVBoxLayout &fields = m_dialog->fields();
    const PlanChoices &choices = m_draft.choices();
    m_hidden = m_dialog->addLine("sendHidden"_L1);
    setTextColour(m_hidden, colours::state(colours::State::Warning, m_dialog->palette()).text);
    if (!isSingle()) {
        m_same = m_dialog->addLine("planSameMessage"_L1);
        m_onlyFirst
            = checkBox("planOnlyFirst"_L1, tr("Send one cop&y per message and skip the other dead letters"), m_dialog);
        m_onlyFirst->setChecked(!choices.sendsAllCopies);
        m_onlyFirst->hide();
        fields.addWidget(m_onlyFirst);
        connect(m_onlyFirst, &QCheckBox::toggled, this, [this] { showLetters(false); });
    } else {
        fields.addWidget(m_envelope = checkBox("sendEnvelope"_L1, tr("Send the encrypted &envelope as is"), m_dialog));
        m_envelope->setVisible(m_draft.pushes() && m_draft.message()->isEnvelope);
        connect(m_envelope, &QCheckBox::toggled, this, &PlanReview::updateButtons);
    }
    const Permission mayRemove = isSingle() ? m_session->policy().may(RedriveAction::Remove, &m_draft.message()->shown)
                                            : m_draft.can().can(Ability::Remove);
    m_keep->setText(drafttexts::keepOriginals(m_draft));
    m_keep->setChecked(m_draft.keepsOriginals() || !mayRemove);
    m_keep->setEnabled(bool(mayRemove));
    m_keep->setToolTip(sentences::whyNot(mayRemove.reason));
    connect(m_keep, &QCheckBox::toggled, this, [this] { showLetters(false); });
    if (m_draft.deletesLiveMessages())
        showLine(m_dialog->addLine("sendLiveMessage"_L1), drafttexts::liveMessages());
    m_preflight->setOverrides(choices.overrides);
    m_preflight->setChoices(choices.copy);
    m_dialog->reason().setText(choices.reason);
}

void PlanReview::addOptions(bool choosesDestination)
{
    m_dialog->setOptions(m_advanced = new AdvancedForm(m_name, m_draft, choosesDestination, *m_session, m_dialog));
    m_advanced->destination().setDestination(m_draft.choices().to);
    m_advanced->destination().route().setChoice(m_draft.choices().copy.route);
}

void PlanReview::start()
{
    if (action() == RedriveAction::Remove)
        showLine(m_dialog->addLine("deleteWayBack"_L1), drafttexts::wayBack(m_draft));
    connect(&m_dialog->reason(), &QLineEdit::textChanged, this, &PlanReview::updateButtons);
    connect(m_preflight, &PreflightPanel::changed, this, &PlanReview::showDryRun);
    connect(m_dialog, &ReviewDialog::confirmed, this, &PlanReview::saveAnswers);
    connect(&m_session->names(), &NameCache::changed, this, &PlanReview::showSubject);
    connect(m_session, &Session::permissionsChanged, this, [this] {
        m_draft.setConnection(planConnectionOf(*m_session));
        updateButtons();
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &PlanReview::showScope);
    showSubject();
    if (m_steps)
        takeChange();
    else
        findScope();
    if (m_advanced) {
        connect(m_advanced, &AdvancedForm::effectsChanged, this, [this] {
            m_advanced->setDefaults(draft().defaultPace(), true);
            recheck();
        });
        connect(m_advanced, &AdvancedForm::changed, this, &PlanReview::updateButtons);
    }
}

PlanDraft PlanReview::draft() const
{
    PlanChoices choices = m_draft.choices();
    choices.reason = m_dialog->reason().text().trimmed();
    choices.overrides = m_preflight->consent().shownOverrides();
    if (m_advanced) {
        if (action() == RedriveAction::Republish)
            choices.keepsOriginals = m_keep->isChecked();
        if (m_advanced->destination().isEditable())
            choices.to = m_advanced->destination().destination();
        choices.sendsAllCopies = m_onlyFirst && !m_onlyFirst->isChecked();
        choices.sendsEnvelope = m_envelope && m_envelope->isChecked();
        choices.copy = m_preflight->withChoices({.route = m_advanced->destination().route().choice()});
        choices.copy.restores = m_draft.choices().copy.restores;
        choices.pace = m_advanced->pace();
    }
    PlanDraft current = m_draft;
    current.setChoices(std::move(choices));
    return current;
}

void PlanReview::takeChange()
{
    const auto &made = m_steps->change();
    m_changeError = made.error_or(QString());
    m_hasChange = made.has_value();
    if (made) {
        PlanChoices choices = m_draft.choices();
        choices.change = *made;
        m_draft.setChoices(std::move(choices));
    }
    showChange();
    if (m_draft.needsScope())
        findScope();
    recheck();
}

void PlanReview::showChange()
{
    const auto change = m_hasChange ? std::optional(m_draft.change()) : std::nullopt;
    showLine(m_decrypted,
             change && change->specification().decrypted
                 ? tr("The fix may contain decrypted values and is not written to disk, so this run cannot be "
                      "resumed after a crash.")
                 : QString());
    m_samples->setChange(m_steps->isEmpty() ? std::nullopt : change);
    m_dialog->setEdited(!m_steps->isEmpty() || hasChangeIn(m_draft.choices().parts));
}

void PlanReview::prepareLookup(const QStringList &fields)
{
    m_steps->addStep(step::Lookup{.set = fields});
}

void PlanReview::offerServerRedrive()
{
    m_move->show();
}

void PlanReview::findScope()
{
    const auto request = ++m_scopeRequest;
    if (!m_hasSources && m_session && m_draft.mayNeedSources()) {
        const auto takeSources = [this, request](PlannedLetters letters) {
            if (request != m_scopeRequest)
                return;
            m_hasSources = true;
            m_draft.setSources(std::move(letters));
            findScope();
        };
        QCoro::connect(withReadingSources(m_session->client(), m_draft.selected().letters, m_session->queues()), this,
                       takeSources);
        return;
    }
    const auto find = [draft = m_draft] {
        PlanScope scope = draft.findScope();
        auto unlike = unlikeInFidelity(scope.letters, draft.can().headers);
        return std::pair(std::move(scope), std::move(unlike));
    };
    const auto take = [this, request](std::pair<PlanScope, std::vector<DeadLetter>> found) {
        if (request == m_scopeRequest && m_session)
            takeScope(std::move(found.first), std::move(found.second));
    };
    if (!m_draft.choices().onlyRepaired && !m_draft.selected().whole && m_draft.selected().letters.size() <= fewLetters)
        take(find());
    else
        onWorker(find).then(this, take);
}

void PlanReview::takeScope(PlanScope scope, std::vector<DeadLetter> unlike)
{
    const bool isFirst = !m_draft.scope();
    const bool hasChanged = isFirst || m_draft.scope()->leftOut != scope.leftOut;
    m_dialog->dryRun().setLeftAlone(m_draft.selected().letters.only(scope.leftOut));
    m_draft.setScope(std::move(scope));
    m_unlike = std::move(unlike);
    if (m_steps && !m_steps->isEmpty())
        showChange();
    if (m_advanced && isFirst) {
        const QSignalBlocker blocker(m_advanced);
        if (DestinationForm &form = m_advanced->destination(); isSingle() || !form.destination())
            form.setDestination(m_draft.proposedDestination());
        m_advanced->setDefaults(draft().defaultPace(), !m_draft.choices().pace);
    }
    showScope();
    showLetters(hasChanged);
}

void PlanReview::showSubject()
{
    if (!m_session)
        return;
    const PlanScope *scope = m_draft.scope();
    const PlannedLetters &letters = scope ? scope->letters : m_draft.selected().letters;
    const QString name = scope && letters.size() == 1
        ? visible(m_session->names().nameOf(letters.front()).label().left(100))
        : QString();
    const PreflightReport *report = isSingle() ? wholeReport(*m_preflight) : nullptr;
    QStringList facts{name, drafttexts::size(m_draft, report && report->prepared ? &*report->prepared : nullptr)};
    facts.removeAll(QString());
    m_dialog->setWindowTitle(drafttexts::title(m_draft, std::ssize(letters) - m_preflight->leftOutCount()));
    m_dialog->setSubject(std::ssize(letters), scope ? scope->totals.queues.keys() : QStringList(),
                         m_draft.can().settlementOf(m_draft.selected().letters.anyKey()), facts.join(u" · "_s));
    if (isSingle() && action() == RedriveAction::Remove)
        m_dialog->setNotice(drafttexts::deleteNotice(m_draft, m_session->names().nameOf(letters.front()).text));
}

void PlanReview::showScope()
{
    showSubject();
    if (!m_draft.scope() || !m_session || !m_advanced || m_draft.choices().copy.restores)
        return;
    const PlanTotals &totals = m_draft.scope()->totals;
    const bool hasDefault = std::ranges::any_of(totals.queues.keys(), [this](const QString &dlq) {
        return !defaultDestinationOf(m_session->queues(), dlq).isEmpty();
    });
    m_advanced->setDetails(plantexts::period(totals) + u' '
                           + (m_draft.can().deadLetterQueues ? plantexts::sources(totals, action(), hasDefault)
                                                             : plantexts::partitions(totals)));
}

void PlanReview::showLetters(bool scopeChanged)
{
    if (!m_draft.scope() || !m_session)
        return;
    const PlanDraft current = draft();
    const PlannedLetters &letters = current.letters();
    if (m_onlyFirst) {
        showLine(m_same,
                 current.wouldCopyTwice() ? plantexts::sameMessage(current.scope()->totals.ofSameMessage) : QString());
        m_onlyFirst->setVisible(current.wouldCopyTwice());
    }
    if (std::exchange(m_shownLetters, letters.size()) != letters.size() || scopeChanged) {
        if (m_samples)
            m_samples->setLetters(letters);
        m_dialog->causes().setMessages(letters);
        m_unsampled.clear();
        m_preflight->forgetReadings();
    } else if (m_samples) {
        m_samples->showChosen();
    }
    recheck();
}

void PlanReview::recheck()
{
    if (!m_session)
        return;
    const PlanDraft current = draft();
    const Destination to = current.destination().value_or(Destination());
    if (m_hidden)
        showLine(m_hidden, drafttexts::hiddenCharacters(to));
    if (isSingle()) {
        auto single = RedrivePlan::of(current.request());
        single.account = m_session->info().identity.toString();
        if (m_advanced && m_session->policy().partitionKind() == PartitionKind::FifoGroup)
            m_advanced->setHasFifoGroups(!isStandardQueue(m_session->queues(), to.queue));
        m_preflight->check(std::move(single));
    } else if (isComplete()) {
        m_preflight->check(current.plan().redrivePlan());
    } else {
        m_preflight->invalidate();
    }
    showFidelity();
}

void PlanReview::showFidelity()
{
    if (!m_draft.scope() || !m_session || !m_advanced)
        return;
    const PreflightReport *report = wholeReport(*m_preflight);
    if (isSingle())
        return m_dialog->showFidelity(
            fidelityOf(m_draft.message()->shown, m_diff->question().with(report), m_draft.can()));
    const FidelityQuestion question{.action = action(),
                                    .editsPayload = m_draft.choices().change.changesPayloads()
                                        || hasChangeIn(m_draft.choices().parts)};
    auto fidelity = fidelityOfMany(m_unlike, question.with(report), m_draft.can());
    if (report && m_session->policy().partitionKind() == PartitionKind::FifoGroup) {
        const auto isStandard = [this](const auto &to) { return isStandardQueue(m_session->queues(), to.first); };
        const bool mayBeFifo
            = !report->refusals.isEmpty() || !std::ranges::all_of(report->destinations.keys(), isStandard);
        m_advanced->setHasFifoGroups(mayBeFifo);
        std::erase_if(fidelity, [mayBeFifo](const Difference &each) {
            return !mayBeFifo && each.why == FateReason::DeduplicationId;
        });
    }
    m_dialog->showFidelity(std::move(fidelity));
}

void PlanReview::showDryRun()
{
    const PreflightReport *report = wholeReport(*m_preflight);
    if (report && m_samples) {
        showSamples(*m_preflight->planCheck());
        m_samples->setRecovered(m_preflight->recovered());
        offerToMarkPassed();
        if (std::ranges::any_of(report->refusals.keys(), [](const LetterRefusal &refusal) {
                return changeRefusalOf(refusal).value_or(Refusal()).code == Refusal::Code::NoTimeZone;
            }))
            m_steps->askForZone();
        m_samples->setKeepsRetryState(m_preflight->keepsRetryState());
    } else if (report && m_diff && report->prepared) {
        m_advanced->destination().setNewId(report->prepared->item.transactionId);
        m_diff->showPrepared(*report->prepared);
    }
    if (report) {
        showSubject();
        showFidelity();
    }
    updateButtons();
}

void PlanReview::showSamples(const PlanCheck &check)
{
    const bool hasBoth = check.leftOutCount() > 0 && !check.letters().empty();
    const std::vector<Finding> unsampled = hasBoth ? check.leftOut() : std::vector<Finding>();
    if (std::exchange(m_unsampled, unsampled) != unsampled)
        m_samples->setLetters(hasBoth ? check.letters() : check.plan().letters);
}

void PlanReview::offerToMarkPassed()
{
    QMenu *menu = m_markPassed->menu();
    menu->clear();
    for (const ConsumerGroup &group : wholeReport(*m_preflight)->passedBy)
        menu->addAction(tr("%Ln passed by “%1”…", nullptr, int(group.deadLetters.value_or(0)))
                            .arg(visible(group.name).replace(u'&', u"&&"_s)),
                        this, [this, group] { markPassed(group); });
    m_markPassed->setVisible(!menu->isEmpty());
}

void PlanReview::markPassed(const ConsumerGroup &group)
{
    onWorker([all = draft().letters(), group] {
        std::vector<quint32> rows;
        for (quint32 row = 0; row < all.size(); ++row) {
            if (hasPassed(group, all[row]))
                rows.push_back(row);
        }
        return all.only(std::move(rows));
    }).then(this, [this, name = group.name](const PlannedLetters &passed) {
        m_dialog->reject();
        Q_EMIT replacementRequested(
            {.head = {.action = RedriveAction::Remove, .reason = tr("Consumed by %1").arg(name)},
             .letters = passed,
             .whole = m_draft.selected().whole});
    });
}

void PlanReview::setEdited(const LetterKey &letter)
{
    m_samples->setEdited(letter);
}

void PlanReview::updateButtons()
{
    if (!m_session)
        return;
    const PlanDraft current = draft();
    if (m_remember)
        m_remember->setDraft(current);
    m_dialog->setConfirmation(drafttexts::confirm(current, unrefused()), whyNot());
    if (m_advanced) {
        const auto to = current.destination();
        const PreflightReport *report = wholeReport(*m_preflight);
        const bool isRefused = report && to
            && (!report->newQueues.isEmpty() || report->refusals.contains({VerdictCode::InvalidDestination})
                || report->refusals.contains({VerdictCode::DestinationIsDlq}));
        m_dialog->setDestination(to.value_or(Destination()).queue);
        m_dialog->setOptionsSummary(m_advanced->summary());
        if (isRefused || current.destinationProblem() || !m_advanced->problem().isEmpty())
            m_dialog->expandOptions();
    }
    if (!isSingle()) {
        m_dialog->setCanSwitch(!m_advanced->hasChanges() && m_steps->isEmpty()
                               && current.keepsOriginals() == m_draft.keepsOriginals());
        m_save->setEnabled(isComplete() && !isChecking()); // also while nothing may be sent
    }
    Q_EMIT changed();
}

Session *PlanReview::session() const
{
    return m_session;
}

void PlanReview::setObstacle(const QString &text)
{
    if (std::exchange(m_obstacle, text) != text)
        updateButtons();
}

bool PlanReview::isChecking() const
{
    const PlanCheck *check = m_preflight->planCheck();
    return m_draft.needsScope() || (m_remember && m_remember->isChecking()) || (!m_hasChange && m_changeError.isEmpty())
        || (check && check->state() == Preflight::State::Running);
}

qsizetype PlanReview::unrefused() const
{
    const PreflightReport *report = m_preflight->report();
    return std::ssize(draft().letters()) - m_preflight->leftOutCount()
        - (report ? std::reduce(report->refusals.cbegin(), report->refusals.cend()) : 0);
}

QString PlanReview::whyNot() const
{
    if (!m_obstacle.isEmpty())
        return m_obstacle;
    if (!m_session)
        return sentences::whyNot(Reason::NotProbed);
    const PlanDraft current = draft();
    const Reason reason = isSingle()
        ? forbids(action() == RedriveAction::Remove ? current.letters().front() : current.message()->shown)
        : m_session->policy().may(action(), nullptr).reason;
    if (reason != Reason::None && reason != Reason::NothingSelected)
        return sentences::whyNot(reason);
    if (!m_changeError.isEmpty())
        return m_changeError;
    // A single message gets its reason from the dry run, or from its result.
    const PreflightReport *report = m_preflight->report();
    const bool areAllGone
        = report && report->counts.of(RowState::Done) == 0 && report->counts.of(RowState::Gone) >= unrefused();
    if (!isSingle() && (unrefused() == 0 || areAllGone))
        return m_preflight->consent().harms().empty() || m_preflight->whyNot().isEmpty()
            ? tr("None of the messages can be processed.")
            : m_preflight->whyNot();
    for (const QString &problem :
         {drafttexts::problem(current), m_dialog->reasonProblem(), m_advanced ? m_advanced->problem() : QString()}) {
        if (!problem.isEmpty())
            return problem;
    }
    if (m_remember && m_remember->isChecking())
        return tr("Checking what the decision would cover…");
    return m_preflight->whyNot();
}

bool PlanReview::isComplete() const
{
    const PlanDraft current = draft();
    return !current.needsScope() && m_hasChange && !current.letters().empty() && !current.destinationProblem();
}

//! Whatever is done to its payload.
Reason PlanReview::forbids(const DeadLetter &letter) const
{
    if (!m_session)
        return Reason::NotProbed;
    const ActionPolicy &policy = m_session->policy();
    const bool replaysElsewhere = action() == RedriveAction::Replay && draft().destination();
    auto reason = (replaysElsewhere ? policy.mayReplayElsewhere(&letter) : policy.may(action(), &letter)).reason;
    if (reason == Reason::NotDecryptable)
        reason = Reason::None; // the dry run tries
    const bool removes = action() == RedriveAction::Republish && !m_keep->isChecked();
    return removes && reason == Reason::None ? policy.may(RedriveAction::Remove, &letter).reason : reason;
}

std::optional<EpochMs> PlanReview::startsAt() const
{
    return m_advanced->startsAt();
}

SavedPlan PlanReview::planToSave() const
{
    return m_preflight->report() ? storedAfter(*m_preflight->planCheck(), plan(), m_draft.can()) : plan();
}

void PlanReview::saveAnswers() const
{
    if (AnswerStore *store = m_session ? m_session->answerStore() : nullptr)
        store->setAnswers(m_session->decisionScope(), m_preflight->consent().shownAnswers());
}

SavedPlan PlanReview::confirmedPlan() const
{
    SavedPlan confirmed = m_preflight->report() ? planAfter(*m_preflight->planCheck(), plan()) : SavedPlan();
    confirmed.skipped = m_preflight->leftOutCount();
    confirmed.outlastsUnlock = m_advanced && m_advanced->outlastsUnlock();
    return confirmed;
}

std::function<void(qint64)> PlanReview::recorder() const
{
    if (!m_remember || !m_preflight->report())
        return {};
    PlanHead head = plan().head;
    head.startsAt = startsAt();
    return m_remember->recorder(head, *m_preflight->planCheck());
}

RedriveRequest PlanReview::confirmedRequest() const
{
    const SavedPlan confirmed = confirmedPlan();
    RedriveRequest request = draft().request();
    request.isUnverifiable = !confirmed.unverifiable.isEmpty();
    return request;
}

} // namespace dlo
