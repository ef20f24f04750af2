// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/consumergroupdelegate.h"

#include "monitoring/depth/depthseries.h"
#include "session/consumergroupmodel.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/overview/depth/sparkline.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <QCoreApplication>

#include <algorithm>

namespace dlo {

namespace {
constexpr EpochMs trendWindow = EpochMs(15) * 60 * 1000;
constexpr qsizetype longestGroupName = 1000;
constexpr int lineMargin = 7;
} // namespace

ConsumerGroupDelegate::ConsumerGroupDelegate(const ConsumerGroupModel &model, QObject *parent)
    : PlainTextDelegate(parent)
    , m_model(model)
{ }

void ConsumerGroupDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    PlainTextDelegate::initStyleOption(option, index);
    if (index.column() == ConsumerGroupModel::Group) {
        option->text = sentences::groupName(index.data().toString().left(longestGroupName));
        if (!index.data(ConsumerGroupModel::FilterRole).toString().isEmpty())
            option->text = QCoreApplication::translate("dlo::ConsumerGroupsPane", "%1 (filtered)").arg(option->text);
        if (index.data(ConsumerGroupModel::ConflatesRole).toBool())
            option->text = QCoreApplication::translate("dlo::ConsumerGroupsPane", "%1 (conflates)").arg(option->text);
    }
    if (index.column() == ConsumerGroupModel::State && !m_model.blockages(index.row()).empty())
        option->text.clear(); // A BlockedCell covers it.
    if (index.data(ConsumerGroupModel::StaleRole).toBool() || !index.data(ConsumerGroupModel::ReportedRole).toBool())
        option->palette.setColor(QPalette::Text, colours::muted(option->palette));
}

int ConsumerGroupDelegate::lineWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const bool hasLine = index.column() == ConsumerGroupModel::Trend && m_model.history(index.row()) != nullptr;
    return hasLine ? 5 * option.fontMetrics.height() : 0;
}

QSize ConsumerGroupDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return PlainTextDelegate::sizeHint(option, index) + QSize(lineWidth(option, index) + 2 * lineMargin, 0);
}

void ConsumerGroupDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    PlainTextDelegate::paint(painter, option, index);
    const int width = lineWidth(option, index);
    const DepthSeries *series = m_model.history(index.row());
    if (width == 0 || series->size() < 2)
        return;
    // A short history takes the whole width, so that there is a line to see from the second sample on.
    const EpochMs to = series->at(series->size() - 1).at;
    const EpochMs from = std::max(series->at(0).at, to - trendWindow);
    const QRect logical(option.rect.left() + lineMargin, option.rect.top() + lineMargin, width,
                        option.rect.height() - 2 * lineMargin);
    QList<QList<QPointF>> runs(1);
    for (qsizetype at = 0; at < series->size(); ++at) {
        const DepthSeries::Sample &sample = series->at(at);
        if (!runs.last().isEmpty() && (!sample.depth || sample.at - series->at(at - 1).at > series->gapLimit()))
            runs.emplace_back();
        if (sample.depth && sample.at >= from)
            runs.last().append(QPointF(qreal(sample.at), qreal(*sample.depth)));
    }
    Sparkline::of(runs, from, to, QStyle::visualRect(option.direction, option.rect, logical))
        .paint(*painter, colours::primary(option.palette));
}

void ConsumerGroupDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                                 const QModelIndex & /*index*/) const
{
    editor->setGeometry(option.rect);
}

bool ConsumerGroupDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                                      const QModelIndex &index)
{
    const QString note = index.data(Qt::AccessibleDescriptionRole).toString();
    if (event->type() != QEvent::ToolTip || note.isEmpty())
        return PlainTextDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), PlainLabel::literalToolTip(note), view->viewport(), option.rect);
    return true;
}

} // namespace dlo
