// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QSettings;

namespace dlo {

class ConnectionController;
class ConnectionTreePane;
class Workspace;

/*! The connection, queue and consumer group that were shown when the window closed, for the next start. Reopening asks
    nothing. A start uses the stored place up, so that a queue that crashes the program is not opened a second time. */
class LastPlace final : public QObject
{
    Q_OBJECT
public:
    LastPlace(Workspace &workspace, QSettings &settings, ConnectionTreePane &tree, ConnectionController &controller,
              QObject *parent);

    //! Stores what is shown, or that nothing is. While a temporary connection is shown, the stored place stays.
    void save();
    //! Before the window is shown: takes the place out of the settings.
    void take();
    //! Opens what take() found, unless the user has chosen a connection since.
    void reopen();

Q_SIGNALS:
    void expected(); //!< from take(): the connection will probably open, so the start page would only flash
    void abandoned(); //!< it needs a typed password, and no other connection is open

private:
    void noteSecretMissing();

    Workspace &m_workspace;
    QSettings &m_settings;
    ConnectionTreePane &m_tree;
    ConnectionController &m_controller;
    QString m_profileId; //!< being reopened
    QString m_queue;
    QString m_group;
};

} // namespace dlo
