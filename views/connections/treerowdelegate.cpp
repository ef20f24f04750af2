// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/treerowdelegate.h"

#include "triage/workspace/queuenotes.h"
#include "triage/workspace/queuetreemodel.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/pill.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/common/icons.h"
#include "views/connections/connectiontreeproxy.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QStyle>
#include <QToolTip>
#include <QTreeView>
#include <QUuid>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype longestName = 1000;

constexpr int minLabelCharacters = 9;

//! An exclamation mark on a disc.
QIcon alertMark(const QStyleOptionViewItem &option)
{
    constexpr int side = 64;
    QPixmap mark(side, side);
    mark.fill(Qt::transparent);
    QPainter painter(&mark);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colours::accent(colours::State::Error, option.palette));
    painter.drawEllipse(mark.rect());
    painter.setBrush(option.palette.color(QPalette::Base));
    painter.drawRoundedRect(27, 12, 10, 26, 4, 4);
    painter.drawEllipse(26, 42, 12, 12);
    painter.end();
    QIcon icon(mark);
    icon.addPixmap(mark, QIcon::Selected); // not tinted
    return icon;
}

bool isConnectionRow(const QModelIndex &index)
{
    return !index.parent().isValid();
}

//! An expanded connection or folder leaves the mark to the queue below it.
bool showsBlockage(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    return (index.data(QueueTreeModel::QueueRole).isValid() || !(option.state & QStyle::State_Open))
        && !index.data(ConnectionTreeProxy::BlockedRole).toString().isEmpty();
}

struct RowLabel
{
    QString text = {};
    colours::Pair pair = {};
};

RowLabel rowLabel(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (isConnectionRow(index)) {
        const auto state = Session::State(index.data(QueueTreeModel::StateRole).toInt());
        if (state == Session::State::Connecting)
            return {TreeRowDelegate::tr("connecting…"), pill::colours(pill::Tone::Neutral, option.palette)};
        if (state == Session::State::Failed)
            return {TreeRowDelegate::tr("not connected"), pill::colours(pill::Tone::Problem, option.palette)};
        if (index.data(QueueTreeModel::OfflineRole).toBool())
            return {TreeRowDelegate::tr("offline"), pill::colours(pill::Tone::Warning, option.palette)};
        return {index.data(ConnectionTreeProxy::LabelRole).toString(),
                colours::environment(Environment(index.data(QueueTreeModel::EnvironmentRole).toInt()), option.palette)};
    }
    if (showsBlockage(option, index))
        return {TreeRowDelegate::tr("Blocked"), pill::colours(pill::Tone::Problem, option.palette)};
    return {};
}

//! The count of a live queue is followed by its unit, and may extend into the name's cell.
QString countText(const QModelIndex &index)
{
    const QString count = index.siblingAtColumn(QueueTreeModel::DeadLetters).data().toString();
    const QString unit = index.data(QueueTreeModel::UnitRole).toString();
    return unit.isEmpty() ? count : QString(count + u' ' + unit);
}

} // namespace

TreeRowDelegate::TreeRowDelegate(QObject *parent)
    : PlainTextDelegate(parent)
    , m_marked(lineIcon(u"letter"_s))
    , m_retry(lineIcon(u"history"_s))
    , m_warning(lineIcon(u"warning"_s))
{ }

QIcon TreeRowDelegate::queueIcon(const QModelIndex &index) const
{
    const auto badge = QueueNotes::Badge(index.data(QueueTreeModel::BadgeRole).toInt());
    if (badge == QueueNotes::Badge::Warning)
        return m_warning;
    if (index.data(QueueTreeModel::MarkRole).isValid())
        return m_marked;
    return badge == QueueNotes::Badge::Retry ? m_retry : QIcon();
}

void TreeRowDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    PlainTextDelegate::initStyleOption(option, index);
    const auto mute = [option] { option->palette.setColor(QPalette::Text, colours::muted(option->palette)); };
    if (index.column() != QueueTreeModel::Name) {
        option->text = countText(index);
        option->textElideMode = Qt::ElideNone; // A shortened number would be a different number.
        option->font.setItalic(index.data(QueueTreeModel::StaleRole).toBool()
                               && index.data(QueueTreeModel::DepthRole).isValid());
        return mute();
    }
    if (!QUuid::fromString(option->text).isNull())
        option->textElideMode = Qt::ElideLeft; // Time-ordered IDs differ at the end.
    switch (index.data(QueueTreeModel::KindRole).value<QueueTreeModel::Kind>()) {
    case QueueTreeModel::Kind::Connection:
        if (Session::State(index.data(QueueTreeModel::StateRole).toInt()) == Session::State::Closed)
            mute();
        else
            option->font = style::font(style::Text::PaneTitle, option->font);
        break;
    case QueueTreeModel::Kind::Queue:
        option->icon = queueIcon(index);
        break;
    case QueueTreeModel::Kind::OtherQueues:
        mute();
        break;
    case QueueTreeModel::Kind::Group:
        option->text = sentences::groupName(index.data(QueueTreeModel::GroupRole).toString().left(longestName));
        mute();
        break;
    }
    if (!index.data(ConnectionTreeProxy::AlertsRole).toString().isEmpty()
        || (isConnectionRow(index) && showsBlockage(*option, index)))
        option->icon = alertMark(*option);
}

void TreeRowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    const auto mirrored = [&](const QRect &rect) { return QStyle::visualRect(option.direction, option.rect, rect); };
    painter->save();
    painter->setFont(cell.font);
    painter->setPen(
        cell.palette.color(cell.state & QStyle::State_Selected ? QPalette::HighlightedText : QPalette::Text));
    if (index.column() != QueueTreeModel::Name) {
        painter->drawText(mirrored(cell.rect.adjusted(0, 0, -style::gap, 0)),
                          Qt::AlignTrailing | Qt::AlignVCenter | Qt::TextDontClip, cell.text);
        return painter->restore();
    }

    QRect area = cell.rect.adjusted(style::smallGap, 0, -style::smallGap, 0);
    if (const auto *tree = qobject_cast<const QTreeView *>(option.widget)) {
        const int count = option.fontMetrics.horizontalAdvance(countText(index)) + style::gap;
        area.setWidth(area.width() - qMax(0, count - tree->columnWidth(QueueTreeModel::DeadLetters)));
    }
    if (!cell.icon.isNull()) {
        const int side = option.fontMetrics.height();
        cell.icon.paint(
            painter,
            mirrored(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignRight | Qt::AlignVCenter, {side, side}, area)));
        area.setWidth(area.width() - side - style::smallGap);
    }
    const RowLabel label = rowLabel(option, index);
    const int reserved = label.text.isEmpty() ? 0
                                              : style::gap
            + qMin(pill::size(label.text, option.font).width(),
                   option.fontMetrics.averageCharWidth() * minLabelCharacters + style::gap);
    const QString name = painter->fontMetrics().elidedText(cell.text, cell.textElideMode, area.width() - reserved);
    painter->drawText(mirrored(area), Qt::AlignLeading | Qt::AlignVCenter | Qt::TextSingleLine, name);
    area.setLeft(area.left() + painter->fontMetrics().horizontalAdvance(name) + style::cellPadding(option.font));
    painter->setFont(option.font);
    pill::paint(*painter, mirrored(area), label.text, label.pair);
    painter->restore();
}

QSize TreeRowDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return {PlainTextDelegate::sizeHint(option, index).width() + style::smallGap, style::rowHeight(option.font)};
}

int TreeRowDelegate::countWidth(const QWidget *view, qint64 largest)
{
    return view->fontMetrics().horizontalAdvance(QLocale().toString(largest)) + style::gap + style::smallGap;
}

bool TreeRowDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                                const QModelIndex &index)
{
    QString words;
    if (ConnectionTreeProxy::isOtherQueues(index) && !showsBlockage(option, index))
        words = tr("Queues that are not dead-letter queues");
    else
        words
            = index
                  .data(index.column() == QueueTreeModel::Name ? Qt::AccessibleTextRole : Qt::AccessibleDescriptionRole)
                  .toString();
    if (words.isEmpty() && index.column() == QueueTreeModel::Name) { // A label or a unit may have shortened the name.
        if (isConnectionRow(index))
            words = index.data().toString() + u" · "_s + rowLabel(option, index).text;
        else if (index.data(QueueTreeModel::BacklogRole).isValid())
            words = index.data().toString();
    }
    if (event->type() != QEvent::ToolTip || words.isEmpty())
        return PlainTextDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), PlainLabel::literalToolTip(words), view->viewport(), option.rect);
    return true;
}

} // namespace dlo
