// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStyledItemDelegate>

namespace dlo {

class CauseListModel;

//! Draws the cells of a CauseListModel: the cause with its colour and note, the status with its ticket, and the button.
class GroupDelegate final : public QStyledItemDelegate
{
    Q_OBJECT
public:
    GroupDelegate(const CauseListModel &rows, QObject *parent);

    [[nodiscard]] static int rowHeight(const QFont &font); //!< enough for two lines
    //! Where the button or the link to the ticket is drawn in \a cell; empty if there is none.
    [[nodiscard]] QRect controlRect(const QModelIndex &index, const QRect &cell, const QFont &font) const;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] QRect ticketRect(int row, const QRect &cell, const QFont &font) const;
    void paintCause(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index) const;
    void paintStatus(QPainter &painter, const QStyleOptionViewItem &option, int row) const;
    void paintButton(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index) const;

    const CauseListModel &m_rows;
};

} // namespace dlo
