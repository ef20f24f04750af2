// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewtable.h"

#include "views/common/plaintextdelegate.h"
#include "views/common/rowtable.h"
#include "views/overview/depth/sparkline.h"
#include "triage/watch/overviewsource.h"

#include <QKeyEvent>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
int importantCount(const QList<AttentionItem> &items)
{
    return int(std::ranges::count(items, false, &AttentionItem::isMinor));
}
} // namespace

class OverviewTable::Delegate final : public PlainTextDelegate
{
public:
    explicit Delegate(OverviewTable &table)
        : PlainTextDelegate(&table, ToolTips::EscapedByModel)
        , m_table(table)
    { }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        PlainTextDelegate::paint(painter, option, index);
        if (index.column() == OverviewModel::AttentionColumn) {
            m_table.paintAttention(*painter, index.row());
        } else if (index.column() == OverviewModel::ChartColumn) {
            const EpochMs now = m_table.m_source.changes().now();
            const int height = option.fontMetrics.height();
            const QRect area(option.rect.left() + style::gap, option.rect.center().y() - height / 2,
                             option.rect.width() - 3 * style::gap, height);
            Sparkline::of(m_table.m_source.curve(m_table.m_model.at(index.row())), now - OverviewSource::curveLength,
                          now, area)
                .paint(*painter, colours::primary(option.palette));
        }
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        if (index.column() == OverviewModel::AttentionColumn)
            return;
        PlainTextDelegate::initStyleOption(option, index);
        const OverviewRow &row = m_table.m_model.at(index.row());
        const bool isGrowth = index.column() == OverviewModel::ChangeColumn && row.change.hasOpenArrivals();
        if (row.queue.isEmpty() || row.state != OverviewRow::State::Current)
            option->palette.setColor(QPalette::Text, colours::muted(option->palette));
        else if (isGrowth || (index.column() == OverviewModel::QueueColumn && row.hasNews()))
            option->font.setWeight(QFont::DemiBold);
        if (isGrowth)
            option->palette.setColor(QPalette::Text, colours::problem(option->palette));
    }

private:
    OverviewTable &m_table;
};

OverviewTable::OverviewTable(OverviewModel &model, OverviewSource &source, QWidget *parent)
    : QTableView(parent)
    , m_model(model)
    , m_source(source)
{
    setObjectName(u"overviewTable"_s);
    setAccessibleName(tr("Queues of all connections"));
    setModel(&model);
    setItemDelegate(new Delegate(*this));
    setUpPageTable(this);
    setSelectionMode(SingleSelection);
    setVerticalScrollMode(ScrollPerPixel);
    setTextElideMode(Qt::ElideMiddle);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setResizeContentsPrecision(50);
    connect(&source, &OverviewSource::curvesChanged, viewport(), qOverload<>(&QWidget::update));
    connect(this, &QTableView::clicked, this, [this](const QModelIndex &index) {
        for (int line = 0; line < lineCount(index.row()); ++line) {
            if (linkRect(index.row(), line).contains(m_releasePosition)) {
                Q_EMIT linkActivated(index.row(), line);
                return;
            }
        }
        Q_EMIT rowOpened(index.row());
    });
}

void OverviewTable::fitToContents()
{
    constexpr int maxLines = 3;
    const int unit = fontMetrics().height();
    for (int column = 0; column < OverviewModel::ChartColumn; ++column) {
        const int limit = width() / (column == OverviewModel::QueueColumn ? 4 : 7);
        const int content = std::min(std::max(sizeHintForColumn(column), 3 * unit) + unit, limit);
        setColumnWidth(column, std::max(content, horizontalHeader()->sectionSizeHint(column)));
    }
    setColumnWidth(OverviewModel::ChartColumn, std::max(width() / 7, 4 * unit));
    const int firstLine = style::pageRowHeight(font());
    const int nextLine = lineHeight();
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const int lines
            = m_model.at(row).hasNews() ? std::clamp(importantCount(m_model.attention(row)), 1, maxLines) : 1;
        setRowHeight(row, firstLine + (lines - 1) * nextLine);
    }
}

int OverviewTable::lineHeight() const
{
    return fontMetrics().height() + style::gap;
}

int OverviewTable::lineCount(int row) const
{
    return std::min(std::max(rowHeight(row) / lineHeight(), 1), int(m_model.attention(row).size()));
}

QRect OverviewTable::lineRect(int row, int line) const
{
    const QRect cell = visualRect(m_model.index(row, OverviewModel::AttentionColumn));
    const int padding = style::cellPadding(font());
    const int top = cell.top() + (cell.height() - lineCount(row) * lineHeight()) / 2;
    return {cell.left() + padding, top + line * lineHeight(), cell.width() - 2 * padding, lineHeight()};
}

QRect OverviewTable::trailingRect(const QRect &area, const QString &text) const
{
    const int width = text.isEmpty() ? 0 : fontMetrics().horizontalAdvance(text) + style::gap;
    return QStyle::alignedRect(layoutDirection(), Qt::AlignTrailing, {width, area.height()}, area);
}

QRect OverviewTable::linkRect(int row, int item) const
{
    return trailingRect(lineRect(row, item), m_model.attention(row).value(item).link);
}

void OverviewTable::paintAttention(QPainter &painter, int row) const
{
    const QList<AttentionItem> &items = m_model.attention(row);
    const int lines = lineCount(row);
    painter.save();
    painter.setFont(font());
    painter.setLayoutDirection(layoutDirection());
    for (int line = 0; line < lines; ++line) {
        const AttentionItem &item = items[line];
        QRect area = pill::paint(painter, lineRect(row, line), item.label, item.tone, palette());
        const auto paintTrailing = [&](const QString &text, const QColor &colour) {
            const QRect rect = trailingRect(area, text);
            painter.setPen(colour);
            painter.drawText(rect, Qt::AlignTrailing | Qt::AlignVCenter, text);
            area = QRegion(area).subtracted(rect).boundingRect();
        };
        paintTrailing(item.link, colours::primary(palette()));
        if (const int more = importantCount(items) - lines; more > 0 && line == lines - 1)
            paintTrailing(tr("and %Ln more", nullptr, more), colours::muted(palette()));
        QString text = item.text + item.detail;
        if (fontMetrics().horizontalAdvance(text) > area.width())
            text = fontMetrics().elidedText(item.text, Qt::ElideRight, area.width());
        painter.setPen(item.isMinor && item.label.isEmpty() ? colours::muted(palette())
                                                            : palette().color(QPalette::Text));
        painter.drawText(area, Qt::AlignLeading | Qt::AlignVCenter, text);
    }
    painter.restore();
}

void OverviewTable::keyPressEvent(QKeyEvent *event)
{
    const int row = currentIndex().row();
    const int key = event->key();
    if (row < 0 || (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Space))
        QTableView::keyPressEvent(event);
    else if (key == Qt::Key_Space && !linkRect(row, 0).isEmpty())
        Q_EMIT linkActivated(row, 0);
    else
        Q_EMIT rowOpened(row);
}

void OverviewTable::mouseReleaseEvent(QMouseEvent *event)
{
    m_releasePosition = event->position().toPoint();
    QTableView::mouseReleaseEvent(event);
}

void OverviewTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fitToContents();
}

} // namespace dlo
