// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plaintextdelegate.h"

#include <QIcon>

namespace dlo {

/*! A row of the connection tree: a name with its label or mark, and a plain count. SidebarTree paints the background.
    Tooltips explain the marks and give the trend. */
class TreeRowDelegate final : public PlainTextDelegate
{
    Q_OBJECT
public:
    explicit TreeRowDelegate(QObject *parent = nullptr);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

    //! Of the column with counts, so that \a largest is shown whole.
    [[nodiscard]] static int countWidth(const QWidget *view, qint64 largest);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] QIcon queueIcon(const QModelIndex &index) const;

    QIcon m_marked;
    QIcon m_retry;
    QIcon m_warning;
};

} // namespace dlo
