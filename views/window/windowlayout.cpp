// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowlayout.h"

#include "views/common/icons.h"
#include "views/common/widgetstate.h"
#include "views/common/windowactions.h"
#include "views/window/noticeoverlay.h"

#include <QDockWidget>
#include <QEvent>
#include <QGuiApplication>
#include <QMainWindow>
#include <QScreen>
#include <QSettings>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>
#include <QWindow>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

// Raising it discards every stored layout. Adding a dock does not need that.
constexpr int layoutVersion = 2;
constexpr auto geometryKey = "window/geometry"_L1;
constexpr auto layoutKey = "window/layout"_L1;

constexpr QSize preferredWindowSize(1440, 900);
constexpr QSize minimumWaylandSize(480, 320);
constexpr QSize frameAllowance(16, 48); // the real frame is known only once the window is shown

Qt::DockWidgetArea defaultArea(Pane pane)
{
    if (pane == Pane::Connections || pane == Pane::Causes)
        return Qt::LeftDockWidgetArea;
    return pane == Pane::Message ? Qt::RightDockWidgetArea : Qt::BottomDockWidgetArea;
}

} // namespace

WindowLayout::WindowLayout(QMainWindow &window, QSettings &settings)
    : QObject(&window)
    , m_window(window)
    , m_settings(settings)
    , m_centre(new QStackedWidget(&window))
    , m_tabs(new QTabWidget(&window))
{
    m_tabs->setObjectName(u"centreTabs"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setAccessibleName(tr("Messages and consumer groups"));
    m_centre->addWidget(m_tabs);
    auto *column = new QVBoxLayout(new QWidget(&window));
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_centre, 1);
    m_notices = new NoticeOverlay(*column, *m_centre);
    connect(this, &WindowLayout::changed, m_notices, &NoticeOverlay::placeSoon);
    window.setCentralWidget(column->parentWidget());
    // A compositor may disconnect a program whose maximised window is larger than the screen, as its panes can make it.
    if (QGuiApplication::platformName().startsWith("wayland"_L1))
        window.setMinimumSize(minimumWaylandSize);
    window.setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
    window.setTabPosition(Qt::BottomDockWidgetArea, QTabWidget::North);
    window.setCorner(Qt::TopLeftCorner, Qt::LeftDockWidgetArea);
    window.setCorner(Qt::TopRightCorner, Qt::RightDockWidgetArea);
    addDock(Pane::Connections, u"dockConnections"_s);
    addDock(Pane::Causes, u"dockGroups"_s);
    addDock(Pane::Message, u"dockLetter"_s);
    addDock(Pane::Depth, u"dockDepth"_s);
    addDock(Pane::Activity, u"dockActivity"_s);
    addDock(Pane::Alerts, u"dockAlerts"_s);
    connect(m_tabs, &QTabWidget::currentChanged, this, &WindowLayout::changed);
    window.installEventFilter(this);
}

QString WindowLayout::title(Pane pane)
{
    const std::array titles{tr("Connections"), tr("Failure causes"), tr("Messages"), tr("Consumer groups"),
                            tr("Message"),     tr("DLQ depth"),      tr("Activity"), tr("Alerts")};
    return titles.at(size_t(pane));
}

QIcon WindowLayout::icon(Pane pane)
{
    constexpr std::array names{"tree"_L1,   "warning"_L1, "queue"_L1,    "group"_L1,
                               "letter"_L1, "depth"_L1,   "activity"_L1, "alert"_L1};
    return lineIcon(names.at(size_t(pane)));
}

void WindowLayout::addDock(Pane pane, const QString &name)
{
    auto *dock = new QDockWidget(title(pane), &m_window);
    dock->setObjectName(name);
    dock->setAccessibleName(title(pane));
    // Queued, because a dock also reports this while the window is being destroyed.
    connect(dock, &QDockWidget::visibilityChanged, this, &WindowLayout::changed, Qt::QueuedConnection);
    QAction *toggle = dock->toggleViewAction();
    toggle->setObjectName(u"toggle"_s + name);
    toggle->setIcon(icon(pane));
    toggle->setShortcut(QKeySequence(u"Alt+%1"_s.arg(int(pane) + 1)));
    toggle->setVisible(false);
    WindowActions::describe(toggle, tr("Show or hide the “%1” pane").arg(title(pane)));
    connect(toggle, &QAction::triggered, this, [this, pane](bool open) {
        if (open)
            show(pane);
    });
    m_window.addDockWidget(defaultArea(pane), dock);
    m_docks.insert(pane, dock);
}

void WindowLayout::setPane(Pane pane, QWidget *content)
{
    m_contents.insert(pane, content);
    if (QDockWidget *dock = m_docks.value(pane)) {
        dock->setWidget(content);
        dock->toggleViewAction()->setVisible(true);
    } else {
        m_tabs->addTab(content, title(pane));
    }
    Q_EMIT changed();
}

void WindowLayout::setHasConsumerGroups(bool has)
{
    m_contents.insert(Pane::ConsumerGroups, has ? m_tabs->widget(1) : nullptr);
    m_tabs->setTabVisible(1, has);
    Q_EMIT changed();
}

void WindowLayout::setStartPage(QWidget *page)
{
    m_centre->addWidget(page);
}

void WindowLayout::addNotice(QWidget *notice)
{
    m_notices->add(notice);
}

void WindowLayout::setShowsSummary(bool shows)
{
    QDockWidget *dock = m_docks[Pane::Message];
    dock->setWindowTitle(shows ? tr("Queue summary") : title(Pane::Message));
    dock->setAccessibleName(dock->windowTitle());
    dock->toggleViewAction()->setText(title(Pane::Message));
}

void WindowLayout::setAlertCount(int firing)
{
    m_docks[Pane::Alerts]->setWindowTitle(firing > 0 ? tr("Alerts (%L1)").arg(firing) : title(Pane::Alerts));
}

QList<QAction *> WindowLayout::toggleActions() const
{
    QList<QAction *> actions;
    for (const QDockWidget *dock : m_docks)
        actions.append(dock->toggleViewAction());
    return actions;
}

void WindowLayout::show(Pane pane)
{
    if (pane != Pane::Connections)
        leaveStartPage();
    if (QDockWidget *dock = m_docks.value(pane)) {
        if (m_deferred && !onStartPage())
            m_requested.append(pane);
        dock->show();
        dock->raise();
    } else {
        m_tabs->setCurrentWidget(content(pane));
    }
    Q_EMIT changed();
}

void WindowLayout::hide(Pane pane)
{
    if (QDockWidget *dock = m_docks.value(pane))
        dock->hide();
    Q_EMIT changed();
}

bool WindowLayout::isShown(Pane pane) const
{
    const QDockWidget *dock = m_docks.value(pane);
    if (!dock)
        return !onStartPage() && content(pane) && m_tabs->currentWidget() == content(pane);
    // Qt does not hide a dock behind another tab, but moves it out of the window.
    return !dock->isHidden() && (dock->isFloating() || dock->geometry().right() >= 0);
}

bool WindowLayout::onStartPage() const
{
    return m_centre->currentWidget() != m_tabs;
}

void WindowLayout::showStartPage()
{
    if (onStartPage())
        return;
    if (!m_deferred)
        m_deferred = m_window.saveState(layoutVersion);
    m_requested.clear();
    m_centre->setCurrentIndex(1);
    hideWorkDocks();
    m_centre->currentWidget()->setFocus();
    Q_EMIT changed();
}

void WindowLayout::hideWorkDocks()
{
    for (const auto &[pane, dock] : m_docks.asKeyValueRange()) {
        if (pane != Pane::Connections)
            dock->hide();
    }
}

void WindowLayout::leaveStartPage()
{
    if (!onStartPage())
        return;
    m_centre->setCurrentWidget(m_tabs);
    m_isApplied = false;
    applyDeferred();
    Q_EMIT changed();
}

/* If a hidden, maximised window restores a state, Qt keeps a copy of it for later, with pointers that the next change
   of the docks leaves dangling. So docks are arranged only in a visible window. A maximised one has its size only once
   it is exposed. */
void WindowLayout::applyDeferred()
{
    if (!m_deferred || m_isApplied || !m_window.isVisible())
        return;
    if ((m_window.isMaximized() || m_window.isFullScreen()) && !m_window.windowHandle()->isExposed())
        return;
    m_isApplied = true;
    if (!m_window.restoreState(*m_deferred, layoutVersion))
        arrangeDocks();
    for (QDockWidget *dock : std::as_const(m_docks)) {
        if (!dock->widget())
            dock->hide();
    }
    if (onStartPage())
        hideWorkDocks();
    else
        m_deferred.reset();
    for (const Pane pane : std::exchange(m_requested, {}))
        show(pane);
    Q_EMIT changed();
}

void WindowLayout::arrangeDocks()
{
    for (const auto &[pane, dock] : m_docks.asKeyValueRange()) {
        if (dock->isFloating())
            dock->setFloating(false);
        m_window.addDockWidget(defaultArea(pane), dock);
        dock->setVisible(defaultArea(pane) != Qt::BottomDockWidgetArea);
    }
    m_window.tabifyDockWidget(m_docks[Pane::Depth], m_docks[Pane::Activity]);
    m_window.tabifyDockWidget(m_docks[Pane::Activity], m_docks[Pane::Alerts]);
    sizeDocks();
}

void WindowLayout::sizeDocks()
{
    const int width = m_window.width();
    const int height = m_window.height();
    m_window.resizeDocks({m_docks[Pane::Connections], m_docks[Pane::Causes], m_docks[Pane::Message]},
                         {std::min(width * 22 / 100, 400), std::min(width * 22 / 100, 400), width * 365 / 1000},
                         Qt::Horizontal);
    m_window.resizeDocks({m_docks[Pane::Connections], m_docks[Pane::Causes], m_docks[Pane::Depth]},
                         {height * 45 / 100, height * 40 / 100, height * 34 / 100}, Qt::Vertical);
}

void WindowLayout::restore()
{
    m_deferred = m_settings.value(layoutKey).toByteArray();
    if (!isValidDockState(*m_deferred))
        m_deferred->clear();
    arrangeDocks();
    if (!m_deferred->isEmpty())
        hideWorkDocks(); // else the window would grow to the minimum size of panes that the user has closed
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
    m_tabs->setCurrentIndex(0);
    m_deferred.emplace();
    m_isApplied = false;
    applyDeferred();
}

void WindowLayout::save()
{
    if (!m_wasShown)
        return;
    m_settings.setValue(geometryKey, m_window.saveGeometry());
    m_settings.setValue(layoutKey, m_deferred ? *m_deferred : m_window.saveState(layoutVersion));
}

bool WindowLayout::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_window && event->type() == QEvent::Show) {
        m_wasShown = true;
        m_window.windowHandle()->installEventFilter(this);
        applyDeferred();
        const QSize fitted = std::exchange(m_maximiseAt, {});
        m_isMaximising = fitted.height() == m_window.height(); // the width may have grown to the minimum of the panes
        if (m_isMaximising)
            m_window.setWindowState(m_window.windowState() | Qt::WindowMaximized);
    } else if (watched == &m_window && event->type() == QEvent::Resize) {
        // The window manager may show the window before it maximises it.
        if (std::exchange(m_isMaximising, false) && m_window.isMaximized() && !m_settings.contains(layoutKey))
            sizeDocks();
    } else if (event->type() == QEvent::Expose) {
        applyDeferred();
    }
    return QObject::eventFilter(watched, event);
}

} // namespace dlo
