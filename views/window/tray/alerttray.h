// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/alertrecord.h"
#include "base/platform/notifier.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

class QMainWindow;

namespace dlo {

class AlertWatch;
class ClosingController;
class Session;
class TrayIcon;

/*! Alerts in the tray of the desktop: an icon with how many dead letters there are while there are rules, and a message
   for each alert; several at once are one message. Started hidden, the program stays in the tray until it is quit
   there. While runs go on in the tray (ClosingController) theirs is the icon. GUI thread. */
class AlertTray final : public QObject
{
    Q_OBJECT
public:
    //! What is found around the program; others are for tests.
    struct Surroundings
    {
        std::function<bool()> hasTray;
        std::function<void()> quit;
        //! For notifications while there is no tray.
        std::function<std::unique_ptr<platform::Notifier>()> createNotifier = {};
        //! At login, the panel may start after the program.
        std::chrono::milliseconds trayTimeout = {};
    };
    AlertTray(AlertWatch &watch, ClosingController &closing, QMainWindow *window);
    ~AlertTray() override;
    void setSurroundings(Surroundings surroundings);

    //! Instead of showing the window: opens the connections that rules name, as far as nobody has to be asked, and
    //! stays in the tray; closing the window goes back there. Where no tray appears, the window is shown.
    void startHidden();
    //! Ends the program, with all the questions that closing the window asks; what the action "Quit" is to do.
    void quit();
    [[nodiscard]] bool staysInTray() const { return m_stays; }
    [[nodiscard]] TrayIcon *icon() const; //!< null: there is none

    static constexpr int mostLines = 8;

Q_SIGNALS:
    void lettersRequested(const QString &connection, const QString &queue, const QString &group);
    void alertsRequested(); //!< the list of alerts is to be shown

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void follow(Session *session);
    void reflectSoon();
    void reflect();
    void reflectPresence();
    [[nodiscard]] QStringList lines() const;
    [[nodiscard]] std::optional<qint64> total() const;
    void waitForTray();
    void collect(const AlertRecord &alert, bool test);
    void tell();
    void notify(const QString &title, const QString &text);
    void openTold();
    void showWindow();

    AlertWatch &m_watch;
    ClosingController &m_closing;
    QMainWindow *m_window;
    Surroundings m_around;
    std::unique_ptr<TrayIcon> m_icon;
    std::unique_ptr<platform::Notifier> m_notifier;
    QDeadlineTimer m_trayDeadline;
    QTimer m_soon; //!< many changes are one
    QTimer m_telling; //!< alerts that come together are told together
    std::vector<std::pair<AlertRecord, bool>> m_toTell; //!< with whether it is a test
    std::vector<AlertRecord> m_told; //!< by the last message
    bool m_hasTold = false;
    bool m_stays = false;
    bool m_quitting = false;
    bool m_quitOnLastWindow = true; //!< as it was
};

} // namespace dlo
