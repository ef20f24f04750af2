// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QIcon>
#include <QList>
#include <QPolygonF>
#include <QRectF>
#include <QStyledItemDelegate>

class QTableView;

namespace dlo {

/*! Draws the cells of GroupRows: a bar behind the share, a sparkline, and texts as plain texts. Colours are the
   palette's. */
class GroupDelegate final : public QStyledItemDelegate
{
    Q_OBJECT
public:
    explicit GroupDelegate(QObject *parent = nullptr);

    //! An icon at the cause stands in for a note while the Note column is hidden.
    [[nodiscard]] static bool marksNote(const QTableView &table, const QModelIndex &index);

    //! The line through \a counts within \a into, from zero at the bottom to the largest on top; pure.
    [[nodiscard]] static QPolygonF sparkline(const QList<double> &counts, const QRectF &into);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    static void paintShare(QPainter *painter, const QStyleOptionViewItem &option, double share);
    static void paintSparkline(QPainter *painter, const QStyleOptionViewItem &option, const QList<double> &counts);

    QIcon m_noteIcon;
};

} // namespace dlo
