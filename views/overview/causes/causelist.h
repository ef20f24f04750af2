// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/causes/causelistmodel.h"

#include <QTableView>

class QMenu;

namespace dlo {

class GroupDelegate;
class PlainLabel;

/*! The table of failure causes with its menu, on the Overview and on a Summary. Clicks and keys only ask for a row or
    an action; the highlight is set by setHighlighted(), so that it cannot disagree with a filter. Sizes do not depend
    on the content. */
class CauseList : public QTableView
{
    Q_OBJECT
public:
    //! \a groups is as for CauseListModel. The object names of the menu and its entries begin with \a prefix.
    CauseList(const QString &prefix, LetterGroupsModel *groups, QWidget *parent);

    [[nodiscard]] CauseListModel &rows() const { return *m_rows; }
    [[nodiscard]] QMenu *menu() const { return m_menu; }
    [[nodiscard]] QAction *action(CauseRequest::Kind kind) const { return m_actions[kind]; }
    void setRestriction(CauseRequest::Kind kind, const QString &whyNot); //!< empty: none
    void updateMenu();
    //! The row that the menu is for: the current one, or the highlighted one while the table is hidden. -1: none.
    [[nodiscard]] int menuRow() const { return m_rows->rowOf(m_menuRow); }
    void setEmptyText(const QString &text); //!< shown in place of rows; empty: none
    void setHighlighted(int row); //!< -1: none
    [[nodiscard]] int highlighted() const;
    [[nodiscard]] QByteArrayList visibleIds() const;
    [[nodiscard]] QRect controlRect(const QModelIndex &index) const; //!< of its button or link; empty: none

Q_SIGNALS:
    void rowRequested(int row);
    void rowEntered(int row); //!< with a click or Enter: the user goes on to the list
    void stepRequested(int row);
    void actionRequested(dlo::CauseRequest::Kind kind, int row);
    void visibleRowsChanged();
    void clearRequested();
    void orderReleased(); //!< the pointer has stopped holding the rows in their places
    void ticketFailed(); //!< no browser opened it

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
    void buildMenu(const QString &prefix);
    void followLayout();
    void openTicket(int row);
    void fit();
    [[nodiscard]] int widthFor(int column, int digits) const;

    CauseListModel *m_rows;
    GroupDelegate *m_delegate;
    PlainLabel *m_empty;
    QMenu *m_menu;
    QMap<CauseRequest::Kind, QAction *> m_actions;
    QMap<CauseRequest::Kind, QString> m_restrictions;
    QAction *m_ticket = nullptr;
    QByteArray m_menuRow; //!< its ID, because the rows change while the menu is open
    QPersistentModelIndex m_pressed;
    bool m_highlighting = false;
};

} // namespace dlo
