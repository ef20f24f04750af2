// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowlayout.h"

#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/savedstate.h"
#include "views/common/windowactions.h"
#include "views/window/noticeoverlay.h"
#include "views/window/queuepage.h"

#include <QDockWidget>
#include <QEvent>
#include <QGuiApplication>
#include <QMainWindow>
#include <QScreen>
#include <QSettings>
#include <QSplitter>
#include <QVBoxLayout>
#include <QWindow>

#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

// Raising it discards every stored layout. Adding or removing a dock does not need that.
constexpr int layoutVersion = 2;
constexpr auto geometryKey = "window/geometry"_L1;
constexpr auto layoutKey = "window/layout"_L1;

constexpr QSize preferredWindowSize(1440, 900);
constexpr QSize minimumWaylandSize(480, 320);
constexpr QSize frameAllowance(16, 48); // the real frame is known only once the window is shown

std::optional<Page> pageThatIs(Pane pane)
{
    switch (pane) {
    case Pane::Overview:
        return Page::Overview;
    case Pane::Results:
        return Page::Find;
    case Pane::History:
        return Page::History;
    default:
        return std::nullopt;
    }
}

} // namespace

WindowLayout::WindowLayout(QMainWindow &window, QSettings &settings)
    : QObject(&window)
    , m_window(window)
    , m_settings(settings)
    , m_splitter(namedWidget<QSplitter>("sidebarSplitter", &window))
    , m_sidebar(namedWidget<QWidget>("sidebar", m_splitter))
    , m_pageColumn(innerColumn(new QWidget(m_splitter), 0))
    , m_notices(new NoticeOverlay(*m_pageColumn))
{
    m_sidebar->setAccessibleName(title(Pane::Connections));
    m_pageColumn->parentWidget()->setObjectName(u"pages"_s);
    style::setPageBackground(m_pageColumn->parentWidget());
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setStretchFactor(1, 1);
    connect(m_splitter, &QSplitter::splitterMoved, this, [this] { m_sizes.sidebarWidth = m_sidebar->width(); });
    connect(this, &WindowLayout::changed, m_notices, &NoticeOverlay::placeSoon);
    window.setCentralWidget(m_splitter);
    // A compositor may disconnect a program whose maximised window is larger than the screen, as its panes can make it.
    if (QGuiApplication::platformName().startsWith("wayland"_L1))
        window.setMinimumSize(minimumWaylandSize);
    window.setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
    window.setTabPosition(Qt::BottomDockWidgetArea, QTabWidget::North);
    addToggle(Pane::Connections, new QAction(title(Pane::Connections), this), u"dockConnections"_s);
    addToggle(Pane::Message, new QAction(title(Pane::Message), this), u"dockLetter"_s);
    addDock(Pane::Activity, u"dockActivity"_s);
    addDock(Pane::Alerts, u"dockAlerts"_s);
    window.installEventFilter(this);
}

QString WindowLayout::title(Pane pane)
{
    const std::array titles{tr("Connections"), tr("Failure causes"), tr("Messages"), tr("Consumer groups"),
                            tr("Message"),     tr("DLQ depth"),      tr("Activity"), tr("Alerts"),
                            tr("Overview"),    tr("Search results"), tr("History")};
    return titles.at(size_t(pane));
}

QIcon WindowLayout::icon(Pane pane)
{
    constexpr std::array names{"tree"_L1,     "warning"_L1, "queue"_L1,    "group"_L1, "letter"_L1, "depth"_L1,
                               "activity"_L1, "alert"_L1,   "overview"_L1, "find"_L1,  "history"_L1};
    return lineIcon(names.at(size_t(pane)));
}

void WindowLayout::addDock(Pane pane, const QString &name)
{
    auto *dock = new QDockWidget(title(pane), &m_window);
    dock->setObjectName(name);
    dock->setAccessibleName(title(pane));
    dock->hide();
    // Queued, because a dock also reports this while the window is being destroyed.
    connect(dock, &QDockWidget::visibilityChanged, this, &WindowLayout::changed, Qt::QueuedConnection);
    addToggle(pane, dock->toggleViewAction(), name);
    dock->toggleViewAction()->setVisible(false);
    m_window.addDockWidget(Qt::BottomDockWidgetArea, dock);
    m_docks.insert(pane, dock);
}

void WindowLayout::addToggle(Pane pane, QAction *toggle, const QString &name)
{
    toggle->setObjectName(u"toggle"_s + name);
    toggle->setCheckable(true);
    toggle->setIcon(icon(pane));
    toggle->setShortcut(QKeySequence(u"Alt+%1"_s.arg(int(pane) + 1)));
    WindowActions::describe(toggle, tr("Show or hide the “%1” pane").arg(title(pane)));
    connect(toggle, &QAction::triggered, this, [this, pane](bool open) {
        if (open)
            return show(pane);
        if (pane == Pane::Connections)
            m_sizes.isSidebarOpen = false;
        else if (pane == Pane::Message)
            m_sizes.isMessageOpen = false;
        applySizes();
    });
    m_toggles.insert(pane, toggle);
}

void WindowLayout::setSidebar(QWidget *content)
{
    innerColumn(m_sidebar, 0)->addWidget(content);
}

void WindowLayout::setPage(Page page, Factory factory)
{
    m_pageFactories[page] = std::move(factory);
}

void WindowLayout::setDock(Pane pane, Factory factory)
{
    m_dockFactories[pane] = std::move(factory);
    m_toggles[pane]->setVisible(true);
    Q_EMIT changed();
}

void WindowLayout::addNotice(QWidget *notice)
{
    m_notices->add(notice);
}

void WindowLayout::setAlertCount(int firing)
{
    m_docks[Pane::Alerts]->setWindowTitle(firing > 0 ? tr("Alerts (%L1)").arg(firing) : title(Pane::Alerts));
}

void WindowLayout::setHasConsumerGroups(bool has)
{
    m_hasConsumerGroups = has;
    if (queuePage())
        queuePage()->setHasConsumerGroups(has);
    Q_EMIT changed();
}

QueuePage *WindowLayout::queuePage() const
{
    return qobject_cast<QueuePage *>(m_pages.value(Page::Queue));
}

bool WindowLayout::has(Pane pane) const
{
    if (m_docks.contains(pane))
        return m_dockFactories.contains(pane);
    return pane != Pane::ConsumerGroups || m_hasConsumerGroups;
}

QWidget *WindowLayout::content(Pane pane) const
{
    if (const QDockWidget *dock = m_docks.value(pane))
        return dock->widget();
    if (pane == Pane::Connections)
        return m_sidebar;
    if (const auto page = pageThatIs(pane))
        return m_pages.value(*page);
    return queuePage() ? queuePage()->content(pane) : nullptr;
}

void WindowLayout::show(Pane pane)
{
    if (m_docks.contains(pane))
        return showDock(pane);
    if (const auto page = pageThatIs(pane))
        return showPage(*page);
    if (pane == Pane::Connections) {
        m_sizes.isSidebarOpen = true;
        return applySizes();
    }
    buildPage(Page::Queue);
    if (pane == Pane::Message && !std::exchange(m_sizes.isMessageOpen, true))
        applySizes();
    queuePage()->showTabOf(pane);
    showPage(Page::Queue);
}

void WindowLayout::showDock(Pane pane)
{
    if (!has(pane))
        return;
    fillDock(pane);
    if (m_deferred)
        return m_requested.append(pane);
    arrangeDocks();
    m_docks[pane]->show();
    m_docks[pane]->raise();
    Q_EMIT changed();
}

void WindowLayout::fillDock(Pane pane)
{
    if (QDockWidget *dock = m_docks[pane]; !dock->widget()) {
        dock->setWidget(m_dockFactories[pane]());
        dock->widget()->show();
    }
}

bool WindowLayout::isShown(Pane pane) const
{
    // Qt does not hide a dock behind another tab, but moves it out of the window.
    if (const QDockWidget *dock = m_docks.value(pane))
        return !dock->isHidden() && (dock->isFloating() || dock->geometry().right() >= 0);
    return content(pane) && content(pane)->isVisibleTo(&m_window);
}

QWidget *WindowLayout::buildPage(Page page)
{
    if (QWidget *built = m_pages.value(page))
        return built;
    QWidget *widget = m_pageFactories[page]();
    widget->hide();
    m_pageColumn->insertWidget(0, widget, 1);
    m_pages.insert(page, widget);
    if (page == Page::Queue) {
        queuePage()->setHasConsumerGroups(m_hasConsumerGroups);
        connect(queuePage(), &QueuePage::tabChanged, this, &WindowLayout::changed);
    }
    return widget;
}

void WindowLayout::showPage(Page page)
{
    QWidget *widget = buildPage(page);
    if (!widget->isHidden())
        return;
    if (QWidget *previous = m_pages.value(std::exchange(m_page, page)))
        previous->hide();
    widget->show();
    m_notices->setColumn(page == Page::Queue ? queuePage()->column() : *m_pageColumn);
    if (page == Page::Start)
        widget->setFocus();
    Q_EMIT changed();
}

void WindowLayout::applySizes()
{
    m_toggles[Pane::Connections]->setChecked(m_sizes.isSidebarOpen);
    m_toggles[Pane::Message]->setChecked(m_sizes.isMessageOpen);
    m_sidebar->setVisible(m_sizes.isSidebarOpen);
    m_splitter->setSizes({m_sizes.sidebarWidth, 1});
    if (queuePage())
        queuePage()->arrange();
    Q_EMIT changed();
}

/* If a hidden, maximised window restores a state, Qt keeps a copy of it for later, with pointers that the next change
   of the docks leaves dangling. So docks are arranged only in a visible window. A maximised one has its size only once
   it is exposed. */
void WindowLayout::applyDeferred()
{
    if (!m_deferred || !m_window.isVisible())
        return;
    if ((m_window.isMaximized() || m_window.isFullScreen()) && !m_window.windowHandle()->isExposed())
        return;
    m_areDocksArranged = m_window.restoreState(*std::exchange(m_deferred, std::nullopt), layoutVersion);
    for (const auto &[pane, dock] : m_docks.asKeyValueRange()) {
        if (!has(pane))
            dock->hide();
        else if (!dock->isHidden())
            fillDock(pane);
    }
    for (const Pane pane : std::exchange(m_requested, {}))
        showDock(pane);
    Q_EMIT changed();
}

void WindowLayout::arrangeDocks()
{
    if (std::exchange(m_areDocksArranged, true))
        return;
    m_window.tabifyDockWidget(m_docks[Pane::Activity], m_docks[Pane::Alerts]);
    const int height = m_window.height() * 3 / 10;
    m_window.resizeDocks(m_docks.values(), {height, height}, Qt::Vertical);
}

void WindowLayout::restore()
{
    m_deferred = checkedState(m_settings.value(layoutKey).toByteArray());
    m_sizes = PaneSizes::load(m_settings);
    applySizes();
    if (m_window.restoreGeometry(m_settings.value(geometryKey).toByteArray()))
        return;
    const QSize size = preferredWindowSize.boundedTo(m_window.screen()->availableSize() - frameAllowance);
    m_window.resize(size);
    if (size != preferredWindowSize)
        m_maximiseAt = m_window.size();
}

void WindowLayout::reset()
{
    m_settings.remove(layoutKey);
    if (m_deferred)
        m_deferred->clear();
    for (QDockWidget *dock : std::as_const(m_docks)) {
        if (dock->isFloating())
            dock->setFloating(false);
        m_window.addDockWidget(Qt::BottomDockWidgetArea, dock);
        dock->hide();
    }
    m_areDocksArranged = false;
    m_sizes = {};
    applySizes();
}

void WindowLayout::save()
{
    if (!m_wasShown)
        return;
    if (!m_deferred)
        arrangeDocks();
    m_settings.setValue(geometryKey, m_window.saveGeometry());
    m_settings.setValue(layoutKey, withChecksum(m_deferred ? *m_deferred : m_window.saveState(layoutVersion)));
    m_sizes.save(m_settings);
}

bool WindowLayout::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_window && event->type() == QEvent::Show) {
        m_wasShown = true;
        m_window.windowHandle()->installEventFilter(this);
        applyDeferred();
        // The width may have grown to the minimum of the panes.
        if (std::exchange(m_maximiseAt, {}).height() == m_window.height())
            m_window.setWindowState(m_window.windowState() | Qt::WindowMaximized);
    } else if (event->type() == QEvent::Expose) {
        applyDeferred();
    }
    return QObject::eventFilter(watched, event);
}

} // namespace dlo
