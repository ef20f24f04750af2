// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>

class QAction;

namespace dlo {

class Banner;
class PlainLabel;
class TeamDialog;
struct WindowServices;

/*! The team in the main window: its dialog, its state in the status bar, and a notice of conflicts and offered
    connections. Object names: teamStatus, teamNotice. */
class TeamController final : public QObject
{
    Q_OBJECT
public:
    explicit TeamController(const WindowServices &services);

private:
    void open();
    void showStatus();
    void showNews();
    [[nodiscard]] QStringList offerIds() const;

    const WindowServices &m_services;
    PlainLabel *m_status;
    Banner *m_notice;
    QAction *m_show;
    QPointer<TeamDialog> m_dialog;
    QStringList m_announced; //!< conflicts and offers
};

} // namespace dlo
