// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/planreview.h"

#include "brokers/queueroles.h"
#include "core/displaytime.h"
#include "core/workerresult.h"
#include "letters/manyletters.h"
#include "letters/names/namecache.h"
#include "plan/runlauncher.h"
#include "redrive/changerefusal.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/redrive/advancedform.h"
#include "views/redrive/steplist.h"
#include "views/send/dryrunview.h"
#include "views/redrive/savefixform.h"
#include "views/redrive/lookupform.h"
#include "views/redrive/movedialog.h"
#include "views/redrive/samplesview.h"
#include "views/send/sentbeforeform.h"
#include "views/send/effectsview.h"
#include "views/send/preflightpanel.h"
#include "views/send/causenotesview.h"
#include "views/send/reviewdialog.h"
#include "views/send/routeform.h"
#include "views/text/changesentences.h"
#include "views/text/plantexts.h"
#include "views/text/runtexts.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <QMenu>
#include <QCheckBox>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo {

PlanReview::PlanReview(SavedPlan given, bool isFromFile, Session *session, QWidget *window)
    : QObject(new ReviewDialog(u"plan"_s, given.head.action, session, window))
    , m_dialog(static_cast<ReviewDialog *>(parent()))
    , m_preflight(&m_dialog->preflight())
    , m_keep(&m_dialog->keep())
    , m_session(session)
    , m_given(std::move(given))
    , m_isFromFile(isFromFile)
    , m_letters(m_given.letters)
{ }

PlanReview::PlanReview(RedriveAction action, PlannedLetters letters, Session *session, QWidget *window)
    : PlanReview(
          {.head = {.account = session->info().identity.toString(), .action = action}, .letters = std::move(letters)},
          false, session, window)
{
    buildFields();
    connectFields();
    takeChange();
    findScope();
}

PlanReview::PlanReview(const SavedPlan &plan, Session *session, QWidget *window)
    : PlanReview(plan, true, session, window)
{
    const PlanHead &head = plan.head;
    if (!session->isBrokerOf(head.broker, head.account) || head.account.isEmpty())
        m_given.head.account = session->info().identity.toString();
    buildFields();
    m_preflight->setPolicy(head.sideEffects);
    m_preflight->setChoices(head.copy);
    m_advanced->route().setChoice(head.copy.route);
    m_sentBefore->setWanted(head.knowsSentBefore);
    m_samples->setWhole(plan.whole);
    m_samples->setIdScheme(head.ids);
    m_samples->setShowsExcerpt(head.action == RedriveAction::Push);
    m_keep->setChecked(!head.removeOriginal);
    m_dialog->reason().setText(head.reason);
    if (head.action != RedriveAction::Remove)
        m_advanced->setDestination(head.to);
    m_advanced->setPace(head.pace);
    if (pushes())
        m_steps->setChange(head.change);
    connectFields();
    takeChange();
    findScope();
}

PlanReview::PlanReview(const Change &change, PlannedLetters letters, Session *session, QWidget *window)
    : PlanReview(
          {.head
           = {.account = session->info().identity.toString(), .action = RedriveAction::Republish, .change = change},
           .letters = std::move(letters)},
          false, session, window)
{
    buildFields();
    m_steps->setChange(change);
    connectFields();
    takeChange();
    findScope();
}

PlanReview::PlanReview(const SavedFix &fix, PlannedLetters similar, SavedFixes &store, Session *session,
                       QWidget *window)
    : PlanReview(
          {.head
           = {.name = fix.name, .account = session->info().identity.toString(), .action = RedriveAction::Republish},
           .letters = std::move(similar)},
          false, session, window)
{
    buildFields(&fix, &store);
    m_steps->setChange(fix.change);
    connectFields();
    takeChange(); // and with it the scope
}

//! In tab order.
void PlanReview::buildFields(const SavedFix *fix, SavedFixes *store)
{
    const RedriveAction action = m_given.head.action;
    QVBoxLayout &fields = m_dialog->fields();
    m_dialog->showMethod(fix || !m_given.head.change.isNone(), !fix && !m_isFromFile);
    fields.addWidget(m_steps = new StepList(m_dialog));
    m_steps->setVisible(pushes());
    if (fix) {
        fields.addWidget(m_fix = new SaveFixForm(*fix, *store, m_dialog));
        m_steps->addButton(m_fix->button());
    }
    m_decrypted = m_dialog->addLine("planDecrypted"_L1);
    m_same = m_dialog->addLine("planSameMessage"_L1);
    m_onlyFirst
        = checkBox("planOnlyFirst"_L1, tr("Send one cop&y per message and skip the other dead letters"), m_dialog);
    m_onlyFirst->setChecked(true); // the safe choice
    m_onlyFirst->hide();
    fields.addWidget(m_onlyFirst);
    fields.addWidget(m_sentBefore = new SentBeforeForm(m_session->journal(), m_dialog));
    addOffers();

    m_samples = new SamplesView(
        pushes(), [this](const DeadLetter &letter) { return sentences::whyNot(forbids(letter)); }, m_session, m_dialog);
    m_dialog->content().addWidget(m_samples);
    if (m_fix || m_letters.size() > 1)
        m_dialog->enlarge();
    const bool choosesDestination = action == RedriveAction::Replay
        ? bool(m_session->info().capabilities.can(Ability::ReplayElsewhere))
        : action != RedriveAction::Remove;
    m_dialog->setOptions(m_advanced = new AdvancedForm(action, m_session->policy(), choosesDestination, m_dialog));
    m_keep->setText(m_session->policy().marksHandled(m_given.letters.anyKey()) ? tr("Leave &originals open")
                                                                               : tr("Keep &originals"));
    m_dialog->addButton(m_save = plainButton("planSave"_L1, tr("&Save plan…"), m_dialog));
    m_save->setToolTip(tr("Save the messages and the action to a file"));
    connect(m_save, &QPushButton::clicked, this, &PlanReview::saveRequested);
    showScope();
    if (action != RedriveAction::Remove && m_letters.size() > 1)
        m_samples->setFocus();
}

//! Other actions that may suit these messages better.
void PlanReview::addOffers()
{
    m_markPassed = plainButton("planMarkPassed"_L1, tr("Discard records that a group has processed"), m_dialog);
    m_markPassed->setMenu(new QMenu(m_markPassed));
    m_markPassed->hide();
    auto *offer = plainButton("planMove"_L1, tr("Use server-side redrive instead…"), m_dialog);
    for (auto *button : {m_markPassed, offer})
        m_dialog->fields().addWidget(button, 0, Qt::AlignLeading);
    offer->setToolTip(tr("The broker redrives the whole DLQ unchanged. No message passes through this computer."));
    const QString queue = m_given.letters.anyKey().queue;
    offer->setVisible(m_given.head.action == RedriveAction::Republish && !m_fix && m_given.head.change.isNone()
                      && !m_given.letters.foundAt() && m_session->policy().hasDlqs()
                      && m_session->loader().query().queue == queue && m_session->policy().mayMoveAll(queue)
                      && MoveDialog::whyNotMarked(*m_session, queue).isEmpty());
    connect(offer, &QPushButton::clicked, this, [this] {
        m_dialog->reject();
        Q_EMIT moveRequested();
    });
}

void PlanReview::connectFields()
{
    connect(m_steps, &StepList::templateRequested, this, [this](LookupForm *form, const QString &file) {
        if (m_session)
            form->writeTemplate(file, m_given.redrivePlan(), RepublishRules::of(m_session->client()));
    });
    connect(m_steps, &StepList::changed, this, &PlanReview::takeChange);
    connect(m_steps, &StepList::edited, this, [this] {
        m_change.reset();
        m_changeError.clear();
        m_samples->setStale();
        if (m_fix)
            m_fix->setChange(std::nullopt);
        m_preflight->invalidate();
    });
    connect(&m_dialog->reason(), &QLineEdit::textChanged, this, &PlanReview::updateButtons);
    connect(m_sentBefore, &SentBeforeForm::wantedChanged, this, &PlanReview::recheck);
    for (auto *box : {m_onlyFirst, m_keep})
        connect(box, &QCheckBox::toggled, this, [this] { chooseLetters(false); });
    connect(m_advanced, &AdvancedForm::effectsChanged, this, [this, last = m_advanced->destination()] mutable {
        if (const auto to = m_advanced->destination(); std::exchange(last, to) != to && to)
            keepOrderFor(to->queue);
    });
    connect(m_advanced, &AdvancedForm::effectsChanged, this, &PlanReview::recheck);
    connect(m_advanced, &AdvancedForm::changed, this, &PlanReview::updateButtons);
    connect(m_preflight, &PreflightPanel::changed, this, &PlanReview::showDryRun);
    connect(&m_session->names(), &NameCache::changed, this, &PlanReview::showSubject);
    m_preflight->effects().offerSkipping();
    connect(&m_preflight->effects(), &EffectsView::skipRequested, this, &PlanReview::leaveOut);
    connect(m_session, &Session::permissionsChanged, this, [this] {
        m_samples->showChosen();
        updateButtons();
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &PlanReview::showScope);
}

void PlanReview::takeChange()
{
    const auto &made = m_steps->change();
    m_changeError = made.error_or(QString());
    m_change = made ? std::optional(*made) : std::nullopt;
    markChange();
    m_samples->setChange(m_steps->isEmpty() ? std::nullopt : m_change);
    if (m_fix && m_change)
        findScope();
    recheck();
}

//! What is typed for decrypted payloads may quote them.
void PlanReview::markChange()
{
    if (m_change && m_scope)
        m_change = m_change->marked(m_scope->decoders.mayDecrypt, m_scope->decoders.hasQueueDecoders,
                                    m_scope->decoders.spelling);
    showLine(m_decrypted,
             m_change && m_change->specification().decrypted
                 ? tr("The fix may contain decrypted values and is not written to disk, so this run cannot be "
                      "resumed after a crash.")
                 : QString());
    if (m_fix)
        m_fix->setChange(m_change);
}

void PlanReview::prepareLookup(const QStringList &fields)
{
    m_steps->addStep(step::Lookup{.set = fields});
}

void PlanReview::findScope()
{
    if (!m_session)
        return;
    m_isScopeStale = true;
    const auto request = ++m_scopeRequest;
    const auto find
        = [all = m_given.letters, fix = m_fix ? m_change : std::nullopt, action = m_given.head.action,
           can = m_session->info().capabilities, rules = RepublishRules::of(m_session->client(), m_given.head.ids),
           queues = m_session->queues(), to = m_given.head.to,
           whole = m_given.whole] { return scopeOf(all, fix, action, can, rules, queues, to, whole); };
    if (!m_fix && !m_given.whole && m_given.letters.size() <= fewLetters)
        return takeScope(find());
    onWorker(find).then(this, [this, request](const PlanScope &scope) {
        if (request == m_scopeRequest && m_session)
            takeScope(scope);
    });
}

void PlanReview::takeScope(const PlanScope &scope)
{
    const bool isFirst = !m_scope;
    const bool hasChanged = !m_scope || m_scope->leftAloneRows != scope.leftAloneRows;
    m_scope = scope;
    m_dialog->dryRun().setLeftAlone(scope.leftAlone);
    if (isFirst) {
        markChange();
        m_advanced->setDefaults(scope.pace);
        if (!m_isFromFile
            || (m_given.head.action == RedriveAction::Push && !m_given.head.statesPace)) // an import states no order
            takeDefaults();
    }
    m_isScopeStale = false;
    showScope();
    chooseLetters(hasChanged);
}

//! The settings that depend on the messages.
void PlanReview::takeDefaults()
{
    auto pace = m_advanced->pace();
    pace.keepOrder = m_scope->pace.keepOrder;
    pace.stopPartition = m_scope->pace.stopPartition;
    pace.isAutomatic = pace.isAutomatic || m_isFromFile;
    if (pace.isAutomatic)
        pace.concurrency = m_scope->pace.concurrency;
    m_advanced->setPace(pace);

    const PlanTotals &totals = m_scope->totals;
    if (m_session->policy().hasDlqs() && totals.letters > 0 && totals.sources.isEmpty()
        && m_given.head.action == RedriveAction::Republish) {
        const auto &queues = m_session->queues();
        const auto hasDefault = [&queues](const QString &dlq) { return !defaultDestinationOf(queues, dlq).isEmpty(); };
        if (totals.queues.size() == 1) {
            const QString dlq = *totals.queues.keyBegin();
            m_advanced->setDestination(
                Destination{hasDefault(dlq) ? defaultDestinationOf(queues, dlq) : soleSourceOf(queues, dlq), {}});
        } else if (!m_given.letters.foundAt() && !std::ranges::all_of(totals.queues.keys(), hasDefault)) {
            m_advanced->setDestination(Destination());
        }
    } else if (const QString source = impliedDestination(m_session->info().capabilities, m_session->queues(), totals);
               !source.isEmpty() && m_given.head.action == RedriveAction::Republish) {
        m_advanced->setDestination(Destination{source, {}});
    }
}

//! Turns order on if \a destination is a FIFO queue.
void PlanReview::keepOrderFor(const QString &destination)
{
    const auto isFifo = [&destination](const Queue &queue) { return queue.name == destination && queue.fifo == true; };
    if (!m_session || std::ranges::none_of(m_session->queues(), isFifo))
        return;
    auto pace = m_advanced->pace();
    pace.keepOrder = pace.stopPartition = true;
    m_advanced->setPace(pace);
}

void PlanReview::showSubject()
{
    const RedriveAction action = m_given.head.action;
    const auto count = std::ssize(m_scope ? m_scope->letters : m_given.letters);
    const Settlement settlement
        = m_session ? m_session->info().capabilities.settlementOf(m_given.letters.anyKey()) : Settlement::Delete;
    m_dialog->setWindowTitle(runtexts::title(action, count, settlement));
    QString facts = m_scope ? sentences::size(m_scope->totals.bytes) : QString();
    if (m_scope && m_session && count == 1)
        facts.prepend(visible(m_session->names().nameOf(m_scope->letters.front()).label().left(100)) + u" · "_s);
    m_dialog->setSubject(count, m_scope ? m_scope->totals.queues.keys() : QStringList(), settlement, facts);
}

void PlanReview::showScope()
{
    showSubject();
    if (!m_scope || !m_session)
        return;
    const PlanTotals &totals = m_scope->totals;
    const bool hasSources = m_session->policy().hasDlqs();
    const bool hasDefault = std::ranges::any_of(totals.queues.keys(), [this](const QString &dlq) {
        return !defaultDestinationOf(m_session->queues(), dlq).isEmpty();
    });
    m_advanced->setDetails(
        plantexts::period(totals) + u' '
        + (hasSources ? plantexts::sources(totals, m_given.head.action, hasDefault) : plantexts::partitions(totals)));
}

//! Where each dead letter makes a copy, those of one message would make several, so the user chooses.
void PlanReview::chooseLetters(bool scopeChanged)
{
    if (!m_scope || !m_session)
        return;
    const RedriveAction action = m_given.head.action;
    const bool copies = m_scope->totals.ofSameMessage > 0
        && copiesEachLetter(action, !m_keep->isChecked(), m_session->info().capabilities);
    showLine(m_same, copies ? plantexts::sameMessage(m_scope->totals.ofSameMessage) : QString());
    m_onlyFirst->setVisible(copies);
    const PlannedLetters &letters
        = copies && m_onlyFirst->isChecked() ? m_scope->totals.onePerMessage : m_scope->letters;
    if (scopeChanged || letters.size() != m_letters.size()) {
        m_letters = letters;
        m_samples->setLetters(m_letters);
        m_dialog->causes().setMessages(m_letters);
        if (action != RedriveAction::Remove)
            m_sentBefore->setLetters(m_session->broker(), m_letters);
        m_preflight->forgetReadings();
    } else {
        m_samples->showChosen();
    }
    recheck();
}

void PlanReview::recheck()
{
    if (!m_session)
        return;
    if (isComplete())
        m_preflight->check(plan().redrivePlan());
    else
        m_preflight->invalidate();
    showFidelity();
}

void PlanReview::showFidelity()
{
    if (!m_scope || !m_session)
        return;
    const FidelityQuestion question{.action = m_given.head.action, .editsPayload = !m_steps->isEmpty()};
    auto fidelity
        = fidelityOfMany(m_scope->unlike, question.with(m_preflight->report()), m_session->info().capabilities);
    if (const auto *report = m_preflight->report();
        report && m_session->policy().partitionKind() == PartitionKind::FifoGroup) {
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
    if (m_preflight->report()) {
        m_samples->setRecovered(m_preflight->recovered());
        offerToMarkPassed();
        if (std::ranges::any_of(m_preflight->report()->refusals.keys(), [](const LetterRefusal &refusal) {
                return changeRefusalOf(refusal).value_or(Refusal()).code == Refusal::Code::NoTimeZone;
            }))
            m_steps->askForZone();
        m_samples->setKeepsRetryState(m_preflight->keepsRetryState());
        m_sentBefore->setRefused(m_preflight->report()->refusals.value({VerdictCode::SentBefore}));
        showFidelity();
    }
    updateButtons();
}

void PlanReview::offerToMarkPassed()
{
    QMenu *menu = m_markPassed->menu();
    menu->clear();
    for (const ConsumerGroup &group : m_preflight->report()->passedBy)
        menu->addAction(tr("%Ln passed by “%1”…", nullptr, int(group.deadLetters.value_or(0)))
                            .arg(visible(group.name).replace(u'&', u"&&"_s)),
                        this, [this, group] { markPassed(group); });
    m_markPassed->setVisible(!menu->isEmpty());
}

void PlanReview::markPassed(const ConsumerGroup &group)
{
    onWorker([all = m_letters, group] {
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
             .whole = m_given.whole});
    });
}

//! The rest gets a review of its own, with the same settings.
void PlanReview::leaveOut(const QSet<quint32> &rows)
{
    if (!m_preflight->report()) // they are rows of the plan that was checked
        return;
    onWorker([all = m_letters, rows] { return all.without(rows); }).then(this, [this](const PlannedLetters &letters) {
        SavedPlan rest = plan();
        rest.letters = letters;
        rest.head.statesPace = true;
        m_dialog->reject();
        Q_EMIT replacementRequested(rest);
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
    m_dialog->setConfirmation(
        runtexts::confirm(m_given.head.action, unrefused(), m_session->info().capabilities.settlement), whyNot());
    m_dialog->setDestination(m_advanced->destination().value_or(Destination()).queue);
    m_dialog->setOptionsSummary(m_advanced->summary());
    m_dialog->setCanSwitch(!m_advanced->hasChanges() && m_steps->isEmpty() && !m_keep->isChecked());
    m_save->setEnabled(isComplete()); // also while nothing may be sent
    if (!m_advanced->problem().isEmpty())
        m_dialog->expandOptions();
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
    const Preflight *check = m_preflight->preflight();
    return m_isScopeStale || (!m_change && m_changeError.isEmpty())
        || (check && check->state() == Preflight::State::Running);
}

qsizetype PlanReview::unrefused() const
{
    const PreflightReport *report = m_preflight->report();
    return std::ssize(m_letters) - (report ? std::reduce(report->refusals.cbegin(), report->refusals.cend()) : 0);
}

QString PlanReview::whyNot() const
{
    if (!m_obstacle.isEmpty())
        return m_obstacle;
    if (!m_session)
        return sentences::whyNot(Reason::NotProbed);
    const qsizetype processed = unrefused();
    const RedriveAction action = m_given.head.action;
    if (const auto reason = m_session->policy().may(action, nullptr).reason; reason != Reason::NothingSelected)
        return sentences::whyNot(reason);
    if (!m_changeError.isEmpty())
        return m_changeError;
    if (std::ssize(m_letters) > planfile::mostLetters)
        return tr("A run is limited to %1 messages. Select fewer and process the rest afterwards.")
            .arg(plantexts::number(planfile::mostLetters));
    const PreflightReport *report = m_preflight->report();
    const bool areAllGone
        = report && report->counts.of(RowState::Done) == 0 && report->counts.of(RowState::Gone) >= processed;
    if (processed == 0 || areAllGone)
        return tr("None of the messages can be processed.");
    if (const QString problem = m_dialog->reasonProblem(); !problem.isEmpty())
        return problem;
    const QString problem = m_advanced->problem();
    return problem.isEmpty() ? m_preflight->whyNot() : problem;
}

bool PlanReview::pushes() const
{
    return m_given.head.action == RedriveAction::Republish || m_given.head.action == RedriveAction::Push;
}

bool PlanReview::isComplete() const
{
    const auto to = m_advanced->destination();
    return !m_isScopeStale && m_change && !m_letters.empty() && !(to && to->queue.isEmpty());
}

//! Whatever is done to its payload.
Reason PlanReview::forbids(const DeadLetter &letter) const
{
    if (!m_session)
        return Reason::NotProbed;
    auto reason = m_session->policy().may(m_given.head.action, &letter).reason;
    if (reason == Reason::NotDecryptable)
        reason = Reason::None; // the dry run tries
    const bool removes = m_given.head.action == RedriveAction::Republish && !m_keep->isChecked();
    return removes && reason == Reason::None ? m_session->policy().may(RedriveAction::Remove, &letter).reason : reason;
}

std::optional<EpochMs> PlanReview::startsAt() const
{
    return m_advanced->startsAt();
}

SavedPlan PlanReview::confirmedPlan() const
{
    return m_preflight->confirmed(plan());
}

SavedPlan PlanReview::plan() const
{
    SavedPlan plan{.letters = m_letters,
                   .whole = m_given.whole,
                   .file = m_given.file,
                   .payloadBytes = m_isFromFile || !m_scope ? m_given.payloadBytes : m_scope->totals.bytes};
    PlanHead &head = plan.head;
    head.name = m_given.head.name;
    if (m_session)
        stampPlan(head, m_session->broker(), m_session->info(), m_session->profile().name, m_session->profile().url);
    if (const EpochMs foundAt = m_letters.foundAt().value_or(0); foundAt > 0)
        head.madeAt = foundAt; // a message that was removed since must not be replaced by an identical one
    head.account = m_given.head.account;
    head.payloadsAtBroker = m_given.head.payloadsAtBroker && !pushes();
    head.ids = m_given.head.ids;
    head.sideEffects = m_preflight->policy();
    head.action = m_given.head.action;
    head.to = m_advanced->destination();
    head.removeOriginal = !m_keep->isChecked();
    head.change = m_change.value_or(Change());
    head.reason = m_dialog->reason().text().trimmed();
    head.knowsSentBefore = m_sentBefore->isWanted();
    head.pace = m_advanced->pace();
    head.copy = m_preflight->withChoices({.route = m_advanced->route().choice(), .mapping = m_given.head.copy.mapping});
    if (head.copy.mapping.isEmpty() && pushes() && m_session)
        head.copy.mapping = RepublishRules::of(m_session->client(), head.ids).mappingDigest();
    return plan;
}

} // namespace dlo
