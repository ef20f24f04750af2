// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QTableView>

namespace dlo {

class GroupDelegate;
class CauseRows;

/*! A table of failure causes. Clicks and keys only ask for a row; the highlight is set by setHighlighted(), so that it
    cannot disagree with a filter. Sizes do not depend on the content. */
class CauseTable : public QTableView
{
    Q_OBJECT
public:
    //! The column FirstSeen holds a time, or names queues.
    enum class Layout : std::uint8_t
    {
        Summary,
        Overview,
    };

    //! \a model and \a rows are one object, which outlives the table.
    CauseTable(QAbstractItemModel &model, const CauseRows &rows, Layout layout, QWidget *parent);

    void setHighlighted(int row); //!< -1: none
    [[nodiscard]] int highlighted() const;
    [[nodiscard]] QRect controlRect(const QModelIndex &index) const; //!< of its button or link; empty: none

Q_SIGNALS:
    void rowRequested(int row);
    void rowEntered(int row); //!< with a click or Enter: the user goes on to the list
    void stepRequested(int row);
    void visibleRowsChanged();
    void clearRequested();
    void noteRequested(); //!< of the current row, to be edited
    void ticketRequested(int row);

protected:
    QItemSelectionModel::SelectionFlags selectionCommand(const QModelIndex &index, const QEvent *event) const override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void fit();
    [[nodiscard]] int widthFor(int column, int digits) const;

    const CauseRows &m_rows;
    Layout m_layout;
    GroupDelegate *m_delegate;
    QPersistentModelIndex m_pressed;
    bool m_highlighting = false;
};

} // namespace dlo
