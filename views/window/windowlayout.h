// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QObject>
#include <QSize>

#include <cstdint>
#include <optional>

class QAction;
class QDockWidget;
class QMainWindow;
class QSettings;
class QStackedWidget;
class QTabWidget;

namespace dlo {

class NoticeOverlay;

//! In the order of their shortcuts, from 1. Messages and ConsumerGroups are tabs in the centre; the others are docks.
enum class Pane : std::uint8_t
{
    Connections,
    Causes,
    Messages,
    ConsumerGroups,
    Message,
    Depth,
    Activity,
    Alerts
};

/*! Where the panes of the main window are: the default arrangement, the start page that replaces it, and the
    arrangement and geometry that the user left. The object names of the docks are part of stored layouts. */
class WindowLayout final : public QObject
{
    Q_OBJECT
public:
    //! \a settings outlives \a window, which owns this.
    WindowLayout(QMainWindow &window, QSettings &settings);

    void setPane(Pane pane, QWidget *content);
    void setStartPage(QWidget *page);
    void addNotice(QWidget *notice); //!< see NoticeOverlay
    [[nodiscard]] QWidget *content(Pane pane) const { return m_contents.value(pane); } //!< null: not set
    [[nodiscard]] static QString title(Pane pane);
    [[nodiscard]] static QIcon icon(Pane pane);
    void setAlertCount(int firing);
    void setShowsSummary(bool shows); //!< titles the Message pane by what it shows
    //! Show and hide the docks. The action of a dock without content is invisible.
    [[nodiscard]] QList<QAction *> toggleActions() const;

    //! Opens \a pane and brings it to the front, leaving the start page if that covers it.
    void show(Pane pane);
    void hide(Pane pane);
    //! Open, and not behind another tab.
    [[nodiscard]] bool isShown(Pane pane) const;

    void showStartPage();
    void leaveStartPage();
    [[nodiscard]] bool onStartPage() const;

    /*! Once, before the window is shown; the panes take their places when it is. Without a stored geometry the window
        fits the screen, and opens maximised on a small one. */
    void restore();
    void reset();
    void save();

    void setHasConsumerGroups(bool has); //!< shows or hides their tab

Q_SIGNALS:
    void changed(); //!< isShown() or onStartPage()

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addDock(Pane pane, const QString &name);
    void arrangeDocks();
    void sizeDocks();
    void applyDeferred();
    void hideWorkDocks();

    QMainWindow &m_window;
    QSettings &m_settings;
    QStackedWidget *m_centre;
    QTabWidget *m_tabs;
    NoticeOverlay *m_notices = nullptr;
    QMap<Pane, QDockWidget *> m_docks;
    QMap<Pane, QWidget *> m_contents;
    //! The arrangement of the docks while the start page hides it or the window cannot take it yet. Empty: the default.
    std::optional<QByteArray> m_deferred;
    bool m_isApplied = false; //!< m_deferred has placed the dock that the start page shows
    QList<Pane> m_requested; //!< to be opened on top of m_deferred
    QSize m_maximiseAt; //!< maximise on the first show, unless the window no longer has this size
    bool m_isMaximising = false; //!< at the first start, until the window has its new size
    bool m_wasShown = false;
};

} // namespace dlo
