// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/error.h"
#include "letters/groups/commonfields.h"
#include "letters/lettertablemodel.h"
#include "letters/letterlist.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QAction;
class QComboBox;
class QSettings;
class QTableView;

namespace dlo {

class Banner;
class CommonDialog;
class GroupByChoice;
class GroupDelegate;
class GroupRows;
class PlainLabel;

/*! The letters of a list in groups: by what, how many, since when, with a note that stays; and the ways on: filter the
   list to a group (Enter), select its letters, ask what they have in common. It decides nothing about the list itself.
   objectName "groupsPane". */
class GroupsPane final : public QWidget
{
    Q_OBJECT
public:
    GroupsPane(QSettings &settings, QWidget *parent = nullptr);
    ~GroupsPane() override;

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] GroupRows *rows() { return m_rows; }
    //! What \a letters, which were selected in the list, have in common.
    void askAboutSelected(LetterList letters);
    void showNotesError(const Error &error);
    void showNotesAside(const QString &name);

Q_SIGNALS:
    //! The list is to show only what this finds, besides what it is filtered by already; \a select: and select it all.
    void filterRequested(const QString &clause, bool select);
    void selectionAsked(); //!< askAboutSelected() is to be called
    void groupByChanged(); //!< notes are wanted

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QAction *add(const char *name, const QString &text, const QString &tip);
    void build();
    void buildTable();
    void setColumns();
    void applyChoice();
    void reflect();
    void reflectRow();
    [[nodiscard]] QString emptyText() const;
    void filterBy(bool select);
    void askAboutGroup();
    void openCommon(CommonQuestion question, const QString &title);

    QSettings &m_settings;
    QPointer<LetterTableModel> m_letters;
    GroupRows *m_rows;
    GroupByChoice *m_choice;
    QComboBox *m_of;
    Banner *m_banner;
    QTableView *m_table;
    GroupDelegate *m_delegate;
    PlainLabel *m_empty;
    PlainLabel *m_amount;
    QAction *m_filter;
    QAction *m_select;
    QAction *m_common;
    QAction *m_commonOfSelected;
    QAction *m_note;
    QTimer m_clock; //!< "3 min ago" grows older
    QPointer<CommonDialog> m_dialog;
};

} // namespace dlo
