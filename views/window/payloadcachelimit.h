// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo {

class Preferences;
class Session;
class Workspace;

//! Gives every open connection the payload cache size of the preferences.
class PayloadCacheLimit final : public QObject
{
public:
    PayloadCacheLimit(Workspace &workspace, const Preferences &preferences, QObject *parent);

private:
    void applyTo(Session *session) const;
    void applyToAll() const;

    Workspace &m_workspace;
    const Preferences &m_preferences;
};

} // namespace dlo
