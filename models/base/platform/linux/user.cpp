// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/user.h"

#include <QStandardPaths>

#include <array>

#include <pwd.h>
#include <unistd.h>

namespace dlo::platform {

QString userName()
{
    std::array<char, 16384> room = {};
    passwd user = {};
    passwd *found = nullptr;
    ::getpwuid_r(::geteuid(), &user, room.data(), room.size(), &found);
    return found != nullptr ? QString::fromLocal8Bit(found->pw_name) : QString();
}

QString configFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
}

QString dataFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
}

QString cacheFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::CacheLocation);
}

QString keychainKey(const QString &name)
{
    return name;
}

} // namespace dlo::platform
