// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/headersview.h"

#include "messages/list/headersmodel.h"
#include "views/common/badge.h"
#include "views/common/colours.h"
#include "views/common/text/headersentences.h"
#include "views/common/plainlabel.h"
#include "views/common/visiblelines.h"
#include "views/editor/payload/headerdelegate.h"
#include "views/common/rowtable.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QAction>
#include <QEvent>
#include <QFontDatabase>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QToolButton>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeySequence>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

HeadersView::HeadersView(QWidget *parent)
    : QWidget(parent)
    , m_model(new HeadersModel(this))
    , m_delegate(new HeaderDelegate(m_model, this))
    , m_bar(namedWidget<QWidget>("headersBar", this))
    , m_revertButton(new QToolButton(this))
    , m_pages(new QStackedWidget(this))
    , m_table(namedWidget<QTableView>("headersTable", tr("Headers"), this))
    , m_empty(wrappedLabel("headersEmpty", this))
    , m_value(readOnlyTextBox("headersValue"_L1, tr("Full value"), this))
    , m_edited(namedWidget<Badge>("headersEdited", this))
    , m_problem(wrappedLabel("headersProblem", this))
    , m_status(wrappedLabel("headersStatus", this))
{
    onEvent(this, QEvent::PaletteChange, [this] { reflectStatus(); });
    makeActions();
    buildLayout();
    connect(m_model, &HeadersModel::changed, this, &HeadersView::onModelChanged);
    connect(m_model, &QAbstractItemModel::modelReset, this, &HeadersView::reflect);
    connect(m_model, &QAbstractItemModel::dataChanged, this, [this] {
        reflectValue();
        reflectStatus();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, [this] {
        m_refused.clear();
        reflectStatus();
        reflectValue();
        updateActions();
    });
    connect(m_delegate, &HeaderDelegate::refused, this, [this](const QString &why) {
        m_refused = why;
        reflectStatus();
    });
    connect(m_delegate, &HeaderDelegate::opened, this, [this] {
        m_refused.clear();
        reflectStatus();
    });
    reflect();
}

void HeadersView::buildBar()
{
    auto *row = innerRow(m_bar, 2);
    const auto addButton = [&](QAction *action) {
        auto *button = new QToolButton(m_bar);
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
        if (action)
            button->setDefaultAction(action);
        button->setToolButtonStyle(Qt::ToolButtonTextOnly);
        row->addWidget(button);
        return button;
    };
    for (auto *action : {m_add, m_remove, m_duplicate})
        addButton(action);
    for (auto *action : {m_up, m_down}) { // arrows keep the bar narrow
        auto *button = addButton(action);
        button->setToolButtonStyle(Qt::ToolButtonIconOnly);
        button->setArrowType(action == m_up ? Qt::UpArrow : Qt::DownArrow);
        button->setAccessibleName(action->iconText());
    }
    auto *value = addButton(nullptr);
    value->setObjectName("headersValueMenu"_L1);
    value->setText(tr("Value"));
    value->setToolTip(tr("More actions for the selected header's value"));
    value->setPopupMode(QToolButton::InstantPopup);
    auto *menu = new QMenu(value);
    menu->addActions({m_null, m_bytes, m_copy, m_revertCurrent});
    value->setMenu(menu);
    row->addStretch(1);
    m_revertButton->setAutoRaise(true);
    m_revertButton->setFocusPolicy(Qt::TabFocus);
    m_revertButton->setDefaultAction(m_revert);
    m_revertButton->setToolButtonStyle(Qt::ToolButtonTextOnly);
}

void HeadersView::buildTable()
{
    m_table->setModel(m_model);
    m_table->setItemDelegate(m_delegate);
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->horizontalHeader()->resizeSection(HeadersModel::Name, 170);
    m_table->horizontalHeader()->resizeSection(HeadersModel::Type, 90);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    setUpRowTable(m_table);
    m_table->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->installEventFilter(this);
}

void HeadersView::buildLayout()
{
    buildBar();
    buildTable();
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(24);
    m_value->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_value->setTabStopDistance(4 * m_value->fontMetrics().horizontalAdvance(u' '));
    m_value->setMaximumHeight(7 * m_value->fontMetrics().lineSpacing());
    m_pages->addWidget(m_empty);
    m_pages->addWidget(m_table);

    auto *statusRow = nestedRow(8);
    statusRow->addWidget(m_edited, 0, Qt::AlignTop);
    statusRow->addWidget(m_status, 1);
    statusRow->addWidget(m_revertButton, 0, Qt::AlignTop);
    auto *column = paddedColumn(this, {0, 3, 0, 0}, 6);
    column->addWidget(m_bar);
    column->addWidget(m_pages, 1);
    column->addWidget(m_value);
    column->addWidget(m_problem);
    column->addLayout(statusRow);
}

void HeadersView::showHeaders(const std::vector<Header> &own, const std::optional<std::vector<Header>> &edited)
{
    m_refused.clear();
    {
        const QSignalBlocker quiet(this); // nobody edited anything
        m_model->setHeaders(own, edited);
    }
    if (m_model->rowCount() > 0)
        m_table->setCurrentIndex(m_model->index(0, HeadersModel::Value));
    reflect();
}

void HeadersView::updateOwn(const std::vector<Header> &own)
{
    if (own != m_model->own())
        showHeaders(own, edited());
}

void HeadersView::setRules(const HeaderRules &rules)
{
    if (rules == m_model->rules())
        return;
    m_model->setRules(rules);
    reflect();
}

void HeadersView::setBlocked(const QString &why)
{
    if (why == m_blocked)
        return;
    m_blocked = why;
    reflect();
}

bool HeadersView::isEdited() const
{
    return m_model->isEdited();
}

std::optional<std::vector<Header>> HeadersView::edited() const
{
    return m_model->isEdited() ? std::optional(m_model->headers()) : std::nullopt;
}

QString HeadersView::whyNotSendable() const
{
    return m_problems.empty() ? QString() : sentences::headerProblem(m_problems.front(), m_model->headers());
}

void HeadersView::goToProblem()
{
    if (!m_problems.empty() && m_problems.front().row >= 0)
        m_table->setCurrentIndex(m_model->index(m_problems.front().row, HeadersModel::Value));
    m_table->setFocus(Qt::OtherFocusReason);
}

bool HeadersView::commit()
{
    m_delegate->commit();
    return !m_delegate->isEditing();
}

void HeadersView::onModelChanged()
{
    m_refused.clear();
    reflect();
    Q_EMIT changed();
}

//! Everything but the model itself.
void HeadersView::reflect()
{
    m_problems = headerrules::problems(m_model->rules(), m_model->headers(), m_model->own());
    QSet<int> wrong;
    for (const auto &problem : m_problems)
        wrong.insert(problem.row);
    m_delegate->setProblemRows(wrong);
    m_table->viewport()->update();
    reflectEditable();
    reflectValue();
    reflectStatus();
    updateActions();
}

void HeadersView::reflectEditable()
{
    const bool carried = m_model->rules().carried;
    const bool editable = carried && m_blocked.isEmpty();
    if (!editable) {
        m_delegate->commit(); // what was typed before
        m_delegate->close();
    }
    m_model->setEditable(editable);
    m_bar->setVisible(carried);
    const bool any = m_model->rowCount() > 0;
    m_empty->setText(carried ? tr("This message has no headers. Choose “Add” to create one.")
                             : tr("This broker does not support headers."));
    m_pages->setCurrentWidget(any ? static_cast<QWidget *>(m_table) : m_empty);
}

//! A value that does not fit in its cell, or has lines, can be read as a whole below the table.
void HeadersView::reflectValue()
{
    constexpr qsizetype fits = 48; // characters of a cell
    constexpr qsizetype most = qsizetype(256) * 1024;
    const int row = currentRow();
    const auto value = row >= 0 ? m_model->header(row).value : std::nullopt;
    const bool isShown = value && (value->size() > fits || value->contains('\n'));
    m_value->setVisible(isShown);
    if (!isShown)
        return;
    const auto part = value->left(most);
    auto text
        = m_model->isShownAsBytes(row) ? QString::fromLatin1(part.toHex(' ')) : visibleLines(QString::fromUtf8(part));
    if (value->size() > most)
        text += u'\n' + tr("… and %Ln more byte(s)", nullptr, int(value->size() - most));
    if (text != m_value->toPlainText())
        m_value->setPlainText(text);
}

QString HeadersView::summary() const
{
    const int count = m_model->rowCount();
    QStringList parts{tr("%Ln header(s)", nullptr, count)};
    if (const auto changes = sentences::headerSummary(m_model->difference()); !changes.isEmpty())
        parts.append(changes);
    int behind = 0;
    for (int row = 0; row < count; ++row)
        behind += m_model->isReserved(row) ? 1 : 0;
    if (behind > 0)
        parts.append(tr("%Ln set by the broker and not sent", "headers", behind));
    return parts.join(u" · "_s);
}

void HeadersView::reflectStatus()
{
    const bool isEdited = m_model->isEdited();
    if (isEdited)
        m_edited->show(colours::State::Info, tr("edited"));
    else
        m_edited->hide();
    m_revertButton->setVisible(isEdited);
    const auto problem = m_refused.isEmpty() ? whyNotSendable() : m_refused;
    showLine(m_problem, problem);
    setTextColour(m_problem, colours::state(colours::State::Error, palette()).text);

    const bool any = m_model->rowCount() > 0;
    QStringList lines;
    if (any || isEdited)
        lines.append(summary());
    if (any && !m_model->rules().carried && m_model->rules().neverDropped)
        lines.append(tr("This broker does not support headers, so this message cannot be republished to it."));
    else if (any && !m_model->rules().carried)
        lines.append(
            tr("Messages published to this broker carry no headers. These headers are read-only and are not sent."));
    else if (m_model->rules().carried && !m_blocked.isEmpty())
        lines.append(tr("Editing is unavailable. %1").arg(m_blocked));
    const int row = currentRow();
    const bool odd = row >= 0 && !m_model->isShownAsBytes(row) && !m_model->isEditableText(row);
    if (odd && m_model->isEditable())
        lines.append(tr("This value contains NUL characters, mixed line endings or other characters that a text editor "
                        "would change. Edit it as bytes."));
    if (row >= 0 && m_model->header(row).value && m_model->header(row).value->size() > HeadersModel::maxEdited)
        lines.append(tr("This value is too long to edit."));
    showLine(m_status, lines.join(u'\n'));
}

int HeadersView::currentRow() const
{
    const auto row = m_table->currentIndex().row();
    return row < m_model->rowCount() ? row : -1;
}

bool HeadersView::eventFilter(QObject *watched, QEvent *event)
{
    // What the editor of a cell leaves over comes here too; it is not meant for the table.
    if (watched != m_table || event->type() != QEvent::KeyPress || m_delegate->isEditing())
        return QWidget::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    if (key->key() == Qt::Key_Escape) {
        Q_EMIT leaveRequested();
        return true;
    }
    const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
    if (isEnter && key->modifiers() == Qt::NoModifier && currentRow() >= 0) {
        if (m_model->flags(m_table->currentIndex()).testFlag(Qt::ItemIsEditable))
            m_table->edit(m_table->currentIndex());
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

template <typename Slot>
QAction *HeadersView::add(const char *name, const QString &text, const QString &tip, const QKeySequence &keys,
                          Slot what)
{
    auto *action = namedAction(name, text, this);
    action->setShortcut(keys);
    action->setShortcutContext(Qt::WidgetShortcut);
    const auto shown = keys.toString(QKeySequence::NativeText);
    action->setToolTip(shown.isEmpty() ? tip : tr("%1 (%2)", "what it does, its keys").arg(tip, shown));
    connect(action, &QAction::triggered, this, what);
    m_table->addAction(action);
    return action;
}

void HeadersView::makeActions()
{
    m_add = add("headersAdd", tr("Add"), tr("Add a header below the selected one"), QKeySequence(Qt::Key_Insert),
                &HeadersView::addHeader);
    m_remove = add("headersRemove", tr("Remove"), tr("Remove the selected header"), QKeySequence(Qt::Key_Delete),
                   &HeadersView::removeHeader);
    m_duplicate = add("headersDuplicate", tr("Duplicate"), tr("Duplicate the selected header"),
                      QKeySequence(Qt::CTRL | Qt::Key_D), &HeadersView::duplicateHeader);
    m_up = add("headersUp", tr("Up"), tr("Move the selected header up"), QKeySequence(Qt::ALT | Qt::Key_Up),
               [this] { moveHeader(-1); });
    m_down = add("headersDown", tr("Down"), tr("Move the selected header down"), QKeySequence(Qt::ALT | Qt::Key_Down),
                 [this] { moveHeader(1); });
    m_null = add("headersNull", tr("Set to null"), tr("Set the value to null, which is not the same as empty"),
                 QKeySequence(Qt::CTRL | Qt::Key_Backspace), &HeadersView::toggleNull);
    m_bytes = add("headersBytes", tr("Edit as bytes"), tr("Show and edit the value as hex bytes"),
                  QKeySequence(Qt::CTRL | Qt::Key_B), &HeadersView::toggleBytes);
    m_undo = add("headersUndo", tr("Undo"), tr("Undo the last change"), QKeySequence::Undo,
                 [this] { goTo(m_model->undo()); });
    m_redo = add("headersRedo", tr("Redo"), tr("Redo the last undone change"), QKeySequence::Redo,
                 [this] { goTo(m_model->redo()); });
    m_copy = add("headersCopy", tr("Copy value"), tr("Copy the selected header's value"), QKeySequence::Copy,
                 &HeadersView::copyValue);
    m_revertCurrent = add("headersRevertCurrent", tr("Revert header"), tr("Revert the selected header to the original"),
                          QKeySequence(Qt::CTRL | Qt::Key_R), [this] { m_model->revertHeader(currentRow()); });
    m_revert = add("headersRevert", tr("Revert all"), tr("Restore the message's original headers"), QKeySequence(),
                   [this] { m_model->revertAll(); });
}

void HeadersView::updateActions()
{
    const int row = currentRow();
    const bool editable = m_model->isEditable();
    const bool any = editable && row >= 0 && !m_model->isReserved(row);
    const bool ordered = m_model->rules().ordered;
    const bool isNull = row >= 0 && !m_model->header(row).value;
    m_add->setEnabled(editable);
    m_remove->setEnabled(any);
    m_duplicate->setEnabled(any);
    m_up->setEnabled(editable && ordered && row > 0);
    m_down->setEnabled(editable && ordered && row >= 0 && row + 1 < m_model->rowCount());
    const auto unordered = tr("This broker does not preserve header order.");
    m_up->setToolTip(ordered ? tr("Move the selected header up (Alt+Up)") : unordered);
    m_down->setToolTip(ordered ? tr("Move the selected header down (Alt+Down)") : unordered);
    m_null->setText(isNull ? tr("Set to empty") : tr("Set to null"));
    m_null->setEnabled(any && (isNull || m_model->rules().nulls));
    m_null->setToolTip(m_model->rules().nulls || isNull
                           ? tr("Null means no value, which is not the same as empty (Ctrl+Backspace)")
                           : tr("This broker does not accept null header values."));
    const bool asBytes = row >= 0 && m_model->isShownAsBytes(row);
    m_bytes->setText(asBytes ? tr("Edit as text") : tr("Edit as bytes"));
    m_bytes->setEnabled(row >= 0 && !isNull && (!asBytes || m_model->isText(row)));
    m_undo->setEnabled(editable && m_model->canUndo());
    m_redo->setEnabled(editable && m_model->canRedo());
    const auto was = row >= 0 ? m_model->origin(row) : std::nullopt;
    m_revertCurrent->setEnabled(any && was && *was != m_model->header(row));
    m_revert->setEnabled(editable && m_model->isEdited());
    m_copy->setEnabled(row >= 0 && !isNull);
}

void HeadersView::goTo(int row)
{
    const int last = m_model->rowCount() - 1;
    const auto column = m_table->currentIndex().isValid() ? m_table->currentIndex().column() : int(HeadersModel::Value);
    if (last >= 0)
        m_table->setCurrentIndex(m_model->index(std::clamp(row, 0, last), column));
    updateActions();
}

void HeadersView::addHeader()
{
    const int row = m_model->rowCount() == 0 ? 0 : currentRow() + 1;
    const auto &types = m_model->rules().types;
    Header fresh;
    fresh.type = types.empty() ? QString() : types.front().name;
    fresh.value = QByteArray();
    if (!m_model->insertHeader(row, fresh))
        return;
    const auto name = m_model->index(row, HeadersModel::Name);
    m_table->setCurrentIndex(name);
    m_table->setFocus(Qt::OtherFocusReason);
    m_table->edit(name);
}

void HeadersView::removeHeader()
{
    const int row = currentRow();
    if (m_model->removeHeader(row))
        goTo(row);
}

void HeadersView::duplicateHeader()
{
    const int row = currentRow();
    if (m_model->duplicateHeader(row))
        goTo(row + 1);
}

void HeadersView::moveHeader(int by)
{
    const int row = currentRow();
    if (m_model->moveHeader(row, row + by))
        goTo(row + by);
}

void HeadersView::toggleNull()
{
    const int row = currentRow();
    if (row < 0)
        return;
    auto header = m_model->header(row);
    header.value = header.value ? std::nullopt : std::optional(QByteArray(""));
    m_model->setHeader(row, header);
}

//! Looks at the value the other way, and goes on to edit it where that is possible.
void HeadersView::toggleBytes()
{
    const int row = currentRow();
    if (row < 0)
        return;
    m_model->showAsBytes(row, !m_model->isShownAsBytes(row));
    const auto value = m_model->index(row, HeadersModel::Value);
    m_table->setCurrentIndex(value);
    m_table->setFocus(Qt::OtherFocusReason);
    reflectValue();
    updateActions();
    if (m_model->flags(value).testFlag(Qt::ItemIsEditable))
        m_table->edit(value);
}

//! As text, which is what can be pasted into a cell again; bytes as hex.
void HeadersView::copyValue()
{
    const int row = currentRow();
    if (row < 0 || !m_model->header(row).value)
        return;
    const auto &value = *m_model->header(row).value;
    QGuiApplication::clipboard()->setText(m_model->isShownAsBytes(row) ? QString::fromLatin1(value.toHex(' '))
                                                                       : QString::fromUtf8(value));
}

} // namespace dlo
