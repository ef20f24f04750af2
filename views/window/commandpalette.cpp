// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/commandpalette.h"

#include "session/profilestore.h"
#include "session/session.h"
#include "session/workspace.h"
#include "sharing/deeplink.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/windowactions.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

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

constexpr int palettePlaceRole = Qt::UserRole + 1;
constexpr qsizetype maxPalettePlaces = 100;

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

CommandPalette::CommandPalette(QMainWindow &window, Workspace &workspace, Order order)
    : QFrame(&window, Qt::Popup)
    , m_order(order)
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
    m_search->setAccessibleName(tr("Search queues and commands"));
    m_search->setPlaceholderText(tr("Search queues and commands, or paste a link"));
    m_search->installEventFilter(this);
    m_list->setObjectName(u"paletteList"_s);
    m_list->setAccessibleName(tr("Queues and commands"));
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
    collectPlaces(workspace);
    connect(m_search, &QLineEdit::textChanged, this, &CommandPalette::filter);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &CommandPalette::explain);
    connect(m_list, &QTreeWidget::itemClicked, this, &CommandPalette::runCurrent);
    filter();
}

//! The current connection comes first, because staging and production have queues of the same names.
void CommandPalette::collectPlaces(Workspace &workspace)
{
    for (const ConnectionProfile &profile : workspace.profiles().profiles()) {
        const QString connection = visible(profile.name);
        const Session *session = workspace.session(profile.id);
        QList<Place> places{{profile.id, {}, {}, connection, session ? QString() : tr("not connected")}};
        if (session) {
            for (const Queue &queue : session->queues())
                places.append({profile.id, queue.name, {}, visible(queue.name), connection});
            for (const ConsumerGroup &group : session->catalogue().groups())
                places.append({profile.id, group.queue, group.name,
                               visible(group.queue) + u" › "_s + sentences::groupName(group.name), connection});
        }
        m_places = session && session == workspace.current() ? places + m_places : m_places + places;
    }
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

void CommandPalette::popup(const QWidget &anchor)
{
    const QWidget *window = parentWidget();
    const int line = fontMetrics().height();
    resize(QSize(42 * line, 25 * line).boundedTo(window->size()));
    const QPoint corner = anchor.mapTo(window, QPoint());
    move(window->mapToGlobal(QPoint(std::min(corner.x(), window->width() - width()), corner.y())));
    show();
    m_search->setFocus();
}

void CommandPalette::filter()
{
    const QString search = m_search->text().simplified();
    const QList<QTreeWidgetItem *> places = matchingPlaces(search);
    const QList<QTreeWidgetItem *> commands = matchingCommands(search);
    m_list->clear();
    m_list->addTopLevelItems(m_order == Order::QueuesFirst ? places + commands : commands + places);
    m_list->setCurrentItem(m_list->topLevelItem(0));
    explain();
}

//! Exact names come first, then queues and connections, then consumer groups.
QList<QTreeWidgetItem *> CommandPalette::matchingPlaces(const QString &search) const
{
    const QStringList words = search.split(u' ', Qt::SkipEmptyParts);
    std::array<QList<qsizetype>, 3> ranks;
    for (qsizetype i = 0; i < m_places.size(); ++i) {
        const Place &place = m_places.at(i);
        if (!containsAllWords(place.queue.isEmpty() ? place.name : place.name + u' ' + place.connection, words))
            continue;
        const bool isGroup = !place.group.isEmpty();
        const bool isExact = search.compare(isGroup ? place.group : place.name, Qt::CaseInsensitive) == 0;
        ranks.at(isExact ? 0 : isGroup ? 2 : 1).append(i);
    }
    QList<QTreeWidgetItem *> items;
    for (const qsizetype i : (ranks[0] + ranks[1] + ranks[2]).mid(0, maxPalettePlaces)) {
        const Place &place = m_places.at(i);
        auto *item = new QTreeWidgetItem(QStringList{place.name, place.connection});
        item->setData(0, palettePlaceRole, i);
        item->setIcon(0,
                      lineIcon(place.queue.isEmpty()       ? u"connect"_s
                                   : place.group.isEmpty() ? u"queue"_s
                                                           : u"group"_s));
        item->setForeground(1, colours::muted(palette()));
        items.append(item);
    }
    return items;
}

//! Names that begin with the search come first, then other names, then matches in the menu, keys or description.
//! Within each of these, available commands come first.
QList<QTreeWidgetItem *> CommandPalette::matchingCommands(const QString &search) const
{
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
    QList<QTreeWidgetItem *> items;
    for (const QList<QTreeWidgetItem *> &rank : ranks)
        items += rank;
    return items;
}

const CommandPalette::Place *CommandPalette::currentPlace() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    const QVariant index = item ? item->data(0, palettePlaceRole) : QVariant();
    return index.isValid() ? &m_places.at(index.toInt()) : nullptr;
}

QAction *CommandPalette::currentAction() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item && !currentPlace() ? m_commands.at(item->data(0, Qt::UserRole).toInt()).action.data() : nullptr;
}

void CommandPalette::explain()
{
    const QAction *action = currentAction();
    if (DeepLink::isIn(m_search->text()))
        m_detail->setText(tr("Press Enter to open this link."));
    else if (const Place *place = currentPlace())
        m_detail->setText(place->queue.isEmpty() ? tr("Open this connection")
                                                 : tr("Open it in %1").arg(place->connection));
    else if (!action)
        m_detail->setText(tr("No matching command, and no such queue in the open connections."));
    else
        m_detail->setText(action->isEnabled() ? action->statusTip() : WindowActions::whyDisabled(*action));
    m_search->setAccessibleDescription(
        m_list->currentItem() ? m_list->currentItem()->text(0) + u". "_s + m_detail->fullText() : m_detail->fullText());
}

void CommandPalette::runCurrent()
{
    if (const QString text = m_search->text(); DeepLink::isIn(text)) {
        close();
        Q_EMIT linkEntered(text);
        return;
    }
    if (const Place *place = currentPlace()) {
        close();
        Q_EMIT placeChosen(place->profileId, place->queue, place->group);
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
