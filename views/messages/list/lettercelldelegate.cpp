// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/lettercelldelegate.h"

#include "base/core/displaytime.h"
#include "messages/list/lettertablemodel.h"
#include "views/common/icons.h"
#include "views/common/style.h"
#include "views/messages/list/lettercolumns.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QApplication>
#include <QDateTime>
#include <QLocale>
#include <QPainter>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QColor cellTextColour(const QStyleOptionViewItem &option, bool dimmed)
{
    const auto group = option.state & QStyle::State_Active ? QPalette::Active : QPalette::Inactive;
    if (option.state & QStyle::State_Selected)
        return option.palette.color(group, QPalette::HighlightedText);
    return dimmed ? colours::muted(option.palette) : option.palette.color(group, QPalette::Text);
}

//! Takes what it uses from the left of \a room.
void writeInto(QPainter &painter, QRect &room, const QString &text, const QColor &colour)
{
    if (room.width() <= 0)
        return;
    const QFontMetrics metrics = painter.fontMetrics();
    painter.setPen(colour);
    painter.drawText(room, Qt::AlignVCenter | Qt::AlignLeft | Qt::AlignAbsolute | Qt::TextSingleLine,
                     metrics.elidedText(text, Qt::ElideRight, room.width()));
    room.setLeft(room.left() + metrics.horizontalAdvance(text));
}

} // namespace

LetterCellDelegate::LetterCellDelegate(const LetterColumns &columns, QObject *parent)
    : PlainTextDelegate(parent, ToolTips::EscapedByModel)
    , m_columns(columns)
    , m_draft(lineIcon(u"edit"_s))
{ }

QString LetterCellDelegate::shortTime(EpochMs at, EpochMs now)
{
    const QDateTime then = DisplayTime::at(at);
    const QDate today = DisplayTime::at(now).date();
    if (then.date() == today)
        return DisplayTime::time(at);
    if (then.date().year() == today.year())
        return QLocale().toString(then, tr("MMM d HH:mm", "a QDateTime format: day, month and time"));
    return then.date().toString(Qt::ISODate);
}

PayloadPreview LetterCellDelegate::differencesFirst(PayloadPreview fields, const PayloadPreview &common,
                                                    const QStringList &shown)
{
    std::ranges::stable_partition(
        fields, [&](const PreviewField &field) { return !common.contains(field) && !shown.contains(field.value); });
    return fields;
}

void LetterCellDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    constexpr qsizetype longestName = 1000;
    const auto name = [&index] { return index.data(LetterTableModel::SortRole).toString().left(longestName); };
    const auto fits = [option] {
        return option->fontMetrics.horizontalAdvance(option->text) + 2 * style::cellPadding(option->font)
            <= option->rect.width();
    };
    PlainTextDelegate::initStyleOption(option, index);
    if (index.column() == m_columns.mainColumn() && index.data(LetterTableModel::HasDraftRole).toBool()) {
        option->icon = m_draft;
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->decorationSize = {option->fontMetrics.height(), option->fontMetrics.height()};
    }
    switch (index.column()) {
    case LetterTableModel::FailedAt:
    case LetterTableModel::EnqueuedAt:
    case LetterTableModel::ExpiresAt:
        if (const QVariant at = index.data(LetterTableModel::SortRole); at.isValid() && !fits())
            option->text = shortTime(at.toLongLong(), QDateTime::currentMSecsSinceEpoch());
        break;
    case LetterTableModel::Group:
        option->text = sentences::groupName(name());
        break;
    case LetterTableModel::Queue:
        option->textElideMode = Qt::ElideMiddle; // names often share a prefix
        option->text = visible(name());
        if (const auto *letters = qobject_cast<const LetterTableModel *>(index.model()); letters && !fits()) {
            if (const QString &source = letters->entry(index.row()).sourceQueue(); !source.isEmpty())
                option->text = visible(source.left(longestName));
        }
        break;
    case LetterTableModel::TransactionId:
    case LetterTableModel::MessageId:
    case LetterTableModel::RowId:
        option->textElideMode = Qt::ElideMiddle; // time-ordered UUIDs differ at the end
        [[fallthrough]];
    case LetterTableModel::Partition: // the model's own text ends at a line break, which is part of the name
        option->text = visible(name());
        break;
    case LetterTableModel::Key:
    case LetterTableModel::Name:
        option->textElideMode = Qt::ElideMiddle;
        break;
    default:
        break;
    }
}

void LetterCellDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int redrives
        = index.column() == m_columns.mainColumn() ? index.data(LetterTableModel::RedrivesRole).toInt() : 0;
    if (redrives <= 0 && index.column() != LetterTableModel::Preview)
        return PlainTextDelegate::paint(painter, option, index);
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    const QStyle *look = option.widget ? option.widget->style() : QApplication::style();
    QRect room = look->subElementRect(QStyle::SE_ItemViewItemText, &cell, option.widget);
    room.adjust(style::cellPadding(option.font), 0, -style::cellPadding(option.font), 0);
    const QString text = std::exchange(cell.text, {});
    look->drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);
    painter->save();
    if (redrives > 0) {
        const QString failures = QLocale().toString(qint64(redrives) + 1) + u'×';
        painter->setFont(style::font(style::Text::Caption, option.font));
        const QRect badge = QStyle::alignedRect(Qt::LeftToRight, Qt::AlignLeft | Qt::AlignVCenter,
                                                style::chipSize(failures, painter->font()), room);
        style::paintChip(*painter, badge, failures, colours::state(colours::State::Error, option.palette));
        room.setLeft(badge.right() + style::smallGap + 1);
    }
    painter->setFont(option.font);
    if (index.column() == LetterTableModel::Preview)
        paintPreview(*painter, cell, room, index);
    else
        writeInto(*painter, room, text, cellTextColour(cell, false));
    painter->restore();
}

void LetterCellDelegate::paintPreview(QPainter &painter, const QStyleOptionViewItem &option, QRect room,
                                      const QModelIndex &index) const
{
    QStringList shown;
    for (const int column : {LetterTableModel::Name, LetterTableModel::Key, LetterTableModel::TransactionId,
                             LetterTableModel::MessageId}) {
        if (m_columns.isShown(column))
            shown.append(index.siblingAtColumn(column).data().toString());
    }
    const auto fields = index.data(LetterTableModel::PreviewRole).value<PayloadPreview>();
    if (fields.isEmpty())
        return writeInto(painter, room, index.data().toString(), cellTextColour(option, true));
    const int left = room.left();
    for (const PreviewField &field : differencesFirst(fields, m_columns.survey().commonFields, shown)) {
        const QString name = field.name.isEmpty() ? QString() : visible(field.name) + u": "_s;
        const QString value = visible(field.value);
        constexpr qsizetype usefulCharacters = 4;
        const bool fits = option.fontMetrics.horizontalAdvance(name + value.left(usefulCharacters)) <= room.width();
        if (!fits && room.left() > left)
            return writeInto(painter, room, u"…"_s, cellTextColour(option, true));
        if (fits) // otherwise the first value is worth more than its name
            writeInto(painter, room, name, cellTextColour(option, true));
        writeInto(painter, room, value, cellTextColour(option, false));
        room.setLeft(room.left() + style::gap);
    }
}

} // namespace dlo
