// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/commandpalette.h"

#include "base/core/displaytime.h"
#include "messages/search/lettersearch.h"
#include "messages/search/searchphrase.h"
#include "messages/search/valuelist.h"
#include "session/profilestore.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/deeplink.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"
#include "views/messages/list/searchline.h"
#include "views/common/text/findtexts.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int palettePlaceRole = Qt::UserRole + 1;
constexpr int paletteSearchRole = Qt::UserRole + 2; //!< the text to search for; empty if it is refused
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

bool startsWordIn(const QString &text, const QString &word)
{
    for (auto at = text.indexOf(word, 0, Qt::CaseInsensitive); at >= 0;
         at = text.indexOf(word, at + 1, Qt::CaseInsensitive)) {
        if (at == 0 || !text.at(at - 1).isLetterOrNumber())
            return true;
    }
    return false;
}

//! Whether Enter should choose the matching \a item rather than search messages. An ID must be its whole name.
bool isMeantBy(const QTreeWidgetItem &item, const QString &search)
{
    static const QRegularExpression id(uR"(\d{3}|^\d+$)"_s);
    const QString name = item.text(0);
    if (search.contains(id))
        return name.split(u" › "_s).contains(search, Qt::CaseInsensitive);
    if (item.data(0, palettePlaceRole).isValid() && std::ranges::none_of(search, [](QChar c) { return c.isDigit(); }))
        return true;
    return std::ranges::all_of(
        search.split(u' ', Qt::SkipEmptyParts),
        [text = name + u' ' + item.text(1)](const QString &word) { return startsWordIn(text, word); });
}

} // namespace

CommandPalette::CommandPalette(QMainWindow &window, Workspace &workspace, Order order)
    : QFrame(&window, Qt::Popup)
    , m_order(order)
    , m_previousFocus(QApplication::focusWidget())
    , m_search(namedWidget<SearchLine>("paletteSearch", tr("Search messages, queues and commands"), this))
    , m_list(namedWidget<QTreeWidget>("paletteList", tr("Queues and commands"), this))
    , m_detail(wrappedLabel("paletteDetail"_L1, this))
{
    setObjectName(u"commandPalette"_s);
    setAccessibleName(tr("Command palette"));
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_WindowPropagation); // the window's text size
    setFrameShape(QFrame::StyledPanel);
    m_search->setPlaceholderText(tr("Enter an ID, filter, queue or command, or paste a list or link"));
    m_search->installEventFilter(this);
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

    for (const QAction *menu : window.menuBar()->actions() + window.actions())
        collect(*menu->menu(), withoutMnemonic(*menu), {});
    collectPlaces(workspace);
    connect(m_search, &SearchLine::fullTextChanged, this, &CommandPalette::filter);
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

void CommandPalette::setText(const QString &text)
{
    m_search->setFullText(text);
    m_search->selectAll();
    filter();
}

bool CommandPalette::hasLink() const
{
    return DeepLink::isIn(m_search->fullText().left(2 * DeepLink::longest));
}

void CommandPalette::filter()
{
    constexpr qsizetype lastOfferRow = 8; // visible without scrolling
    const QString search = m_search->text().simplified();
    QList<QTreeWidgetItem *> items;
    if (!m_search->holdsList()) {
        const QList<QTreeWidgetItem *> places = matchingPlaces(search);
        const QList<QTreeWidgetItem *> commands = matchingCommands(search);
        items = m_order == Order::QueuesFirst ? places + commands : commands + places;
    }
    const auto meant = std::ranges::find_if(items, [&](const QTreeWidgetItem *item) {
        return m_order == Order::CommandsFirst || isMeantBy(*item, search);
    });
    const bool isSearch = meant == items.end();
    if (!isSearch)
        items.move(meant - items.begin(), 0);
    m_list->clear();
    m_list->addTopLevelItems(items);
    m_list->insertTopLevelItems(isSearch ? 0 : int(std::min(items.size(), lastOfferRow)), searchOffers());
    m_list->setCurrentItem(m_list->topLevelItem(0));
    explain();
    if (m_isEnterPending && isVisible())
        runCurrent();
}

//! The search as it was entered, or else its corrections.
QList<QTreeWidgetItem *> CommandPalette::searchOffers() const
{
    constexpr qsizetype maxLabelLength = 200;
    QList<QTreeWidgetItem *> items;
    const auto offer = [&](const QString &label, const QString &search, const QString &detail) {
        auto *item = new QTreeWidgetItem(
            QStringList{tr("Search all messages for %1").arg(visible(label.left(maxLabelLength).simplified()))});
        item->setIcon(0, lineIcon(u"find"_s));
        item->setData(0, paletteSearchRole, search);
        item->setData(0, Qt::AccessibleDescriptionRole, detail);
        if (search.isEmpty())
            item->setForeground(0, colours::muted(palette()));
        items.append(item);
    };
    const QString text = m_search->fullText();
    const QString scope = tr("Searches the DLQs of all connections, and %1.").arg(findtexts::searchedHistory());
    if (const auto error = m_search->listError()) {
        offer(m_search->text(), {}, sentences::ofSearchError(*error));
        return items;
    }
    if (QStringView(text).trimmed().isEmpty() || hasLink())
        return items;
    if (m_search->holdsList() || ValueList::isList(text)) {
        offer(m_search->text(), text, scope);
        return items;
    }
    const auto search = LetterSearch::read(text, QDateTime::currentDateTime(DisplayTime::timeZone()));
    const QString detail = search ? scope : sentences::ofSearchErrorAt(search.error());
    if (search)
        offer(text, text, (scope + u' ' + sentences::ofSearchReading(*search)).trimmed());
    else if (const QString &corrected = search.error().corrected; !corrected.isEmpty())
        offer(corrected, corrected, tr("%1 Press Enter to use this correction.").arg(detail));
    else
        offer(text, {}, detail);
    if (const auto phrase = phraseSearch(text))
        offer(*phrase, *phrase, tr("Searches for the text exactly as typed."));
    return items;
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
    const QVariant index = item ? item->data(0, Qt::UserRole) : QVariant();
    return index.isValid() ? m_commands.at(index.toInt()).action.data() : nullptr;
}

void CommandPalette::explain()
{
    const QAction *action = currentAction();
    if (hasLink())
        m_detail->setText(tr("Press Enter to open this link."));
    else if (const Place *place = currentPlace())
        m_detail->setText(place->queue.isEmpty() ? tr("Open this connection")
                                                 : tr("Open it in %1").arg(place->connection));
    else if (!action)
        m_detail->setText(m_list->currentIndex().siblingAtColumn(0).data(Qt::AccessibleDescriptionRole).toString());
    else
        m_detail->setText(action->isEnabled() ? action->statusTip() : WindowActions::whyDisabled(*action));
    m_search->setAccessibleDescription(
        m_list->currentItem() ? m_list->currentItem()->text(0) + u". "_s + m_detail->fullText() : m_detail->fullText());
}

void CommandPalette::runCurrent()
{
    m_isEnterPending = m_search->isReadingList();
    if (m_isEnterPending)
        return;
    if (hasLink()) {
        close();
        Q_EMIT linkEntered(m_search->fullText());
        return;
    }
    if (const QString search = m_list->currentIndex().siblingAtColumn(0).data(paletteSearchRole).toString();
        !search.isEmpty()) {
        close();
        Q_EMIT searchRequested(search);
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
