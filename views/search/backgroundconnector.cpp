// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/backgroundconnector.h"

#include "brokers/signin/namedsecrets.h"
#include "brokers/signin/signinoptions.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"

namespace dlo {

BackgroundConnector::BackgroundConnector(Workspace &workspace, ConnectionController &controller,
                                         ConnectionTreePane &tree, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_controller(controller)
    , m_tree(tree)
{
    connect(&workspace, &Workspace::sessionOpened, this,
            [this](const Session *session) { finish(session->profile().id); });
    connect(&workspace, &Workspace::secretNeeded, this, [this](const QString &id, const std::optional<Error> &reason) {
        // Each further read of a locked keychain would show another prompt.
        if (id == m_reading && reason && reason->kind == ErrorKind::Unavailable)
            m_isKeychainUnavailable = true;
        finish(id);
    });
    connect(&workspace.profiles(), &ProfileStore::changed, this, [this] {
        if (!m_workspace.profiles().find(m_reading))
            finish(m_reading);
    });
}

void BackgroundConnector::connectAll()
{
    m_pending.clear();
    // Opening a connection can change the store.
    for (const ConnectionProfile &profile : std::vector(m_workspace.profiles().profiles())) {
        if (profile.temporary || m_workspace.session(profile.id)
            || !profile.options.value(signin::commandOption).isEmpty())
            continue;
        if (signin::needsStoredSecret(profile.credentialKind, profile.options)
            || !namedsecrets::namesIn(profile.options).isEmpty())
            m_pending.append(profile.id);
        else
            open(profile.id);
    }
    openNext();
}

void BackgroundConnector::cancel()
{
    m_pending.clear();
    Q_EMIT pendingChanged();
}

void BackgroundConnector::open(const QString &profileId)
{
    m_tree.keepSelectionWhenOpened(profileId);
    m_controller.connectWithoutAsking(profileId);
}

//! Reads one secret at a time, but does not wait for a broker.
void BackgroundConnector::openNext()
{
    m_pending.removeIf([this](const QString &id) {
        return m_isKeychainUnavailable || m_workspace.session(id) || !m_workspace.profiles().find(id);
    });
    if (m_reading.isEmpty() && !m_pending.isEmpty()) {
        const QString id = m_reading = m_pending.first();
        open(id);
    }
    Q_EMIT pendingChanged();
}

void BackgroundConnector::finish(const QString &profileId)
{
    if (profileId != m_reading)
        return;
    m_pending.removeAll(std::exchange(m_reading, {}));
    QMetaObject::invokeMethod(this, &BackgroundConnector::openNext, Qt::QueuedConnection);
}

} // namespace dlo
