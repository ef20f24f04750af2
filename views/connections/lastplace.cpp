// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/lastplace.h"

#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr auto lastPlaceKey = "start/place"_L1; //!< connection ID, queue, group
constexpr auto typedSecretKey = "start/typedSecret"_L1; //!< the ID of the connection that had no saved secret
} // namespace

LastPlace::LastPlace(Workspace &workspace, QSettings &settings, ConnectionTreePane &tree,
                     ConnectionController &controller, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_settings(settings)
    , m_tree(tree)
    , m_controller(controller)
{
    connect(&controller, &ConnectionController::attempted, this, [this] { m_profileId.clear(); });
    connect(&controller, &ConnectionController::secretNotAsked, this, &LastPlace::noteSecretMissing);
    connect(&workspace, &Workspace::sessionOpened, this, [this](const Session *session) {
        if (session->profile().id == m_profileId)
            m_settings.remove(typedSecretKey);
    });
}

void LastPlace::save()
{
    const Session *session = m_workspace.current();
    if (!session)
        return m_settings.remove(lastPlaceKey);
    const ConnectionProfile &profile = session->profile();
    if (profile.temporary)
        return;
    QStringList place{profile.id};
    if (m_tree.currentProfileId() == profile.id)
        place << m_tree.currentQueue() << m_tree.currentGroup();
    m_settings.setValue(lastPlaceKey, place);
}

void LastPlace::take()
{
    const QStringList place = m_settings.value(lastPlaceKey).toStringList();
    m_settings.remove(lastPlaceKey);
    if (!m_workspace.profiles().find(place.value(0)))
        return;
    m_settings.sync();
    m_profileId = place.value(0);
    m_queue = place.value(1);
    m_group = place.value(2);
    if (m_settings.value(typedSecretKey).toString() != m_profileId)
        Q_EMIT expected();
}

void LastPlace::reopen()
{
    if (!m_workspace.profiles().find(m_profileId))
        return;
    m_tree.selectWhenListed(m_profileId, m_queue, m_group);
    if (!m_workspace.session(m_profileId))
        m_controller.connectWithoutAsking(m_profileId);
}

void LastPlace::noteSecretMissing()
{
    if (m_workspace.session(m_profileId))
        return; // the broker refused the saved one, and the list says so
    m_settings.setValue(typedSecretKey, m_profileId);
    if (!m_workspace.current())
        Q_EMIT abandoned();
}

} // namespace dlo
