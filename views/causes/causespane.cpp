// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/causespane.h"

#include "core/displaytime.h"
#include "core/errorcode.h"
#include "letters/groups/searchline.h"
#include "masking/displaymask.h"
#include "session/session.h"
#include "views/causes/causechoice.h"
#include "views/causes/causenotedialog.h"
#include "views/causes/groupbychoice.h"
#include "views/causes/grouprows.h"
#include "views/causes/groupstable.h"
#include "views/causes/grouptexts.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/text/visibletext.h"
#include "diagnosis/cause/causekey.h"

#include <QAction>
#include <QDesktopServices>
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
    , m_rows(new GroupRows(nullptr, this))
    , m_banner(hiddenBanner("groupsBanner"_L1, this))
    , m_table(new GroupsTable(*m_rows, this))
    , m_empty(wrappedLabel("groupsEmpty"_L1, this))
    , m_amount(elidedLabel("groupsAmount"_L1, this))
    , m_remark(elidedLabel("groupsRemark"_L1, this))
    , m_remedy(new QToolButton(this))
    , m_choice(new GroupByChoice(this))
    , m_column(innerColumn(this, style::smallGap))
    , m_menu(new QMenu(this))
    , m_step(add("groupsNextStep", tr("Take the ne&xt step"), tr("Press the button in this row (Space)")))
    , m_filter(add("groupsFilter", tr("Filter to these &messages"), tr("Show only these messages in the list (Enter)")))
    , m_select(add("groupsSelect", tr("&Select these messages"), tr("Show only these messages and select them all")))
    , m_note(add("groupsNote", tr("Decision and &note…"),
                 tr("Wait with this row, forget its decision, or edit its owner, ticket and note (F2)")))
    , m_ticket(add("groupsTicket", tr("O&pen ticket"), tr("Open the ticket of this row in the browser")))
    , m_onlyFiltered(add("groupsOf", tr("&Group only filtered messages"),
                         tr("Group all loaded messages, or only those that match the filter and time range")))
{
    setObjectName(u"groupsPane"_s);
    setFocusProxy(m_table);
    buildMenu();
    build();
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, m_table->viewport(), qOverload<>(&QWidget::update));
    connect(m_choice, &GroupByChoice::changed, this, &CausesPane::applyChoice);
    connect(m_rows, &LetterGroupsModel::computed, this, &CausesPane::updateUi);
    connect(m_rows, &LetterGroupsModel::computed, this, &CausesPane::followFilter);
    connect(m_rows, &LetterGroupsModel::computed, this, &CausesPane::narrowCauseClause);
    connect(m_rows, &LetterGroupsModel::busyChanged, this, &CausesPane::updateUi);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &CausesPane::updateActions);
    connect(m_table, &GroupsTable::rowRequested, this, [this](int row) { choose(row, Then::SelectOldest); });
    connect(m_table, &GroupsTable::rowEntered, this, [this](int row) { choose(row, Then::FocusList); });
    connect(m_table, &GroupsTable::stepRequested, this, &CausesPane::takeStep);
    connect(m_table, &GroupsTable::visibleRowsChanged, this, &CausesPane::visibleRowsChanged);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, m_table->viewport(), qOverload<>(&QWidget::update));
    connect(m_table, &GroupsTable::clearRequested, this, &CausesPane::clearCause);
    connect(m_table, &GroupsTable::noteRequested, m_note, &QAction::trigger);
    connect(m_table, &GroupsTable::ticketRequested, this, &CausesPane::openTicket);
    connect(m_rows, &GroupRows::dataChanged, this, &CausesPane::updateActions);
    m_onlyFiltered->setChecked(m_settings.value(ofKey, false).toBool());
    m_choice->restore(m_settings.value(byKey).toString());
    updateUi();
}

QAction *CausesPane::add(const char *name, const QString &text, const QString &tip)
{
    auto *action = new QAction(text, this);
    action->setObjectName(QString::fromLatin1(name));
    action->setToolTip(tip);
    return action;
}

void CausesPane::addRedrive(RedriveAction kind, const char *name, const QString &text, const QString &tip)
{
    QAction *action = add(name, text, tip);
    m_menu->addAction(action);
    m_redrives.push_back({.kind = kind, .action = action, .tip = tip});
    connect(action, &QAction::triggered, this,
            [this, at = m_redrives.size() - 1] { Q_EMIT redriveRequested(m_redrives[at].kind, m_cause.key); });
}

void CausesPane::setBroker(const Session &session)
{
    m_choice->offerFor(session.policy());
    m_broker = {.broker = session.broker(), .account = session.info().identity.toString()};
    m_redrives.front().kind = session.policy().preferredRedrive();
    const bool marks = session.policy().marksHandled();
    Redrive &remove = *std::ranges::find(m_redrives, RedriveAction::Remove, &Redrive::kind);
    remove.action->setText(marks ? tr("&Discard…") : tr("&Delete…"));
    remove.tip = marks ? tr("Mark all messages of this cause as discarded") : tr("Delete all messages of this cause");
}

void CausesPane::buildMenu()
{
    m_menu->setObjectName(u"groupsMenu"_s);
    m_menu->setToolTipsVisible(true);
    m_menu->addAction(m_step);
    addRedrive(RedriveAction::Republish, "groupsRedrive", tr("&Redrive…"), tr("Redrive all messages of this cause"));
    addRedrive(RedriveAction::Remove, "groupsDelete", tr("&Delete…"), tr("Delete all messages of this cause"));
    m_menu->addSeparator();
    m_menu->addActions({m_filter, m_select, m_note, m_ticket});
    m_menu->addSeparator();
    m_menu->addAction(m_onlyFiltered);
    m_rows->setOf(LetterSnapshot::Of::InRange);
    m_onlyFiltered->setCheckable(true);
    connect(m_onlyFiltered, &QAction::toggled, this, [this](bool only) {
        m_rows->setOf(only ? LetterSnapshot::Of::Shown : LetterSnapshot::Of::InRange);
        m_settings.setValue(ofKey, only);
    });
    connect(m_step, &QAction::triggered, this, [this] { takeStep(m_table->currentIndex().row()); });
    connect(m_filter, &QAction::triggered, this, [this] { choose(m_table->currentIndex().row(), Then::FocusList); });
    connect(m_select, &QAction::triggered, this, [this] { choose(m_table->currentIndex().row(), Then::SelectAll); });
    connect(m_note, &QAction::triggered, this, &CausesPane::editNote);
    connect(m_ticket, &QAction::triggered, this, [this] { openTicket(m_table->currentIndex().row()); });
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &at) { m_menu->popup(m_table->viewport()->mapToGlobal(at)); });
}

void CausesPane::build()
{
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    (new QVBoxLayout(m_table->viewport()))->addWidget(m_empty);
    m_amount->setAccessibleDescription(tr("Summary of failure causes"));
    style::setMuted(m_amount);
    m_remark->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_remark->setAccessibleDescription(tr("What the table leaves out"));
    m_remark->hide();
    m_remedy->setObjectName(u"groupsRemedy"_s);
    m_remedy->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_remedy->hide();
    QToolButton *actions = menuButton(u"groupsActions"_s, this);
    actions->setText(tr("Actions"));
    actions->setMenu(m_menu);
    actions->setPopupMode(QToolButton::InstantPopup);
    auto *footer = new QHBoxLayout;
    footer->setContentsMargins(style::cellPadding(font()), 0, 0, 0);
    footer->setSpacing(style::gap);
    footer->addWidget(m_amount, 1);
    footer->addWidget(m_remark, 1);
    footer->addWidget(m_remedy);
    footer->addWidget(m_choice);
    footer->addWidget(actions);
    // Notices are below the table, so that its rows do not move.
    m_column->addWidget(m_table, 1);
    m_column->addWidget(m_banner);
    m_column->addLayout(footer);
}

QToolButton *CausesPane::menuButton(const QString &name, QWidget *parent)
{
    auto *button = new QToolButton(parent);
    button->setObjectName(name);
    button->setAccessibleName(tr("Failure cause actions"));
    button->setToolTip(button->accessibleName());
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

QWidget *CausesPane::createChoice(QWidget *parent)
{
    auto *box = new QWidget(parent);
    m_dropDown = new CauseChoice(*m_rows, box);
    auto *row = new QHBoxLayout(box);
    row->setContentsMargins({});
    row->setSpacing(0);
    row->addWidget(m_dropDown, 1);
    QToolButton *button = menuButton(u"lettersCauseActions"_s, box);
    button->setText(u"···"_s);
    connect(button, &QToolButton::clicked, m_menu,
            [this, button] { m_menu->popup(button->mapToGlobal(button->rect().bottomLeft())); });
    row->addWidget(button);
    // Queued, because the drop-down is also hidden while the window is being destroyed.
    connect(m_dropDown, &CauseChoice::visibilityChanged, this, &CausesPane::updateActivity, Qt::QueuedConnection);
    connect(m_dropDown, &CauseChoice::chosen, this, [this](const QByteArray &key) {
        if (key.isEmpty())
            clearCause();
        else
            choose(m_rows->rowOf(key), Then::SelectOldest);
    });
    return box;
}

QByteArrayList CausesPane::visibleKeys() const
{
    return m_table->isVisible() ? m_table->visibleKeys() : QByteArrayList();
}

void CausesPane::setColours(std::function<QColor(const QByteArray &)> colours)
{
    m_rows->setColours(std::move(colours));
    updateColours();
}

void CausesPane::updateColours()
{
    m_table->viewport()->update();
}

void CausesPane::setListState(const ListState &state)
{
    showLine(m_remark, state.remark);
    if (QAction *former = m_remedy->defaultAction(); former != state.remedy) {
        m_remedy->removeAction(former);
        m_remedy->setDefaultAction(state.remedy);
    }
    m_remedy->setVisible(state.remedy != nullptr);
    if (std::exchange(m_emptyListText, state.emptyText) != state.emptyText)
        updateUi();
}

void CausesPane::showCause(const QByteArray &key)
{
    choose(m_rows->rowOf(key), Then::FocusList);
}

void CausesPane::takeStep(int row)
{
    const auto step = m_rows->stepAt(row);
    if (step && step->kind != CauseStep::Kind::ShowMessages)
        Q_EMIT stepRequested(m_rows->group(row)->value.key);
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

void CausesPane::setOverviewTable(QWidget *table)
{
    m_column->insertWidget(0, m_overviewTable = table, 1);
    setTabOrder(m_table, table);
    chooseTable();
}

void CausesPane::setAllQueues(bool isAll)
{
    if (std::exchange(m_isAllQueues, isAll) != isAll)
        updateUi();
}

void CausesPane::chooseTable()
{
    if (!m_overviewTable)
        return;
    const bool isOverview = m_isAllQueues && m_choice->groupBy()
        && m_choice->groupBy()->kind == GroupBy::Kind::Signature && !m_onlyFiltered->isChecked() && m_letters
        && !m_letters->hasRange();
    QWidget *shown = isOverview ? m_overviewTable : m_table;
    QWidget *other = isOverview ? m_table : m_overviewTable;
    const bool hadFocus = other->hasFocus();
    const bool wasHidden = shown->isHidden();
    setFocusProxy(shown);
    shown->show();
    if (hadFocus)
        shown->setFocus();
    other->hide();
    if (wasHidden)
        Q_EMIT visibleRowsChanged();
}

void CausesPane::updateActivity()
{
    m_rows->setActive(m_choice->groupBy() && (isVisible() || (m_dropDown && m_dropDown->isVisible())));
    updateActions();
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
    m_rows->setLetters(letters);
    if (letters) { // a filter takes effect at once, or starts a job
        connect(letters, &LetterTableModel::orderChanged, this, &CausesPane::followFilter);
        connect(letters, &LetterTableModel::busyChanged, this, &CausesPane::followFilter);
        connect(letters, &LetterTableModel::totalChanged, this, [this] { m_empty->setText(emptyText()); });
    }
    updateUi();
    followFilter();
}

void CausesPane::setRestrictions(const std::function<QString(RedriveAction)> &whyNot)
{
    for (Redrive &redrive : m_redrives)
        redrive.whyNot = whyNot(redrive.kind);
    updateActions();
}

void CausesPane::addCauseAction(QAction *action)
{
    m_menu->insertAction(m_filter, action);
}

void CausesPane::applyChoice()
{
    m_settings.setValue(byKey, m_choice->state());
    if (const auto &by = m_choice->groupBy()) {
        if (by->id() != m_rows->groupBy().id())
            m_cause = {}; // its clause stays in the filter like any other term
        m_rows->setGroupBy(*by);
        Q_EMIT groupByChanged();
    }
    updateActivity();
    updateUi();
}

void CausesPane::updateUi()
{
    chooseTable();
    const bool readable = m_choice->groupBy().has_value();
    const bool empty = !readable || m_rows->rowCount() == 0;
    if (empty)
        m_empty->setText(emptyText());
    m_empty->setVisible(empty);
    m_table->setAccessibleDescription(empty ? m_empty->fullText() : QString());
    m_table->setEnabled(readable);
    const QString amount = empty ? QString() : grouptexts::amount(m_rows->groups());
    m_amount->setText((m_onlyFiltered->isChecked() || (m_letters && m_letters->hasRange())) && !empty
                          ? tr("%1 (filtered)").arg(amount)
                          : amount);
    if (!m_table->currentIndex().isValid())
        m_table->showLargest();
    updateActions();
}

void CausesPane::followFilter()
{
    // A filter that cannot be read leaves the list unchanged, and so the highlight.
    if (m_letters && !m_letters->filterError()) {
        const QString line = m_letters->filter();
        if (searchline::without(line, m_requested.clause)) {
            m_cause = m_requested;
        } else if (!searchline::without(line, m_cause.clause)) {
            const LetterGroup *typed = searchline::groupIn(line, m_rows->groups());
            const auto clause = typed ? searchline::ofGroup(m_rows->groups(), typed->value) : std::nullopt;
            m_cause = clause ? Cause{.key = typed->value.key, .clause = clause->line} : Cause();
            if (clause && !searchline::without(line, clause->line)) // as an older link writes it
                m_cause.clause = searchline::ofSignature(typed->value.text);
        }
    }
    m_table->setHighlighted(m_cause.clause.isEmpty() ? -1 : m_rows->rowOf(m_cause.key));
    if (const int row = m_table->highlighted(); row >= 0)
        m_cause.label = m_rows->index(row, GroupRows::Value).data().toString();
    if (m_dropDown) // Without its messages, a label cannot be checked against the masking rules.
        m_dropDown->setCause(m_cause.key, DisplayMask::active().isEmpty() ? m_cause.label : tr("Selected cause"));
    Q_EMIT causeChanged();
    updateActions();
}

//! A substring stops being enough when a cause arrives that contains it too.
void CausesPane::narrowCauseClause()
{
    const LetterGroup *group = m_rows->group(m_table->highlighted());
    if (group && !group->maskedText.isEmpty())
        return clearCause(); // the filter spells out what has just been masked
    const auto clause = group ? searchline::ofGroup(m_rows->groups(), group->value) : std::nullopt;
    if (clause && clause->line.size() > m_cause.clause.size() && !m_letters->filterError())
        requestFilter({.key = m_cause.key, .clause = clause->line}, Then::Nothing);
}

void CausesPane::dropEmptiedCause()
{
    if (m_cause.clause.isEmpty() || m_rows->isBusy() || m_rows->rowOf(m_cause.key) >= 0 || m_letters->filterError())
        return;
    const bool mayBeFilteredOut
        = m_letters->hasRange() || (m_onlyFiltered->isChecked() && m_letters->filter().trimmed() != m_cause.clause);
    if (mayBeFilteredOut)
        return;
    clearCause();
    m_table->showLargest();
}

void CausesPane::updateActions()
{
    // The drop-down shows only the highlighted row, not the current one.
    const bool has = m_choice->groupBy()
        && m_rows->group(m_table->isVisible() ? m_table->currentIndex().row() : m_table->highlighted());
    m_step->setVisible(m_table->isVisible());
    for (QAction *action : {m_step, m_filter, m_select})
        action->setEnabled(has);
    m_note->setEnabled(has && m_rows->acceptsNotes());
    m_ticket->setVisible(has && m_rows->noteAt(m_table->currentIndex().row()).ticketUrl().has_value());
    const QString noCause = has && m_table->highlighted() >= 0 ? QString() : tr("Select a failure cause first.");
    for (const Redrive &redrive : m_redrives) {
        const QString reason = redrive.whyNot.isEmpty() ? noCause : redrive.whyNot;
        redrive.action->setEnabled(reason.isEmpty());
        redrive.action->setToolTip(reason.isEmpty() ? redrive.tip : tr("%1\nUnavailable: %2").arg(redrive.tip, reason));
        redrive.action->setStatusTip(reason.isEmpty() ? redrive.tip : reason);
    }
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
        return m_emptyListText;
    return m_rows->isBusy() ? tr("Grouping…") : tr("No messages match the filter.");
}

void CausesPane::choose(int row, Then then)
{
    const LetterGroup *group = m_rows->group(row);
    if (!group || !m_choice->groupBy())
        return;
    if (!group->maskedText.isEmpty()) {
        clearCause();
        notify(Banner::Kind::Info,
               {tr("The filter for this row would show masked data."),
                tr("Reveal the data first, or select messages in the list.")});
        return;
    }
    const auto clause = searchline::ofGroup(m_rows->groups(), group->value);
    if (!clause) {
        clearCause(); // the actions must not apply to the row that was chosen before
        notify(Banner::Kind::Info, {tr("This row cannot be expressed as a filter."), tr("Group by another field.")});
        return;
    }
    if (!clause->isExact && then == Then::SelectAll) {
        notify(Banner::Kind::Info,
               {tr("Nothing was selected: some messages have multiple values in this field, and the filter "
                   "cannot exclude them."),
                tr("Use “Filter to these messages”, then select messages in the list.")});
        return;
    }
    if (clause->isExact && m_banner->kind() == Banner::Kind::Info)
        m_banner->dismiss();
    else if (!clause->isExact)
        notify(Banner::Kind::Info,
               {tr("The list also includes messages in which this is one of multiple values."), {}});
    requestFilter({.key = group->value.key, .clause = clause->line}, then);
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

void CausesPane::editNote()
{
    const QModelIndex cause = m_table->currentIndex().siblingAtColumn(GroupRows::Value);
    if (!cause.isValid() || !m_rows->acceptsNotes())
        return;
    const QByteArray key = m_rows->group(cause.row())->value.key;
    const NotesByQueue notes = m_rows->notesOf(*m_rows->group(cause.row()));
    DecisionSubject subject = m_broker;
    const QString text = m_rows->hasCauses() ? m_rows->group(cause.row())->value.text : QString();
    if (m_rows->hasCauses() && !m_broker.broker.isEmpty())
        subject.cause = text.isEmpty() ? CauseKey::noError : text;
    subject.shares = m_rows->changeAt(cause.row()).shares;
    QMap<QString, DecisionSubject> subjects;
    for (const QString &queue : notes.keys())
        subjects.insert(queue, subject);
    delete m_noteDialog;
    m_noteDialog = new CauseNoteDialog(cause.data().toString(), notes, subjects, this);
    connect(m_noteDialog, &QDialog::accepted, this, [this, key] { Q_EMIT noteEdited(key, m_noteDialog->edit()); });
    m_noteDialog->open();
}

void CausesPane::openTicket(int row)
{
    const auto url = m_rows->noteAt(row).ticketUrl();
    if (url && !QDesktopServices::openUrl(*url))
        notify(Banner::Kind::Warning, {tr("Could not open a browser."), tr("Press F2 to copy the address.")});
}

void CausesPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_notices && m_notices->parentWidget() != this)
        m_column->insertWidget(m_column->indexOf(m_table) + 1, m_notices);
    updateActivity();
    m_clock.start();
    Q_EMIT visibleRowsChanged();
}

void CausesPane::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    updateActivity();
    m_clock.stop();
}

} // namespace dlo
