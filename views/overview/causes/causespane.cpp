// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causespane.h"

#include "messages/groups/searchline.h"
#include "payload/masking/displaymask.h"
#include "session/session.h"
#include "views/overview/causes/causechoice.h"
#include "views/overview/causes/causenotedialog.h"
#include "views/overview/causes/groupbychoice.h"
#include "views/overview/causes/grouptexts.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "messages/diagnosis/cause/causekey.h"
#include "views/common/namedparts.h"
#include "triage/decisions/coverage.h"

#include <QAction>
#include <QHBoxLayout>
#include <QMenu>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr auto byKey = "groups/by"_L1;
constexpr auto ofKey = "groups/onlyShown"_L1;

} // namespace

CausesPane::CausesPane(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_groups(new LetterGroupsModel(nullptr))
    , m_banner(hiddenBanner("groupsBanner"_L1, this))
    , m_table(new CauseList(u"groups"_s, m_groups, this))
    , m_amount(elidedLabel("groupsAmount"_L1, this))
    , m_remark(elidedLabel("groupsRemark"_L1, this))
    , m_remedy(toolButton("groupsRemedy", {}, this))
    , m_choice(new GroupByChoice(this))
    , m_actions(menuButton(u"groupsActions"_s, this))
    , m_column(innerColumn(this, style::smallGap))
    , m_onlyFiltered(namedAction("groupsOf", tr("&Group only filtered messages"),
                                 tr("Group all loaded messages, or only those that match the filter and time range"),
                                 this))
{
    setObjectName(u"groupsPane"_s);
    m_groups->setParent(this); // after the table, which it must outlive
    m_table->setObjectName(u"groupsTable"_s);
    setFocusProxy(m_table);
    extendMenu();
    build();
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, &rows(), &CauseListModel::showGroups);
    connect(m_choice, &GroupByChoice::changed, this, &CausesPane::applyChoice);
    connect(m_groups, &LetterGroupsModel::computed, this, &CausesPane::updateUi);
    connect(m_groups, &LetterGroupsModel::computed, this, &CausesPane::followFilter);
    connect(m_groups, &LetterGroupsModel::computed, this, &CausesPane::narrowCauseClause);
    connect(m_groups, &LetterGroupsModel::busyChanged, this, &CausesPane::updateUi);
    connect(m_table, &CauseList::rowRequested, this, [this](int row) { choose(row, Then::SelectOldest); });
    connect(m_table, &CauseList::rowEntered, this, [this](int row) { choose(row, Then::FocusList); });
    connect(m_table, &CauseList::stepRequested, this, &CausesPane::takeStep);
    connect(m_table, &CauseList::clearRequested, this, &CausesPane::clearCause);
    connect(m_table, &CauseList::actionRequested, this, &CausesPane::act);
    connect(m_table, &CauseList::ticketFailed, this, [this] {
        notify(Banner::Kind::Warning, {tr("Could not open a browser."), tr("Press F2 to copy the address.")});
    });
    m_onlyFiltered->setChecked(m_settings.value(ofKey, false).toBool());
    m_choice->restore(m_settings.value(byKey).toString());
    updateUi();
}

void CausesPane::setBroker(const Session &session)
{
    m_choice->offerFor(session.policy());
    m_broker = {.broker = session.broker(), .account = session.info().identity.toString()};
    m_redrive = session.policy().preferredRedrive();
    const bool marks = session.policy().marksHandled();
    QAction *remove = m_table->action(CauseRequest::Kind::Delete);
    remove->setText(marks ? tr("&Discard…") : tr("&Delete…"));
    remove->setStatusTip(marks ? tr("Mark all messages of this cause as discarded")
                               : tr("Delete all messages of this cause"));
}

//! The entries that need a message list.
void CausesPane::extendMenu()
{
    QAction *select = namedAction("groupsSelect", tr("&Select these messages"),
                                  tr("Show only these messages and select them all"), this);
    const QAction *show = m_table->action(CauseRequest::Kind::ShowMessages);
    connect(show, &QAction::enabledChanged, select, &QAction::setEnabled);
    connect(select, &QAction::triggered, this, [this] { choose(m_table->menuRow(), Then::SelectAll); });
    m_table->menu()->insertAction(m_table->action(CauseRequest::Kind::Review), select);
    m_table->menu()->addSeparator();
    m_table->menu()->addAction(m_onlyFiltered);
    m_groups->setOf(LetterSnapshot::Of::InRange);
    m_onlyFiltered->setCheckable(true);
    connect(m_onlyFiltered, &QAction::toggled, this, [this](bool only) {
        m_groups->setOf(only ? LetterSnapshot::Of::Shown : LetterSnapshot::Of::InRange);
        m_settings.setValue(ofKey, only);
    });
}

void CausesPane::build()
{
    m_amount->setAccessibleDescription(tr("Summary of failure causes"));
    style::setMuted(m_amount);
    m_remark->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_remark->setAccessibleDescription(tr("What the table leaves out"));
    m_remark->hide();
    m_remedy->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_remedy->hide();
    m_actions->setText(tr("Actions"));
    m_actions->setMenu(m_table->menu());
    m_actions->setPopupMode(QToolButton::InstantPopup);
    auto *footer = new QHBoxLayout;
    footer->setContentsMargins(style::cellPadding(font()), 0, 0, 0);
    footer->setSpacing(style::gap);
    footer->addWidget(m_amount, 1);
    footer->addWidget(m_remark, 1);
    footer->addWidget(m_remedy);
    footer->addWidget(m_choice);
    footer->addWidget(m_actions);
    // Notices are below the table, so that its rows do not move.
    m_column->addWidget(m_table, 1);
    m_column->addWidget(m_banner);
    m_column->addLayout(footer);
}

QToolButton *CausesPane::menuButton(const QString &name, QWidget *parent)
{
    auto *button = symbolButton(name, {}, tr("Failure cause actions"), parent);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

QWidget *CausesPane::createChoice(QWidget *parent)
{
    auto *box = new QWidget(parent);
    m_dropDown = new CauseChoice(rows(), box);
    auto *row = innerRow(box, 0);
    row->addWidget(m_dropDown, 1);
    QToolButton *button = menuButton(u"lettersCauseActions"_s, box);
    button->setText(u"···"_s);
    connect(button, &QToolButton::clicked, this,
            [this, button] { m_table->menu()->popup(button->mapToGlobal(button->rect().bottomLeft())); });
    row->addWidget(button);
    // Queued, because the drop-down is also hidden while the window is being destroyed.
    connect(m_dropDown, &CauseChoice::visibilityChanged, this, &CausesPane::updateActivity, Qt::QueuedConnection);
    connect(m_dropDown, &CauseChoice::chosen, this, [this](const QByteArray &key) {
        if (key.isEmpty())
            clearCause();
        else
            choose(rows().rowOf(key), Then::SelectOldest);
    });
    return box;
}

void CausesPane::setListState(const ListState &state)
{
    showLine(m_remark, state.remark);
    if (QAction *former = m_remedy->defaultAction(); former != state.remedy) {
        m_remedy->removeAction(former);
        m_remedy->setDefaultAction(state.remedy);
    }
    m_remedy->setVisible(state.remedy != nullptr);
    m_listState = state;
    updateUi();
}

void CausesPane::showCause(const QByteArray &key)
{
    choose(rows().rowOf(key), Then::FocusList);
}

void CausesPane::takeStep(int row)
{
    const CauseStep::Kind step = rows().stepAt(row).value_or(CauseStep()).kind;
    if (step == CauseStep::Kind::ShowMessages)
        return choose(row, Then::FocusList);
    if (step != CauseStep::Kind::Decided)
        return Q_EMIT stepRequested(QByteArray(rows().at(row).id));
    OverviewCause cause = rows().causeAt(row);
    const bool isFirstReview = std::ranges::any_of(cause.parts, &awaitsFirstReview, &CausePart::share);
    std::erase_if(cause.parts, [isFirstReview](const CausePart &part) {
        return isFirstReview ? !awaitsFirstReview(part.share) : part.share.state != CauseShare::State::Decided;
    });
    Q_EMIT requested({CauseRequest::Kind::Review, {cause}});
}

void CausesPane::act(CauseRequest::Kind kind, int row)
{
    using enum CauseRequest::Kind;
    const QByteArray key = rows().at(row).id;
    const CauseStep::Kind step = rows().steps().value(key).kind;
    if (kind == Redrive || kind == Delete)
        Q_EMIT redriveRequested(kind == Delete ? RedriveAction::Remove : m_redrive, key);
    else if (kind == Wait || kind == EditNote)
        editNote(row, kind == Wait);
    else if (kind == Review || kind == Forget)
        Q_EMIT requested({kind, {rows().causeAt(row)}});
    else if (kind == Fix && (step == CauseStep::Kind::ReviewFix || step == CauseStep::Kind::FillIn))
        Q_EMIT stepRequested(key);
    else
        choose(row, Then::FocusList);
}

void CausesPane::notify(Banner::Kind kind, const sentences::Message &message)
{
    if (isVisible())
        m_banner->show(kind, message);
    else
        Q_EMIT notified(kind, message);
}

void CausesPane::setOverviewTable(CauseList *table)
{
    table->menu()->addSeparator();
    table->menu()->addAction(m_onlyFiltered);
    m_column->insertWidget(0, m_overviewTable = table, 1);
    setTabOrder(m_table, table);
    chooseTable();
}

void CausesPane::chooseTable()
{
    if (!m_overviewTable)
        return;
    const bool isUnfiltered = !m_onlyFiltered->isChecked() && m_letters && !m_letters->hasRange();
    const bool isOverview = m_choice->groupBy() && rows().hasCauses()
        && (!m_listState.indexedAmount.isEmpty() || (m_listState.isAllQueues && isUnfiltered));
    CauseList *shown = isOverview ? m_overviewTable : m_table;
    CauseList *other = isOverview ? m_table : m_overviewTable;
    const bool hadFocus = other->hasFocus();
    const bool wasHidden = shown->isHidden();
    setFocusProxy(shown);
    m_actions->setMenu(shown->menu());
    shown->show();
    if (hadFocus)
        shown->setFocus();
    other->hide();
    if (wasHidden)
        Q_EMIT m_table->visibleRowsChanged();
}

void CausesPane::updateActivity()
{
    m_groups->setActive(m_choice->groupBy() && (isVisible() || (m_dropDown && m_dropDown->isVisible())));
    m_table->updateMenu();
}

void CausesPane::setLetters(LetterTableModel *letters)
{
    if (m_letters) {
        m_letters->disconnect(this);
        m_formerCauses.insert(m_letters, m_cause);
    }
    delete m_noteDialog; // notes belong to a connection
    m_letters = letters;
    m_cause = m_formerCauses.take(letters);
    m_groups->setLetters(letters);
    if (letters) { // a filter takes effect at once, or starts a job
        connect(letters, &LetterTableModel::orderChanged, this, &CausesPane::followFilter);
        connect(letters, &LetterTableModel::busyChanged, this, &CausesPane::followFilter);
        connect(letters, &LetterTableModel::totalChanged, this, &CausesPane::updateUi);
    }
    updateUi();
    followFilter();
}

void CausesPane::setRestrictions(const std::function<QString(RedriveAction)> &whyNot)
{
    m_table->setRestriction(CauseRequest::Kind::Redrive, whyNot(m_redrive));
    m_table->setRestriction(CauseRequest::Kind::Delete, whyNot(RedriveAction::Remove));
}

void CausesPane::applyChoice()
{
    m_settings.setValue(byKey, m_choice->state());
    if (const auto &by = m_choice->groupBy()) {
        if (by->id() != m_groups->groupBy().id())
            m_cause = {}; // its clause stays in the filter like any other term
        m_groups->setGroupBy(*by);
        Q_EMIT groupByChanged();
    }
    updateActivity();
    updateUi();
}

void CausesPane::updateUi()
{
    chooseTable();
    const bool readable = m_choice->groupBy().has_value();
    const bool empty = !readable || rows().rowCount() == 0;
    m_table->setEmptyText(empty ? emptyText() : QString());
    m_table->setEnabled(readable);
    const QString amount = grouptexts::amount(m_groups->groups());
    if (empty)
        m_amount->setText(m_table->isHidden() ? m_listState.indexedAmount : QString());
    else if (m_onlyFiltered->isChecked() || (m_letters && m_letters->hasRange()))
        m_amount->setText(tr("%1 (filtered)").arg(amount));
    else
        m_amount->setText(amount);
    m_table->updateMenu();
}

void CausesPane::followFilter()
{
    // A filter that cannot be read leaves the list unchanged, and so the highlight.
    if (m_letters && !m_letters->filterError()) {
        const QString line = m_letters->filter();
        if (searchline::without(line, m_requested.clause)) {
            m_cause = m_requested;
        } else if (!searchline::without(line, m_cause.clause)) {
            const LetterGroup *typed = searchline::groupIn(line, m_groups->groups());
            const auto clause = typed ? searchline::ofGroup(m_groups->groups(), typed->value) : std::nullopt;
            m_cause = clause ? Cause{.key = typed->value.key, .clause = clause->line} : Cause();
        }
    }
    m_table->setHighlighted(m_cause.clause.isEmpty() ? -1 : rows().rowOf(m_cause.key));
    if (const int row = m_table->highlighted(); row >= 0)
        m_cause.label = rows().index(row, CauseListModel::Value).data().toString();
    if (m_dropDown) // Without its messages, a label cannot be checked against the masking rules.
        m_dropDown->setCause(m_cause.key, DisplayMask::active().isEmpty() ? m_cause.label : tr("Selected cause"));
    Q_EMIT causeChanged();
}

//! A substring stops being enough when a cause arrives that contains it too.
void CausesPane::narrowCauseClause()
{
    if (m_table->highlighted() < 0)
        return;
    const LetterGroup &group = rows().at(m_table->highlighted()).group;
    if (!group.maskedText.isEmpty())
        return clearCause(); // the filter spells out what has just been masked
    const auto clause = searchline::ofGroup(m_groups->groups(), group.value);
    if (clause && clause->line.size() > m_cause.clause.size() && !m_letters->filterError())
        requestFilter({.key = m_cause.key, .clause = clause->line}, Then::Nothing);
}

void CausesPane::dropEmptiedCause()
{
    if (m_cause.clause.isEmpty() || m_groups->isBusy() || rows().rowOf(m_cause.key) >= 0 || m_letters->filterError())
        return;
    const bool mayBeFilteredOut
        = m_letters->hasRange() || (m_onlyFiltered->isChecked() && m_letters->filter().trimmed() != m_cause.clause);
    if (mayBeFilteredOut)
        return;
    clearCause();
    m_table->setCurrentIndex(rows().index(0, 0));
    m_table->scrollToTop();
}

QString CausesPane::emptyText() const
{
    if (!m_letters)
        return tr("Connect to a broker to see why messages failed.");
    if (m_choice->isWrong())
        return tr("Invalid path. Enter a JSON Pointer (/customer/country) or a JSONPath ($.items[0].sku).");
    if (!m_choice->groupBy())
        return tr("Enter a payload field to group by, such as /customer/country.");
    if (m_letters->total() == 0)
        return m_listState.emptyText;
    return m_groups->isBusy() ? tr("Grouping…") : tr("No messages match the filter.");
}

void CausesPane::choose(int row, Then then)
{
    if (row < 0 || !m_choice->groupBy())
        return;
    const LetterGroup &group = rows().at(row).group;
    if (!group.maskedText.isEmpty()) {
        clearCause();
        notify(Banner::Kind::Info,
               {tr("The filter for this row would show masked data."),
                tr("Reveal the data first, or select messages in the list.")});
        return;
    }
    const auto clause = searchline::ofGroup(m_groups->groups(), group.value);
    if (!clause) {
        clearCause(); // the actions must not apply to the row that was chosen before
        notify(Banner::Kind::Info, {tr("This row cannot be expressed as a filter."), tr("Group by another field.")});
        return;
    }
    if (!clause->isExact && then == Then::SelectAll) {
        notify(Banner::Kind::Info,
               {tr("Nothing was selected: some messages have multiple values in this field, and the filter "
                   "cannot exclude them."),
                tr("Use “Show messages”, then select messages in the list.")});
        return;
    }
    if (clause->isExact && m_banner->kind() == Banner::Kind::Info)
        m_banner->dismiss();
    else if (!clause->isExact)
        notify(Banner::Kind::Info,
               {tr("The list also includes messages in which this is one of multiple values."), {}});
    requestFilter({.key = group.value.key, .clause = clause->line}, then);
}

void CausesPane::requestFilter(Cause cause, Then then)
{
    const QString clause = cause.clause;
    m_requested = std::move(cause);
    Q_EMIT filterRequested(clause, then);
    followFilter();
    m_requested = {};
}

void CausesPane::clearCause()
{
    if (m_banner->kind() == Banner::Kind::Info)
        m_banner->dismiss();
    if (m_cause.clause.isEmpty())
        followFilter();
    else
        requestFilter({}, Then::Nothing);
}

void CausesPane::editNote(int row, bool waits)
{
    const GroupValue value = rows().at(row).group.value;
    DecisionSubject subject = m_broker;
    if (rows().hasCauses() && !m_broker.broker.isEmpty())
        subject.cause = value.text.isEmpty() ? CauseKey::noError : value.text;
    const OverviewCause cause = rows().causeAt(row);
    NotesByQueue notes;
    QMap<QString, DecisionSubject> subjects;
    for (const CausePart &part : cause.parts) {
        notes.insert(part.queue, part.cause.note);
        subjects.insert(part.queue, subjects.value(part.queue, subject))->shares.push_back(part.share);
    }
    delete m_noteDialog;
    m_noteDialog = new CauseNoteDialog(rows().index(row, 0).data().toString(), notes, subjects, this);
    connect(m_noteDialog, &QDialog::accepted, this,
            [this, value] { Q_EMIT noteEdited(value.key, m_noteDialog->edit()); });
    std::vector<CausePart> parts = cause.parts;
    for (CausePart &part : parts)
        part.cause.text = subject.cause;
    Q_EMIT noteOpened(m_noteDialog, parts);
    m_noteDialog->open();
    if (waits)
        m_noteDialog->decision().choose(DecisionForm::Choice::WaitForEvent);
}

void CausesPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_notices && m_notices->parentWidget() != this)
        m_column->insertWidget(m_column->indexOf(m_table) + 1, m_notices);
    updateActivity();
    m_clock.start();
    Q_EMIT m_table->visibleRowsChanged();
}

void CausesPane::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    updateActivity();
    m_clock.stop();
}

} // namespace dlo
