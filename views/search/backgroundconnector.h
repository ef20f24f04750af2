// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QStringList>

namespace dlo {

class ConnectionController;
class ConnectionTreePane;
class Workspace;

/*! Opens the saved connections for a search, without a dialog and without selecting them. It leaves out those with a
    secret command, which may ask questions of its own. */
class BackgroundConnector final : public QObject
{
    Q_OBJECT
public:
    BackgroundConnector(Workspace &workspace, ConnectionController &controller, ConnectionTreePane &tree,
                        QObject *parent);

    void connectAll();
    void cancel();
    [[nodiscard]] const QStringList &pending() const { return m_pending; } //!< profile IDs that wait for the keychain

Q_SIGNALS:
    void pendingChanged();

private:
    void open(const QString &profileId);
    void openNext();
    void finish(const QString &profileId);

    Workspace &m_workspace;
    ConnectionController &m_controller;
    ConnectionTreePane &m_tree;
    QStringList m_pending;
    QString m_reading; //!< the connection whose secret is being read
    bool m_isKeychainUnavailable = false;
};

} // namespace dlo
