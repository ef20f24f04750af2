// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/connectionreviewdelegate.h"

#include "views/common/pill.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"

#include <QPainter>

namespace dlo {

void ConnectionReviewDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                                     const QModelIndex &index) const
{
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    const QStyle *widgetStyle = item.widget->style();
    const QRect area = widgetStyle->subElementRect(QStyle::SE_ItemViewItemText, &item, item.widget)
                           .adjusted(style::smallGap, style::smallGap, -style::gap, -style::smallGap);
    const QString name = std::exchange(item.text, {});
    widgetStyle->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);

    painter->save();
    painter->setFont(item.font);
    const bool isSelected = item.state.testFlag(QStyle::State_Selected);
    const QColor textColour = item.palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text);
    painter->setPen(textColour);
    const int lineHeight = style::rowHeight(item.font);
    QRect line(area.topLeft(), QSize(area.width(), lineHeight));
    const QRect verdict = line.translated(0, lineHeight);
    const QString count = index.data(CountRole).toString();
    painter->drawText(line, Qt::AlignRight | Qt::AlignVCenter, count);
    line.setRight(line.right() - item.fontMetrics.horizontalAdvance(count) - style::gap);

    painter->setFont(style::font(style::Text::PaneTitle, item.font));
    painter->drawText(line, Qt::AlignLeft | Qt::AlignVCenter,
                      painter->fontMetrics().elidedText(name, Qt::ElideRight, line.width()));
    painter->setFont(item.font);
    QRect pills = verdict;
    if (const QVariant value = index.data(EnvironmentRole); value.isValid()) {
        const auto environment = Environment(value.toInt());
        pills = pill::paint(*painter, pills, sentences::environment(environment),
                            colours::environment(environment, item.palette));
    }
    if (const QString text = index.data(VerdictRole).toString(); !text.isEmpty())
        pill::paint(*painter, pills, text, pill::Tone(index.data(ToneRole).toInt()), item.palette);

    painter->setFont(style::font(style::Text::Caption, item.font));
    painter->setPen(isSelected ? textColour : colours::muted(item.palette));
    // Wrapping leaves a part of the two lines unused.
    const QString detail
        = painter->fontMetrics().elidedText(index.data(DetailRole).toString(), Qt::ElideRight, area.width() * 7 / 4);
    painter->drawText(area.adjusted(0, 2 * lineHeight, 0, 0), Qt::TextWordWrap, detail);
    painter->setPen(colours::hairline(item.palette));
    painter->drawLine(item.rect.bottomLeft(), item.rect.bottomRight());
    painter->restore();
}

QSize ConnectionReviewDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex & /*index*/) const
{
    const QFontMetrics caption(style::font(style::Text::Caption, option.font));
    return {0, 2 * (style::rowHeight(option.font) + caption.lineSpacing() + style::smallGap)};
}

} // namespace dlo
