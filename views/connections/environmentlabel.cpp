// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/environmentlabel.h"

#include "session/connectionprofile.h"
#include "session/fileconnection.h"

#include <QCoreApplication>

namespace dlo {

QString environmentLabel(const ConnectionProfile &profile)
{
    if (isFileConnection(profile))
        return QCoreApplication::translate("dlo::EnvironmentLabel", "file");
    switch (profile.environment) {
    case Environment::Development:
        return QCoreApplication::translate("dlo::EnvironmentLabel", "development");
    case Environment::Staging:
        return QCoreApplication::translate("dlo::EnvironmentLabel", "staging");
    case Environment::Production:
        return QCoreApplication::translate("dlo::EnvironmentLabel", "production");
    }
    return {};
}

} // namespace dlo
