// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plaintextdelegate.h"

namespace dlo {

class ConsumerGroupModel;

//! A cell of the consumer groups table. Dims unknown and stale values, and draws a sparkline in the trend column.
class ConsumerGroupDelegate final : public PlainTextDelegate
{
    Q_OBJECT
public:
    ConsumerGroupDelegate(const ConsumerGroupModel &model, QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] int lineWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const; //!< 0: no line

    const ConsumerGroupModel &m_model;
};

} // namespace dlo
