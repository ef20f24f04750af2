// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/lastplace.h"

#include "brokers/signin/signinoptions.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "triage/watch/changetracker.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr auto lastPlaceKey = "start/place"_L1; //!< connection ID, queue, group
constexpr auto lastConnectionsKey = "start/connections"_L1; //!< IDs
constexpr auto lastOverviewKey = "start/overview"_L1; //!< whether it was shown
constexpr auto typedSecretKey = "start/typedSecret"_L1; //!< the IDs of the connections that had no saved secret
} // namespace

LastPlace::LastPlace(Workspace &workspace, ChangeTracker &changes, QSettings &settings, ConnectionTreePane &tree,
                     ConnectionController &controller, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_changes(changes)
    , m_settings(settings)
    , m_tree(tree)
    , m_controller(controller)
{
    setUpDelay(m_recovery, std::chrono::minutes(1), this, &LastPlace::recordConnections);
    connect(&controller, &ConnectionController::attempted, this, [this] { m_place.clear(); });
    connect(&workspace, &Workspace::secretNeeded, this,
            [this](const QString &profileId, const std::optional<Error> &reason) {
                if (profileId == m_opening && reason && reason->kind == ErrorKind::Unavailable) {
                    // Each further read of a locked keychain would show another prompt.
                    m_pending.removeIf([this](const QString &id) {
                        const ConnectionProfile *profile = m_workspace.profiles().find(id);
                        return profile && signin::needsStoredSecret(profile->credentialKind, profile->options);
                    });
                }
                finishOpening(profileId, false);
            });
    connect(&workspace, &Workspace::sessionOpened, this, [this](const Session *session) {
        finishOpening(session->profile().id, true);
        recordConnections();
    });
    connect(&workspace, &Workspace::sessionClosing, this, &LastPlace::recordConnections, Qt::QueuedConnection);
}

QStringList LastPlace::openConnections() const
{
    QStringList ids;
    for (const ConnectionProfile &profile : m_workspace.profiles().profiles()) {
        if (!profile.temporary
            && (m_workspace.session(profile.id) || profile.id == m_opening || m_pending.contains(profile.id)))
            ids.append(profile.id);
    }
    return ids;
}

void LastPlace::recordConnections()
{
    if (m_isRecording && !m_recovery.isActive())
        m_settings.setValue(lastConnectionsKey, openConnections());
}

void LastPlace::save()
{
    m_isRecording = false;
    const Session *session = m_workspace.current();
    const bool isTemporary = session && session->profile().temporary;
    if (const QStringList open = openConnections(); !isTemporary || !open.isEmpty())
        m_settings.setValue(lastConnectionsKey, open);
    if (!session)
        return m_settings.remove(lastPlaceKey);
    if (isTemporary)
        return;
    QStringList place{session->profile().id};
    if (m_tree.currentProfileId() == place.first())
        place << m_tree.currentQueue() << m_tree.currentGroup();
    m_settings.setValue(lastPlaceKey, place);
    m_settings.setValue(lastOverviewKey, m_isOverviewShown);
}

void LastPlace::take()
{
    const QStringList place = m_settings.value(lastPlaceKey).toStringList();
    m_pending = place.mid(0, 1) + m_settings.value(lastConnectionsKey).toStringList();
    m_pending.removeDuplicates();
    m_pending.removeIf([this](const QString &id) { return !m_workspace.profiles().find(id); });
    m_settings.remove(lastPlaceKey);
    m_settings.remove(lastConnectionsKey);
    m_isRecording = true;
    if (m_pending.isEmpty())
        return;
    m_settings.sync();
    if (place.isEmpty())
        m_recovery.start();
    if (m_pending.first() == place.value(0) && !m_changes.isLongAbsence()
        && !m_settings.value(lastOverviewKey).toBool())
        m_place = place;

    const QStringList typed = m_settings.value(typedSecretKey).toStringList();
    if (!m_place.isEmpty() && !typed.contains(m_place.first()))
        Q_EMIT expected();
    else if (std::ranges::any_of(m_pending, [&typed](const QString &id) { return !typed.contains(id); }))
        Q_EMIT overviewExpected();
}

void LastPlace::reopen()
{
    if (m_pending.isEmpty())
        return;
    if (m_isOverviewShown)
        m_place.clear();
    if (!m_place.isEmpty())
        m_tree.selectWhenListed(m_place.value(0), m_place.value(1), m_place.value(2));
    openNext();
}

//! Reads one secret at a time, but does not wait for a broker.
void LastPlace::openNext()
{
    m_pending.removeIf(
        [this](const QString &id) { return m_workspace.session(id) || !m_workspace.profiles().find(id); });
    if (!m_pending.isEmpty()) {
        const QString id = m_opening = m_pending.takeFirst();
        if (id != m_place.value(0))
            m_tree.keepSelectionWhenOpened(id);
        m_controller.connectWithoutAsking(id);
    } else if (!m_workspace.current()) {
        Q_EMIT abandoned();
    } else if (!m_place.isEmpty() && !m_workspace.session(m_place.first())) {
        Q_EMIT overviewExpected();
    }
}

void LastPlace::finishOpening(const QString &profileId, bool opened)
{
    if (profileId != m_opening)
        return;
    QStringList typed = m_settings.value(typedSecretKey).toStringList();
    typed.removeAll(profileId);
    if (!opened)
        typed.append(profileId);
    m_settings.setValue(typedSecretKey, typed);
    m_opening.clear();
    QMetaObject::invokeMethod(this, &LastPlace::openNext, Qt::QueuedConnection);
}

} // namespace dlo
