// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/historywindow.h"

#include <QAction>
#include <QScreen>
#include <QTabBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

HistoryWindow::HistoryWindow(const std::array<QAction *, 3> &openers, QWidget *window)
    : QDialog(window)
    , m_tabs(new QTabWidget(this))
{
    setObjectName("historyWindow"_L1);
    setWindowTitle(tr("History"));
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setAccessibleName(windowTitle());
    (new QVBoxLayout(this))->addWidget(m_tabs);
    layout()->setContentsMargins(0, 8, 0, 0);
    for (QAction *opener : openers) {
        auto *tab = new QWidget;
        (new QVBoxLayout(tab))->setContentsMargins(0, 0, 0, 0);
        const auto follow = [this, opener, tab, index = m_tabs->addTab(tab, {})] {
            m_tabs->setTabText(index, opener->text().remove(u'&').remove(u'…'));
            m_tabs->setTabToolTip(index, opener->toolTip());
            m_tabs->setTabEnabled(index, opener->isEnabled() || !tab->layout()->isEmpty());
        };
        connect(opener, &QAction::changed, this, follow);
        connect(this, &QDialog::finished, this, follow);
        follow();
    }
    connect(m_tabs, &QTabWidget::currentChanged, this, [this, openers](int index) {
        if (isVisible() && index >= 0 && m_tabs->currentWidget()->layout()->isEmpty())
            openers.at(size_t(index))->trigger();
    });
    resize(QSize(1320, 690).boundedTo(screen()->availableSize()));
}

void HistoryWindow::present(Tab tab, QDialog *page)
{
    HistoryWindow *history = nullptr;
    for (const QObject *owner = page; owner && !history; owner = owner->parent())
        history = owner->findChild<HistoryWindow *>(Qt::FindDirectChildrenOnly);
    QWidget *focus = page->focusWidget();
    if (history && page->isWindow())
        history->adopt(page, history->m_tabs->widget(int(tab)));
    page->show();
    if (history)
        history->m_tabs->setCurrentIndex(int(tab));
    page->window()->show();
    page->window()->raise();
    page->activateWindow();
    if (focus)
        focus->setFocus();
}

void HistoryWindow::adopt(QDialog *page, QWidget *tab)
{
    page->setParent(tab);
    tab->layout()->addWidget(page);
    connect(page, &QDialog::finished, this, [this, tab] {
        if (tab->isVisible())
            reject();
    });
}

void HistoryWindow::done(int result)
{
    hide();
    for (int index = 0; index < m_tabs->count(); ++index) {
        if (auto *page = m_tabs->widget(index)->findChild<QDialog *>(); page && !page->isHidden())
            page->reject();
    }
    QDialog::done(result);
}

} // namespace dlo
