// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthlegend.h"

#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/depth/seriesstyle.h"

#include <QGuiApplication>
#include <QHeaderView>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

enum Column
{
    Name,
    Value,
    LegendColumnCount
};

//! Lower than other rows, so that all nine fit beside the chart.
class CompactLegendRows final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(), option.fontMetrics.height() + style::smallGap};
    }
};

} // namespace

DepthLegend::DepthLegend(QWidget *parent)
    : QTreeWidget(parent)
{
    setObjectName(u"depthLegend"_s);
    setAccessibleName(tr("Chart legend"));
    setAccessibleDescription(tr("Press Space to show or hide a series"));
    setColumnCount(LegendColumnCount);
    setItemDelegate(new CompactLegendRows(this));
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    setTextElideMode(Qt::ElideMiddle);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAllColumnsShowFocus(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    header()->setStretchLastSection(false);
    header()->setMinimumSectionSize(8);
    header()->setSectionResizeMode(Name, QHeaderView::Stretch);
    header()->setSectionResizeMode(Value, QHeaderView::ResizeToContents);
    connect(this, &QTreeWidget::itemChanged, this, [this](QTreeWidgetItem *item, int column) {
        const int row = indexOfTopLevelItem(item);
        const bool on = item->checkState(Name) == Qt::Checked;
        if (m_filling || column != Name || row < 0 || m_rows[row].isOn == on)
            return;
        m_rows[row].isOn = on;
        Q_EMIT toggled(row, on);
    });
    applyLook();
}

void DepthLegend::setRows(const QList<Row> &rows)
{
    if (m_rows == rows)
        return;
    const QScopedValueRollback filling(m_filling, true);
    m_rows = rows;
    while (topLevelItemCount() > rows.size())
        delete takeTopLevelItem(topLevelItemCount() - 1);
    while (topLevelItemCount() < rows.size())
        addTopLevelItem(new QTreeWidgetItem);
    for (qsizetype i = 0; i < rows.size(); ++i) {
        QTreeWidgetItem *item = topLevelItem(int(i));
        item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable | Qt::ItemNeverHasChildren);
        item->setCheckState(Name, rows[i].isOn ? Qt::Checked : Qt::Unchecked);
        item->setText(Name, rows[i].name);
        item->setIcon(Name, sample(rows[i].slot));
        item->setToolTip(Name, PlainLabel::literalToolTip(rows[i].name));
        item->setText(Value, QString());
        item->setTextAlignment(Value, Qt::AlignRight | Qt::AlignVCenter);
    }
    if (!currentItem() && topLevelItemCount() > 0)
        setCurrentItem(topLevelItem(0), Name, QItemSelectionModel::NoUpdate);
}

void DepthLegend::setValues(const QStringList &values)
{
    const QScopedValueRollback filling(m_filling, true);
    for (qsizetype i = 0; i < topLevelItemCount(); ++i) {
        QTreeWidgetItem *item = topLevelItem(int(i));
        if (item->text(Value) == values.value(i))
            continue;
        item->setText(Value, values.value(i));
        item->setData(Name, Qt::AccessibleTextRole,
                      tr("%1: %2", "a queue and its depth").arg(m_rows[i].name, values.value(i)));
    }
}

void DepthLegend::applyLook()
{
    const int height = fontMetrics().height();
    setIconSize({height, height});
    const QScopedValueRollback filling(m_filling, true);
    for (int i = 0; i < topLevelItemCount(); ++i)
        topLevelItem(i)->setIcon(Name, sample(m_rows[i].slot));
}

//! A piece of the line.
QIcon DepthLegend::sample(int slot) const
{
    const QSize size = iconSize();
    QPixmap pixmap(size * devicePixelRatio());
    pixmap.setDevicePixelRatio(devicePixelRatio());
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(seriesPen(slot, QGuiApplication::palette()));
    painter.drawLine(QPointF(0, size.height() / 2.0), QPointF(size.width(), size.height() / 2.0));
    painter.end();
    return pixmap;
}

QSize DepthLegend::sizeHint() const
{
    int names = 0;
    for (const Row &row : m_rows)
        names = std::max(names, fontMetrics().horizontalAdvance(row.name));
    return {names + fontMetrics().height() * 8, fontMetrics().height() * 6};
}

QSize DepthLegend::minimumSizeHint() const
{
    return {fontMetrics().averageCharWidth() * 10, fontMetrics().height() * 2};
}

} // namespace dlo
