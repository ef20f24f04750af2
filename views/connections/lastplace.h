// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QStringList>
#include <QTimer>

class QSettings;

namespace dlo {

class ChangeTracker;
class ConnectionController;
class ConnectionTreePane;
class Workspace;

/*! The open connections, and the queue and consumer group that were shown, for the next start. Reopening asks nothing.
    A start uses the stored place up, so that a queue that crashes the program is not opened a second time. After a
    crash only the connections reopen, and not even those if the program then crashes again within a minute. */
class LastPlace final : public QObject
{
    Q_OBJECT
public:
    LastPlace(Workspace &workspace, ChangeTracker &changes, QSettings &settings, ConnectionTreePane &tree,
              ConnectionController &controller, QObject *parent);

    void setOverviewShown(bool shown) { m_isOverviewShown = shown; }
    //! Stores what is shown, or that nothing is. While a temporary connection is shown, the stored place stays.
    void save();
    //! Before the window is shown: takes the place out of the settings.
    void take();
    //! Opens what take() found. Selects the place unless the user has chosen a connection since.
    void reopen();

Q_SIGNALS:
    void expected(); //!< from take(): the place will probably open, so the start page would only flash
    //! Instead of the place: after a long absence or a crash, if it was shown last, or if only other connections open.
    void overviewExpected();
    void abandoned(); //!< every connection needs a typed password

private:
    void openNext();
    void finishOpening(const QString &profileId, bool opened);
    [[nodiscard]] QStringList openConnections() const;
    void recordConnections();

    Workspace &m_workspace;
    ChangeTracker &m_changes;
    QSettings &m_settings;
    ConnectionTreePane &m_tree;
    ConnectionController &m_controller;
    QStringList m_place; //!< to be selected
    QStringList m_pending; //!< connections that are still to be opened
    QString m_opening; //!< the connection that waits for its secret
    QTimer m_recovery; //!< runs for the first minute after a crash
    bool m_isRecording = false; //!< from take() until save()
    bool m_isOverviewShown = false;
};

} // namespace dlo
