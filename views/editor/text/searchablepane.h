// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

namespace dlo {

class EditorActions;
class FindBar;
class GoToBar;
class MatchFinder;

//! A text view with its find and go-to bars and their keys. Escape closes an open bar, and otherwise is the view's.
class SearchablePane : public QWidget
{
    Q_OBJECT
public:
    [[nodiscard]] EditorActions *actions() const { return m_actions; }

protected:
    SearchablePane(MatchFinder *finder, QWidget *parent); //!< the view is the parent of \a finder

    [[nodiscard]] virtual QString selectedText() const = 0; //!< may be empty if it is long
    virtual void showMenu(const QPoint &point) = 0;
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

    QWidget *m_text;
    EditorActions *m_actions;
    MatchFinder *m_finder;
    FindBar *m_findBar;
    GoToBar *m_goToBar;

private:
    bool handle(QEvent *event);
    void closeBars();
    void openFind(bool replacing);
    void findAgain(bool back);
};

} // namespace dlo
