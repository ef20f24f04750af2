// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QPolygonF>
#include <QRectF>
#include <QStyledItemDelegate>

namespace dlo {

class GroupRows;
struct CauseNote;

/*! Draws the cells of GroupRows. The cell of a cause has its text, a bar for its share, and its status, owner, ticket
   and note. */
class GroupDelegate final : public QStyledItemDelegate
{
    Q_OBJECT
public:
    static constexpr int mostLines = 3; //!< of a cause's text

    GroupDelegate(const GroupRows &rows, QObject *parent);

    //! For a cause whose cell is \a width wide, with at most \a lines of its text.
    [[nodiscard]] int heightFor(int row, int width, const QFont &font, int lines) const;
    [[nodiscard]] static int plainHeight(const QFont &font); //!< with one line and no note
    //! Where the ticket is drawn in \a cell; empty if there is none.
    [[nodiscard]] static QRect ticketRect(const CauseNote &note, const QRect &cell, const QFont &font);

    //! The line through \a counts within \a into, from zero at the bottom to the largest on top; pure.
    [[nodiscard]] static QPolygonF sparkline(const QList<double> &counts, const QRectF &into);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    void paintCause(QPainter &painter, const QStyleOptionViewItem &option, const QString &text, int row) const;
    static void paintNote(QPainter &painter, const QStyleOptionViewItem &option, const CauseNote &note);
    static void paintSparkline(QPainter *painter, const QStyleOptionViewItem &option, const QList<double> &counts);

    const GroupRows &m_rows;
};

} // namespace dlo
