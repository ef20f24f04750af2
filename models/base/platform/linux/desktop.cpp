// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/desktop.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace dlo::platform {

//! The launcher of the portable archive passes its path as argument 0; the executable is the dynamic loader there.
QString windowProgram()
{
    const QFileInfo called(QCoreApplication::arguments().value(0));
    return called.isAbsolute() && called.isFile() ? called.canonicalFilePath()
                                                  : QCoreApplication::applicationFilePath();
}

void claimLinks(const QString &, const QString &) { }

void yieldForeground() { }

} // namespace dlo::platform
