// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/groupdelegate.h"

#include "views/causes/causetext.h"
#include "views/causes/grouprows.h"
#include "views/common/style.h"
#include "views/text/causetexts.h"
#include "views/text/visibletext.h"

#include <QApplication>
#include <QPainter>
#include <QStyle>

#include <algorithm>

namespace dlo {

namespace {

constexpr int shareBarHeight = style::smallGap;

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

colours::Pair statusColours(CauseStatus status, const QPalette &palette)
{
    switch (status) {
    case CauseStatus::Investigating:
        return colours::state(colours::State::Warning, palette);
    case CauseStatus::FixReady:
        return colours::state(colours::State::Info, palette);
    case CauseStatus::Resolved:
        return colours::state(colours::State::Success, palette);
    case CauseStatus::None:
    case CauseStatus::WontFix:
        break;
    }
    return colours::neutral(palette);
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

QRect causeContent(const QRect &cell, const QFont &font)
{
    const int padding = style::cellPadding(font);
    return cell.adjusted(padding, padding, -padding, -padding);
}

//! The lines below the bar. Each is empty if the note has nothing for it.
struct NoteLines
{
    QRect untied = {};
    QRect facts = {}; //!< status, owner and ticket
    QRect text = {};
    int height = 0; //!< with the gaps above them
};

NoteLines noteLines(const CauseNote &note, const QRect &content, const QFont &font)
{
    NoteLines lines;
    const auto take = [&](int height) {
        const QRect line(content.left(), content.bottom() + 1 - lines.height - height, content.width(), height);
        lines.height += height + style::smallGap;
        return line;
    };
    if (!note.text.isEmpty())
        lines.text = take(QFontMetrics(font).height());
    if (note.status != CauseStatus::None || !note.owner.isEmpty() || !note.ticket.isEmpty())
        lines.facts = take(style::chipSize({}, font).height());
    if (note.isUntied)
        lines.untied = take(QFontMetrics(font).height());
    return lines;
}

} // namespace

GroupDelegate::GroupDelegate(const GroupRows &rows, QObject *parent)
    : QStyledItemDelegate(parent)
    , m_rows(rows)
{ }

int GroupDelegate::plainHeight(const QFont &font)
{
    return QFontMetrics(font).height() + 2 * style::cellPadding(font) + style::smallGap + shareBarHeight;
}

int GroupDelegate::heightFor(int row, int width, const QFont &font, int lines) const
{
    const QString text = m_rows.index(row, GroupRows::Value).data().toString();
    const auto used = int(causetext::wrap(text, font, width - 2 * style::cellPadding(font), lines).size());
    return plainHeight(font) + (used - 1) * QFontMetrics(font).height()
        + noteLines(m_rows.noteAt(row), {}, font).height;
}

QRect GroupDelegate::ticketRect(const CauseNote &note, const QRect &cell, const QFont &font)
{
    if (note.ticket.isEmpty())
        return {};
    QRect rect = noteLines(note, causeContent(cell, font), font).facts;
    const int needed = QFontMetrics(style::font(style::Text::Caption, font)).horizontalAdvance(ticketName(note)) + 1;
    rect.setLeft(rect.right() + 1 - std::min(needed, rect.width() / 3));
    return rect;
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
    if (index.column() == GroupRows::Count || index.column() == GroupRows::Share)
        option->textElideMode = Qt::ElideNone; // a cut figure is another figure
}

void GroupDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (index.column() != GroupRows::Value && index.column() != GroupRows::OverTime) {
        QStyledItemDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    const QString text = cell.text;
    cell.text.clear();
    const QStyle *look = option.widget ? option.widget->style() : QApplication::style();
    look->drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);
    painter->save();
    if (index.column() == GroupRows::Value)
        paintCause(*painter, cell, text, index.row());
    else
        paintSparkline(painter, cell, index.data(GroupRows::SparklineRole).value<QList<double>>());
    painter->restore();
}

void GroupDelegate::paintCause(QPainter &painter, const QStyleOptionViewItem &option, const QString &text,
                               int row) const
{
    const CauseNote note = m_rows.noteAt(row);
    const QRect content = causeContent(option.rect, option.font);
    const int barTop = content.bottom() + 1 - noteLines(note, content, option.font).height - shareBarHeight;
    const int lineHeight = option.fontMetrics.height();
    const bool hasPlaceholders = m_rows.groups().by.kind == GroupBy::Kind::Signature;
    const QColor dimmed = hasPlaceholders ? unlessSelected(option, colours::muted(option.palette)) : QColor();
    painter.setFont(option.font);
    painter.setPen(textColour(option));
    QPoint at = content.topLeft();
    for (const QString &line : causetext::wrap(text, option.font, content.width(), (barTop - at.y()) / lineHeight)) {
        causetext::paintLine(painter, at, line, dimmed);
        at.ry() += lineHeight;
    }
    style::paintShareBar(painter, {content.left(), barTop, content.width(), shareBarHeight}, m_rows.share(row),
                         unlessSelected(option, option.palette.color(QPalette::Active, QPalette::Highlight)));
    paintNote(painter, option, note);
}

void GroupDelegate::paintNote(QPainter &painter, const QStyleOptionViewItem &option, const CauseNote &note)
{
    const auto write = [&painter](const QRect &rect, const QString &text) {
        if (!rect.isEmpty())
            painter.drawText(rect, Qt::AlignVCenter | Qt::TextSingleLine,
                             painter.fontMetrics().elidedText(text, Qt::ElideRight, rect.width()));
    };
    const NoteLines lines = noteLines(note, causeContent(option.rect, option.font), option.font);
    const QRect ticket = ticketRect(note, option.rect, option.font);
    QFont caption = style::font(style::Text::Caption, option.font);
    painter.setFont(caption);
    QRect room = lines.facts;
    if (!ticket.isEmpty())
        room.setRight(ticket.left() - style::gap);
    if (note.status != CauseStatus::None) {
        const QString status = causetexts::status(note.status);
        QRect chip = room;
        chip.setWidth(std::min(room.width(), style::chipSize(status, caption).width()));
        style::paintChip(painter, chip, status,
                         statusColours(note.isUntied ? CauseStatus::None : note.status, option.palette));
        room.setLeft(chip.right() + style::gap);
    }
    write(room, visible(note.owner));
    write(lines.untied, causetexts::untied());
    painter.setPen(unlessSelected(option, colours::muted(option.palette)));
    write(lines.text, visible(note.text.simplified()));
    if (note.ticketUrl()) {
        caption.setUnderline(true);
        painter.setFont(caption);
        painter.setPen(unlessSelected(option, option.palette.color(QPalette::Link)));
    }
    write(ticket, ticketName(note));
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

} // namespace dlo
