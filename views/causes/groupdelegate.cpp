// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/groupdelegate.h"

#include "session/groupnotesfile.h"
#include "views/common/icons.h"
#include "views/causes/grouprows.h"

#include <QApplication>
#include <QLineEdit>
#include <QPainter>
#include <QStyle>
#include <QTableView>

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype longestCell = 1000; // what can be seen of one line, with room to spare

QPalette::ColorGroup groupOf(const QStyleOptionViewItem &option)
{
    if (!(option.state & QStyle::State_Enabled))
        return QPalette::Disabled;
    return option.state & QStyle::State_Active ? QPalette::Active : QPalette::Inactive;
}

QColor textColour(const QStyleOptionViewItem &option)
{
    const bool selected = option.state & QStyle::State_Selected;
    return option.palette.color(groupOf(option), selected ? QPalette::HighlightedText : QPalette::Text);
}

} // namespace

GroupDelegate::GroupDelegate(QObject *parent)
    : QStyledItemDelegate(parent)
    , m_noteIcon(lineIcon(QStringLiteral("edit")))
{ }

bool GroupDelegate::marksNote(const QTableView &table, const QModelIndex &index)
{
    return index.column() == GroupRows::Value && table.isColumnHidden(GroupRows::Note)
        && !index.siblingAtColumn(GroupRows::Note).data().toString().isEmpty();
}

QPolygonF GroupDelegate::sparkline(const QList<double> &counts, const QRectF &into)
{
    const double largest = counts.isEmpty() ? 0 : *std::ranges::max_element(counts);
    QPolygonF line;
    if (largest <= 0 || into.isEmpty())
        return line;
    line.reserve(counts.size());
    const double step = into.width() / double(std::max<qsizetype>(counts.size() - 1, 1));
    for (qsizetype i = 0; i < counts.size(); ++i)
        line.append({into.left() + double(i) * step, into.bottom() - counts[i] / largest * into.height()});
    return line;
}

void GroupDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    option->text = option->text.left(longestCell);
    if (index.column() != GroupRows::Value)
        option->features &= ~QStyleOptionViewItem::WrapText;
    if (const auto *table = qobject_cast<const QTableView *>(option->widget); table && marksNote(*table, index)) {
        option->icon = m_noteIcon;
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->decorationSize = {option->fontMetrics.height(), option->fontMetrics.height()};
    }
    if (index.column() == GroupRows::Count || index.column() == GroupRows::Share)
        option->textElideMode = Qt::ElideNone; // a cut figure is another figure
}

void GroupDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (index.column() != GroupRows::Share && index.column() != GroupRows::OverTime) {
        QStyledItemDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    const QString text = cell.text;
    cell.text.clear();
    const QStyle *style = option.widget ? option.widget->style() : QApplication::style();
    style->drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);
    painter->save();
    if (index.column() == GroupRows::Share) {
        paintShare(painter, cell, index.data(GroupRows::ShareRole).toDouble());
        painter->setPen(textColour(cell));
        painter->drawText(cell.rect.adjusted(4, 0, -4, 0),
                          int(QStyle::visualAlignment(cell.direction, Qt::AlignRight) | Qt::AlignVCenter), text);
    } else {
        paintSparkline(painter, cell, index.data(GroupRows::SparklineRole).value<QList<double>>());
    }
    painter->restore();
}

//! Below the figure, so that the figure is as easy to read as any.
void GroupDelegate::paintShare(QPainter *painter, const QStyleOptionViewItem &option, double share)
{
    const QRect inner = option.rect.adjusted(4, 3, -4, -3);
    const int height = std::max(2, option.fontMetrics.height() / 6);
    const QRect track(inner.left(), inner.bottom() - height + 1, inner.width(), height);
    QColor colour = textColour(option);
    colour.setAlphaF(0.2F);
    painter->fillRect(track, colour);
    const int width = share > 0 ? std::max(1, int(double(track.width()) * share)) : 0;
    const QRect bar = QStyle::visualRect(option.direction, track, QRect(track.topLeft(), QSize(width, height)));
    const bool selected = option.state & QStyle::State_Selected;
    painter->fillRect(
        bar, option.palette.color(groupOf(option), selected ? QPalette::HighlightedText : QPalette::Highlight));
}

//! Time runs from left to right in every language, as in the chart.
void GroupDelegate::paintSparkline(QPainter *painter, const QStyleOptionViewItem &option, const QList<double> &counts)
{
    painter->setRenderHint(QPainter::Antialiasing);
    QColor faint = textColour(option);
    faint.setAlphaF(0.75F);
    painter->setPen(QPen(faint, std::max(1.2, option.fontMetrics.height() / 14.0)));
    painter->drawPolyline(sparkline(counts, QRectF(option.rect).adjusted(4, 4, -4, -4)));
}

QWidget *GroupDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem & /*option*/,
                                     const QModelIndex & /*index*/) const
{
    auto *editor = new QLineEdit(parent);
    editor->setObjectName(QStringLiteral("groupNoteEditor"));
    editor->setMaxLength(int(CauseNote::longestText));
    editor->setAccessibleName(tr("Note"));
    editor->setFrame(false);
    editor->setAutoFillBackground(true);
    return editor;
}

} // namespace dlo
