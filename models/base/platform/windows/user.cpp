// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/user.h"

#include "base/platform/windows/win32.h"

#include <QCoreApplication>
#include <QDir>
#include <QStandardPaths>

#include <array>

#include <lmcons.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

//! Qt ignores the variable, which is how a script chooses another folder.
QString folderBelow(const char *variable, QStandardPaths::StandardLocation fallback)
{
    const QString base = qEnvironmentVariable(variable);
    if (!QDir::isAbsolutePath(base) || QStandardPaths::isTestModeEnabled())
        return QStandardPaths::writableLocation(fallback);
    return QDir::cleanPath(base + u'/' + QCoreApplication::organizationName() + u'/'
                           + QCoreApplication::applicationName());
}

} // namespace

QString userName()
{
    std::array<wchar_t, UNLEN + 1> name{};
    auto size = DWORD(name.size());
    return GetUserNameW(name.data(), &size) ? QString::fromWCharArray(name.data()) : QString();
}

QString configFolder()
{
    return folderBelow("APPDATA", QStandardPaths::AppDataLocation);
}

//! Not in the roaming profile, where one computer's journal would overwrite another's at sign-out.
QString dataFolder()
{
    return folderBelow("LOCALAPPDATA", QStandardPaths::AppLocalDataLocation);
}

QString cacheFolder()
{
    return dataFolder() + u"/cache"_s;
}

//! All programs share the names in Credential Manager, and QtKeychain does not add the service to them.
QString keychainKey(const QString &name)
{
    return u"dead-letter-office/"_s + name;
}

} // namespace dlo::platform
