// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/groupdelegate.h"

#include "views/overview/causes/causetext.h"
#include "views/overview/causes/causelistmodel.h"
#include "views/common/style.h"
#include "views/common/text/visibletext.h"

#include <QApplication>
#include <QPainter>
#include <QStyle>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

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

//! On a selected row, only the selection's own text colour has enough contrast.
QColor unlessSelected(const QStyleOptionViewItem &option, const QColor &colour)
{
    return option.state & QStyle::State_Selected ? textColour(option) : colour;
}

//! A link is named by the end of its path, which is usually the ticket's number.
QString ticketName(const CauseNote &note)
{
    const auto url = note.ticketUrl();
    if (!url)
        return visible(note.ticket);
    const QString last = url->path().section(u'/', -1, -1, QString::SectionSkipEmpty);
    return visible(last.isEmpty() ? url->host() : last);
}

QRect causeCellContent(const QRect &cell, const QFont &font)
{
    const int padding = style::cellPadding(font);
    return cell.adjusted(padding, 0, -padding, 0);
}

const QStyle &styleOfCell(const QStyleOptionViewItem &option)
{
    return *(option.widget ? option.widget->style() : QApplication::style());
}

void paintElided(QPainter &painter, const QRect &rect, const QString &text)
{
    painter.drawText(rect, Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, rect.width()));
}

} // namespace

GroupDelegate::GroupDelegate(const CauseListModel &rows, QObject *parent)
    : QStyledItemDelegate(parent)
    , m_rows(rows)
{ }

int GroupDelegate::rowHeight(const QFont &font)
{
    return std::max(2 * QFontMetrics(font).height() + style::gap,
                    style::pageRowHeight(font) + style::gap + style::smallGap);
}

//! The ticket follows the pills, which leave it at least a third of the cell.
QRect GroupDelegate::ticketRect(int row, const QRect &cell, const QFont &font) const
{
    const CauseNote note = m_rows.noteAt(row);
    if (note.ticket.isEmpty())
        return {};
    const QRect content = causeCellContent(cell, font);
    int pills = 0;
    for (const CauseListModel::Pill &each : m_rows.pillsAt(row))
        pills += pill::size(each.text, font).width() + style::gap;
    const int needed = QFontMetrics(font).horizontalAdvance(ticketName(note)) + 1;
    const int width = std::min(needed, std::max(content.width() - pills, content.width() / 3));
    return {content.left() + std::min(pills, content.width() - width), content.top(), width, content.height()};
}

QRect GroupDelegate::controlRect(const QModelIndex &index, const QRect &cell, const QFont &font) const
{
    if (index.column() == CauseListModel::Status && m_rows.noteAt(index.row()).ticketUrl())
        return ticketRect(index.row(), cell, font);
    if (index.column() != CauseListModel::Step || m_rows.stepStyleAt(index.row()) == CauseListModel::StepStyle::None)
        return {};
    const QRect content = causeCellContent(cell, font);
    const QSize size(QFontMetrics(font).horizontalAdvance(index.data().toString()) + 4 * style::cellPadding(font) + 1,
                     style::rowHeight(font) + 2);
    return QStyle::alignedRect(Qt::LeftToRight, Qt::AlignLeft | Qt::AlignVCenter, size.boundedTo(content.size()),
                               content);
}

void GroupDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    if (option->backgroundBrush.style() != Qt::NoBrush) // A system theme's highlight needs its own text colour.
        option->state |= QStyle::State_Selected;
    if (index.column() == CauseListModel::Count) {
        option->textElideMode = Qt::ElideNone; // A cut figure is another figure.
        option->text += QChar(0x2007); // This figure space keeps the count apart from the time beside it.
    }
}

void GroupDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int column = index.column();
    if (column != CauseListModel::Value && column != CauseListModel::Status && column != CauseListModel::Step)
        return QStyledItemDelegate::paint(painter, option, index);
    QStyleOptionViewItem background(option);
    initStyleOption(&background, index);
    background.text.clear();
    styleOfCell(option).drawControl(QStyle::CE_ItemViewItem, &background, painter, option.widget);
    painter->save();
    painter->setClipRect(option.rect, Qt::IntersectClip);
    painter->setFont(option.font);
    painter->setPen(textColour(background));
    if (column == CauseListModel::Value)
        paintCause(*painter, background, index);
    else if (column == CauseListModel::Status)
        paintStatus(*painter, background, index.row());
    else
        paintButton(*painter, background, index);
    painter->restore();
}

void GroupDelegate::paintCause(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QRect content = causeCellContent(option.rect, option.font);
    using enum CauseListModel::Row::Kind;
    const auto kind = m_rows.at(index.row()).kind;
    if (kind == InProgressHeading || kind == DecidedHeading || kind == WaitingHeading) {
        painter.setFont(style::font(style::Text::PaneTitle, option.font));
        return paintElided(painter, content, index.data().toString());
    }
    const int lineHeight = option.fontMetrics.height();
    if (const QBrush brush = m_rows.brushAt(index.row()); brush.style() != Qt::NoBrush) {
        const int side = lineHeight / 2 + 1;
        painter.fillRect(content.left(), content.center().y() - side / 2 + 1, side, side, brush);
        content.setLeft(content.left() + side + style::gap);
    }
    const QString remark = m_rows.remarkAt(index.row(), false);
    const int remarkLines = remark.isEmpty() ? 0 : 1;
    const QStringList lines = causetext::wrap(index.data().toString(), option.font, content.width(), 2 - remarkLines);
    const QColor muted = unlessSelected(option, colours::muted(option.palette));
    QPoint at(content.left(), content.top() + (content.height() - (int(lines.size()) + remarkLines) * lineHeight) / 2);
    for (const QString &line : lines) {
        causetext::paintLine(painter, at, line,
                             kind == Cause || (kind == Group && m_rows.hasCauses()) ? muted : QColor());
        at.ry() += lineHeight;
    }
    painter.setFont(style::font(style::Text::Caption, option.font));
    painter.setPen(muted);
    paintElided(painter, {at, QSize(content.width(), lineHeight)}, remark);
}

void GroupDelegate::paintStatus(QPainter &painter, const QStyleOptionViewItem &option, int row) const
{
    const QRect ticket = ticketRect(row, option.rect, option.font);
    QRect room = causeCellContent(option.rect, option.font);
    if (!ticket.isEmpty())
        room.setRight(ticket.left() - style::smallGap);
    for (const CauseListModel::Pill &each : m_rows.pillsAt(row))
        room = pill::paint(painter, room, each.text, each.tone, option.palette);
    const CauseNote note = m_rows.noteAt(row);
    if (note.ticketUrl()) {
        QFont link = option.font;
        link.setUnderline(true);
        painter.setFont(link);
        painter.setPen(unlessSelected(option, option.palette.color(QPalette::Link)));
    }
    paintElided(painter, ticket, ticketName(note));
}

void GroupDelegate::paintButton(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QStyleOptionButton button;
    button.rect = controlRect(index, option.rect, option.font);
    if (button.rect.isEmpty())
        return;
    const CauseListModel::StepStyle look = m_rows.stepStyleAt(index.row());
    if (look == CauseListModel::StepStyle::Text) {
        const QString text = index.data().toString();
        const QString lead = text.section(u" · "_s, 0, 0);
        const QRect area = causeCellContent(option.rect, option.font);
        paintElided(painter, area, lead);
        painter.setPen(unlessSelected(option, colours::muted(option.palette)));
        return paintElided(painter, area.adjusted(option.fontMetrics.horizontalAdvance(lead), 0, 0, 0),
                           text.sliced(lead.size()));
    }
    button.palette = option.palette;
    button.state = QStyle::State_Raised
        | (option.state & (QStyle::State_Enabled | QStyle::State_Active | QStyle::State_HasFocus));
    painter.setPen(option.palette.color(groupOf(option), QPalette::ButtonText));
    if (look == CauseListModel::StepStyle::PrimaryButton) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colours::primary(option.palette));
        painter.drawRoundedRect(button.rect, style::radius, style::radius);
        painter.setPen(option.palette.color(QPalette::Base));
    } else {
        styleOfCell(option).drawControl(QStyle::CE_PushButton, &button, &painter, option.widget);
    }
    // The style would read an ampersand in the text as a mnemonic.
    const int padding = 2 * style::cellPadding(option.font);
    paintElided(painter, button.rect.adjusted(padding, 0, -padding, 0), index.data().toString());
}

} // namespace dlo
