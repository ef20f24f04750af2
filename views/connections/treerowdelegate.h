// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plaintextdelegate.h"

#include <QHash>
#include <QIcon>

namespace dlo {

class TreeRowDepths;

/*! A row of the connection tree: an icon for what it is, the state of a connection in words, and names of groups as
   people say them. A current count of dead letters is on a badge, any other number is dimmed. The growth column shows a
   sparkline of the last 15 minutes and an arrow. Both are said in words by the tooltip, and to screen readers by the
   cell's accessible text (ConnectionTreeProxy). */
class TreeRowDelegate final : public PlainTextDelegate
{
    Q_OBJECT
public:
    explicit TreeRowDelegate(TreeRowDepths &depths, QObject *parent = nullptr);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

    [[nodiscard]] static int growthWidth(const QFontMetrics &metrics);
    //! Of the column with counts, so that \a largest is shown whole.
    [[nodiscard]] static int countWidth(const QWidget *view, qint64 largest);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] QIcon queueIcon(const QModelIndex &index) const;
    void paintCount(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const;
    void paintGrowth(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const;

    TreeRowDepths &m_depths;
    mutable QHash<QString, QIcon> m_brokers; //!< by kind
    QIcon m_queue;
    QIcon m_marked;
    QIcon m_retry;
    QIcon m_warning;
    QIcon m_group;
    QIcon m_others;
};

} // namespace dlo
