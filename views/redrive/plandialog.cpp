// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/plandialog.h"

#include "brokers/queueroles.h"
#include "core/displaytime.h"
#include "core/workerresult.h"
#include "letters/manyletters.h"
#include "masking/displaymask.h"
#include "plan/runlauncher.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/masknotice.h"
#include "views/common/theme.h"
#include "views/redrive/advancedform.h"
#include "views/redrive/changeform.h"
#include "views/redrive/dryrunview.h"
#include "views/redrive/fixform.h"
#include "views/redrive/lookupform.h"
#include "views/redrive/movedialog.h"
#include "views/redrive/samplesview.h"
#include "views/redrive/sentbeforeform.h"
#include "views/send/effectsview.h"
#include "views/send/fidelityview.h"
#include "views/send/preflightpanel.h"
#include "views/send/routeform.h"
#include "views/text/changesentences.h"
#include "views/text/fidelitysentences.h"
#include "views/text/plantexts.h"
#include "views/text/runtexts.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>
#include <QMenu>
#include <QCheckBox>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int mostReason = 500;

//! A line of the sheet that is hidden while it has nothing to say.
PlainLabel *addSheetLine(QVBoxLayout *column, QLatin1StringView name)
{
    auto *label = wrappedLabel(name, column->parentWidget());
    label->hide();
    column->addWidget(label);
    return label;
}

int preferredHeight(const QLayoutItem &item, int width)
{
    return item.hasHeightForWidth() ? item.heightForWidth(width) : item.sizeHint().height();
}

/*! The samples scroll by themselves, so they give up their height before the fields do: down to their minimum, or with
    \a mayHide all of it. Takes and returns the height that the sheet wants. */
int fitSamples(QWidget &samples, int width, int wanted, int highest, bool mayHide)
{
    const QLayout *column = samples.parentWidget()->layout();
    const int gap = column->spacing();
    if (!samples.isHidden())
        wanted -= preferredHeight(*column->itemAt(column->indexOf(&samples)), width) + gap;
    const int room = highest - wanted - gap;
    const int preferred = preferredHeight(*samples.layout(), width);
    const int least = std::max(samples.minimumSizeHint().height(), samples.layout()->minimumHeightForWidth(width));
    samples.setHidden(mayHide && room < least && wanted <= highest);
    samples.setMaximumHeight(room < preferred ? std::max(room, least) : QWIDGETSIZE_MAX);
    return wanted + gap + preferred;
}

} // namespace

PlanDialog::PlanDialog(RedriveAction action, PlannedLetters letters, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_session(session)
    , m_given{.head = {.account = session->info().account, .action = action}, .letters = std::move(letters)}
{
    buildLayout(nullptr);
    connectFields();
    takeChange();
    findScope();
}

PlanDialog::PlanDialog(const SavedPlan &plan, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_session(session)
    , m_given(plan)
    , m_isFromFile(true)
{
    const PlanHead &head = plan.head;
    if (head.broker != session->broker() || head.account.isEmpty())
        m_given.head.account = session->info().account;
    buildLayout(nullptr);
    m_preflight->setPolicy(head.sideEffects);
    m_preflight->setChoices(head.copy);
    m_advanced->route().setChoice(head.copy.route);
    m_sentBefore->setWanted(head.knowsSentBefore);
    m_samples->setWhole(plan.whole);
    m_samples->setIdScheme(head.ids);
    m_samples->setShowsExcerpt(head.action == RedriveAction::Push);
    m_keep->setChecked(!head.removeOriginal);
    m_reason->setText(head.reason);
    if (head.action != RedriveAction::Remove)
        m_advanced->setDestination(head.to);
    m_advanced->setPace(head.pace);
    if (pushes())
        m_form->setChange(head.change);
    connectFields();
    takeChange();
    findScope();
}

PlanDialog::PlanDialog(const SavedFix &fix, PlannedLetters similar, SavedFixes &store, Session *session,
                       QWidget *parent)
    : ConfirmationDialog(parent)
    , m_session(session)
    , m_given{.head = {.name = fix.name, .account = session->info().account, .action = RedriveAction::Republish},
              .letters = std::move(similar)}
{
    buildLayout(new FixForm(fix, store, this));
    m_form->setChange(fix.change);
    connectFields();
    takeChange(); // and with it the scope
}

void PlanDialog::buildLayout(FixForm *fix)
{
    setObjectName("planDialog"_L1);
    m_fix = fix;
    m_letters = m_given.letters;
    auto *connection = connectionLabel("planConnection"_L1, m_session->profile(), this);
    m_headline = wrappedLabel("planSummary"_L1, this);
    auto bold = connection->font();
    bold.setPointSizeF(bold.pointSizeF() * 1.2);
    m_headline->setFont(bold);

    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(16, 12, 16, 12);
    rows->setSpacing(6);
    rows->addWidget(connection);
    rows->addWidget(m_headline);
    if (const auto action = m_given.head.action;
        !m_fix && !m_isFromFile && (action == RedriveAction::Replay || action == RedriveAction::Republish))
        rows->addWidget(methodRow(*m_session, action, false));
    // Outside the body, so that the result and the warnings never scroll out of sight.
    m_dryRun = new DryRunView(this);
    rows->addWidget(m_dryRun);
    m_lost = addSheetLine(rows, "planLost"_L1);
    m_preflight = new PreflightPanel(m_session, u"planEffects"_s, this);
    rows->addWidget(m_preflight);
    m_markPassed = plainButton("planMarkPassed"_L1, tr("Discard records that a group has processed"), this);
    m_markPassed->setMenu(new QMenu(m_markPassed));
    m_markPassed->hide();
    rows->addWidget(m_markPassed, 0, Qt::AlignLeading);
    m_body = new QScrollArea(this);
    m_body->setObjectName("planBody"_L1);
    m_body->setWidgetResizable(true);
    m_body->setFrameShape(QFrame::NoFrame);
    m_body->setFocusPolicy(Qt::NoFocus);
    auto *inside = new QWidget(m_body);
    buildBody(innerColumn(inside, 6));
    m_body->setWidget(inside);

    rows->addWidget(m_body, 1);
    m_why = addSheetLine(rows, "planWhyNot"_L1);
    rows->addWidget(buildButtons());

    showScope();
    if (m_given.head.action == RedriveAction::Remove)
        m_reason->setFocus();
    else
        m_samples->setFocus();
    // With room for warnings and Advanced, so that the sheet need not grow or move.
    resize(QSize(900, 700).boundedTo(screen()->availableSize() - QSize(0, 48)));
}

//! The fields, created in tab order. They scroll if the screen is too small.
void PlanDialog::buildBody(QVBoxLayout *column)
{
    const RedriveAction action = m_given.head.action;
    auto *inside = column->parentWidget();
    m_notice = addSheetLine(column, "planNotice"_L1);
    column->addWidget(buildMoveOffer(), 0, Qt::AlignLeading);
    if (m_fix)
        column->addWidget(m_fix);
    m_form = new ChangeForm(inside);
    m_isFormWanted = pushes() && !m_fix;
    column->addWidget(m_form);
    m_formMasked = new MaskNotice(tr("The patch may contain masked values."), inside);
    column->addWidget(m_formMasked);
    updateForm();
    m_decrypted = addSheetLine(column, "planDecrypted"_L1);

    auto *reasonLabel = new QLabel(tr("R&eason (required):"), inside);
    m_reason = new QLineEdit(inside);
    m_reason->setObjectName("planReason"_L1);
    m_reason->setPlaceholderText(tr("For example: test data, handled manually, ticket 4711"));
    m_reason->setToolTip(tr("Saved in the journal"));
    fieldlimit::guard(m_reason, mostReason);
    reasonLabel->setBuddy(m_reason);
    auto *reason = new QHBoxLayout;
    for (auto *widget : std::initializer_list<QWidget *>{reasonLabel, m_reason}) {
        widget->setVisible(action == RedriveAction::Remove);
        reason->addWidget(widget);
    }
    column->addLayout(reason);

    m_same = addSheetLine(column, "planSameMessage"_L1);
    m_onlyFirst
        = checkBox("planOnlyFirst"_L1, tr("Send one cop&y per message and skip the other dead letters"), inside);
    m_onlyFirst->setChecked(true); // the safe choice
    m_onlyFirst->hide();
    column->addWidget(m_onlyFirst);
    m_sentBefore = new SentBeforeForm(m_session->journal(), inside);
    column->addWidget(m_sentBefore);
    const bool marks = m_session->policy().marksHandled(m_given.letters.anyKey());
    m_keep = checkBox("planKeep"_L1, marks ? tr("Leave &originals open") : tr("Keep &originals"), inside);
    m_keep->setVisible(action == RedriveAction::Republish);
    column->addWidget(m_keep);
    const bool choosesDestination = action == RedriveAction::Replay
        ? bool(m_session->info().capabilities.can(Ability::ReplayElsewhere))
        : action != RedriveAction::Remove;
    m_advanced = new AdvancedForm(action, m_session->policy(), choosesDestination, inside);
    column->addWidget(m_advanced);
    // Last, so that no control moves when they give up their height.
    m_samples = new SamplesView(
        pushes(), [this](const DeadLetter &letter) { return sentences::whyNot(forbids(letter)); }, m_session, inside);
    column->addWidget(m_samples, 1);
    column->addStretch();
}

QWidget *PlanDialog::buildMoveOffer()
{
    auto *offer = plainButton("planMove"_L1, tr("Use server-side redrive instead…"), this);
    offer->setToolTip(tr("The broker redrives the whole DLQ unchanged. No message passes through this computer."));
    const QString queue = m_given.letters.anyKey().queue;
    offer->setVisible(m_given.head.action == RedriveAction::Republish && !m_fix && m_session->policy().hasDlqs()
                      && m_session->loader().query().queue == queue && m_session->policy().mayMoveAll(queue)
                      && MoveDialog::whyNotMarked(*m_session, queue).isEmpty());
    connect(offer, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT moveRequested();
    });
    return offer;
}

QWidget *PlanDialog::buildButtons()
{
    m_save = plainButton("planSave"_L1, tr("&Save plan…"), this);
    m_save->setToolTip(tr("Save the messages and the action to a file"));
    connect(m_save, &QPushButton::clicked, this, &PlanDialog::saveRequested);
    m_confirm = new QPushButton(this);
    m_confirm->setProperty(theme::primary, m_given.head.action != RedriveAction::Remove);
    m_confirm->setToolTip(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText));
    auto *buttons = buttonRow(u"plan"_s, m_confirm);
    buttons->addButton(m_save, QDialogButtonBox::ResetRole);
    return buttons;
}

void PlanDialog::connectFields()
{
    setUpDelay(m_typing, std::chrono::milliseconds(300), this, &PlanDialog::takeChange);
    connect(&m_form->lookup(), &LookupForm::templateRequested, this, [this](const QString &file) {
        if (m_session)
            m_form->lookup().writeTemplate(file, m_given.redrivePlan(), RepublishRules::of(m_session->client()));
    });
    connect(m_form, &ChangeForm::changed, this, [this] {
        m_change.reset();
        m_changeError.clear();
        m_samples->setStale();
        if (m_fix)
            m_fix->setChange(std::nullopt);
        m_preflight->invalidate();
        m_typing.start();
    });
    if (m_fix) {
        connect(m_fix, &FixForm::resized, this, &PlanDialog::grow, Qt::QueuedConnection);
        connect(m_fix, &FixForm::resized, this, [this] {
            if (m_fix->isAncestorOf(focusWidget()))
                m_body->ensureVisible(0, 0);
        });
        connect(m_fix, &FixForm::editRequested, this, [this] {
            m_isFormWanted = true;
            updateForm();
            m_form->setFocus();
            m_body->ensureVisible(0, 0);
            grow();
        });
    }
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &PlanDialog::updateForm);
    connect(m_reason, &QLineEdit::textChanged, this, &PlanDialog::updateButtons);
    connect(m_samples, &SamplesView::shown, this, &PlanDialog::grow, Qt::QueuedConnection);
    connect(m_sentBefore, &SentBeforeForm::shown, this, &PlanDialog::grow, Qt::QueuedConnection);
    connect(m_sentBefore, &SentBeforeForm::wantedChanged, this, &PlanDialog::recheck);
    for (auto *box : {m_onlyFirst, m_keep})
        connect(box, &QCheckBox::toggled, this, [this] { chooseLetters(false); });
    connect(m_advanced, &AdvancedForm::effectsChanged, this, [this, last = m_advanced->destination()] mutable {
        if (const auto to = m_advanced->destination(); std::exchange(last, to) != to && to)
            keepOrderFor(to->queue);
    });
    connect(m_advanced, &AdvancedForm::effectsChanged, this, &PlanDialog::recheck);
    connect(m_advanced, &AdvancedForm::changed, this, &PlanDialog::updateButtons);
    connect(m_advanced, &AdvancedForm::toggled, this, &PlanDialog::grow, Qt::QueuedConnection);
    connect(m_preflight, &PreflightPanel::changed, this, &PlanDialog::showDryRun);
    m_preflight->effects().offerSkipping();
    connect(&m_preflight->effects(), &EffectsView::skipRequested, this, &PlanDialog::leaveOut);
    connect(m_preflight, &PreflightPanel::exportRequested, this, &PlanDialog::leaveForExport);
    connect(m_session, &Session::permissionsChanged, this, [this] {
        m_samples->showChosen();
        updateButtons();
    });
    connect(m_session, &QObject::destroyed, this, &QDialog::reject);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &PlanDialog::showScope);
}

//! Makes the sheet high enough for its content, as far as the screen allows. It never shrinks.
void PlanDialog::grow()
{
    constexpr int frame = 48; // title bar and borders
    const auto margins = layout()->contentsMargins();
    const int inner = width() - margins.left() - margins.right();
    int wanted = margins.top() + margins.bottom();
    for (int i = 0; i < layout()->count(); ++i) {
        auto *item = layout()->itemAt(i);
        if (item->isEmpty())
            continue;
        if (item->widget() == m_body)
            wanted += m_body->widget()->layout()->totalHeightForWidth(inner);
        else
            wanted += preferredHeight(*item, inner);
        wanted += layout()->spacing();
    }
    const QRect available = screen()->availableGeometry();
    const int highest = available.height() - frame;
    wanted = std::min(fitSamples(*m_samples, inner, wanted, highest, m_advanced->isExpanded()), highest);
    if (wanted <= height())
        return;
    const int below = frameGeometry().bottom() + wanted - height() - available.bottom();
    resize(width(), wanted);
    if (isVisible() && below > 0)
        move(x(), std::max(available.top(), y() - below));
}

void PlanDialog::showEvent(QShowEvent *event)
{
    grow(); // now that every label knows its width
    ConfirmationDialog::showEvent(event);
}

void PlanDialog::setNotice(const QString &text)
{
    showLine(m_notice, text);
    grow();
}

void PlanDialog::takeChange()
{
    const auto made = m_form->change();
    m_changeError = made.error_or(QString());
    m_change = made ? std::optional(*made) : std::nullopt;
    markChange();
    m_samples->setChange(m_form->isNone() ? std::nullopt : m_change);
    if (m_fix) {

        if (m_change)
            findScope();
        else
            m_isFormWanted = true;
    }
    updateForm();
    recheck();
}

//! What is typed for decrypted payloads may quote them.
void PlanDialog::markChange()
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

//! What the user types here stays visible. A patch from a fix or a plan file may hold values of messages.
void PlanDialog::updateForm()
{
    const bool isGiven
        = m_fix || (m_isFromFile && m_given.head.change.specification().kind != ChangeSpecification::Kind::None);
    const bool isMasked = isGiven && DisplayMask::active().masksPayloads();
    m_form->setVisible(m_isFormWanted && !isMasked);
    m_formMasked->setVisible(m_isFormWanted && isMasked);
}

void PlanDialog::findScope()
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

void PlanDialog::takeScope(const PlanScope &scope)
{
    const bool isFirst = !m_scope;
    const bool changed = !m_scope || m_scope->leftAloneRows != scope.leftAloneRows;
    m_scope = scope;
    if (isFirst) {
        markChange();
        m_advanced->setDefaults(scope.pace);
        if (!m_isFromFile
            || (m_given.head.action == RedriveAction::Push && !m_given.head.statesPace)) // an import states no order
            takeDefaults();
    }
    m_isScopeStale = false;
    showScope();
    chooseLetters(changed);
}

//! The settings that depend on the messages.
void PlanDialog::takeDefaults()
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
        } else if (!std::ranges::all_of(totals.queues.keys(), hasDefault)) {
            m_advanced->setDestination(Destination());
        }
    } else if (const QString source = impliedDestination(m_session->info().capabilities, m_session->queues(), totals);
               !source.isEmpty() && m_given.head.action == RedriveAction::Republish) {
        m_advanced->setDestination(Destination{source, {}});
    }
}

//! Turns order on if \a destination is a FIFO queue.
void PlanDialog::keepOrderFor(const QString &destination)
{
    const auto isFifo = [&destination](const Queue &queue) { return queue.name == destination && queue.fifo == true; };
    if (!m_session || std::ranges::none_of(m_session->queues(), isFifo))
        return;
    auto pace = m_advanced->pace();
    pace.keepOrder = pace.stopPartition = true;
    m_advanced->setPace(pace);
}

void PlanDialog::showScope()
{
    const RedriveAction action = m_given.head.action;
    const auto count = std::ssize(m_scope ? m_scope->letters : m_given.letters);
    const Settlement settlement
        = m_session ? m_session->info().capabilities.settlementOf(m_given.letters.anyKey()) : Settlement::Delete;
    setWindowTitle(runtexts::title(action, count, settlement));
    m_headline->setText(plantexts::headline(action, count, m_scope ? m_scope->totals : PlanTotals(), settlement));
    if (!m_scope || !m_session)
        return;
    const PlanTotals &totals = m_scope->totals;
    const bool hasSources = m_session->policy().hasDlqs();
    const bool hasDefault = std::ranges::any_of(totals.queues.keys(), [this](const QString &dlq) {
        return !defaultDestinationOf(m_session->queues(), dlq).isEmpty();
    });
    m_advanced->setDetails(
        plantexts::period(totals) + u' '
        + (hasSources ? plantexts::sources(totals, action, hasDefault) : plantexts::partitions(totals)));
}

//! Where each dead letter makes a copy, those of one message would make several, so the user chooses.
void PlanDialog::chooseLetters(bool scopeChanged)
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
        if (action != RedriveAction::Remove)
            m_sentBefore->setLetters(m_session->broker(), m_letters);
        m_preflight->forgetReadings();
    } else {
        m_samples->showChosen();
    }
    recheck();
}

void PlanDialog::recheck()
{
    if (!m_session)
        return;
    if (isComplete())
        m_preflight->check(plan().redrivePlan());
    else
        m_preflight->invalidate();
    showFidelity();
}

void PlanDialog::showFidelity()
{
    if (!m_scope || !m_session)
        return;
    const FidelityQuestion question{.action = m_given.head.action, .editsPayload = !m_form->isNone()};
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
    m_advanced->fidelity().showFidelity(fidelity);
    std::erase_if(fidelity, [](const Difference &difference) { return difference.fate != Fate::Lost; });
    showLine(m_lost, sentences::fidelityLine(fidelity));
}

void PlanDialog::showDryRun()
{
    m_dryRun->showDryRun(m_preflight->preflight(), m_scope ? m_scope->leftAlone : PlannedLetters());
    if (m_preflight->report()) {
        m_samples->setRecovered(m_preflight->recovered());
        offerToMarkPassed();
        m_samples->setKeepsRetryState(m_preflight->keepsRetryState());
        m_sentBefore->setRefused(m_preflight->report()->refusals.value({VerdictCode::SentBefore}));
        showFidelity();
    }
    updateButtons();
    QMetaObject::invokeMethod(this, &PlanDialog::grow, Qt::QueuedConnection);
}

void PlanDialog::offerToMarkPassed()
{
    QMenu *menu = m_markPassed->menu();
    menu->clear();
    for (const ConsumerGroup &group : m_preflight->report()->passedBy)
        menu->addAction(tr("%Ln passed by “%1”…", nullptr, int(group.deadLetters.value_or(0)))
                            .arg(visible(group.name).replace(u'&', u"&&"_s)),
                        this, [this, group] { markPassed(group); });
    m_markPassed->setVisible(!menu->isEmpty());
}

void PlanDialog::markPassed(const ConsumerGroup &group)
{
    onWorker([all = m_letters, group] {
        std::vector<quint32> rows;
        for (quint32 row = 0; row < all.size(); ++row) {
            if (hasPassed(group, all[row]))
                rows.push_back(row);
        }
        return all.only(std::move(rows));
    }).then(this, [this, name = group.name](const PlannedLetters &passed) {
        reject();
        Q_EMIT replacementRequested(
            {.head = {.action = RedriveAction::Remove, .reason = tr("Consumed by %1").arg(name)},
             .letters = passed,
             .whole = m_given.whole});
    });
}

//! The rest gets a review of its own, with the same settings.
void PlanDialog::leaveOut(const QSet<quint32> &rows)
{
    if (!m_preflight->report()) // they are rows of the plan that was checked
        return;
    onWorker([all = m_letters, rows] { return all.without(rows); }).then(this, [this](const PlannedLetters &letters) {
        SavedPlan rest = plan();
        rest.letters = letters;
        rest.head.statesPace = true;
        reject();
        Q_EMIT replacementRequested(rest);
    });
}

void PlanDialog::setEdited(const LetterKey &letter)
{
    m_samples->setEdited(letter);
}

void PlanDialog::updateButtons()
{
    if (!m_session)
        return;
    const PreflightReport *report = m_preflight->report();
    const auto processed
        = std::ssize(m_letters) - (report ? std::reduce(report->refusals.cbegin(), report->refusals.cend()) : 0);
    m_confirm->setText(runtexts::confirm(m_given.head.action, processed, m_session->info().capabilities.settlement));
    m_confirm->setMinimumWidth(m_confirm->fontMetrics().horizontalAdvance(m_confirm->text()) + 32);
    const QString why = whyNot(processed);
    showLine(m_why, why);
    m_confirm->setEnabled(why.isEmpty());
    setCanSwitch(!m_advanced->hasChanges() && m_form->isNone() && !m_keep->isChecked());
    m_save->setEnabled(isComplete()); // also while nothing may be sent
    if (!m_advanced->problem().isEmpty())
        m_advanced->expand();
}

QString PlanDialog::whyNot(qsizetype processed) const
{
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
    if (action == RedriveAction::Remove && m_reason->text().trimmed().isEmpty())
        return tr("Enter a reason.");
    if (fieldlimit::exceeds(m_reason, mostReason))
        return fieldlimit::sentence(mostReason);
    const QString problem = m_advanced->problem();
    return problem.isEmpty() ? m_preflight->whyNot() : problem;
}

bool PlanDialog::pushes() const
{
    return m_given.head.action == RedriveAction::Republish || m_given.head.action == RedriveAction::Push;
}

bool PlanDialog::isComplete() const
{
    const auto to = m_advanced->destination();
    return !m_isScopeStale && m_change && !m_letters.empty() && !(to && to->queue.isEmpty());
}

//! Whatever is done to its payload.
Reason PlanDialog::forbids(const DeadLetter &letter) const
{
    if (!m_session)
        return Reason::NotProbed;
    auto reason = m_session->policy().may(m_given.head.action, &letter).reason;
    if (reason == Reason::NotDecryptable)
        reason = Reason::None; // the dry run tries
    const bool removes = m_given.head.action == RedriveAction::Republish && !m_keep->isChecked();
    return removes && reason == Reason::None ? m_session->policy().may(RedriveAction::Remove, &letter).reason : reason;
}

std::optional<EpochMs> PlanDialog::startsAt() const
{
    return m_advanced->startsAt();
}

SavedPlan PlanDialog::confirmedPlan() const
{
    return m_preflight->confirmed(plan());
}

SavedPlan PlanDialog::plan() const
{
    SavedPlan plan{.letters = m_letters,
                   .whole = m_given.whole,
                   .file = m_given.file,
                   .payloadBytes = m_isFromFile || !m_scope ? m_given.payloadBytes : m_scope->totals.bytes};
    PlanHead &head = plan.head;
    head.name = m_given.head.name;
    if (m_session)
        stampPlan(head, m_session->broker(), m_session->info(), m_session->profile().name, m_session->profile().url);
    head.account = m_given.head.account;
    head.payloadsAtBroker = m_given.head.payloadsAtBroker && !pushes();
    head.ids = m_given.head.ids;
    head.sideEffects = m_preflight->policy();
    head.action = m_given.head.action;
    head.to = m_advanced->destination();
    head.removeOriginal = !m_keep->isChecked();
    head.change = m_change.value_or(Change());
    head.reason = m_reason->text().trimmed();
    head.knowsSentBefore = m_sentBefore->isWanted();
    head.pace = m_advanced->pace();
    head.copy = m_preflight->withChoices({.route = m_advanced->route().choice(), .mapping = m_given.head.copy.mapping});
    if (head.copy.mapping.isEmpty() && pushes() && m_session)
        head.copy.mapping = RepublishRules::of(m_session->client(), head.ids).mappingDigest();
    return plan;
}

} // namespace dlo
