// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findtable.h"

#include "base/core/displaytime.h"
#include "views/common/pill.h"
#include "views/common/plaintextdelegate.h"
#include "views/common/pointerhold.h"
#include "views/common/rowtable.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QRect expandArrowRect(const QRect &cell, Qt::LayoutDirection direction)
{
    return QStyle::alignedRect(direction, Qt::AlignTrailing, {cell.height(), cell.height()}, cell);
}

class FindDelegate final : public PlainTextDelegate
{
public:
    FindDelegate(const FindModel &model, QObject *parent)
        : PlainTextDelegate(parent)
        , m_model(model)
    { }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        PlainTextDelegate::paint(painter, option, index);
        painter->save();
        if (index.column() == FindModel::StateColumn) {
            const int padding = style::cellPadding(option.font);
            painter->setFont(option.font);
            pill::paint(*painter, option.rect.adjusted(padding, 0, -padding, 0), index.data().toString(),
                        pill::Tone(index.data(FindModel::toneRole).toInt()), option.palette);
        } else if (index.column() == FindModel::NameColumn && m_model.canExpand(index.row())) {
            QStyleOptionViewItem arrow = option;
            arrow.rect = expandArrowRect(option.rect, option.direction);
            arrow.state = QStyle::State_Enabled | QStyle::State_Children;
            arrow.state.setFlag(QStyle::State_Open, m_model.isExpanded(index.row()));
            option.widget->style()->drawPrimitive(QStyle::PE_IndicatorBranch, &arrow, painter, option.widget);
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        if (index.column() != FindModel::StateColumn)
            return PlainTextDelegate::sizeHint(option, index);
        return pill::size(index.data().toString(), option.font) + QSize(2 * style::cellPadding(option.font), 0);
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        if (index.column() == FindModel::StateColumn)
            return;
        PlainTextDelegate::initStyleOption(option, index);
        if (index.column() == FindModel::NameColumn || index.column() == FindModel::WhereColumn)
            option->textElideMode = Qt::ElideMiddle;
        if (index.column() == FindModel::NameColumn && m_model.isChild(index.row())) {
            option->text.prepend(u'\u2003');
            option->palette.setColor(QPalette::Text, colours::muted(option->palette));
        }
    }

private:
    const FindModel &m_model;
};

} // namespace

FindTable::FindTable(FindModel &model, QWidget *parent)
    : QTableView(parent)
    , m_model(model)
    , m_hold(new PointerHold(this))
{
    setObjectName(u"findTable"_s);
    setAccessibleName(tr("Search results"));
    setModel(&model);
    setItemDelegate(new FindDelegate(model, this));
    setItemDelegateForColumn(FindModel::WhenColumn,
                             new PlainTextDelegate(this, PlainTextDelegate::ToolTips::EscapedByModel));
    setUpPageTable(this);
    setEditTriggers(NoEditTriggers);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setResizeContentsPrecision(30);
    // With the table's selection model, the header would visit every selected row when it paints.
    horizontalHeader()->setSelectionModel(new QItemSelectionModel(&model, this));

    QAction *copy = addAction(tr("&Copy"), QKeySequence::Copy, this, &FindTable::copySelection);
    copy->setShortcutContext(Qt::WidgetShortcut);
    connect(this, &QTableView::doubleClicked, this, [this] {
        if (!m_isArrowPressed)
            openCurrent();
    });
    connect(m_hold, &PointerHold::heldChanged, &model, &FindModel::setOrderHeld);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&model, &FindModel::updated, this, [this, wasEmpty = true] mutable {
        if (std::exchange(wasEmpty, m_model.rowCount() == 0) || !m_hold->isHeld())
            fitColumns();
        // Until the user selects a row, Enter opens the best match.
        if (!selectionModel()->hasSelection()) {
            setAutoScroll(false);
            selectionModel()->setCurrentIndex(m_model.index(0, 0), QItemSelectionModel::NoUpdate);
            setAutoScroll(true);
        }
    });
}

//! Each column has a usual share of the width, so that arriving results seldom move it.
void FindTable::fitColumns()
{
    const bool isList = m_model.results().isList;
    const auto fit = [this](FindModel::Column column, int usualPercent, int maxPercent) {
        const int spare = column == FindModel::NameColumn ? style::pageRowHeight(font()) : style::gap;
        const int content = std::max(sizeHintForColumn(column) + spare, horizontalHeader()->sectionSizeHint(column));
        setColumnWidth(column, std::clamp(content, width() * usualPercent / 100, width() * maxPercent / 100));
    };
    horizontalHeader()->setVisible(m_model.rowCount() > 0);
    setColumnHidden(FindModel::MatchColumn, isList);
    fit(FindModel::NameColumn, 12, isList ? 28 : 16);
    fit(FindModel::StateColumn, isList ? 16 : 12, 20);
    if (!isList)
        fit(FindModel::MatchColumn, 18, 24);
    fit(FindModel::WhereColumn, isList ? 24 : 18, isList ? 28 : 20);
    fit(FindModel::WhenColumn, isList ? 11 : 8, 12);
}

FindLines::Ranges FindTable::selectedLines() const
{
    FindLines::Ranges ranges;
    const int last = int(m_model.lines()->lines.size()) - 1;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        if (range.isValid() && range.left() == 0)
            ranges.emplace_back(range.top(), std::min(range.bottom(), last));
    }
    return ranges;
}

void FindTable::openCurrent()
{
    const int line = currentIndex().row();
    if (line < 0)
        return;
    if (m_model.canExpand(line))
        m_model.setExpanded(line, !m_model.isExpanded(line));
    else if (const FindRow row = m_model.lines()->at(line); row.hit())
        Q_EMIT hitOpened(*row.hit());
}

void FindTable::copySelection()
{
    FindLines::Ranges selection = selectedLines();
    if (selection.empty())
        selection.emplace_back(0, m_model.rowCount() - 1);
    m_copy.start(
        this, [lines = m_model.lines(), selection] { return FindModel::toText(*lines, selection); },
        [](const QString &text) {
            if (!text.isEmpty())
                QGuiApplication::clipboard()->setText(text);
        });
}

void FindTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        openCurrent();
    else
        QTableView::keyPressEvent(event);
}

void FindTable::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex cell = indexAt(event->pos()).siblingAtColumn(FindModel::NameColumn);
    m_isArrowPressed = event->button() == Qt::LeftButton && m_model.canExpand(cell.row())
        && expandArrowRect(visualRect(cell), layoutDirection()).contains(event->pos());
    if (m_isArrowPressed)
        m_model.setExpanded(cell.row(), !m_model.isExpanded(cell.row()));
    QTableView::mousePressEvent(event);
}

void FindTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

void FindTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        verticalHeader()->setDefaultSectionSize(style::pageRowHeight(font()));
        fitColumns();
    }
}

} // namespace dlo
