// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/pane.h"
#include "views/window/panesizes.h"

#include <QMap>
#include <QObject>
#include <QSize>

#include <functional>
#include <optional>

class QAction;
class QBoxLayout;
class QDockWidget;
class QMainWindow;
class QSettings;
class QSplitter;

namespace dlo {

class NoticeOverlay;
class QueuePage;

/*! Arranges the main window: the sidebar, one page beside it, and the docks. It builds each page and the content of
   each dock when that is first shown, and stores the arrangement. The object names of the docks are part of stored
   layouts. */
class WindowLayout final : public QObject
{
    Q_OBJECT
public:
    using Factory = std::function<QWidget *()>;

    //! \a settings outlives \a window, which owns this.
    WindowLayout(QMainWindow &window, QSettings &settings);

    void setSidebar(QWidget *content);
    void setPage(Page page, Factory factory); //!< the one for Page::Queue returns a QueuePage
    void setDock(Pane pane, Factory factory);
    void addNotice(QWidget *notice); //!< see NoticeOverlay
    void setAlertCount(int firing);
    void setHasConsumerGroups(bool has); //!< shows or hides their tab

    [[nodiscard]] static QString title(Pane pane);
    [[nodiscard]] static QIcon icon(Pane pane);
    [[nodiscard]] PaneSizes &sizes() { return m_sizes; }
    [[nodiscard]] QAction *toggleAction(Pane pane) const { return m_toggles.value(pane); } //!< opens and closes it

    [[nodiscard]] bool has(Pane pane) const;
    [[nodiscard]] QWidget *content(Pane pane) const; //!< null: not built yet
    //! Opens \a pane and brings it to the front, with its page and tab.
    void show(Pane pane);
    [[nodiscard]] bool isShown(Pane pane) const; //!< open, and not behind another page or tab

    [[nodiscard]] Page page() const { return m_page; }
    void showPage(Page page);
    QWidget *buildPage(Page page); //!< unless it exists; does not show it

    /*! Once, before the window is shown; the docks take their places when it is. Without a stored geometry the window
        fits the screen, and opens maximised on a small one. */
    void restore();
    void reset();
    void save();

Q_SIGNALS:
    void changed(); //!< has(), isShown() or page()

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addDock(Pane pane, const QString &name);
    void addToggle(Pane pane, QAction *toggle, const QString &name);
    [[nodiscard]] QueuePage *queuePage() const;
    void showDock(Pane pane);
    void fillDock(Pane pane);
    void arrangeDocks();
    void applySizes();
    void applyDeferred();

    QMainWindow &m_window;
    QSettings &m_settings;
    PaneSizes m_sizes;
    QSplitter *m_splitter;
    QWidget *m_sidebar;
    QBoxLayout *m_pageColumn;
    NoticeOverlay *m_notices;
    Page m_page = Page::Start;
    QMap<Page, Factory> m_pageFactories;
    QMap<Page, QWidget *> m_pages;
    QMap<Pane, Factory> m_dockFactories;
    QMap<Pane, QDockWidget *> m_docks;
    QMap<Pane, QAction *> m_toggles;
    std::optional<QByteArray> m_deferred; //!< the stored state of the docks, until the window can take it
    QList<Pane> m_requested; //!< to be opened on top of m_deferred
    QSize m_maximiseAt; //!< maximise on the first show, unless the window no longer has this size
    bool m_areDocksArranged = false; //!< the default arrangement waits for its first use, to shorten the start
    bool m_hasConsumerGroups = true;
    bool m_wasShown = false;
};

} // namespace dlo
