// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/plandialog.h"

#include "plan/runlauncher.h"
#include "session/session.h"
#include "views/common/checkbox.h"
#include "views/common/fieldlimit.h"
#include "views/common/plainlabel.h"
#include "views/common/sentences.h"
#include "views/send/preflightpanel.h"
#include "views/send/fidelityview.h"
#include "views/redrive/changeform.h"
#include "views/redrive/paceform.h"
#include "views/redrive/runtexts.h"
#include "views/redrive/samplesview.h"
#include "views/redrive/sentbeforeform.h"
#include "views/redrive/startform.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int mostReason = 500;
constexpr int mostName = 300;
} // namespace

PlanDialog::PlanDialog(RedriveAction action, FrozenLetters letters, Session *session, QWidget *parent)
    : CarefulDialog(parent)
    , m_action(action)
    , m_all(std::move(letters))
    , m_letters(m_all)
    , m_session(session)
    , m_account(session->info().account)
    , m_form(new ChangeForm(this))
    , m_connection(new PlainLabel(PlainLabel::Fit::Elide, this))
    , m_notice(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_summary(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_destinations(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_refusals(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_same(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_onlyFirst(new CheckBox(tr("Sen&d one copy per message and skip the other dead letters"), this))
    , m_sentBefore(new SentBeforeForm(session->journal(), this))
    , m_samples(new SamplesView(
          pushes(), [this](const DeadLetter &letter) { return sentences::whyNot(forbids(letter)); }, session, this))
    , m_body(new QScrollArea(this))
    , m_preflight(new PreflightPanel(session, u"planEffects"_s, this))
    , m_fidelity(new FidelityView(this))
    , m_pace(new PaceForm(action != RedriveAction::Remove, this))
    , m_start(new StartForm(this))
    , m_elsewhere(new CheckBox(tr("Send &to a different queue"), this))
    , m_queue(new QLineEdit(this))
    , m_partition(new QLineEdit(this))
    , m_remove(new CheckBox(tr("Delete &each original from the DLQ"), this))
    , m_reason(new QLineEdit(this))
    , m_why(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("planDialog"_L1);
    setWindowTitle(runtexts::title(action, qsizetype(m_all.size())));
    buildLayout();
    watch();
    update();
    m_samples->setLetters(m_letters);
    lookForSentBefore();
    describe();
    if (action == RedriveAction::Remove)
        m_reason->setFocus();
    resize(680, sizeHint().height());
    grow();
}

void PlanDialog::watch()
{
    m_tryLater.setSingleShot(true);
    m_tryLater.setInterval(300);
    connect(&m_tryLater, &QTimer::timeout, this, &PlanDialog::tryChange);
    connect(m_form, &ChangeForm::changed, this, [this] {
        m_trying = true; // what was found out is of another change
        m_changeError.clear();
        m_samples->setStale();
        m_preflight->invalidate();
        m_tryLater.start();
    });
    connect(m_samples, &SamplesView::shown, this, &PlanDialog::grow, Qt::QueuedConnection);
    connect(m_sentBefore, &SentBeforeForm::shown, this, &PlanDialog::grow, Qt::QueuedConnection);
    connect(m_preflight, &PreflightPanel::changed, this, &PlanDialog::showReport);
    connect(m_preflight, &PreflightPanel::exportRequested, this, [this] {
        reject();
        Q_EMIT exportRequested();
    });
    connect(m_sentBefore, &SentBeforeForm::wantedChanged, this, &PlanDialog::recheck);
    connect(m_pace, &PaceForm::orderChanged, this, &PlanDialog::recheck);
    connect(m_session, &Session::permissionsChanged, this, [this] {
        m_samples->recheck();
        update();
    });
    connect(m_session, &QObject::destroyed, this, &QDialog::reject);
    connect(m_reason, &QLineEdit::textChanged, this, &PlanDialog::update);
    connect(m_start, &StartForm::changed, this, &PlanDialog::update);

    connect(m_remove, &QCheckBox::toggled, this, &PlanDialog::showSameMessage);
    connect(m_onlyFirst, &QCheckBox::toggled, this, &PlanDialog::chooseLetters);
    for (auto *edit : {m_queue, m_partition})
        connect(edit, &QLineEdit::textChanged, this, &PlanDialog::recheck);
    for (auto *box : {m_elsewhere, m_remove})
        connect(box, &QCheckBox::toggled, this, &PlanDialog::recheck);
}

void PlanDialog::buildLayout()
{
    m_connection->setObjectName("planConnection"_L1);
    m_connection->setText(sentences::connection(m_session->profile()));
    auto bold = m_connection->font();
    bold.setBold(true);
    m_connection->setFont(bold);
    m_summary->setObjectName("planSummary"_L1);
    m_refusals->setObjectName("planRefusals"_L1);
    m_same->setObjectName("planSameMessage"_L1);
    m_same->hide();
    m_onlyFirst->setObjectName("planOnlyFirst"_L1);
    m_onlyFirst->setChecked(true); // the safe one
    m_onlyFirst->hide();
    m_destinations->setObjectName("planDestinations"_L1);
    m_destinations->hide();
    m_refusals->hide();
    m_remove->setObjectName("planRemove"_L1);
    m_remove->setChecked(true);
    m_remove->setVisible(m_action == RedriveAction::Republish);
    m_reason->setObjectName("planReason"_L1);
    m_reason->setPlaceholderText(tr("For example: test data, handled manually, ticket 4711"));
    fieldlimit::guard(m_reason, mostReason);
    m_why->setObjectName("planWhyNot"_L1);
    m_confirm->setObjectName("planConfirm"_L1);
    auto *buttons = new QDialogButtonBox(this);
    auto *cancel = buttons->addButton(QDialogButtonBox::Cancel);
    cancel->setObjectName("planCancel"_L1);
    addFileButtons(buttons);
    m_notice->setObjectName("planNotice"_L1);
    m_notice->hide();
    buttons->addButton(m_confirm, QDialogButtonBox::ActionRole);

    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(16, 16, 16, 16);
    rows->setSpacing(8);
    rows->addWidget(m_connection);
    rows->addWidget(buildBody(), 1);
    rows->addWidget(m_preflight); // outside the body, so that warnings do not scroll out of sight
    rows->addWidget(m_why);
    rows->addWidget(buttons);
    setButtons(m_confirm, cancel);
}

//! All that is more than a small screen may have room for.
QWidget *PlanDialog::buildBody()
{
    m_body->setObjectName("planBody"_L1);
    m_body->setWidgetResizable(true);
    m_body->setFrameShape(QFrame::NoFrame);
    auto *inside = new QWidget(m_body);
    auto *column = new QVBoxLayout(inside);
    column->setContentsMargins(0, 0, 4, 0);
    column->setSpacing(8);
    column->addWidget(m_notice);
    column->addWidget(m_summary);
    column->addWidget(buildMoveOffer(), 0, Qt::AlignLeading);
    column->addWidget(m_same);
    column->addWidget(m_onlyFirst);
    column->addWidget(m_sentBefore);
    column->addWidget(m_destinations);
    column->addWidget(m_refusals);

    const bool hasDiff = m_action == RedriveAction::Republish; // that can use more room
    column->addWidget(m_samples, hasDiff ? 1 : 0);
    if (m_action == RedriveAction::Remove) {
        auto *label = new QLabel(tr("&Reason (required, saved in the journal):"), this);
        label->setBuddy(m_reason);
        column->addWidget(label);
        column->addWidget(m_reason);
    } else {
        m_reason->hide();
    }
    m_form->setVisible(pushes());
    column->addWidget(m_form);
    column->addWidget(buildDestination());
    column->addWidget(m_remove);
    column->addWidget(m_fidelity);

    column->addWidget(m_pace);
    column->addWidget(m_start);
    column->addStretch(hasDiff ? 0 : 1);
    m_body->setWidget(inside);
    return m_body;
}

//! As high as all of it, as far as the screen is. Once it is seen it only grows.
void PlanDialog::grow()
{
    constexpr int frame = 64; // of the window, and a rest of what is behind it
    const auto margins = layout()->contentsMargins();
    const int inner = width() - margins.left() - margins.right();
    int height = margins.top() + margins.bottom();
    for (int i = 0; i < layout()->count(); ++i) {
        auto *item = layout()->itemAt(i);
        if (item->isEmpty())
            continue;
        if (item->widget() == m_body)
            height += m_body->widget()->layout()->totalHeightForWidth(inner);
        else
            height += item->hasHeightForWidth() ? item->heightForWidth(inner) : item->sizeHint().height();
        height += layout()->spacing();
    }
    height = std::min(height, screen()->availableGeometry().height() - frame);
    if (!m_isSeen || height > this->height())
        resize(width(), height);
}

void PlanDialog::showEvent(QShowEvent *event)
{
    CarefulDialog::showEvent(event);
    grow(); // now that every label knows its width
    m_isSeen = true;
}

QWidget *PlanDialog::buildDestination()
{
    auto *place = new QWidget(this);
    m_elsewhere->setObjectName("planElsewhere"_L1);
    m_queue->setObjectName("planQueue"_L1);
    m_partition->setObjectName("planPartition"_L1);
    const bool hasGroups = m_session->info().capabilities.deadLetterQueues;
    m_partition->setPlaceholderText(hasGroups ? tr("Same as the original") : tr("Same name as the original partition"));
    fieldlimit::guard(m_queue, mostName);
    fieldlimit::guard(m_partition, mostName);
    auto *fields = new QWidget(place);
    auto *form = new QFormLayout(fields);
    form->setContentsMargins(24, 0, 0, 0);
    form->addRow(tr("&Queue:"), m_queue);
    form->addRow(hasGroups ? tr("FIFO group:") : tr("Part&ition:"), m_partition);
    fields->setVisible(false);
    connect(m_elsewhere, &QCheckBox::toggled, fields, &QWidget::setVisible);
    connect(m_elsewhere, &QCheckBox::toggled, this, [this](bool on) {
        if (on)
            m_queue->setFocus();
    });
    auto *column = new QVBoxLayout(place);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_elsewhere);
    column->addWidget(fields);
    const bool possible = pushes()
        || (m_action == RedriveAction::Replay && m_session->info().capabilities.can(Ability::ReplayElsewhere));
    place->setVisible(possible);
    return place;
}

std::optional<Destination> PlanDialog::destination() const
{
    if (m_action == RedriveAction::Remove || !m_elsewhere->isChecked())
        return std::nullopt;
    return Destination{m_queue->text(), m_partition->text()};
}

void PlanDialog::recheck()
{
    if (!m_session)
        return;
    const auto to = destination();
    if (!m_isDescribed || m_trying || !m_changeError.isEmpty() || (to && to->queue.isEmpty()))
        m_preflight->invalidate();
    else
        m_preflight->check(plan().redrivePlan());
    const bool edits = pushes() && !m_form->isNone();
    m_fidelity->showFidelity(
        fidelityOfMany(m_unlike, {.action = m_action, .editsPayload = edits}, m_session->info().capabilities));
}

void PlanDialog::update()
{
    if (!m_session)
        return;
    const PreflightReport *report = m_preflight->report();
    const auto left
        = std::ssize(m_letters) - (report ? std::reduce(report->refusals.cbegin(), report->refusals.cend()) : 0);
    m_confirm->setText(runtexts::confirm(m_action, left));
    m_confirm->setMinimumWidth(m_confirm->fontMetrics().horizontalAdvance(m_confirm->text()) + 32);
    QString why;
    if (const auto reason = m_session->may(m_action, nullptr).reason; reason != Reason::NothingSelected)
        why = sentences::whyNot(reason);
    else if (!m_changeError.isEmpty())
        why = m_changeError;

    else if (std::ssize(m_letters) > planfile::mostLetters)
        why = tr("A run is limited to %1 messages. Select fewer and process the rest afterwards.")
                  .arg(QLocale().toString(planfile::mostLetters));

    else if (left == 0)
        why = tr("None of the messages can be processed.");
    else if (m_action == RedriveAction::Remove && m_reason->text().trimmed().isEmpty())
        why = tr("Enter a reason.");
    else if (fieldlimit::exceeds(m_reason, mostReason))
        why = fieldlimit::sentence(mostReason);
    else if (const auto to = destination(); to && to->queue.isEmpty())
        why = tr("Enter a queue name.");
    else if (to && (fieldlimit::exceeds(m_queue, mostName) || fieldlimit::exceeds(m_partition, mostName)))
        why = fieldlimit::sentence(mostName);
    else
        why = m_start->problem().isEmpty() ? m_preflight->whyNot() : m_start->problem();
    m_why->setText(why);
    m_why->setVisible(!why.isEmpty());
    m_confirm->setEnabled(why.isEmpty());
    const auto place = destination();
    for (auto *button : {m_save, m_dryRun}) // also while nothing may be sent
        button->setEnabled(m_isDescribed && !m_trying && m_changeError.isEmpty() && !(place && place->queue.isEmpty()));
}

std::optional<EpochMs> PlanDialog::startsAt() const
{
    return m_start->at();
}

SavedPlan PlanDialog::confirmedPlan() const
{
    SavedPlan confirmed = plan();
    confirmed.head.sideEffects = m_preflight->confirmedPolicy();
    return confirmed;
}

SavedPlan PlanDialog::plan() const
{
    SavedPlan plan{.letters = m_letters, .whole = m_whole, .file = m_file, .payloadBytes = m_payloadBytes};
    PlanHead &head = plan.head;
    head.name = m_name;
    if (m_session)
        stampPlan(head, m_session->broker(), m_session->info(), m_session->profile().name, m_session->profile().url);
    head.account = m_account;
    head.ids = m_ids;
    head.sideEffects = m_preflight->policy();
    head.action = m_action;
    head.to = destination();
    head.removeOriginal = m_remove->isChecked();
    if (pushes() && m_change && !m_form->isNone())
        head.change = *m_change;
    head.reason = m_reason->text().trimmed();
    head.knowsSentBefore = m_sentBefore->isWanted();
    head.pace = m_pace->pace();
    return plan;
}

} // namespace dlo
