// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/treerowdelegate.h"

#include "session/queuenotes.h"
#include "session/queuetreemodel.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/depth/seriesstyle.h"
#include "views/text/sentences.h"
#include "views/common/icons.h"
#include "views/connections/connectiontreeproxy.h"
#include "views/connections/treerowdepths.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QStyle>
#include <QToolTip>
#include <QUuid>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype longestName = 1000;

QChar arrowOf(qint64 growth)
{
    if (growth == 0)
        return u'→';
    return growth > 0 ? u'↗' : u'↘';
}

//! It grows with the letters beside it.
int sparklineWidth(const QFontMetrics &metrics)
{
    return 2 * metrics.height();
}

QPalette::ColorGroup groupOf(const QStyleOptionViewItem &option)
{
    if (!(option.state & QStyle::State_Enabled))
        return QPalette::Disabled;
    return option.state & QStyle::State_Active ? QPalette::Active : QPalette::Inactive;
}

//! An exclamation mark on a disc, in place of the row's icon.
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

//! Not a current count of dead letters, or none of them.
bool isDimmed(const QModelIndex &index)
{
    return index.data(QueueTreeModel::StaleRole).toBool() || index.data(QueueTreeModel::DepthRole).toLongLong() == 0;
}

QColor figureColour(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (option.state & QStyle::State_Selected)
        return option.palette.color(groupOf(option), QPalette::HighlightedText);
    return isDimmed(index) ? colours::muted(option.palette) : option.palette.color(groupOf(option), QPalette::Text);
}

} // namespace

TreeRowDelegate::TreeRowDelegate(TreeRowDepths &depths, QObject *parent)
    : PlainTextDelegate(parent)
    , m_depths(depths)
    , m_queue(lineIcon(u"queue"_s))
    , m_marked(lineIcon(u"letter"_s))
    , m_retry(lineIcon(u"history"_s))
    , m_warning(lineIcon(u"warning"_s))
    , m_group(lineIcon(u"group"_s))
    , m_others(lineIcon(u"tree"_s))
{ }

QIcon TreeRowDelegate::queueIcon(const QModelIndex &index) const
{
    const auto badge = QueueNotes::Badge(index.data(QueueTreeModel::BadgeRole).toInt());
    if (badge == QueueNotes::Badge::Warning)
        return m_warning;
    if (badge == QueueNotes::Badge::DeadLetters || index.data(QueueTreeModel::MarkRole).isValid())
        return m_marked;
    return badge == QueueNotes::Badge::Retry ? m_retry : m_queue;
}

void TreeRowDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    PlainTextDelegate::initStyleOption(option, index);
    if (index.column() != QueueTreeModel::Name) {
        option->textElideMode = Qt::ElideNone; // a cut figure is another figure
        return;
    }
    if (!QUuid::fromString(option->text).isNull())
        option->textElideMode = Qt::ElideLeft; // time-ordered ids differ at the end
    option->features |= QStyleOptionViewItem::HasDecoration;
    switch (index.data(QueueTreeModel::KindRole).value<QueueTreeModel::Kind>()) {
    case QueueTreeModel::Kind::Connection: {
        const auto state = Session::State(index.data(QueueTreeModel::StateRole).toInt());
        const QString kind = index.data(QueueTreeModel::BrokerRole).toString();
        if (!m_brokers.contains(kind))
            m_brokers.insert(kind, brokerIcon(kind));
        option->icon = m_brokers.value(kind);
        if (state == Session::State::Closed)
            option->palette.setColor(QPalette::Text, colours::muted(option->palette));
        else
            option->font = style::font(style::Text::PaneTitle, option->font);
        if (state == Session::State::Connecting)
            option->text = tr("%1 – connecting…").arg(option->text);
        else if (state == Session::State::Failed)
            option->text = tr("%1 – connection failed").arg(option->text);
        else if (index.data(QueueTreeModel::OfflineRole).toBool())
            option->text = tr("%1 – offline").arg(option->text);
        break;
    }
    case QueueTreeModel::Kind::Queue:
        option->icon = queueIcon(index);
        break;
    case QueueTreeModel::Kind::OtherQueues:
        option->icon = m_others;
        option->palette.setColor(QPalette::Text, colours::muted(option->palette));
        break;
    case QueueTreeModel::Kind::Group:
        option->icon = m_group;
        option->text = sentences::groupName(index.data(QueueTreeModel::GroupRole).toString().left(longestName));
        break;
    }
    if (!index.data(ConnectionTreeProxy::AlertsRole).toString().isEmpty())
        option->icon = alertMark(*option);
}

void TreeRowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (index.column() == QueueTreeModel::Name) {
        PlainTextDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem background(option);
    initStyleOption(&background, index);
    background.text.clear();
    const QStyle *style = option.widget ? option.widget->style() : nullptr;
    if (style)
        style->drawControl(QStyle::CE_ItemViewItem, &background, painter, option.widget);
    painter->save();
    painter->setFont(option.font);
    painter->setPen(figureColour(option, index));
    if (index.column() == QueueTreeModel::DeadLetters)
        paintCount(painter, option, index);
    else
        paintGrowth(painter, option, index);
    painter->restore();
}

void TreeRowDelegate::paintCount(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const QString count = index.data().toString();
    const QRect rect = QStyle::alignedRect(option.direction, Qt::AlignRight | Qt::AlignVCenter,
                                           style::chipSize(count, option.font), option.rect);
    if (isDimmed(index))
        return painter->drawText(rect, Qt::AlignCenter, count);
    const bool isAlerting = !index.data(ConnectionTreeProxy::AlertsRole).toString().isEmpty();
    style::paintChip(*painter, rect, count,
                     isAlerting ? colours::state(colours::State::Error, option.palette)
                                : colours::neutral(option.palette));
}

void TreeRowDelegate::paintGrowth(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (ConnectionTreeProxy::isOtherQueues(index) || index.data(QueueTreeModel::BacklogRole).isValid()) {
        painter->setFont(style::font(style::Text::Caption, option.font)); // the unit of the number before it
        return painter->drawText(
            option.rect, Qt::AlignLeading | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideRight, option.rect.width()));
    }
    const int spare = (option.rect.height() - option.fontMetrics.height()) / 2;
    const QRect inner = option.rect.adjusted(style::smallGap, spare, -style::smallGap, -spare);
    const int arrowWidth = option.fontMetrics.horizontalAdvance(u'↗') + 4;
    const QRect arrowLogical(inner.right() - arrowWidth, inner.top(), arrowWidth, inner.height());
    if (const QVariant growth = index.data(QueueTreeModel::GrowthRole); growth.isValid()) {
        painter->drawText(QStyle::visualRect(option.direction, inner, arrowLogical), Qt::AlignCenter,
                          arrowOf(growth.toLongLong()));
    }
    // Time runs from left to right in every language, as in the chart; only the place of the line is mirrored.
    const int width = sparklineWidth(option.fontMetrics);
    const QRect logical(inner.right() - arrowWidth - width, inner.top() + 1, width - 2, inner.height() - 2);
    const Sparkline &sparkline = m_depths.sparkline(index, QSizeF(logical.size()));
    painter->translate(QStyle::visualRect(option.direction, inner, logical).topLeft());
    const bool isPlain = option.state & QStyle::State_Selected || index.data(QueueTreeModel::StaleRole).toBool();
    paintSparkline(*painter, sparkline,
                   isPlain ? painter->pen().color() : seriesColour(m_depths.colourSlot(index), option.palette));
}

QSize TreeRowDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QSize size = PlainTextDelegate::sizeHint(option, index);
    size.setHeight(qMax(size.height(), style::rowHeight(option.font)));
    if (index.column() == QueueTreeModel::Growth)
        size.setWidth(growthWidth(option.fontMetrics));
    return size;
}

int TreeRowDelegate::growthWidth(const QFontMetrics &metrics)
{
    return sparklineWidth(metrics) + metrics.horizontalAdvance(u'↗') + 12;
}

int TreeRowDelegate::countWidth(const QWidget *view, qint64 largest)
{
    return style::chipSize(QLocale().toString(largest), view->font()).width();
}

bool TreeRowDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                                const QModelIndex &index)
{
    QString words;
    if (ConnectionTreeProxy::isOtherQueues(index))
        words = tr("Queues that are not dead-letter queues");
    else if (index.column() != QueueTreeModel::Name)
        words = index.data(QueueTreeModel::StaleRole).toBool() ? index.data(Qt::AccessibleDescriptionRole).toString()
                                                               : m_depths.words(index);
    else if (index.data(QueueTreeModel::MarkRole).isValid()
             || !index.data(QueueTreeModel::NotesRole).toString().isEmpty()
             || !index.data(ConnectionTreeProxy::AlertsRole).toString().isEmpty())
        words = index.data(Qt::AccessibleTextRole).toString();
    if (event->type() != QEvent::ToolTip || words.isEmpty())
        return PlainTextDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), PlainLabel::literalToolTip(words), view->viewport(), option.rect);
    return true;
}

} // namespace dlo
