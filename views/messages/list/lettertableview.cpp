// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/lettertableview.h"

#include "messages/list/lettertablemodel.h"
#include "views/common/rowtable.h"
#include "views/messages/list/lettercelldelegate.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/wideselection.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

// Keys are remembered over a reset of the model; with more rows than this selected, only the current one is.
constexpr int mostRemembered = 2000;

} // namespace

LetterTableView::LetterTableView(QWidget *parent)
    : QTableView(parent)
    , m_columns(new LetterColumns(this))
{
    setObjectName(u"letterTable"_s);
    setAccessibleName(tr("Dead letters"));
    setItemDelegate(new LetterCellDelegate(*m_columns, this));
    setUpRowTable(this);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    setFrameShape(QFrame::NoFrame);
    setCornerButtonEnabled(false);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setMinimumSectionSize(1);
    verticalHeader()->setDefaultSectionSize(style::pageRowHeight(font()));

    // QTableView repaints every cell when the row count changes, which is most of the window's work during a long load.
    disconnect(verticalHeader(), &QHeaderView::sectionCountChanged, this, nullptr);
    connect(verticalHeader(), &QHeaderView::sectionCountChanged, this, [this](int before, int after) {
        if (std::exchange(m_insertsBelowView, false) && after > before)
            updateGeometries();
        else
            rowCountChanged(before, after);
    });
    connect(m_columns, &LetterColumns::changed, this, &LetterTableView::columnsChanged);
}

void LetterTableView::setLetters(LetterTableModel *letters)
{
    if (m_letters == letters)
        return;
    if (m_letters)
        m_letters->disconnect(this);
    QItemSelectionModel *former = selectionModel();
    m_columns->leaveLetters();
    setSortingEnabled(false);
    m_letters = letters;
    m_columns->setLetters(letters);
    delete m_wide;
    m_wide = letters ? new WideSelection(*letters, *this) : nullptr;
    setModel(letters);
    delete former; // setModel() leaves the former one behind; it belongs to this view alone
    if (!letters)
        return;
    // All rows are equally high: the header need not go through a million of them to see which one went where.
    disconnect(letters, &QAbstractItemModel::layoutAboutToBeChanged, verticalHeader(), nullptr);
    disconnect(letters, &QAbstractItemModel::layoutChanged, verticalHeader(), nullptr);
    // With the table's selection, the header would ask every row whether a whole column is selected, at each painting.
    horizontalHeader()->setSelectionModel(new QItemSelectionModel(letters, selectionModel()));
    m_columns->apply();
    setSortingEnabled(true);
    connect(m_wide, &WideSelection::dropped, this, [this] {
        selectionChanged({}, {});
        Q_EMIT selectionDropped();
    });
    connect(letters, &QAbstractItemModel::modelAboutToBeReset, this, &LetterTableView::rememberSelection);
    connect(letters, &QAbstractItemModel::modelReset, this, &LetterTableView::recallSelection);
    connect(letters, &QAbstractItemModel::rowsRemoved, this, &LetterTableView::selectSuccessor);
    connect(letters, &QAbstractItemModel::rowsAboutToBeInserted, this, &LetterTableView::markTop);
    connect(letters, &QAbstractItemModel::rowsAboutToBeInserted, this, [this](const QModelIndex &, int first) {
        const int rowsInView = viewport()->height() / verticalHeader()->defaultSectionSize() + 1;
        m_insertsBelowView = first > verticalScrollBar()->value() + rowsInView;
    });
    connect(letters, &QAbstractItemModel::rowsAboutToBeRemoved, this, &LetterTableView::markTop);
    connect(letters, &QAbstractItemModel::layoutAboutToBeChanged, this, &LetterTableView::markTop);
    connect(letters, &LetterTableModel::totalChanged, this, &LetterTableView::keepTop);
}

//! Who has not scrolled sees new letters come in on top. The mark lasts for one turn of the event loop, so that another
//! sort or filter is not followed.
void LetterTableView::markTop()
{
    if (m_top.isValid() || verticalScrollBar()->value() == 0)
        return;
    m_top = m_letters->index(verticalScrollBar()->value(), 0);
    QTimer::singleShot(0, this, [this] { m_top = QPersistentModelIndex(); });
}

void LetterTableView::keepTop()
{
    if (const auto top = std::exchange(m_top, {}); top.isValid()) {
        updateGeometries(); // the range of the bar
        verticalScrollBar()->setValue(top.row());
    }
}

int LetterTableView::selectedCount() const
{
    if (!selectionModel())
        return 0;
    int count = 0;
    for (const QItemSelectionRange &range : selectionModel()->selection())
        count += range.left() == 0 ? range.height() : 0;
    return count;
}

LetterList LetterTableView::selectedLetters() const
{
    if (!selectionModel() || !m_letters)
        return {};
    return {m_letters->store().entries(), m_letters->storeRows(selectionModel()->selection())};
}

LetterList LetterTableView::shownLetters() const
{
    return m_letters ? LetterList(m_letters->store().entries(), m_letters->storeRows()) : LetterList();
}

void LetterTableView::rememberSelection()
{
    m_remembered.clear();
    m_rememberedCurrent.clear();
    if (const auto current = m_letters->letter(currentIndex().row()))
        m_rememberedCurrent.append(current->key());
    if (selectedCount() > mostRemembered)
        return;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row) {
            if (const auto letter = m_letters->letter(row))
                m_remembered.append(letter->key());
        }
    }
}

void LetterTableView::recallSelection()
{
    QItemSelection selection;
    for (const LetterKey &key : std::as_const(m_remembered)) {
        if (const int row = m_letters->rowOf(key); row >= 0)
            selection.select(m_letters->index(row, 0), m_letters->index(row, m_letters->columnCount() - 1));
    }
    for (const LetterKey &key : std::as_const(m_rememberedCurrent)) {
        if (const int row = m_letters->rowOf(key); row >= 0) {
            selectionModel()->setCurrentIndex(m_letters->index(row, 0), QItemSelectionModel::NoUpdate);
            scrollTo(currentIndex());
        }
    }
    selectionModel()->select(selection, QItemSelectionModel::Select);
    m_remembered.clear();
    m_rememberedCurrent.clear();
    Q_EMIT selectionMoved();
}

void LetterTableView::rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last)
{
    const int current = currentIndex().row();
    m_successor = current >= first && current <= last ? first : -1;
    QTableView::rowsAboutToBeRemoved(parent, first, last);
}

// Left alone, Qt would go to the row above and select nothing; in triage the next letter is the one below. That is so
// for what was removed here. A letter that somebody else took leaves nothing selected: the next key must not meet
// another letter unasked.
void LetterTableView::selectSuccessor()
{
    if (m_successor >= 0 && m_letters->isUpdating() && !selectionModel()->hasSelection()) {
        m_successor = -1;
        m_vanished = true;
        selectionModel()->clearCurrentIndex();
        Q_EMIT selectionMoved();
        return;
    }
    if (m_successor >= 0 && m_letters->rowCount() > 0 && !selectionModel()->hasSelection()) {
        const QModelIndex next = m_letters->index(qMin(m_successor, m_letters->rowCount() - 1), 0);
        selectionModel()->setCurrentIndex(next, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    m_successor = -1;
    Q_EMIT selectionMoved();
}

void LetterTableView::keyboardSearch(const QString &) { }

bool LetterTableView::walk(int key, Qt::KeyboardModifiers modifiers)
{
    const int rows = model() ? model()->rowCount() : 0;
    int to = currentIndex().row();
    // The focus makes the first row the current one without selecting it: the first key selects it.
    const int step = to >= 0 && selectionModel()->hasSelection() ? 1 : 0;
    switch (key) {
    case Qt::Key_J:
        to = qMin(qMax(to, 0) + step, rows - 1);
        break;
    case Qt::Key_K:
        to = qMax(to - step, 0);
        break;
    case Qt::Key_Home:
        to = 0;
        break;
    case Qt::Key_End:
        to = rows - 1;
        break;
    default:
        return false;
    }
    if (rows > 0) {
        const bool extend = modifiers & Qt::ShiftModifier;
        const QModelIndex target = model()->index(to, qMax(0, currentIndex().column()));
        if (extend) {
            const int anchor = qMax(0, currentIndex().row());
            const QItemSelection span(model()->index(qMin(anchor, to), 0),
                                      model()->index(qMax(anchor, to), model()->columnCount() - 1));
            selectionModel()->select(span, QItemSelectionModel::Select);
            selectionModel()->setCurrentIndex(target, QItemSelectionModel::NoUpdate);
        } else {
            selectionModel()->setCurrentIndex(target, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        }
        scrollTo(target);
    }
    return true;
}

bool LetterTableView::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && !static_cast<QKeyEvent *>(event)->isAutoRepeat())
        Q_EMIT shortcutPending();
    return QTableView::event(event);
}

void LetterTableView::keyPressEvent(QKeyEvent *event)
{
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    const bool letterKey = modifiers == Qt::NoModifier || modifiers == Qt::ShiftModifier;
    if (letterKey && walk(event->key(), modifiers))
        return event->accept();
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enter && modifiers == Qt::NoModifier)
        return Q_EMIT editRequested();
    if (event->text() == u"/"_s)
        return Q_EMIT filterRequested();
    QTableView::keyPressEvent(event);
}

void LetterTableView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    m_columns->arrange();
}

void LetterTableView::mouseDoubleClickEvent(QMouseEvent *event)
{
    QTableView::mouseDoubleClickEvent(event);
    if (indexAt(event->position().toPoint()).isValid())
        Q_EMIT editRequested();
}

void LetterTableView::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        verticalHeader()->setDefaultSectionSize(style::pageRowHeight(font()));
        m_columns->fitHeaders();
    }
}

void LetterTableView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    Q_EMIT selectionMoved();
}

void LetterTableView::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    if (!selected.isEmpty())
        m_vanished = false;
    if (m_letters)
        m_letters->setShowsEarly(selectedCount() <= 1);
    Q_EMIT selectionMoved();
}

} // namespace dlo
