// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/searchablepane.h"

#include "views/editor/text/editoractions.h"
#include "views/editor/text/findbar.h"
#include "views/editor/text/gotobar.h"
#include "views/editor/text/matchfinder.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QKeyEvent>
#include <QVBoxLayout>

namespace dlo {

SearchablePane::SearchablePane(MatchFinder *finder, QWidget *parent)
    : QWidget(parent)
    , m_text(qobject_cast<QWidget *>(finder->parent()))
    , m_actions(new EditorActions(this))
    , m_finder(finder)
    , m_findBar(new FindBar(finder, this))
    , m_goToBar(new GoToBar(m_text, this))
{
    auto *column = innerColumn(this, 4);
    column->addWidget(m_text, 1);
    column->addWidget(m_findBar);
    column->addWidget(m_goToBar);
    m_findBar->hide();
    m_goToBar->hide();
    m_text->installEventFilter(this);
    m_text->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_text, &QWidget::customContextMenuRequested, this, &SearchablePane::showMenu);
    connect(m_findBar, &FindBar::closeRequested, this, &SearchablePane::closeBars);
    connect(m_goToBar, &GoToBar::closeRequested, this, &SearchablePane::closeBars);
    const auto on = [this](QAction *action, auto &&act) { connect(action, &QAction::triggered, this, act); };
    on(m_actions->find, [this] { openFind(false); });
    on(m_actions->replace, [this] { openFind(true); });
    on(m_actions->findNext, [this] { findAgain(false); });
    on(m_actions->findPrevious, [this] { findAgain(true); });
    on(m_actions->goTo, [this] {
        m_findBar->hide();
        m_finder->end();
        m_goToBar->open();
    });
}

bool SearchablePane::eventFilter(QObject *watched, QEvent *event)
{
    return (watched == m_text && handle(event)) || QWidget::eventFilter(watched, event);
}

bool SearchablePane::event(QEvent *event)
{
    return handle(event) || QWidget::event(event);
}

bool SearchablePane::handle(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    const bool closes = key->key() == Qt::Key_Escape && (m_findBar->isVisible() || m_goToBar->isVisible());
    auto *action = m_actions->match(*key);
    if (!closes && !action)
        return false;
    event->accept(); // the window does not get it then
    if (event->type() == QEvent::ShortcutOverride)
        return true;
    if (closes)
        closeBars();
    else
        action->trigger();
    return true;
}

void SearchablePane::findAgain(bool back)
{
    if (m_findBar->isHidden())
        openFind(false);
    else if (back)
        m_finder->findPrevious();
    else
        m_finder->findNext();
}

void SearchablePane::closeBars()
{
    m_findBar->hide();
    m_goToBar->hide();
    m_finder->end();
    m_text->setFocus(Qt::OtherFocusReason);
}

void SearchablePane::openFind(bool replacing)
{
    m_goToBar->hide();
    const QString selected = m_text->hasFocus() ? selectedText() : QString();
    m_findBar->open(selected.size() <= 1000 && !selected.contains(u'\n') ? selected : QString(), replacing);
}

} // namespace dlo
