// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/payloadcachelimit.h"

#include "letters/letterloader.h"
#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/window/preferences.h"

namespace dlo {

PayloadCacheLimit::PayloadCacheLimit(Workspace &workspace, const Preferences &preferences, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_preferences(preferences)
{
    connect(&workspace, &Workspace::sessionOpened, this, &PayloadCacheLimit::applyTo);
    connect(&preferences, &Preferences::cacheSizeChanged, this, &PayloadCacheLimit::applyToAll);
    applyToAll();
}

void PayloadCacheLimit::applyTo(Session *session) const
{
    session->loader().setMemoryLimit(qint64(m_preferences.cacheMiB()) * 1024 * 1024);
}

void PayloadCacheLimit::applyToAll() const
{
    for (Session *open : m_workspace.sessions())
        applyTo(open);
}

} // namespace dlo
