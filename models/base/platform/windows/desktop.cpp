// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/desktop.h"

#include "base/platform/windows/win32.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo::platform {

QString windowProgram()
{
    return QCoreApplication::applicationDirPath() + u"/dead-letter-office-gui.exe"_s;
}

//! packaging/windows/NSIS.template.in writes the same values.
void claimLinks(const QString &scheme, const QString &program)
{
    const QString key = uR"(Software\Classes\)"_s + scheme;
    const QString command = key + uR"(\shell\open\command)"_s;
    if (!QFileInfo::exists(program) || QFileInfo::exists(readRegistry(command).section(u'"', 1, 1)))
        return;
    writeRegistry(key, {}, u"URL:Dead Letter Office"_s);
    writeRegistry(key, u"URL Protocol"_s, {});
    // After "--", a quote in a link cannot add an option.
    writeRegistry(command, {}, u'"' + QDir::toNativeSeparators(program) + uR"(" -- "%1")"_s);
}

void yieldForeground()
{
    AllowSetForegroundWindow(ASFW_ANY);
}

} // namespace dlo::platform
