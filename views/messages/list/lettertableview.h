// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "messages/list/letterlist.h"

#include <QByteArray>
#include <QList>
#include <QTableView>

namespace dlo {

class LetterColumns;
class LetterTableModel;
class WideSelection;

/*! The table of dead letters for the keyboard: j and k walk, Enter goes to the editor, / to the filter (r, e, x and u
   are added with the letter's actions). Which columns are shown, their order and widths are a state that can be saved.
   Selection is worked on as ranges, so that Ctrl+A costs the same for ten rows and for a million.
   objectName "letterTable". */
class LetterTableView final : public QTableView
{
    Q_OBJECT
public:
    explicit LetterTableView(QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] int selectedCount() const;
    //! In the order of the rows, as they are now; a million of them take a few milliseconds.
    [[nodiscard]] LetterList selectedLetters() const;
    [[nodiscard]] LetterList shownLetters() const;
    //! Order, widths and visibility of the columns; kept while no letters are set.
    [[nodiscard]] LetterColumns &columns() const { return *m_columns; }

    //! The letter that was selected vanished from the broker's list, and nothing was selected since.
    [[nodiscard]] bool hasVanished() const { return m_vanished; }

    void keyboardSearch(const QString &search) override; //!< nothing: it would walk through every row

Q_SIGNALS:
    void selectionMoved(); //!< the current letter or the selection is another
    void selectionDropped(); //!< see WideSelection::dropped()
    void columnsChanged();
    void editRequested(); //!< double click or Enter: goes to the editor, never sends
    void filterRequested();
    void shortcutPending(); //!< a key was pressed, and its shortcut has not been looked up yet

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void changeEvent(QEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;

private:
    void rememberSelection();
    void recallSelection();
    void selectSuccessor();
    void markTop();
    void keepTop();
    bool walk(int key, Qt::KeyboardModifiers modifiers);

    LetterColumns *m_columns;
    LetterTableModel *m_letters = nullptr;
    WideSelection *m_wide = nullptr; //!< of m_letters
    QList<LetterKey> m_remembered;
    QList<LetterKey> m_rememberedCurrent; //!< none or one
    int m_successor = -1; //!< the row that takes the place of a current one that is being removed
    bool m_vanished = false;
    bool m_insertsBelowView = false;
    QPersistentModelIndex m_top; //!< the first row in sight, while rows come and go
};

} // namespace dlo
