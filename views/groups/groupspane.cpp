// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/groups/groupspane.h"

#include "letters/groups/searchline.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/common/visibletext.h"
#include "views/groups/commondialog.h"
#include "views/groups/groupbychoice.h"
#include "views/groups/groupdelegate.h"
#include "views/groups/grouprows.h"
#include "views/groups/grouptexts.h"

#include <QAction>
#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QSettings>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

#include <array>
#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr auto byKey = "groups/by"_L1;
constexpr auto ofKey = "groups/onlyShown"_L1;

} // namespace

GroupsPane::GroupsPane(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_rows(new GroupRows(nullptr, this))
    , m_choice(new GroupByChoice(this))
    , m_of(new QComboBox(this))
    , m_banner(new Banner(this))
    , m_table(new QTableView(this))
    , m_delegate(new GroupDelegate(this))
    , m_empty(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_amount(new PlainLabel(PlainLabel::Fit::Elide, this))
    , m_filter(add("groupsFilter", tr("&Filter to these messages"), tr("Show only these messages in the list (Enter)")))
    , m_select(add("groupsSelect", tr("&Select these messages"), tr("Show only these messages and select them all")))
    , m_common(add("groupsCommon", tr("Find &common fields…"),
                   tr("Find the fields that set these messages apart from the rest")))
    , m_commonOfSelected(add("groupsCommonSelected", tr("Find common fields in se&lection…"),
                             tr("Find the fields that set the messages selected in the list apart from the rest")))
    , m_note(add("groupsNote", tr("Edit &note"), tr("Add or edit the note for this row (F2)")))
{
    setObjectName(u"groupsPane"_s);
    build();
    m_clock.setInterval(30s);
    connect(&m_clock, &QTimer::timeout, m_table->viewport(), qOverload<>(&QWidget::update));
    connect(m_choice, &GroupByChoice::changed, this, &GroupsPane::applyChoice);
    connect(m_of, &QComboBox::currentIndexChanged, this, [this](int index) {
        m_rows->setOf(index == 0 ? LetterSnapshot::Of::All : LetterSnapshot::Of::Shown);
        m_settings.setValue(ofKey, index != 0);
    });
    connect(m_rows, &LetterGroupsModel::computed, this, &GroupsPane::reflect);
    connect(m_rows, &LetterGroupsModel::busyChanged, this, &GroupsPane::reflect);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &GroupsPane::reflectRow);
    connect(m_table, &QTableView::doubleClicked, this, [this](const QModelIndex &index) {
        if (index.column() == GroupRows::Note)
            m_table->edit(index);
        else
            filterBy(false);
    });
    connect(m_filter, &QAction::triggered, this, [this] { filterBy(false); });
    connect(m_select, &QAction::triggered, this, [this] { filterBy(true); });
    connect(m_common, &QAction::triggered, this, &GroupsPane::askAboutGroup);
    connect(m_commonOfSelected, &QAction::triggered, this, &GroupsPane::selectionAsked);
    connect(m_note, &QAction::triggered, this, [this] {
        m_table->setFocus(Qt::OtherFocusReason);
        m_table->edit(m_table->currentIndex().siblingAtColumn(GroupRows::Note));
    });
    m_of->setCurrentIndex(m_settings.value(ofKey, false).toBool() ? 1 : 0);
    m_choice->restore(m_settings.value(byKey).toString());
    reflect();
}

GroupsPane::~GroupsPane() = default;

QAction *GroupsPane::add(const char *name, const QString &text, const QString &tip)
{
    auto *action = new QAction(text, this);
    action->setObjectName(QString::fromLatin1(name));
    action->setToolTip(tip);
    return action;
}

void GroupsPane::build()
{
    buildTable();
    m_of->setObjectName(u"groupsOf"_s);
    m_of->addItems({tr("All messages"), tr("Filtered messages")});
    m_of->setAccessibleName(tr("Messages to group"));
    m_of->setToolTip(tr("Group all loaded messages, or only those that match the filter and time range"));
    m_banner->setObjectName(u"groupsBanner"_s);
    m_banner->hide();
    m_empty->setObjectName(u"groupsEmpty"_s);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(12);
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    (new QVBoxLayout(m_table->viewport()))->addWidget(m_empty);
    m_amount->setObjectName(u"groupsAmount"_s);
    m_amount->setAccessibleName(tr("Summary of failure causes"));
    auto *menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    menu->addActions({m_filter, m_select, m_note});
    menu->addSeparator();
    menu->addActions({m_common, m_commonOfSelected});
    auto *actions = new QToolButton(this);
    actions->setObjectName(u"groupsActions"_s);
    actions->setText(tr("&Actions"));
    actions->setAccessibleName(tr("Failure cause actions"));
    actions->setMenu(menu);
    actions->setPopupMode(QToolButton::InstantPopup);
    actions->setToolButtonStyle(Qt::ToolButtonTextOnly);
    actions->setFocusPolicy(Qt::StrongFocus);
    auto *above = new QHBoxLayout;
    above->setContentsMargins(8, 4, 8, 4);
    above->setSpacing(8);
    above->addWidget(m_choice);
    above->addWidget(m_of);
    above->addWidget(m_amount, 1);
    above->addWidget(actions);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(above);
    column->addWidget(m_banner);
    column->addWidget(m_table, 1);
}

void GroupsPane::buildTable()
{
    m_table->setObjectName(u"groupsTable"_s);
    m_table->setAccessibleName(tr("Failure causes"));
    m_table->setModel(m_rows);
    m_table->setItemDelegate(m_delegate);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEditTriggers(QAbstractItemView::EditKeyPressed);
    m_table->setAlternatingRowColors(true);
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addActions({m_filter, m_select, m_note, m_common, m_commonOfSelected});
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setSortIndicator(GroupRows::Count, Qt::DescendingOrder);
    m_table->setSortingEnabled(true);
    m_table->installEventFilter(this);
    setColumns();
}

void GroupsPane::setColumns()
{
    QHeaderView *header = m_table->horizontalHeader();
    const int wide = m_table->fontMetrics().averageCharWidth();
    m_table->verticalHeader()->setDefaultSectionSize(m_table->fontMetrics().height() + 8);
    constexpr std::array widths{std::pair(GroupRows::Value, 42),    std::pair(GroupRows::Count, 11),
                                std::pair(GroupRows::Share, 11),    std::pair(GroupRows::FirstSeen, 13),
                                std::pair(GroupRows::LastSeen, 13), std::pair(GroupRows::OverTime, 18),
                                std::pair(GroupRows::Note, 24)};
    for (const auto &[column, characters] : widths)
        header->resizeSection(column, wide * characters);
    header->setMinimumSectionSize(wide * 4);
    header->setStretchLastSection(true);
}

void GroupsPane::setLetters(LetterTableModel *letters)
{
    m_letters = letters;
    m_rows->setLetters(letters);
    reflect();
}

void GroupsPane::applyChoice()
{
    m_settings.setValue(byKey, m_choice->state());
    if (const auto &by = m_choice->groupBy()) {
        m_rows->setGroupBy(*by);
        Q_EMIT groupByChanged();
    }
    m_rows->setActive(isVisible() && m_choice->groupBy());
    reflect();
}

void GroupsPane::reflect()
{
    const bool readable = m_choice->groupBy().has_value();
    const bool empty = !readable || m_rows->rowCount() == 0;
    if (empty)
        m_empty->setText(emptyText());
    m_empty->setVisible(empty);
    m_table->setEnabled(readable);
    m_amount->setText(empty ? QString() : grouptexts::amount(m_rows->groups()));
    if (!m_table->currentIndex().isValid() && m_rows->rowCount() > 0)
        m_table->selectionModel()->setCurrentIndex(m_rows->index(0, 0),
                                                   QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    reflectRow();
}

void GroupsPane::reflectRow()
{
    const bool has = m_choice->groupBy() && m_rows->group(m_table->currentIndex().row());
    for (QAction *action : {m_filter, m_select, m_common, m_note})
        action->setEnabled(has);
    m_commonOfSelected->setEnabled(m_letters != nullptr);
}

QString GroupsPane::emptyText() const
{
    if (!m_letters)
        return tr("Connect to a broker to see why messages failed.");
    if (m_choice->isWrong())
        return tr("Invalid path. Enter a JSON Pointer (/customer/country) or a JSONPath ($.items[0].sku).");
    if (!m_choice->groupBy())
        return tr("Enter a payload field to group by, such as /customer/country.");
    if (m_rows->isBusy())
        return tr("Grouping…");
    if (m_letters->total() > 0)
        return tr("No messages match the filter.");
    return tr("No dead letters in the list. Failure causes appear here, most frequent first.");
}

void GroupsPane::filterBy(bool select)
{
    const LetterGroup *group = m_rows->group(m_table->currentIndex().row());
    if (!group || !m_choice->groupBy())
        return;
    const auto clause = searchline::ofGroup(m_rows->groups(), group->value);
    if (!clause) {
        m_banner->show(Banner::Kind::Info,
                       {tr("This row cannot be expressed as a filter."),
                        tr("Group by another field, or use “Find common fields”.")});
        return;
    }
    if (!clause->isExact && select) {
        m_banner->show(Banner::Kind::Info,
                       {tr("Nothing was selected: some messages have multiple values in this field, and the filter "
                           "cannot exclude them."),
                        tr("Use “Filter to these messages”, then select messages in the list.")});
        return;
    }
    if (clause->isExact)
        m_banner->dismiss();
    else
        m_banner->show(Banner::Kind::Info,
                       {tr("The list also includes messages in which this is one of multiple values."), {}});
    Q_EMIT filterRequested(clause->line, select);
}

void GroupsPane::askAboutGroup()
{
    const LetterGroup *group = m_rows->group(m_table->currentIndex().row());
    if (!group)
        return;
    const GroupBy &by = m_rows->groups().by;
    openCommon({.letters = m_rows->snapshot(), .group = LettersOfGroup{.by = by, .key = group->value.key}},
               grouptexts::value(by, group->value));
}

void GroupsPane::askAboutSelected(LetterList letters)
{
    if (letters.empty()) {
        m_banner->show(Banner::Kind::Info, {tr("No messages selected."), tr("Select messages in the list first.")});
        return;
    }
    openCommon({.letters = m_rows->snapshot(), .group = std::move(letters)}, tr("Selected messages"));
}

void GroupsPane::openCommon(CommonQuestion question, const QString &title)
{
    delete m_dialog;
    m_dialog = new CommonDialog(title, this);
    connect(m_dialog, &CommonDialog::filterRequested, this,
            [this](const QString &clause) { Q_EMIT filterRequested(clause, false); });
    m_dialog->ask(std::move(question));
    m_dialog->show();
}

void GroupsPane::showNotesError(const Error &error)
{
    const QString what
        = error.code == u"notes-unreadable"_s ? tr("Could not load the notes.") : tr("Could not save the note.");
    m_banner->show(Banner::Kind::Error,
                   {error.serverText.isEmpty() ? what : what + u' ' + visible(error.serverText),
                    tr("Your text is kept until you quit. Saving is retried with the next note.")});
}

void GroupsPane::showNotesAside(const QString &name)
{
    m_banner->show(Banner::Kind::Warning,
                   {tr("The notes file is damaged and was renamed. New notes are saved to a new file."),
                    tr("Damaged file: %1", "a file").arg(visible(name))});
}

void GroupsPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_rows->setActive(m_choice->groupBy().has_value());
    m_clock.start();
}

void GroupsPane::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_rows->setActive(false);
    m_clock.stop();
}

bool GroupsPane::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            filterBy(false);
            return true;
        }
        if (key == Qt::Key_F2 && m_note->isEnabled()) {
            m_note->trigger(); // whichever column is the current one
            return true;
        }
    }
    if (watched == m_table && (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange))
        setColumns();
    return QWidget::eventFilter(watched, event);
}

} // namespace dlo
