// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QTableView>

class QMenu;
class QSettings;

namespace dlo {

class GroupDelegate;
class GroupRows;

/*! The table of failure causes. Clicks and keys only ask for a row; the highlight is set by setHighlighted(), so that
   it cannot disagree with the list's filter. The cause stretches and wraps, and the other columns besides the count
   appear when there is room or on request. objectName "groupsTable". */
class GroupsTable final : public QTableView
{
    Q_OBJECT
public:
    //! \a rows and \a settings outlive the table.
    GroupsTable(GroupRows &rows, QSettings &settings, QWidget *parent = nullptr);

    void setHighlighted(int row); //!< -1: none
    [[nodiscard]] int highlighted() const;
    void showLargest(); //!< scrolls to the largest group without highlighting it
    [[nodiscard]] QMenu *columnMenu() const { return m_columnMenu; }

Q_SIGNALS:
    void rowRequested(int row);
    void rowEntered(int row); //!< with Enter: the user goes on to the list
    void clearRequested();
    void noteRequested(); //!< of the current row, to be edited
    void ticketRequested(int row);

protected:
    QItemSelectionModel::SelectionFlags selectionCommand(const QModelIndex &index, const QEvent *event) const override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void buildColumnMenu();
    void fit();
    void fitRows();
    [[nodiscard]] int widthFor(int column) const;
    [[nodiscard]] bool isOnLink(const QPoint &at) const;

    GroupRows &m_rows;
    QSettings &m_settings;
    GroupDelegate *m_delegate;
    QMenu *m_columnMenu;
    QList<int> m_requested; //!< columns that are shown even without room
    bool m_highlighting = false;
};

} // namespace dlo
