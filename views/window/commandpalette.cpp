// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/commandpalette.h"

#include "sharing/deeplink.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/windowactions.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString withoutMnemonic(const QAction &action)
{
    return action.text().remove(u'&');
}

QString shortcutText(const QAction &action)
{
    return action.shortcut().toString(QKeySequence::NativeText);
}

bool containsAllWords(const QString &text, const QStringList &words)
{
    return std::ranges::all_of(words, [&](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
}

} // namespace

CommandPalette::CommandPalette(QMainWindow &window)
    : QFrame(&window, Qt::Popup)
    , m_previousFocus(QApplication::focusWidget())
    , m_search(new QLineEdit(this))
    , m_list(new QTreeWidget(this))
    , m_detail(wrappedLabel("paletteDetail"_L1, this))
{
    setObjectName(u"commandPalette"_s);
    setAccessibleName(tr("Command palette"));
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_WindowPropagation); // the window's text size
    setFrameShape(QFrame::StyledPanel);
    m_search->setObjectName(u"paletteSearch"_s);
    m_search->setAccessibleName(tr("Search commands"));
    m_search->setPlaceholderText(tr("Search commands, or paste a link"));
    m_search->installEventFilter(this);
    m_list->setObjectName(u"paletteList"_s);
    m_list->setAccessibleName(tr("Commands"));
    m_list->setHeaderLabels({tr("Command"), tr("Menu"), tr("Shortcut")});
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_detail->setFocusPolicy(Qt::NoFocus);
    m_detail->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    m_detail->setMinimumHeight(2 * fontMetrics().lineSpacing());
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_search);
    column->addWidget(m_list, 1);
    column->addWidget(m_detail);

    for (const QAction *menu : window.menuBar()->actions())
        collect(*menu->menu(), withoutMnemonic(*menu), {});
    connect(m_search, &QLineEdit::textChanged, this, &CommandPalette::filter);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &CommandPalette::explain);
    connect(m_list, &QTreeWidget::itemClicked, this, &CommandPalette::runCurrent);
    filter();
}

void CommandPalette::collect(const QMenu &menu, const QString &top, const QString &prefix)
{
    for (QAction *action : menu.actions()) {
        if (action->isSeparator() || !action->isVisible())
            continue;
        const QString name = prefix + withoutMnemonic(*action);
        if (!action->menu() || !action->shortcut().isEmpty())
            m_commands.append({action, name, top});
        if (action->menu() && action->isEnabled())
            collect(*action->menu(), top, name + u" › "_s);
    }
}

void CommandPalette::popup()
{
    const QWidget *window = parentWidget();
    const int line = fontMetrics().height();
    resize(QSize(42 * line, 25 * line).boundedTo(window->size()));
    move(window->mapToGlobal(QPoint((window->width() - width()) / 2, (window->height() - height()) / 6)));
    show();
    m_search->setFocus();
}

//! Names that begin with the search come first, then other names, then matches in the menu, keys or description.
//! Within each of these, available commands come first.
void CommandPalette::filter()
{
    const QString search = m_search->text().simplified();
    const QStringList words = search.split(u' ', Qt::SkipEmptyParts);
    const QColor muted = colours::muted(palette());
    QPixmap blank(16, 16); // keeps the names aligned
    blank.fill(Qt::transparent);
    std::array<QList<QTreeWidgetItem *>, 6> ranks;
    for (qsizetype i = 0; i < m_commands.size(); ++i) {
        const auto &[action, name, menu] = m_commands.at(i);
        if (!action)
            continue;
        const QStringList cells{name, menu, shortcutText(*action)};
        if (!containsAllWords(cells.join(u' ') + u' ' + action->statusTip(), words))
            continue;
        auto *item = new QTreeWidgetItem(cells);
        item->setData(0, Qt::UserRole, i);
        item->setForeground(1, muted);
        item->setTextAlignment(2, Qt::AlignTrailing | Qt::AlignVCenter);
        if (!action->isEnabled()) { // still selectable, so that the reason can be read
            item->setForeground(0, muted);
            item->setForeground(2, muted);
            item->setText(1, tr("%1 · unavailable").arg(menu));
            item->setData(0, Qt::AccessibleDescriptionRole, WindowActions::whyDisabled(*action));
        }
        item->setIcon(0, action->icon().isNull() ? QIcon(blank) : action->icon());
        const size_t rank = name.startsWith(search, Qt::CaseInsensitive) ? 0 : containsAllWords(name, words) ? 2 : 4;
        ranks.at(action->isEnabled() ? rank : rank + 1).append(item);
    }
    m_list->clear();
    for (const QList<QTreeWidgetItem *> &items : ranks)
        m_list->addTopLevelItems(items);
    m_list->setCurrentItem(m_list->topLevelItem(0));
    explain();
}

QAction *CommandPalette::currentAction() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? m_commands.at(item->data(0, Qt::UserRole).toInt()).action.data() : nullptr;
}

void CommandPalette::explain()
{
    const QAction *action = currentAction();
    if (DeepLink::isIn(m_search->text()))
        m_detail->setText(tr("Press Enter to open this link."));
    else if (!action)
        m_detail->setText(tr("No matching command."));
    else
        m_detail->setText(action->isEnabled() ? action->statusTip() : WindowActions::whyDisabled(*action));
    m_search->setAccessibleDescription(action ? m_list->currentItem()->text(0) + u". "_s + m_detail->fullText()
                                              : m_detail->fullText());
}

void CommandPalette::runCurrent()
{
    if (const QString text = m_search->text(); DeepLink::isIn(text)) {
        close();
        Q_EMIT linkEntered(text);
        return;
    }
    QAction *action = currentAction();
    if (!action || !action->isEnabled())
        return explain();
    close();
    if (m_previousFocus)
        m_previousFocus->setFocus(Qt::PopupFocusReason);
    action->trigger();
}

bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress)
        return QFrame::eventFilter(watched, event);
    switch (static_cast<QKeyEvent *>(event)->key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        QCoreApplication::sendEvent(m_list, event);
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        runCurrent();
        return true;
    default:
        return false;
    }
}

} // namespace dlo
